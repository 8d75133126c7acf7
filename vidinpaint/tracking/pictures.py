"""`Pictures`: the frames of a clip, scaled down for tracking, in both directions at little cost."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage

LONGEST = 1280  # pixels of the longer side
CHUNK = 48  # frames that are held; going backwards, each chunk is decoded from the keyframe before it
PIECE = 8  # frames that are held at their full size


class Pictures:
    """pictures[frame]: uint8 (h, w, 3) RGB."""

    def __init__(self, footage: Footage) -> None:
        self._footage = footage
        scale = min(1.0, LONGEST / max(footage.height, footage.width))
        self.size = max(1, round(footage.width * scale)), max(1, round(footage.height * scale))
        self._first, self._held = 0, np.empty(0)

    def __getitem__(self, frame: int) -> np.ndarray:
        if not self._first <= frame < self._first + len(self._held):
            self._first = frame - frame % CHUNK
            self._held = self._read(self._first, min(self._first + CHUNK, len(self._footage)))
        return np.array(self._held[frame - self._first])  # a view that is kept would keep the whole chunk

    def _read(self, start: int, stop: int) -> np.ndarray:
        pictures: list[np.ndarray] = []
        for first in range(start, stop, PIECE):
            frames = self._footage.rgb(first, min(first + PIECE, stop))
            pictures.extend(_scaled(frame, self.size) for frame in frames)
        return np.stack(pictures)


def cut_out(picture: np.ndarray, region: Box, shape: tuple[int, ...]) -> np.ndarray:
    """The part of a picture, at least one pixel, that is the region in the same picture of another shape (h, w)."""
    scale_y, scale_x = picture.shape[0] / shape[0], picture.shape[1] / shape[1]
    top, left = int(region.y * scale_y), int(region.x * scale_x)
    bottom = max(top + 1, round((region.y + region.height) * scale_y))
    right = max(left + 1, round((region.x + region.width) * scale_x))
    return picture[top:bottom, left:right]


def _scaled(frame: np.ndarray, size: tuple[int, int]) -> np.ndarray:
    return frame if frame.shape[1::-1] == size else cv2.resize(frame, size, interpolation=cv2.INTER_AREA)

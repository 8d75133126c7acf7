"""`Scene`: frames with the two motions that are known, and how well another one explains a part of them."""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max, channel_mean
from vidinpaint.numerics.morphology import centre_of_mass
from vidinpaint.numerics.parabola import vertex
from vidinpaint.numerics.resampling import shifted

SMOOTH = 0.8  # pixels by which frames are blurred, so that a motion need not be exact
AVERAGED = 6  # frames before and after one over which the object's motion is averaged: what hides it shifts its centre


class Scene:
    """Of some consecutive frames.

    frames      float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks       bool (T, H, W), True = the object, as they were drawn
    background  float32 (T - 1, H, W, 2): the forward flow of its plane
    """

    def __init__(self, frames: np.ndarray, masks: np.ndarray, background: np.ndarray) -> None:
        self._frames, self.masks, self._background = frames, masks, background
        self.centres = np.array([centre_of_mass(mask) for mask in masks])

    def __len__(self) -> int:
        return len(self.masks)

    def view(self, t: int, corner: np.ndarray, size: tuple[int, int]) -> np.ndarray:
        """float32 (h, w, 3): a frame from a corner (x, y) on; size (w, h)."""
        return cv2.GaussianBlur(shifted(self._frames[t], corner, size, cv2.BORDER_REPLICATE), (3, 3), SMOOTH)

    def error(self, t: int, corner: np.ndarray, size: tuple[int, int], lag: int, way: np.ndarray) -> np.ndarray:
        """float32 (h, w): by how much that view differs from that of the frame t + lag, a way (dx, dy) farther."""
        return channel_max(cv2.absdiff(self.view(t, corner, size), self.view(t + lag, corner + way, size)))

    def in_view(self, corner: np.ndarray, size: tuple[int, int]) -> np.ndarray:
        """bool (h, w): the pixels of a view that lie in the frames."""
        return shifted(np.ones(self.masks.shape[1:], bool), corner, size)

    def known_motions(self, t: int, place: np.ndarray) -> np.ndarray:
        """float64 (2, 2), pixels per frame: that of the background at a place (x, y), and that of the object."""
        x, y = np.clip(np.rint(place), 0, np.subtract(self.masks.shape[:0:-1], 1)).astype(int)
        steps = np.diff(self.centres[max(0, t - AVERAGED) : t + AVERAGED + 1], axis=0)
        steps, background = steps[np.isfinite(steps[:, 0])], self._background[min(t, len(self) - 2), y, x]
        return np.array([background, steps.mean(0) if len(steps) else background], np.float64)

    def way(self, t: int, corner: np.ndarray, part: np.ndarray, lag: int, guess: np.ndarray, reach: int) -> np.ndarray:
        """float64 (2,): how far a part bool (h, w) of a view has moved in the frame t + lag, in reach of a guess."""
        height, width = part.shape
        searched = self.view(t + lag, corner + guess - reach, (width + 2 * reach, height + 2 * reach))
        template, weights = channel_mean(self.view(t, corner, (width, height))), part.astype(np.float32)
        costs = cv2.matchTemplate(channel_mean(searched), template, cv2.TM_SQDIFF, mask=weights)
        (x, y), around = cv2.minMaxLoc(costs)[2], np.pad(-costs, 1, "edge")
        place = x + vertex(*around[y + 1, x : x + 3]), y + vertex(*around[y : y + 3, x + 1])
        return np.asarray(guess - reach + place)


def corner_of(box: Box) -> np.ndarray:
    return np.array([box.x, box.y], np.float64)

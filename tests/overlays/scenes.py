"""A dark disc that passes under white letters."""

from collections.abc import Callable

import cv2
import numpy as np

from tests.scenes import pan

T, H, W = 30, 120, 200
LINE = slice(70, 92), slice(20, 170)


def ground(speed: float) -> np.ndarray:
    """uint8 (T, H, W, 3)."""
    return np.rint(60 + 140 * pan(T, H, W, speed)).astype(np.uint8)


def discs() -> np.ndarray:
    y, x = np.mgrid[:H, :W]
    return np.stack([np.hypot(x - 25 - 5 * t, y - 72) <= 24 for t in range(T)])


def with_discs(frames: np.ndarray) -> np.ndarray:
    return np.where(discs()[..., None], np.uint8([120, 20, 30]), frames)


def subtitle(t: int) -> str:
    return "The first of the two" if t < 13 else "" if t < 16 else "And who comes now?"


def written(frames: np.ndarray, text: Callable[[int], str] = lambda _: "Stays as it is, 1234") -> np.ndarray:
    """The frames with the text of each, by its number, in `LINE`."""
    letters = np.zeros(frames.shape[:3], np.uint8)
    for t, one in enumerate(letters):
        cv2.putText(one, text(t), (22, 86), 0, 0.5, 255, 1, cv2.LINE_AA)
    edges = np.stack([cv2.dilate(one, np.ones((3, 3), np.uint8)) for one in letters])
    return np.rint(frames * (1 - edges[..., None] / 255) + letters[..., None]).astype(np.uint8)

"""`carried`: a mask in the frames beside its own, where the motion of the picture takes it."""

from collections.abc import Callable, Sequence
from itertools import pairwise

import cv2
import numpy as np

from vidinpaint.numerics.resampling import shrunk, warped

SIDE = 480  # pixels of the longer side of a picture on which motion is estimated

ReadGrey = Callable[[int, int], np.ndarray]
"""read(start, stop): the frames start:stop as uint8 (stop - start, H, W)."""
Motion = Callable[[np.ndarray, np.ndarray], np.ndarray]
"""motion(one, other): optical flow float32 (h, w, 2) from a picture uint8 (h, w) to another."""


def carried(mask: np.ndarray, pictures: Sequence[np.ndarray], motion: Motion) -> list[np.ndarray]:
    """float32 (h, w), 0 to 1: a mask bool (H, W) of the first of the pictures uint8 (h, w), in each of the others.

    Call it inside `one_opencv_thread`, so that the result is the same on every machine.
    """
    share = reduced(mask, pictures[0])
    shares = []
    for last, picture in pairwise(pictures):
        share = warped(share, motion(picture, last), cv2.BORDER_CONSTANT)
        shares.append(share)
    return shares


def flow_error(share: np.ndarray, picture: np.ndarray, other: np.ndarray, motion: Motion) -> float:
    """Grey levels by which a part float32 (h, w) of a picture differs from where motion takes it in another one."""
    difference = np.abs(warped(other.astype(np.float32), motion(picture, other)) - picture)
    return float((share * difference).sum() / max(share.sum(), 1))


def reduced(mask: np.ndarray, picture: np.ndarray) -> np.ndarray:
    """float32 (h, w), 0 to 1: a mask bool (H, W) in the size of a picture (h, w)."""
    return np.asarray(cv2.resize(mask.astype(np.float32), picture.shape[::-1], interpolation=cv2.INTER_AREA))


def enlarged(share: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
    """bool (H, W): what a share (h, w) marks, in the shape of a mask."""
    return np.asarray(cv2.resize(share, shape[::-1]) > 0.5)


def small(picture: np.ndarray) -> np.ndarray:
    """A picture uint8 (H, W), at most `SIDE` pixels long."""
    return shrunk(picture, SIDE)

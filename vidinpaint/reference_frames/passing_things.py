"""What passes by in a reference frame is no background, where another one needs it."""

from collections.abc import Callable, Sequence
from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.flow.downscaling import downscaled, downscaling_steps
from vidinpaint.flow.estimate import flow_around, passing_by
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.morphology import dilate
from vidinpaint.reference_frames.alignment import IDENTITY, MAX_WIDTH, ShotFrame

Align = Callable[[ShotFrame, ShotFrame], np.ndarray | None]
FLOW = MaskedDis(full_size=0)
"""It must leave out the masks: the ground that an object has just left, or is about to cover, would seem to move."""


def passing_in(frames: np.ndarray, masks: np.ndarray, number: int) -> np.ndarray:
    """bool (H, W): what passes by in one of some frames, which are a few frames of the clip apart.

    frames float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W), True = the object that is removed.
    """
    height, width = masks.shape[1:]
    steps = downscaling_steps(width, height, MAX_WIDTH)
    small, small_masks = downscaled(frames, masks, steps)
    around = flow_around(FLOW, small, small_masks)  # as coarse as in a small clip, whatever the size
    passing = passing_by(around, small_masks)[number]
    return np.asarray(cv2.resize(passing.astype(np.uint8), (width, height), interpolation=cv2.INTER_NEAREST) > 0)


def without_passing_things(frame: ShotFrame, others: Sequence[ShotFrame], align: Align) -> tuple[ShotFrame, float]:
    """The frame, with a mask that also covers what passes by at places that are masked in others.

    Also returns what share of the border of such places, masked here or not, is covered by what passes by.
    align(target, source) gives the homography float64 (3, 3) between two frames, None where they do not match.
    """
    if frame.passing is None or not frame.passing.any():
        return frame, 0.0
    homographies = [(other, align(frame, other)) for other in others]
    needed = [_warped(other.mask, each) for other, each in homographies if each is not None]
    places = np.any([frame.mask, *needed], axis=0)
    border = places & dilate(~places, 1)
    share = float(frame.passing[border].mean()) if border.any() else 0.0
    return replace(frame, mask=frame.mask | (places & frame.passing)), share


def _warped(mask: np.ndarray, homography: np.ndarray) -> np.ndarray:
    """A mask bool (H, W) of another frame, as this one would show it."""
    if homography is IDENTITY:
        return mask
    flags = cv2.INTER_NEAREST | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpPerspective(mask.astype(np.uint8), homography, mask.shape[::-1], flags=flags) > 0)

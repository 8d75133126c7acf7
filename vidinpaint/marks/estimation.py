"""`estimate`: opacity, colour and support of a mark from the frames themselves, and how far to trust them.

Two ways lead there. Most marks are white, and are separated from the mean of the frames by their edges
(`separated_mark`). Others are found by how they differ from what their surroundings predict (`segmented_mark`), which
takes a picture that moves. What leaves a part of the mark in the picture is no estimate.
"""

import numpy as np

from vidinpaint.marks.estimate import Estimate, nothing
from vidinpaint.marks.prediction import correlations, distinct_frames, independent_frames
from vidinpaint.marks.remaining_outline import difference_left, edges_beside
from vidinpaint.marks.segmented_mark import estimate_segmented
from vidinpaint.marks.separated_mark import estimate_separated
from vidinpaint.marks.separation import MOST_PIXELS
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.morphology import dilate

_STILL = 4.0  # frames that differ: with fewer nothing tells the mark from texture, except its edges
_CERTAIN = 0.5  # of a separated mark in a still scene: ten right ones had .6 to 2.5
_MOVING_CERTAIN = 0.15  # the same where the picture moves: wrong ones leave edges
_MOST_BESIDE = 1.6  # of `edges_beside`: 47 right estimates had .2 to 1.3, 8 that missed a part 1.4 to 48
_MOST_BESIDE_STILL = 2.5  # the same where nothing moves: 30 right ones had .2 to 2.2, four that missed a part 2.8 to 18
_MOST_LEFT = 0.085  # of `difference_left`: 44 right estimates had 0 to .07, 6 wrong ones .1 to .57
_MOST_LEFT_SEPARATED = 0.16  # the same of separated marks: 45 white ones had 0 to .13, coloured ones .2 to 1


def estimate(frames: np.ndarray, mask: np.ndarray, shots: np.ndarray) -> Estimate:
    """Estimate a half-transparent mark in a rough box.

    frames  float32 (T, h, w, 3): RGB in [0, 1], with some pixels of background around the mask
    mask    bool (h, w), True = may be changed by the mark
    shots   int (T,): the shot that each frame is of

    Frames whose backgrounds differ tell most. Nothing found, or no background around the mask: alpha is 0 and the
    support empty.
    """
    if mask.all() or not mask.any():
        return nothing(mask.shape)
    correlation = correlations(frames, ~dilate(mask, 2), NOISE)
    distinct = distinct_frames(correlation)
    still = independent_frames(correlation[np.ix_(distinct, distinct)]) < _STILL
    frames, shots = frames[distinct], shots[distinct]
    if mask.size <= MOST_PIXELS:
        found = estimate_separated(frames, mask, shots, still, _CERTAIN if still else _MOVING_CERTAIN)
        if still:
            return found if _is_whole(frames, mask, found, _MOST_BESIDE_STILL) else nothing(mask.shape)
        if _explains(frames, mask, found, _MOST_LEFT_SEPARATED):
            return found
    found = estimate_segmented(frames, mask, shots, _STILL)
    return found if still or _explains(frames, mask, found, _MOST_LEFT) else nothing(mask.shape)


def _is_whole(frames: np.ndarray, mask: np.ndarray, found: Estimate, most_beside: float) -> bool:
    """Whether a mark was found, and no part of it is left, such as the plate that its letters are on."""
    return bool(found.layers) and edges_beside(frames, mask, found.support) < most_beside


def _explains(frames: np.ndarray, mask: np.ndarray, found: Estimate, most_left: float) -> bool:
    """Whether a mark was found whole, and explains the mean of frames that differ."""
    whole = _is_whole(frames, mask, found, _MOST_BESIDE)
    return whole and difference_left(frames, found.template, found.support) < most_left

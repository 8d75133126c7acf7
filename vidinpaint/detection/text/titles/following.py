"""`followed`: where a line of one frame is in the frames around it, to a fraction of a pixel.

Its strokes are searched for near their last place; size, turn and slant are then fitted by Evangelidis and Psarakis
2008, Parametric Image Alignment Using Enhanced Correlation Coefficient Maximization.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.planes import high_frequencies
from vidinpaint.numerics.affine import seen_through, translation
from vidinpaint.numerics.correlation import correlation

ALIKE = 0.45  # correlation from which it is the same line
DISTORTION = 0.08  # by which its size or slant changes from one frame to the next, at most
STOP = cv2.TERM_CRITERIA_COUNT | cv2.TERM_CRITERIA_EPS, 12, 1e-3
LAST = 2  # steps whose mean a line is taken to keep where it is too faint to be found


class Course(NamedTuple):
    """maps: float64 (T, 3, 3), from the frame in which a line is known to each frame; it was found in first to last."""

    maps: np.ndarray
    first: int
    last: int


def followed(grey: np.ndarray, frame: int, box: Box, letters: np.ndarray) -> Course:
    """The course of a line in luma uint8 (T, h, w); letters: bool (box.height, box.width), where it is in the frame."""
    model, letters = high_frequencies(grey[frame], box.height)[box.slices].copy(), letters.copy()
    before, after = ([*_maps(frames, model, box, letters)] for frames in (grey[frame::-1], grey[frame:]))
    maps = [*_continued(before, frame + 1)[:0:-1], *_continued(after, len(grey) - frame)]
    return Course(np.stack(maps), frame - len(before) + 1, frame + len(after) - 1)


def _maps(grey: np.ndarray, model: np.ndarray, box: Box, letters: np.ndarray) -> Iterator[np.ndarray]:
    """From the first frame to itself and to one after the other, until the line is not found."""
    last, reach = np.eye(3), box.height
    corner, shape = translation(box.x - reach, box.y - reach), (box.height + 2 * reach, box.width + 2 * reach)
    yield last
    for picture in grey[1:]:
        view = high_frequencies(seen_through(last @ corner, picture[..., None], shape), box.height)
        place = _place(view, model, letters)
        if correlation(seen_through(place, view, model.shape)[letters], model[letters]) < ALIKE:
            return
        last = last @ corner @ place @ translation(-box.x, -box.y)
        yield last


def _place(view: np.ndarray, model: np.ndarray, letters: np.ndarray) -> np.ndarray:
    """The map from the model to where it fits best in a larger picture."""
    shift = translation(*cv2.minMaxLoc(cv2.matchTemplate(view, model * letters, cv2.TM_CCORR))[3])
    masks = letters.view(np.uint8), np.ones(view.shape, np.uint8)
    with suppress(cv2.error):  # it does not converge
        _, fitted = cv2.findTransformECCWithMask(model, view, *masks, np.float32(shift[:2]), cv2.MOTION_AFFINE, STOP, 3)
        if np.abs(fitted[:, :2] - np.eye(2)).max() < DISTORTION:
            return np.vstack([fitted, shift[2]])
    return shift


def _continued(maps: list[np.ndarray], count: int) -> list[np.ndarray]:
    """So many maps: those that were found, and their even motion after them."""
    steps = min(LAST, len(maps) - 1)
    step = (maps[-1] - maps[-1 - steps]) / max(1, steps)
    return [*maps, *(maps[-1] + number * step for number in range(1, count - len(maps) + 1))]

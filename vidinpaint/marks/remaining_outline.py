"""Whether something of a mark is left next to what was found of it: `edges_beside`, `missed_parts`."""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import dilate

_LEAST_GRADIENT = 1 / 255  # that is seen


def edges_beside(frames: np.ndarray, mask: np.ndarray, support: np.ndarray) -> float:
    """How strong edges are in a rough mask beside what was found of the mark, over those around the mask.

    About 1 where nothing is left. The edges are those of the mean of the frames: where the picture moves, only a mark
    has strong ones. They count as far as they are strong across and down: a part of a mark has an outline, while the
    scene leaves lines along which it moves.

    frames   float32 (T, h, w, 3), RGB in [0, 1]
    mask     bool (h, w)
    support  bool (h, w): the pixels that the mark changes, as far as it was found
    """
    beside, around = mask & ~dilate(support, 2), ~dilate(mask, 1)
    if not beside.any() or not around.any():
        return 1.0
    mean, ratios = frames.mean(axis=0), []
    for step in (_STEP, _STEP.T):
        change = np.abs(cv2.filter2D(mean, cv2.CV_32F, step / 2)).max(axis=-1)
        left, usual = (float(np.mean(change[part] ** 2)) + _LEAST_GRADIENT**2 for part in (beside, around))
        ratios.append(left / usual)
    return float(np.sqrt(min(ratios)))


def missed_parts(mask: np.ndarray, support: np.ndarray) -> np.ndarray:
    """bool (h, w): the broad parts of a mark beside its estimate, such as the disc around a digit.

    mask     bool (h, w): the mark, with a narrow margin
    support  bool (h, w): the pixels that it changes, as far as they were found
    """
    return cv2.morphologyEx((mask & ~support).view(np.uint8), cv2.MORPH_OPEN, _BROAD).view(bool)


_BROAD = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (7, 7))  # pixels; margins are narrower
_STEP = np.array([[-1.0, 0.0, 1.0]], np.float32)

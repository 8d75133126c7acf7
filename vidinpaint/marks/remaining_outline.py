"""Whether something of a mark is still seen: `outline_left` under it, `edges_beside` next to it.

A mark that moves or changes its shape, such as an animated icon, is no template; nor is one that was estimated wrongly.
Then edges are left where the template has its own, as strong as those of the picture around are nowhere.
"""

import cv2
import numpy as np

from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import NOISE, opaque_part, unblend
from vidinpaint.numerics.morphology import dilate

EDGE = 0.14  # of the mark's opacity: a change from a pixel to the next that is an edge of it
MOST_IMPOSSIBLE = 0.03  # of the pixels: 7 right estimates had .006 at most, one of an opaque score box .088
AROUND = 8  # pixels around the mark where the edges of the picture are measured
_LEAST_GRADIENT = 1 / 255  # that is seen
_NOISE_GRADIENT = 0.89  # mean gradient of white noise with a standard deviation of 1, by central differences


def outline_left(frames: np.ndarray, template: Template, support: np.ndarray, opacity: np.ndarray) -> float:
    """The mean gradient of un-blended frames along the mark's edges over the one that is expected there.

    About 1 for a template that fits; expected are the gradient around the mark, and that of the noise. Infinite for one
    that the frames contradict: without it their pixels would be darker than black, or brighter than white.

    frames    float32 (T, h, w, 3), RGB in [0, 1], of the size of the template
    support   bool (h, w): the pixels that the mark changes
    opacity   float32 (T,): factor of the template's alpha in each frame
    """
    edges = _gradient(template.alpha) > EDGE * float(template.alpha.max())
    around = dilate(support, AROUND) & ~dilate(support, 2)
    if not edges.any() or not around.any():
        return 1.0
    background, deviation = unblend(frames, template, opacity)
    impossible = np.isinf(deviation) & ~opaque_part(template)
    if impossible[:, support].mean() > MOST_IMPOSSIBLE:
        return float("inf")
    ratios = []
    for picture, uncertainty, factor in zip(background, deviation, opacity):
        known = edges & np.isfinite(uncertainty)
        if factor < 0.5 or not known.any():
            continue
        gradient = _gradient(picture.mean(-1))
        noise = _NOISE_GRADIENT * NOISE * float(np.mean(1 / (1 - factor * template.alpha[known])))
        expected = np.hypot(float(gradient[around].mean()), noise)
        ratios.append(float(gradient[known].mean()) / max(expected, 1e-6))
    return float(np.median(ratios)) if ratios else 1.0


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


def _gradient(values: np.ndarray) -> np.ndarray:
    """float32 (h, w): magnitude of the gradient, per pixel."""
    across, down = (cv2.filter2D(values, cv2.CV_32F, kernel / 2) for kernel in (_STEP, _STEP.T))
    return np.asarray(np.hypot(across, down))


_BROAD = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (7, 7))  # pixels; margins are narrower
_STEP = np.array([[-1.0, 0.0, 1.0]], np.float32)

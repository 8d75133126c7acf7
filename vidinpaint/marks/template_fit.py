"""Whether an estimated template may be used for un-blending, and which pixels are inpainted if not."""

import numpy as np

from vidinpaint.marks.animation import is_animated
from vidinpaint.marks.estimated_mark import EstimatedMark
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.remaining_outline import edges_beside, outline_left
from vidinpaint.marks.segmentation import differing_pixels
from vidinpaint.marks.unblending import opaque_part
from vidinpaint.numerics.morphology import dilate

MAX_OUTLINE = 1.5
"""Most of `outline_left`: 26 marks, imposed and real, had .2 to 1.4, and an animated icon 2."""
MAX_OUTLINE_STILL = 2.0
"""The same of templates of a still scene, whose own edges stay under the mark: eleven imposed marks had .4 to 1.8."""
MAX_BESIDE, MAX_BESIDE_STILL = 1.6, 2.5
"""Most of `edges_beside`: 48 marks had up to 1.4; of a still scene, sharp edges may be in the box by chance."""
MAX_OPAQUE = 0.03
"""Of a mark: if more is opaque, so are its coloured and its dark parts, which only look as if they were not."""
CERTAIN = 0.75
"""Confidence from which on all of a mark was found: seven opaque ones had .81 to .91, changing words up to .5."""
DOUBTFUL = 0.3
"""Confidence below which a template may be the trace of a mark that only a few frames show."""
RUNS, LIKELY = 6, 0.5  # parts of the time that are searched one by one, and the confidence of what counts in them
OUTLINE_FRAMES = 12  # on which `outline_left` is measured, at most


def is_whole(found: EstimatedMark, box: np.ndarray) -> bool:
    """Whether no part of the mark is left in its rough box, such as the plate that its letters are on."""
    if found.confidence < DOUBTFUL and _at_any_time(found.frames, box).any():
        return False
    return edges_beside(found.frames, box, found.support) < (MAX_BESIDE_STILL if found.estimate.still else MAX_BESIDE)


def template_fits(found: EstimatedMark) -> bool:
    """Whether un-blending by the template leaves no outline of the mark in the picture."""
    if opaque_part(found.template)[found.support].mean() > MAX_OPAQUE:
        return False
    full = found.frames[found.opacity[found.chosen] == 1]
    if not len(full) or is_animated(full, found.support, found.confidence < CERTAIN):
        return False
    some = slice(None, None, -(-len(found.chosen) // OUTLINE_FRAMES))
    opacity = found.opacity[found.chosen[some]]
    most = MAX_OUTLINE_STILL if found.estimate.still else MAX_OUTLINE
    return outline_left(found.frames[some], found.template, found.support, opacity) <= most


def pixels_to_inpaint(found: EstimatedMark, box: np.ndarray, whole: bool) -> np.ndarray:
    """bool (h, w), True = inpaint: a mark that no template fits, in its rough box; whole: see `is_whole`."""
    support: np.ndarray = dilate(found.support, 1) & box
    if not whole or found.confidence < CERTAIN:
        support |= differing_pixels(found.frames, box) | _at_any_time(found.frames, box)
    return support


def _at_any_time(frames: np.ndarray, box: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels of marks that only some frames show, such as a name that is faded in once."""
    found = (estimate(run, box) for run in np.array_split(frames, min(RUNS, len(frames))))
    return np.asarray(np.any([one.support & (one.confidence > LIKELY) for one in found], axis=0))

"""Whether an estimated template may be used for un-blending, and which pixels are inpainted if not."""

import numpy as np

from vidinpaint.marks.animation import is_animated
from vidinpaint.marks.estimated_mark import EstimatedMark
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.remaining_outline import edges_beside
from vidinpaint.marks.segmentation import differing_pixels
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import OPAQUE, opaque_part, unblend
from vidinpaint.numerics.morphology import dilate

MAX_IMPOSSIBLE = 0.03
"""Most of `impossible_share`: seven right estimates had up to .006, one of an opaque score box .088."""
DENSE = 0.7  # opacity from which noise alone makes un-blended pixels impossible
MAX_BESIDE, MAX_BESIDE_STILL = 1.6, 2.5
"""Most of `edges_beside`: 48 marks had up to 1.4; of a still scene, sharp edges may be in the box by chance."""
MAX_OPAQUE = 0.03
"""Of a mark: if more is opaque, so are its coloured and its dark parts, which only look as if they were not."""
MAX_OPAQUE_WHITE = 0.25
"""The same of a mark without colours, whose specks are white things of the scene: up to .14, opaque ones from .4."""
COLOURED = 0.1  # part of a mark that has a colour, at least
CERTAIN = 0.75
"""Confidence from which on all of a mark was found: seven opaque ones had .81 to .91, changing words up to .5."""
DOUBTFUL = 0.3
"""Confidence below which a template may be the trace of a mark that only a few frames show."""
RUNS, LIKELY = 6, 0.5  # parts of the time that are searched one by one, and the confidence of what counts in them
FAINT, MARGIN = 0.1, 2  # part of a mark's opacity from which pixels are inpainted, and how many around them
TESTED_FRAMES = 12  # on which `impossible_share` is measured, at most


def is_whole(found: EstimatedMark, box: np.ndarray) -> bool:
    """Whether no part of the mark is left in its rough box, such as the plate that its letters are on."""
    if found.confidence < DOUBTFUL and _at_any_time(found.frames, box).any():
        return False
    return edges_beside(found.frames, box, found.support) < (MAX_BESIDE_STILL if found.estimate.still else MAX_BESIDE)


def is_opaque(found: EstimatedMark, most: float = MAX_OPAQUE) -> bool:
    """Whether more than a few specks of the mark, or than another share of it, let nothing through."""
    return bool(dilate(found.template.alpha >= OPAQUE, MARGIN)[found.support].mean() > most)


def needs_synthesis(found: EstimatedMark) -> bool:
    """Whether the mark is opaque and nothing moves behind it: restored, it would be a smooth patch, or a stain."""
    is_coloured = _coloured(found.template)[found.support].mean() > COLOURED
    return found.estimate.still and is_opaque(found, MAX_OPAQUE if is_coloured else MAX_OPAQUE_WHITE)


def template_fits(found: EstimatedMark) -> bool:
    """Whether the mark keeps its shape, and the frames agree with its template."""
    full = found.frames[found.opacity[found.chosen] == 1]
    if not len(full) or is_animated(full, found.template.alpha, found.support, found.confidence < CERTAIN):
        return False
    return impossible_share(full[:: -(-len(full) // TESTED_FRAMES)], found.template) <= MAX_IMPOSSIBLE


def impossible_share(frames: np.ndarray, template: Template) -> float:
    """Which part of a mark would be far darker than black, or brighter than white, if frames were un-blended.

    frames  float32 (T, h, w, 3), RGB in [0, 1], with the mark at its full opacity
    """
    _, deviation = unblend(frames, template)
    impossible = np.isinf(deviation) & (template.alpha < DENSE) & ~opaque_part(template)
    return float(impossible.sum() / max(np.count_nonzero(deviation), 1))


def pixels_to_inpaint(found: EstimatedMark, box: np.ndarray, whole: bool, fits: bool) -> np.ndarray:
    """bool (h, w), True = inpaint: a mark that is not un-blended, in its rough box; see `is_whole`, `template_fits`."""
    alpha = found.template.alpha
    coloured = dilate(_coloured(found.template), 2)  # chroma reaches farther
    support: np.ndarray = dilate((alpha > FAINT * alpha.max()) | coloured, MARGIN) & box
    if not (whole and (fits or found.confidence >= CERTAIN)):
        support |= differing_pixels(found.frames, box) | _at_any_time(found.frames, box)
    return support


def _coloured(template: Template) -> np.ndarray:
    return np.asarray(template.alpha * template.colour.std(2) > FAINT)


def _at_any_time(frames: np.ndarray, box: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels of marks that only some frames show, such as a name that is faded in once."""
    found = (estimate(run, box) for run in np.array_split(frames, min(RUNS, len(frames))))
    return np.asarray(np.any([one.support & (one.confidence > LIKELY) for one in found], axis=0))

"""`shared_templates`: the copies of a repeated mark get the template that they show together.

Before a still picture, one copy tells its opacity only as well as the picture behind it can be guessed. Each copy has
another background, so that these errors average out, as over the images of Dekel et al., "On the Effectiveness of
Visible Watermarks" (CVPR 2017), section 3.
"""

from dataclasses import replace
from functools import reduce

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.lattice import shifts_of
from vidinpaint.marks.placed import PlacedMark
from vidinpaint.marks.template import VISIBLE, Means, Template
from vidinpaint.marks.tiles import mean_of_copies, pooled
from vidinpaint.marks.unblending import unblend
from vidinpaint.numerics.morphology import dilate

LONG_SIDE = 1920  # pixels of the picture in which shifts are measured, at most
ALIKE = 0.9  # of the mask of a copy, that the masks of most others cover when they are laid on it
SHARPLY = 4  # power of the confidence by which copies count
OVERLOOKED = 0.1  # weight of pixels in which a copy shows no mark: clutter hides it more often than it feigns one
DEVIATION = np.float32(0.03)  # of the shared opacity


def shared_templates(marks: list[PlacedMark], height: int, width: int) -> dict[int, PlacedMark]:
    """Those of the marks that are copies of one, by their index, with its template; mostly there are none.

    marks          of the same frames; with a confidence of 0 where only the mask is known
    height, width  pixels of a frame
    """
    told = [mark for mark in marks if mark.confidence and mark.template.means and not mark.on_panel]
    if not _are_spread(told, height, width) or not len(shifts := _shifts(told, height, width)):
        return {}
    given = np.zeros((height, width), np.float32)
    for mark in marks:
        given[mark.box.slices][mark.given] = 1
    repeated = dilate(mean_of_copies(given, shifts) > 0.5, 1)
    copies = {k: mark for k, mark in enumerate(marks) if repeated[mark.box.slices][mark.given].mean() > ALIKE}
    told = [mark for mark in copies.values() if mark in told]
    if not told:
        return {}
    layers = _weighted_layers(told, height, width)
    strength = np.median([mark.strength for mark in told], axis=0)
    confidence = float(np.median([mark.confidence for mark in told]))
    return {
        k: replace(_with_template(mark, pooled(layers, shifts, mark.box)), strength=strength, confidence=confidence)
        for k, mark in copies.items()
    }


def _are_spread(marks: list[PlacedMark], height: int, width: int) -> bool:
    around = reduce(Box.union, (mark.box for mark in marks)) if marks else None
    return around is not None and 2 * around.width > width and 2 * around.height > height


def _shifts(marks: list[PlacedMark], height: int, width: int) -> np.ndarray:
    """See `shifts_of`."""
    strokes = np.zeros((height, width), np.float32)
    for mark in marks:
        strokes[mark.box.slices] += mark.template.alpha / max(mark.opacity, VISIBLE)
    scale = min(1, LONG_SIDE / max(height, width))
    return shifts_of(cv2.resize(strokes, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) > 0.5) / scale


def _weighted_layers(marks: list[PlacedMark], height: int, width: int) -> np.ndarray:
    """float32 (height, width, 5): opacity, colour times opacity, and 1; all times the weight of the pixel."""
    layers = np.zeros((height, width, 5), np.float32)
    for mark in marks:
        alpha, colour = mark.template.alpha[..., None], mark.template.colour
        weight = mark.confidence**SHARPLY * np.where(mark.support, 1, OVERLOOKED) * mark.given
        layers[mark.box.slices] += weight[..., None] * np.dstack([alpha, alpha * colour, np.ones_like(alpha)])
    return layers


def _with_template(mark: PlacedMark, layers: np.ndarray) -> PlacedMark:
    """layers: as `_weighted_layers` returns them, of the mark's box."""
    alpha = layers[..., 0] / np.maximum(layers[..., 4], 1e-9)
    colour = np.clip(layers[..., 1:4] / np.maximum(layers[..., :1], 1e-9), 0, 1)
    support = dilate(alpha > VISIBLE, 1) & mark.given
    template = Template(alpha * support, colour, DEVIATION * support)
    if own := mark.template.means:
        template = replace(template, means=_fused(own, template))
    return replace(mark, template=template, support=support)


def _fused(own: Means, template: Template) -> Means:
    """The mean of a copy's frames without it: its own estimate and the un-blended mean, weighed by their variances."""
    (clean,), (deviation,) = unblend(own.marked[None], template)
    of_own, of_shared = (np.where((one > 0) & np.isfinite(one), one, 1) ** -2 for one in (own.deviation, deviation))
    share = (of_shared / (of_own + of_shared))[..., None]
    return Means(own.marked, share * clean + (1 - share) * own.clean, (template.deviation > 0) / np.sqrt(of_own + of_shared))

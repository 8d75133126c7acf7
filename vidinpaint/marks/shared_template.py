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
from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import VISIBLE, Means, Template
from vidinpaint.marks.tiles import mean_of_copies, pooled
from vidinpaint.marks.unblending import unblend
from vidinpaint.numerics.morphology import dilate

LONG_SIDE = 1920  # pixels of the picture in which shifts are measured, at most
ALIKE = 0.9  # of the mask of a copy, that the masks of most others cover when they are laid on it
SHARPLY = 4  # power of the confidence by which copies count
OVERLOOKED = 0.1  # weight of pixels in which a copy shows no mark: clutter hides it more often than it feigns one
CONTRAST = 0.15  # between backgrounds, at which they tell the opacity as well as the network does
MISPLACED = 0.18  # of the height of an edge, that is left of it since copies lie between pixels
PLAIN = 2.0  # times the fine detail of a copy's own background, by which that errs at most
LEAST = 1 / 255  # of a standard deviation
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
        template = mark.template
        strokes[mark.box.slices] += template.alpha * (2 * template.colour.mean(2) - 1) / max(mark.opacity, VISIBLE)
    scale = min(1, LONG_SIDE / max(height, width))
    return shifts_of(cv2.resize(strokes, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)) / scale


def _weighted_layers(marks: list[PlacedMark], height: int, width: int) -> np.ndarray:
    """float32 (height, width, 10): the terms of the sums of `_fitted`, times the weight of the pixel."""
    layers = np.zeros((height, width, 10), np.float32)
    for mark in marks:
        assert mark.template.means
        alpha, (marked, clean, _) = mark.template.alpha, mark.template.means
        effect = marked - clean
        terms = np.dstack(
            [np.ones_like(alpha), alpha, (clean * clean).mean(2), (clean * effect).mean(2), clean, effect]
        )
        weight = mark.confidence**SHARPLY * np.where(mark.support, 1, OVERLOOKED) * mark.given
        layers[mark.box.slices] += weight[..., None] * terms
    return layers


def _fitted(sums: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Opacity a, float32 (h, w), and colour C, float32 (h, w, 3), of the sums of `_weighted_layers` over the copies.

    A mark changes a background B by a C - a B: a line, fitted by least squares. Before a white wall a copy shows only
    its shadow, before a dark door only its letters. Where all backgrounds are alike, the mean opacity is the slope.
    """
    means = sums / np.maximum(sums[..., :1], 1e-9)
    (usual, squares, products), clean, effect = means[..., 1:4].transpose(2, 0, 1), means[..., 4:7], means[..., 7:]
    variance, covariance = squares - (clean * clean).mean(2), products - (clean * effect).mean(2)
    alpha = np.clip((CONTRAST**2 * usual - covariance) / (CONTRAST**2 + variance), 0, 1)
    return alpha, np.clip(clean + effect / np.maximum(alpha, 1e-6)[..., None], 0, 1)


def _with_template(mark: PlacedMark, sums: np.ndarray) -> PlacedMark:
    alpha, colour = _fitted(sums)
    support = dilate(alpha > VISIBLE, 1) & mark.given
    template = Template(alpha * support, colour, DEVIATION * support)
    if own := mark.template.means:
        template = replace(template, means=_fused(own, template))
    return replace(mark, template=template, support=support)


def _fused(own: Means, template: Template) -> Means:
    """The mean of a copy's frames without it: its own estimate and the un-blended mean, weighed by their variances.

    The first errs by blur, which shows in a texture; the second by traces of letters, which show on plain ground.
    """
    (clean,), (deviation,) = unblend(own.marked[None], template)
    edges = cv2.morphologyEx((own.marked - clean) @ LUMA, cv2.MORPH_GRADIENT, np.ones((3, 3), np.uint8))
    of_shared = np.hypot(deviation, MISPLACED * edges).clip(LEAST, 1) ** -2
    grey = own.clean @ LUMA
    detail = np.sqrt(cv2.GaussianBlur(np.square(grey - cv2.GaussianBlur(grey, (0, 0), 2)), (0, 0), 4))
    of_own = np.minimum(np.where(own.deviation > 0, own.deviation, 1), PLAIN * detail).clip(LEAST, 1) ** -2
    share = (of_shared / (of_own + of_shared))[..., None]
    deviation = (template.deviation > 0) / np.sqrt(of_own + of_shared)
    return Means(own.marked, share * clean + (1 - share) * own.clean, deviation)

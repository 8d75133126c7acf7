"""`shared_templates`: the copies of a repeated mark get the template that they show together.

Before a still picture, one copy tells its opacity only as well as the picture behind it can be guessed, and before
clutter hardly at all. Each copy has another background, so that these errors average out.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import reduce

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.placed import PlacedMark
from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import VISIBLE, Means, Template
from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.search import find_lattice
from vidinpaint.marks.tiles.template import tiled_template
from vidinpaint.marks.unblending import unblend
from vidinpaint.marks.variety import variety
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_means

LONG_SIDE = 960  # pixels of the picture in which the lattice is found, at most
ALIKE = 0.9  # of the mask of a copy, that the masks of most others cover when they are laid on it
PICTURES, FRAMES = 4, 3  # from which the template is estimated, and frames of which each is the mean
CONFIDENCE = 0.8  # of every copy; high enough that a faint mark is not inpainted as well
MISPLACED = 0.18  # of the height of an edge, that is left of it since copies lie between pixels
PLAIN = 2.0  # times the fine detail of a copy's own background, by which that errs at most
LEAST = 1 / 255  # of a standard deviation


def shared_templates(
    marks: list[PlacedMark], read: Callable[[int, int], np.ndarray], height: int, width: int, found: bool
) -> dict[int, PlacedMark]:
    """Those of the marks that are copies of one, by their index, with its template; mostly there are none.

    marks          of the same frames; with a confidence of 0 where only the mask is known
    read           read(N, n): float32 (N, height, width, 3), RGB in [0, 1], each the mean of n frames
    height, width  pixels of a frame
    found          whether a search has found a repeated mark; else some copies must have told that they are transparent
    """
    told = [mark for mark in marks if mark.confidence and mark.template.means and not mark.on_panel]
    if not _are_spread(marks if found else told, height, width):
        return {}
    given = np.zeros((height, width), bool)
    for mark in marks:
        given[mark.box.slices] |= mark.given
    if _quadrants_of(given) < 3:  # such as two logos in opposite corners: no frames are read for them
        return {}
    pictures = read(PICTURES, FRAMES)
    if not (lattice := _lattice_of(pictures.mean(0) @ LUMA)):
        return {}
    repeated = dilate(lattice.unfolded(lattice.mean(given)) > 0.5, 1)
    copies = {k: mark for k, mark in enumerate(marks) if repeated[mark.box.slices][mark.given].mean() > ALIKE}
    told = [mark for mark in copies.values() if mark in told]
    template, still = tiled_template(pictures, given, lattice), variety(pictures, given)[1]
    strength = np.median([mark.strength for mark in told or marks], axis=0)
    return {
        k: replace(_with_template(mark, template.part(mark.box), still), strength=strength, confidence=CONFIDENCE)
        for k, mark in copies.items()
    }


def _are_spread(marks: list[PlacedMark], height: int, width: int) -> bool:
    around = reduce(Box.union, (mark.box for mark in marks)) if marks else None
    return around is not None and 2 * around.width > width and 2 * around.height > height


def _quadrants_of(mask: np.ndarray) -> int:
    """In how many quarters of the picture a mask has pixels."""
    return sum(bool(part.any()) for half in np.array_split(mask, 2) for part in np.array_split(half, 2, axis=1))


def _lattice_of(luma: np.ndarray) -> Lattice | None:
    """Of a picture of any size."""
    factor = -(-max(luma.shape) // LONG_SIDE)
    small = find_lattice(block_means(luma, factor))
    return small and Lattice(factor * small.basis, *luma.shape)


def _with_template(mark: PlacedMark, shared: Template, still: bool) -> PlacedMark:
    support = dilate(shared.alpha > VISIBLE, 1) & mark.given
    template = Template(shared.alpha * support, shared.colour, shared.deviation * support)
    if own := mark.template.means:
        template, still = replace(template, means=_fused(own, template)), mark.still
    return replace(mark, template=template, support=support, still=still)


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

"""`tiled_pixels`: those of a mark that is repeated all over the frame.

A wallpaper, a table or a folder of icons is as regular. But behind each copy of a mark there is something else, and
nothing is in front of it.
"""

from collections.abc import Iterator
from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.detection.marks.placement import MOST_OPAQUE
from vidinpaint.detection.marks.view import CERTAIN, GAP, View
from vidinpaint.marks.opacity_over_time import opacity_factors
from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import Template
from vidinpaint.marks.tiles.lattice import Lattice
from vidinpaint.marks.tiles.search import find_lattice
from vidinpaint.marks.tiles.strokes import strokes_of
from vidinpaint.marks.tiles.template import tiled_template
from vidinpaint.numerics.morphology import bounding_box, dilate, groups_of

HALO = 2  # pixels around the copies of a mark: their mean lacks the faintest edges
SEEN = 0.6  # probability of the network, in the mean of all copies; it also sees marks that differ only in colour
PLAINLY = 0.3  # of the pixels of a mark, of which the network is certain
POSSIBLE, FAINT = 0.1, 0.6  # else: its mean probability at least, and the opacity at most
INNER = 0.8  # quantile of the opacity that tells that of the inner pixels
UNEVEN = 2 / 255  # `_variety` of what is behind the copies: drawn patterns without shading had up to 1.4 levels
VARIED = 1 / 255  # the same without the light: patterns had up to .9 levels, marks on photos 1.25 and more
SMOOTH, LIGHT = 3.0, 8.0  # pixels: sigmas of the blur that leaves what is behind a copy, and only the light on that
WIDEST = 0.6  # of the frame, that the pixels of a mark cover
SQUARE = 80  # pixels: side of the pieces of a grid, each of which may be missing
COVERED = 0.05  # of the pixels of a pattern, that are missing where something is in front of it


def tiled_pixels(view: View) -> np.ndarray | None:
    """bool (h, w), of a view of whole frames; None if there is no such mark."""
    luma, matte = view.mean @ LUMA, view.matte
    lattice = find_lattice(luma) or find_lattice(matte.changed)
    if lattice is None:
        return None
    pixels = strokes_of(luma, lattice) | (lattice.unfolded(lattice.mean(matte.changed)) > SEEN)
    if not 0 < pixels.mean() < WIDEST or matte.changed[pixels].mean() < POSSIBLE:
        return None
    template = tiled_template(view.mean[None], dilate(pixels, HALO), lattice)
    missing = _missing(view.mean, pixels, template)
    is_plain = ((matte.changed > CERTAIN) & (matte.alpha < MOST_OPAQUE))[pixels].mean() > PLAINLY
    ground, light = (cv2.GaussianBlur(luma, (0, 0), sigma) for sigma in (SMOOTH, LIGHT))
    is_faint = np.quantile(template.alpha[pixels], INNER) < FAINT and _variety(ground, lattice) > UNEVEN
    is_in_front = missing[pixels].mean() < (1 if _variety(ground - light, lattice) > VARIED else COVERED)
    return pixels & ~missing if (is_plain or is_faint) and is_in_front else None


def _variety(picture: np.ndarray, lattice: Lattice) -> float:
    """The median difference between the tiles of a picture float32 (h, w)."""
    tiles = np.ma.stack([np.ma.array(tile, mask=~inside) for tile, inside in lattice.tiles(picture)])
    return float(np.ma.median(np.abs(tiles - np.ma.median(tiles, axis=0))))


def _pieces(pixels: np.ndarray) -> Iterator[np.ndarray]:
    """bool (h, w) each: the copies; what hangs together over most of the frame, as a grid does, is cut into squares."""
    y, x = np.indices(pixels.shape) // SQUARE
    squares = y * (x.max() + 1) + x
    for group in groups_of(pixels, GAP):
        is_wide = 2 * group.any(0).mean() * group.any(1).mean() > 1
        yield from (group & (squares == one) for one in np.unique(squares[group])) if is_wide else [group]


def _missing(picture: np.ndarray, pixels: np.ndarray, template: Template) -> np.ndarray:
    """bool (h, w): of the pixels, those of copies that the picture float32 (h, w, 3) clearly does not show."""
    missing = np.zeros_like(pixels)
    for copy in _pieces(pixels):
        box = bounding_box(copy)
        assert box is not None
        box = box.expanded(GAP, GAP, *pixels.shape[::-1])
        support, part = dilate(copy[box.slices], HALO), template.part(box)
        alone = replace(part, alpha=part.alpha * support)
        factor, deviation = opacity_factors(picture[None, *box.slices], alone, support)
        missing |= copy & (factor + deviation < 0.5)
    return missing

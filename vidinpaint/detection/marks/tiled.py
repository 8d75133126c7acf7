"""`tiled_pixels`: those of a mark that is repeated all over the frame.

A wallpaper, a table or a folder of icons is as regular. But behind each copy of a mark there is something else, and
nothing is in front of it.
"""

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
VARIED = 1 / 255  # see `_variety`: drawn patterns had up to .9 levels, marks on photos 1.25 and more
SMOOTH, LIGHT = 3.0, 8.0  # pixels: sigmas of the blur that leaves what is behind a copy, and only the light on that
WIDEST = 0.6  # of the frame, that the pixels of a mark cover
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
    if _variety(luma, lattice) > VARIED:
        is_mark = is_plain or np.quantile(template.alpha[pixels], INNER) < FAINT
    else:
        is_mark = is_plain and missing[pixels].mean() < COVERED
    return pixels & ~missing if is_mark and not missing[pixels].all() else None


def _variety(luma: np.ndarray, lattice: Lattice) -> float:
    """The median difference between what is behind one copy and behind the next, however they are lit."""
    ground = cv2.GaussianBlur(luma, (0, 0), SMOOTH) - cv2.GaussianBlur(luma, (0, 0), LIGHT)
    tiles = np.ma.stack([np.ma.array(tile, mask=~inside) for tile, inside in lattice.tiles(ground)])
    return float(np.ma.median(np.abs(tiles - np.ma.median(tiles, axis=0))))


def _missing(picture: np.ndarray, pixels: np.ndarray, template: Template) -> np.ndarray:
    """bool (h, w): of the pixels, those of copies that the picture float32 (h, w, 3) clearly does not show."""
    missing = np.zeros_like(pixels)
    for copy in groups_of(pixels, GAP):
        box = bounding_box(copy)
        assert box is not None
        box = box.expanded(GAP, GAP, *pixels.shape[::-1])
        support, part = dilate(copy[box.slices], HALO), template.part(box)
        factor, deviation = opacity_factors(
            picture[None, *box.slices], replace(part, alpha=part.alpha * support), support
        )
        missing |= copy & (factor + deviation < 0.5)
    return missing

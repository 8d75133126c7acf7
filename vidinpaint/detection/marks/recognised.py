"""Marks by their looks: what the network for mattes is certain of, in whole frames.

It finds emblems and tilted words where nothing moves, and faint marks whose edges tell too little. Window frames and
road markings may look like marks, too, so that only those count that are half-transparent, and in a corner, exactly in
the middle, or over a picture that moves.
"""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.view import GAP, LIKELY, View, view_of
from vidinpaint.detection.marks.written import is_in_corner
from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at

CERTAIN = 0.99  # probability
CRISP = 0.25  # of the likely pixels of a mark are certain, at least
CRISP_EMBLEM = 0.6  # the same of one that is not as long as a word: a piece of litter had .31, an icon .87
LONG = 1.7  # the width of a word over its height, at least; it may be tilted
SMALLEST = 120  # pixels of a mark
MOST_OPAQUE = 0.85
TALLEST = 0.2  # of the frame's height, in a corner
OFF_CENTRE, NARROWEST = 0.03, 0.2  # of the frame's sides, in the middle
MOVES, NOISE = 3.0, 0.005  # times that a picture varies more in time than its mean has detail, and the least detail
CONFIDENCE = 0.5  # the least that any mark has


def recognised_marks(footage: Footage) -> list[Detection]:
    """The marks that all frames show."""
    view = view_of(footage, 0, len(footage), Box(0, 0, footage.width, footage.height))
    masks = (dilate(view.enlarged(part), 1) for part in _marks_in(view))
    return [Detection("mark", 0, len(footage), *trimmed(view.box, mask), CONFIDENCE) for mask in masks]


def _marks_in(view: View) -> Iterator[np.ndarray]:
    """bool (h, w) each."""
    matte = view.matte
    certain = matte.changed > CERTAIN
    likely = parts_at(certain, matte.changed > LIKELY)
    count, labels = cv2.connectedComponents(dilate(likely, GAP).view(np.uint8))
    for label in range(1, count):
        group = labels == label
        part = likely & group
        box = bounding_box(part)
        assert box is not None
        least = CRISP if box.width > LONG * box.height else CRISP_EMBLEM
        if part.sum() < SMALLEST or certain[part].mean() <= least or np.quantile(matte.alpha[part], 0.9) > MOST_OPAQUE:
            continue
        if _is_placed(box, *part.shape) or _moves(view, group):
            yield part


def _is_placed(box: Box, height: int, width: int) -> bool:
    off = max(abs((box.x + box.width / 2) / width - 0.5), abs((box.y + box.height / 2) / height - 0.5))
    centred = off < OFF_CENTRE and box.width > NARROWEST * width
    return centred or (is_in_corner(box, height, width) and box.height < TALLEST * height)


def _moves(view: View, where: np.ndarray) -> bool:
    """Whether the picture moves behind most of some pixels, bool (h, w): that blurs its mean, as flicker does not."""
    background = view.matte.background @ LUMA
    detail = np.abs(background - cv2.GaussianBlur(background, (0, 0), 3))[where].mean()
    return bool(np.median(view.deviation[where]) > MOVES * (detail + NOISE))

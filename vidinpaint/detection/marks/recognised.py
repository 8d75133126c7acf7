"""Marks by their looks: what the network for mattes (`vidinpaint.marks.matte`) is certain of.

It completes the masks of marks that were found otherwise. Where nothing moves, it also finds emblems and tilted words,
which cannot be read. Window frames and road markings may look like marks, too, so that only those count that are
half-transparent, and in a corner or exactly in the middle.
"""

from collections.abc import Iterator
from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.sampling import LONG_SIDE, reduced
from vidinpaint.detection.marks.written import is_in_corner
from vidinpaint.marks.matte import Matte, find_matte
from vidinpaint.marks.statistics import statistics
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at

FRAMES = 12  # that are looked at
CERTAIN, SURE, LIKELY = 0.99, 0.9, 0.5  # probabilities
CRISP = 0.25  # of the likely pixels of a mark are certain, at least
CRISP_EMBLEM = 0.6  # the same of one that is not as long as a word: a piece of litter had .31, an icon .87
LONG = 1.7  # the width of a word over its height, at least; it may be tilted
GAP = 6  # pixels: half of the space between the parts of one mark
SMALLEST = 120  # pixels of a mark
MOST_OPAQUE = 0.85
TALLEST = 0.2  # of the frame's height, in a corner
OFF_CENTRE, NARROWEST = 0.03, 0.2  # of the frame's sides, in the middle
AROUND = 24  # pixels of background around a mark
CONFIDENCE = 0.5  # the least that any mark has


def recognised_marks(footage: Footage) -> list[Detection]:
    """The marks that all frames show."""
    frame = Box(0, 0, footage.width, footage.height)
    matte, factor = _matte(footage, 0, len(footage), frame)
    masks = (_enlarged(part, factor, frame) for part in marks_in(matte))
    return [Detection("mark", 0, len(footage), *trimmed(frame, mask), CONFIDENCE) for mask in masks]


def marks_in(matte: Matte) -> Iterator[np.ndarray]:
    """bool (h, w) each: the marks in the matte of whole frames."""
    certain = matte.changed > CERTAIN
    likely = parts_at(certain, matte.changed > LIKELY)
    count, labels = cv2.connectedComponents(dilate(likely, GAP).view(np.uint8))
    for part in (likely & (labels == label) for label in range(1, count)):
        box = bounding_box(part)
        assert box is not None
        crisp = part.sum() >= SMALLEST and certain[part].mean() > (
            CRISP if box.width > LONG * box.height else CRISP_EMBLEM
        )
        if crisp and np.quantile(matte.alpha[part], 0.9) < MOST_OPAQUE and _is_placed(box, *part.shape):
            yield part


def with_missed_parts(footage: Footage, mark: Detection) -> Detection:
    """The same mark, with its faint, thin and coloured parts, and with letters in one line with it."""
    reach = min(mark.box.width, mark.box.height)
    near = mark.box.expanded(3 * reach, reach // 4, footage.width, footage.height)
    wide = near.expanded(AROUND, AROUND, footage.width, footage.height)
    mask, inside = np.zeros((2, wide.height, wide.width), bool)
    mask[mark.box.within(wide).slices], inside[near.within(wide).slices] = mark.mask, True
    matte, factor = _matte(footage, mark.start, mark.stop, wide)
    likely = _enlarged(parts_at(matte.changed > SURE, matte.changed > LIKELY), factor, wide)
    likely &= ~parts_at(likely & ~inside, likely) | dilate(mask, GAP // 2)  # what goes on and on belongs to the scene
    joined = parts_at(mask, dilate(mask | likely, max(GAP, reach // 6)))
    box, mask = trimmed(wide, mask | likely & joined)
    return replace(mark, box=box, mask=mask)


def _matte(footage: Footage, start: int, stop: int, box: Box) -> tuple[Matte, int]:
    """The matte of a box in the frames start:stop, and by which factor it is smaller."""
    factor = -(-max(box.width, box.height) // LONG_SIDE)
    numbers = np.unique(np.linspace(start, stop - 1, FRAMES + 2).round().astype(int)[1:-1]).tolist()  # not of fades
    frames = np.stack([reduced(footage.rgb(number, number + 1)[0][box.slices], factor) for number in numbers])
    return find_matte(statistics(frames / np.float32(255)), np.ones(frames.shape[1:3], bool)), factor


def _enlarged(mask: np.ndarray, factor: int, box: Box) -> np.ndarray:
    """A mask of a matte at the size of its box, with a pixel around it."""
    large = mask.repeat(factor, 0).repeat(factor, 1)[: box.height, : box.width]
    return dilate(np.pad(large, ((0, box.height - len(large)), (0, box.width - large.shape[1]))), 1)


def _is_placed(box: Box, height: int, width: int) -> bool:
    off = max(abs((box.x + box.width / 2) / width - 0.5), abs((box.y + box.height / 2) / height - 0.5))
    centred = off < OFF_CENTRE and box.width > NARROWEST * width
    return centred or (is_in_corner(box, height, width) and box.height < TALLEST * height)

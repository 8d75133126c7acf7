"""`spots_in`: the connected parts of a frame, in and around its mask, that are not as the `EmptyGround`."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.propagation.remnants.empty_ground import CLEARANCE, INPAINTED, EmptyGround, colours_of

AROUND = 48  # pixels around the mask
FAINT, PLAIN = 6, 12  # grey levels by which all of a spot differs, and some of it
GLOW, NEARBY = 7, np.ones((25, 25), np.uint8)  # what is so much fainter than a pixel nearby would only join spots
EDGE, RING = 3, 5  # pixels around a spot that go with it, and around these
SQUARE = np.ones((3, 3), np.uint8)


class Spot(NamedTuple):
    """One in the frame t.

    region     bool (h, w): the spot with its edge, in a box that also holds a ring around that
    area       pixels, without the edge; colour: their mean, RGB from 0 to 255
    weight     how much it differs in all, in pixels that are black instead of white
    clearance  the least of its pixels, see `empty_ground.py`
    doubt      near 0 if the ground is plain and fits around it; 1 or more if it is only misplaced, or another thing
    """

    t: int
    box: Box
    region: np.ndarray
    area: int
    weight: float
    colour: tuple[float, ...]
    clearance: int
    doubt: float


def spots_in(ground: EmptyGround, t: int) -> list[Spot]:
    """Those of a frame that is inpainted. One that may go on beyond what is compared has an infinite doubt."""
    masked = bounding_box(ground.frames[t] >> CLEARANCE == INPAINTED)
    if not masked:
        return []
    seen = masked.expanded(AROUND, AROUND, *ground.frames.shape[:0:-1])
    frame, plate = ground.frames[t, *seen.slices], ground.plate(t, seen)
    picture = _in_light_of(plate, colours_of(frame))
    difference = _difference(picture, plate)
    differs = (difference > FAINT) & (difference > cv2.dilate(difference, NEARBY) / GLOW)
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(dilate(differs, EDGE).view(np.uint8))

    def spot(label: int) -> Spot:
        tight = Box(*statistics[label, :4].tolist())
        box = tight.expanded(RING, RING, seen.width, seen.height)
        region, shown = labels[box.slices] == label, picture[box.slices]
        body = region & differs[box.slices]
        clearance, area = int(frame[box.slices][body].min()) >> CLEARANCE, int(np.count_nonzero(body))
        weight = cv2.norm(shown, plate[box.slices], cv2.NORM_L1, body.view(np.uint8)) / (3 * 255)
        is_whole = min(box.width - tight.width, box.height - tight.height) > RING
        doubt = _doubt(shown, plate[box.slices], region, body) if is_whole else np.inf
        colour = tuple(cv2.mean(shown, body.view(np.uint8))[:3])
        return Spot(t, box.moved(seen.x, seen.y), region, area, weight, colour, clearance, doubt)

    return [*map(spot, np.flatnonzero(np.bincount(labels[differs & (difference > PLAIN)])).tolist())]


def _in_light_of(plate: np.ndarray, picture: np.ndarray) -> np.ndarray:
    """The picture without its usual difference from the plate; all uint8 (h, w, 3)."""
    offset = median((plate[::8, ::8].astype(np.float32) - picture[::8, ::8]).reshape(-1, 3))
    return cv2.add(picture, np.array([*offset, 0.0])) if offset.any() else picture


def _difference(picture: np.ndarray, plate: np.ndarray) -> np.ndarray:
    """float32 (h, w): by how much the colours lie outside of those of the plate, which may be a pixel off."""
    within = np.minimum(np.maximum(picture, cv2.erode(plate, SQUARE)), cv2.dilate(plate, SQUARE))
    return cv2.blur(channel_max(cv2.absdiff(picture, within)), (3, 3))


def _doubt(picture: np.ndarray, plate: np.ndarray, region: np.ndarray, body: np.ndarray) -> float:
    """The share of the edges that would stay, plus twice the difference around the spot relative to its own."""
    before, after = (cv2.morphologyEx(one, cv2.MORPH_GRADIENT, SQUARE) for one in (picture, plate))
    edges = sum(cv2.mean(after, region.view(np.uint8))) / (3 + sum(cv2.mean(before, region.view(np.uint8))))
    around, own = (
        cv2.norm(picture, plate, cv2.NORM_L2, part.view(np.uint8)) / np.count_nonzero(part) ** 0.5
        for part in (dilate(region, RING) & ~region, body)
    )
    return float(edges + 2 * around / max(own, 1))

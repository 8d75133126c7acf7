"""Measures of how noticeable the inpainting is, taken from the result alone.

Each compares the inpainted area with the ring of known pixels around it, in grey levels 0..255, frame by frame: does it
change more (or less) over time than its surroundings, is a step visible along its border, is it softer or sharper?
Shapes: pixels float32 (T, h, w, 3) in [0, 1], inpainted bool (T, h, w), True = was inpainted.

Lai et al. 2018, "Learning blind video temporal consistency", section 4.2 (warping error), with the ring in place of
the truth, and motion estimated on the result: the flow that pixels were propagated along agrees with them by design.
"""

from collections.abc import Callable
from typing import Any

import cv2
import numpy as np

from vidinpaint.checking.record import FrameCheck
from vidinpaint.core.canvas import Source
from vidinpaint.core.window import Box
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.numerics.warping import bilinear

RING = 10  # width, in pixels, of the ring around the mask
MAX_CHANGE = 15.0  # grey levels; larger changes over time are occlusions, or somebody who walks past, and count as this
MAX_STEP = 8.0  # grey levels; larger steps are edges of the picture, a few of them would hide or feign a seam
MAX_DETAIL = 40.0  # grey levels; the same for fine detail
MAX_GRADIENT = 8.0  # grey levels per pixel; the same for structure
CHANGE_FLOOR, STEP_FLOOR, DETAIL_FLOOR = 0.5, 2.0, 2.0
"""Grey levels added to both sides of a ratio of changes over time, of steps and of fine detail: smaller differences are
invisible, so that flat areas do not count as faults."""
CHANGE_SIZE, VISIBLE_CHANGE = (5, 5), 8.0  # a mean over so many pixels, in grey levels: noise and codecs make up to 6
MIN_PIXELS = 30  # a mean over fewer pixels is not used

Motion = Callable[[np.ndarray, np.ndarray], np.ndarray]
"""Two grey images uint8 (h, w) -> flow float32 (h, w, 2) from the first to the second, as (dx, dy) pixels."""

Mean = float | None
RING_KERNEL = cv2.getStructuringElement(cv2.MORPH_RECT, (2 * RING + 1, 2 * RING + 1))


def measure(luma: np.ndarray, source: np.ndarray, first: int, motion: Motion) -> tuple[FrameCheck, ...]:
    """The frames of a finished crop that have inpainted pixels; `first` is the index of the crop's frame 0.

    luma float32 (T, h, w) in [0, 1]; source uint8 (T, h, w), values of `Source`. Temporal measures compare a frame with
    the next one; the last frame has none.
    """
    inpainted = source.astype(bool)
    frames = list(map(_Frame, luma, inpainted))

    def check(t: int) -> FrameCheck:
        frame = frames[t]
        temporal = _temporal(frame, frames[t + 1], motion) if t + 1 < len(frames) else {}
        count, shares = int(np.count_nonzero(inpainted[t])), _shares(source[t])
        invented = _invented(frame, source[t] == Source.SYNTHESISED.value)
        return FrameCheck(first + t, count, shares, **temporal, **_spatial(frame), invented=invented)

    return tuple(in_threads(check, np.flatnonzero(inpainted.any((1, 2))).tolist()))


def changed(clip: np.ndarray, result: np.ndarray, inpainted: np.ndarray) -> float:
    """See `Measures.changed`; both frames float32 (h, w, 3) in [0, 1], inpainted bool (h, w)."""
    box = surroundings(inpainted[None])
    assert box  # only such frames are measured
    region = box.slices
    difference = cv2.cvtColor(cv2.absdiff(clip[region], result[region]), cv2.COLOR_RGB2GRAY)
    return float(np.mean(cv2.blur(difference, CHANGE_SIZE)[inpainted[region]] > VISIBLE_CHANGE / 255))


class _Frame:
    """One frame: grey float32 (h, w) 0..255, and zone uint8 (h, w): 0 elsewhere, 1 ring, 2 inpainted."""

    def __init__(self, luma: np.ndarray, inpainted: np.ndarray) -> None:
        self.grey = luma * np.float32(255)
        inside = inpainted.astype(np.uint8)
        self.zone = cv2.dilate(inside, RING_KERNEL) + inside

    @property
    def eight_bit(self) -> np.ndarray:
        return np.asarray(np.clip(self.grey + 0.5, 0, 255).astype(np.uint8))


def surroundings(inpainted: np.ndarray) -> Box | None:
    """The box of all that is inpainted, bool (T, H, W), with a margin for the ring and for estimating motion."""
    box = bounding_box(np.asarray(inpainted.any(0)))
    return box.expanded(2 * RING, 2 * RING, *inpainted.shape[:0:-1]) if box else None


def _temporal(frame: _Frame, following: _Frame, motion: Motion) -> dict[str, Any]:
    """Warping error and flicker, inside and in the ring."""
    flow = motion(frame.eight_bit, following.eight_bit)
    total, count = np.zeros(4), np.zeros(4)
    _add_temporal(frame.grey, following.grey, frame.zone, following.zone, flow, total, count)
    names = ("warp_error_inside", "warp_error_ring", "flicker_inside", "flicker_ring")
    return dict(zip(names, _means(total, count)))


def _spatial(frame: _Frame) -> dict[str, Any]:
    """Seam and sharpness."""
    total, count = np.zeros(4), np.zeros(4)
    _add_spatial(frame.grey, frame.zone, total, count)
    across, beside, inside, ring = _means(total, count)
    return {"seam": _ratio(across, beside, STEP_FLOOR), "sharpness": _ratio(inside, ring, DETAIL_FLOOR)}


def _invented(frame: _Frame, synthesised: np.ndarray) -> float:
    """See `Measures.invented`; synthesised bool (h, w): the pixels that no frame shows."""
    ring = frame.zone == 1
    if not synthesised.any() or not ring.any():
        return 0.0
    depth = cv2.distanceTransform(synthesised.astype(np.uint8), cv2.DIST_L2, 3)[frame.zone == 2]
    across, down = (cv2.Sobel(frame.grey, cv2.CV_32F, dx, 1 - dx, scale=0.125)[ring] for dx in (1, 0))
    structure = np.minimum(np.hypot(across, down), MAX_GRADIENT)
    return float(np.sqrt(depth.mean(dtype=np.float64)) * structure.mean(dtype=np.float64))


def _means(total: np.ndarray, count: np.ndarray) -> list[Mean]:
    return [float(a / n) if n >= MIN_PIXELS else None for a, n in zip(total, count)]


def _ratio(first: Mean, second: Mean, floor: float) -> Mean:
    return None if first is None or second is None else (first + floor) / (second + floor)


def _shares(source: np.ndarray) -> dict[str, float]:
    """Fraction of the inpainted pixels from each source, by name."""
    counts = np.bincount(source[source.astype(bool)], minlength=len(Source)).tolist()
    total = sum(counts)
    return {kind.name.lower(): counts[kind] / total for kind in Source if counts[kind]}


@kernel
def _add_temporal(grey, following, zone, following_zone, flow, total, count):  # type: ignore[no-untyped-def]
    """Add to total and count (4,): differences along the flow, inside and in the ring; without motion, the same two."""
    H, W = grey.shape
    for y in range(H):
        for x in range(W):
            if zone[y, x] == 0:
                continue
            inside = zone[y, x] == 2
            k = 0 if inside else 1
            if following_zone[y, x] == zone[y, x]:
                total[2 + k] += min(abs(following[y, x] - grey[y, x]), MAX_CHANGE)
                count[2 + k] += 1
            target_x, target_y = np.float32(x) + flow[y, x, 0], np.float32(y) + flow[y, x, 1]
            if not (0 <= target_x <= W - 1 and 0 <= target_y <= H - 1):
                continue
            if (following_zone[int(target_y + 0.5), int(target_x + 0.5)] == 2) != inside:
                continue
            total[k] += min(abs(bilinear(following, target_x, target_y) - grey[y, x]), MAX_CHANGE)
            count[k] += 1


@kernel
def _add_spatial(grey, zone, total, count):  # type: ignore[no-untyped-def]
    """Add to total and count (4,): steps across the border, steps beside it, fine detail inside and in the ring."""
    H, W = grey.shape
    for y in range(1, H - 1):
        for x in range(1, W - 1):
            if zone[y, x] == 0:
                continue
            inside = zone[y, x] == 2
            same_zone = 0
            for dy, dx in ((0, 1), (1, 0), (0, -1), (-1, 0)):
                if (zone[y + dy, x + dx] == 2) == inside:
                    same_zone += 1
                    continue
                inner_y, inner_x = y - dy, x - dx
                if not inside or (zone[inner_y, inner_x] != 2):
                    continue
                outer_y, outer_x = y + 2 * dy, x + 2 * dx
                if not (0 <= outer_y < H and 0 <= outer_x < W) or zone[outer_y, outer_x] == 2:
                    continue
                total[0] += min(abs(grey[y, x] - grey[y + dy, x + dx]), MAX_STEP)
                count[0] += 1
                inner_step = abs(grey[inner_y, inner_x] - grey[y, x])
                outer_step = abs(grey[outer_y, outer_x] - grey[y + dy, x + dx])
                total[1] += min(inner_step, MAX_STEP) + min(outer_step, MAX_STEP)
                count[1] += 2
            if same_zone == 4:
                k = 2 if inside else 3
                neighbours = grey[y - 1, x] + grey[y + 1, x] + grey[y, x - 1] + grey[y, x + 1]
                total[k] += min(abs(np.float32(4) * grey[y, x] - neighbours), MAX_DETAIL)
                count[k] += 1

"""`with_repeats`: periodic patterns are continued, such as windows, tiles or railings, also in perspective.

Patches are too small to see a period. So the whole ring around a region of the mask is looked for elsewhere in the
picture, and each place found is aligned with it by an affine map. Where these places match the ring well, what lies
inside them is used, by the best ones most; elsewhere nothing changes. After Huang, Kang, Ahuja, Kopf 2014, Image
Completion using Planar Structure Guidance, which finds the planes from vanishing points instead; the search by Padfield
2012, Masked Object Registration in the Fourier Domain; the alignment by Evangelidis, Psarakis 2008 (ECC).
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.inpainters.exemplar.line_guide import THIN
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate, distance_outside
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import alongside, in_threads

SIZE = 160  # pixels; larger regions are compared in a smaller picture, in which all other lengths are measured
RING, REACH = 14, 160  # pixels around a region that are compared, and in which they are looked for
LIGHT, NEARBY, SEAM = 8.0, 6.0, 2.0  # pixels (sigma) over which light, errors and differences of colour are averaged
PLACES = 6  # at most
APART = np.ones((7, 7), np.uint8)  # a place is the best within this neighbourhood
MIN_RING, MIN_INSIDE = 0.4, 0.3  # shares of the ring and of the region that a place must show
MAX_DISTANCE = 0.7  # 1 minus the correlation with the ring, before the alignment
MAX_DISTORTION = 0.3  # of an affine map from a shift
STOP = (cv2.TERM_CRITERIA_COUNT | cv2.TERM_CRITERIA_EPS, 12, 1e-3)  # of the alignment
GOOD, POOR = 0.25, 0.6  # squared error per variance of the ring, at which a repeat is used wholly, and not at all
UNSEEN, LEAST = 2.0, 0.02  # error where a place is masked itself, and of a perfect one
WHOLE = 0.4  # weight of the whole ring in the error of each pixel: one edge that fits is no repeat
FLAT = 1e-5  # variance of grey levels in [0, 1] that is no pattern


class _View(NamedTuple):
    """A picture at the size at which it is compared; all float32 (h, w).

    pattern      grey levels minus their local mean; 0 where unknown
    known, ring  1 or 0; `inside` the same for the region
    """

    pattern: np.ndarray
    known: np.ndarray
    ring: np.ndarray
    inside: np.ndarray


class _Repeats(NamedTuple):
    """The places that are like the ring around one region of a mask.

    around  the part of the picture that was searched; region: bool (h, w) in it
    scale   how many times smaller it was compared; box: that of the ring, at that size
    maps    float32 (2, 3) from the box to each place; errors: float32 (places, h, w) in the box, see `_error`
    """

    around: Box
    region: np.ndarray
    scale: int
    box: Box
    maps: list[np.ndarray]
    errors: np.ndarray


def with_repeats(inpaint: Callable[[], np.ndarray], picture: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """A copy of what `inpaint` makes of a picture, in whose mask patterns go on; they are looked for meanwhile.

    picture float32 (H, W, 3) RGB in [0, 1]; mask bool (H, W), True = inpaint
    """
    with alongside(partial(_find_repeats, picture, mask)) as found:
        result = inpaint().copy()
        for repeats in found():
            _continue(result[repeats.around.slices], mask[repeats.around.slices], repeats)
    return result


def _find_repeats(picture: np.ndarray, mask: np.ndarray) -> list[_Repeats]:
    """Those of a picture float32 (H, W, 3) RGB in [0, 1] that fit; what is under the mask bool (H, W) is not read."""
    _, labels, boxes, _ = cv2.connectedComponentsWithStats(mask.astype(np.uint8))
    found = []
    for label in np.unique(labels[distance_outside(mask) > THIN]):
        box = Box(*boxes[label, :4].tolist())
        scale = -(-max(box.width, box.height) // SIZE)
        around = box.expanded(REACH * scale, REACH * scale, *mask.shape[::-1])
        region = labels[around.slices] == label
        view = _view(picture[around.slices], mask[around.slices], region, scale)
        ring = Box(*cv2.boundingRect((view.ring + view.inside).astype(np.uint8)))
        maps = in_threads(partial(_aligned, view, ring), _shifts(view, ring))
        errors = np.array(in_threads(partial(_error, view, ring), maps))
        if maps and errors.min() < POOR:
            found.append(_Repeats(around, region, scale, ring, maps, errors))
    return found


def _continue(picture: np.ndarray, mask: np.ndarray, repeats: _Repeats) -> None:
    """Continue the pattern around one region of the mask, in place."""
    _, region, scale, box, maps, errors = repeats
    weights = errors**-3 / (errors**-3).sum(0)
    share = np.clip((POOR - (weights * errors).sum(0)) / (POOR - GOOD), 0, 1)
    whole = Box(box.x * scale, box.y * scale, box.width * scale, box.height * scale).expanded(0, 0, *mask.shape[::-1])
    target, inside = picture[whole.slices], region[whole.slices]
    changed = target.copy()
    for each, weight in zip(maps, weights):
        each[:, 2] = each[:, 2] * scale + (1 - each[:, :2].sum(1)) * (scale - 1) / 2  # of the centres of pixels
        repeat = _repeat(picture, mask, whole, each, SEAM * scale)
        changed += cv2.resize(weight * share, (whole.width, whole.height))[..., None] * (repeat - target)
    target[inside] = np.clip(changed[inside], 0, 1)


def _view(picture: np.ndarray, mask: np.ndarray, region: np.ndarray, scale: int) -> _View:
    grey = np.where(mask, np.float32(0), cv2.cvtColor(picture, cv2.COLOR_RGB2GRAY))
    grey, masked, inside = (block_means(each.astype(np.float32), scale) for each in (grey, mask, region))
    known = (masked == 0).astype(np.float32)
    pattern = (grey - local_mean(grey, known, LIGHT)) * known
    return _View(pattern, known, dilate(inside > 0, RING) * known, (inside > 0).astype(np.float32))


def _shifts(view: _View, box: Box) -> list[tuple[int, int]]:
    """Where the corner of the box around the ring goes, (x, y), to the places most like it; the best first."""
    across, down = box.width // 2, box.height // 2
    pattern, known = (np.pad(each, ((down, down), (across, across))) for each in (view.pattern, view.known))
    ring, inside = view.ring[box.slices], view.inside[box.slices]
    own = view.pattern[box.slices] * ring

    pairs = (known, ring), (known, inside), (pattern**2, ring), (known, own**2), (pattern, own)
    shown, shown_inside, there, here, both = in_threads(lambda two: cv2.matchTemplate(*two, cv2.TM_CCORR), pairs)
    distance = 1 - 2 * both / (there + here + FLAT * ring.size)
    distance[(shown <= MIN_RING * ring.sum()) | (shown_inside < MIN_INSIDE * inside.sum())] = MAX_DISTANCE
    ys, xs = np.nonzero((distance <= cv2.erode(distance, APART)) & (distance < MAX_DISTANCE))
    return [(xs[k] - across, ys[k] - down) for k in np.argsort(distance[ys, xs], kind="stable")[:PLACES]]


def _aligned(view: _View, box: Box, shift: tuple[int, int]) -> np.ndarray:
    """float32 (2, 3): the affine map from the box to a place; the shift itself where no better one is found."""
    shifted = np.array([[1, 0, shift[0]], [0, 1, shift[1]]], np.float32)
    masks = view.ring[box.slices].astype(np.uint8), view.known.astype(np.uint8)
    with suppress(cv2.error):  # it does not converge
        _, affine = cv2.findTransformECCWithMask(
            view.pattern[box.slices].copy(), view.pattern, *masks, shifted.copy(), cv2.MOTION_AFFINE, STOP, 3
        )
        if np.abs(affine - shifted)[:, :2].max() < MAX_DISTORTION:
            return np.asarray(affine)
    return shifted


def _error(view: _View, box: Box, affine: np.ndarray) -> np.ndarray:
    """float32 (h, w): how badly a place fits in each pixel of the box; see GOOD."""
    own, known = view.pattern[box.slices], (_moved(view.known, box, affine) > 0.99).astype(np.float32)
    ring = view.ring[box.slices] * known
    squares = np.dstack([(_moved(view.pattern, box, affine, cv2.INTER_CUBIC) - own) ** 2, own**2])
    means = local_mean(squares, ring, NEARBY) + FLAT
    # also as a quotient: one striking thing that fits says nothing of the plain ground beside it
    quotients = np.minimum(means[..., 0] / means[..., 1], 1)
    error, variance, quotient = cv2.split(push_pull(np.dstack([means, quotients]), ring > 0))
    unseen = np.minimum(1, 2 * cv2.GaussianBlur(1 - known, (0, 0), SEAM))
    local = np.maximum(error / variance, quotient) + LEAST + UNSEEN * unseen
    return np.asarray((1 - WHOLE) * local + WHOLE * np.minimum(local, 1)[view.ring[box.slices] > 0].mean())


def _repeat(picture: np.ndarray, mask: np.ndarray, box: Box, affine: np.ndarray, sigma: float) -> np.ndarray:
    """float32 (h, w, 3): what a place shows, in the light of the box."""
    moved = _moved(picture, box, affine, cv2.INTER_CUBIC)
    both = ~mask[box.slices] & (_moved((~mask).astype(np.float32), box, affine) > 0.99)
    return np.asarray(moved + push_pull(local_mean(picture[box.slices] - moved, both, sigma), both))


def _moved(values: np.ndarray, box: Box, affine: np.ndarray, interpolation: int = cv2.INTER_LINEAR) -> np.ndarray:
    """The values at the place that the map leads to from the box; 0 outside of the picture."""
    flags = interpolation | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpAffine(values, affine, (box.width, box.height), flags=flags))

"""`shadows`: what an object darkens beside its mask, while the ground shows through: cast and contact shadows.

Each frame is compared with the background as other frames show it, from when the object was elsewhere. In a shadow the
two differ by a gain alone, about the same for all colours; someone who walks past differs in other ways. A shadow only
darkens, whereas waves, crowds and a background that is a little out of place make as much brighter: so what is brighter
tells how much darker a shadow has to be. Only what touches the object's mask is its own shadow. The shadow of the
frames just before and after, carried along with the object, decides where no other frame shows the background, and
wherever the frame is darker: so its tip does not blink. Amid `Clutter`, more is asked, except right under the object.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, pixels_in
from vidinpaint.numerics.kernels import kernel, read_only
from vidinpaint.numerics.lower_parts import HALF, QUARTER, lower_parts
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.shadows.along_masks import NEIGHBOURS, centres_of, neighbours, votes_around
from vidinpaint.propagation.shadows.clutter import Clutter

AVERAGED = 7  # pixels; size of the neighbourhoods that have one gain
TIP = 3  # pixels; the same for the tips of a shadow, which are too thin to change a larger neighbourhood
MAX_GAIN = 0.93  # of a shadow; a fainter one is not seen
MIN_GAIN = 0.12  # of a shadow away from its object; what is darker there is an object itself
MAX_UNEXPLAINED = 0.5  # of the difference to the background that a gain may leave
MAX_TINT = 1.28  # largest ratio of the gains of two colours
BLOCK, AROUND = 2, 21  # pixels of a block, and blocks in which chance differences are measured
DEVIATIONS = 2.5  # times that a shadow exceeds them
BLACK = 0.01  # added to every brightness, so that the noise of the darkest places has no large logarithm
CONTACT, UNDER = 5, 12  # pixels beside and below an object in which all that is darker than the ground is its shadow
MAX_UMBRA, MAX_UMBRA_TO_GROUND = 0.35, 0.5
"""Brightness of the dark under an object, relative to the mean of the frame, and to the ground farther away."""
GAP = np.ones((9, 9), np.uint8)  # what fits into it between an object and its shadow is too dark to show any ground
DISTINCT, AS_DARK = 0.6, (0.45, 1.3)  # gain of a shadow that its brightness tells; the range of that, in usual ones
THINNEST = 1  # pixels; what is seen of a shadow must be thicker to be found
PENUMBRA = 3  # pixels around a shadow that are still a little darker
ALIKE, MIN_WITNESSES = 0.06, 2  # difference of colours up to which a neighbour shows the same; how many must


class _Darkening(NamedTuple):
    """Of a frame against its background, in neighbourhoods of `AVERAGED` pixels (index 0) and of `TIP` (index 1).

    depth     float32 (2, H, W): the logarithm of the ratio of their brightness, positive where the frame is darker
    possible  bool (2, H, W): where they were compared, and differ as in a shadow
    """

    depth: np.ndarray
    possible: np.ndarray


def shadows(
    frames: np.ndarray,
    background: np.ndarray,
    masks: np.ndarray,
    seen: np.ndarray,
    others: np.ndarray,
    earlier: np.ndarray | None = None,
) -> np.ndarray:
    """bool (T, H, W): shadows that touch a mask, and the mask's border beside them.

    frames, background  float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks               bool (T, H, W), True = the object that is removed
    seen                bool (T, H, W): where `background` is known, in the surroundings of the masks
    others              bool (T, H, W): things that pass by, see `ThingsBeside`
    earlier             bool (T, H, W): shadows that were found before, from which others may go on. Default: none
    """
    joined = masks if earlier is None else masks | earlier
    compared = seen & ~joined
    darkenings = in_threads(
        lambda t: _darkening(frames[t], background[t], compared[t], _in_contact(masks[t]) & ~others[t]),
        range(len(masks)),
    )
    share = _around(lambda one: one.astype(np.float32), compared) + 1e-3
    limits = in_threads(lambda size: _least_depth([one.depth[size] for one in darkenings], share), range(2))
    found = np.stack(in_threads(lambda one: _significant(*one), zip(darkenings, *limits)))
    votes = found.view(np.int8) - (seen & ~found)
    centres, usual = centres_of(masks), _usual_brightness(frames, background, found)
    clutter = Clutter(found, seen, centres)

    def shadow(t: int) -> np.ndarray:
        mask, brightness = masks[t], channel_mean(frames[t])
        darker = brightness < MAX_GAIN * channel_mean(background[t])
        carried = (votes_around(votes, centres, t) > 0) & (darker | ~seen[t])
        umbra = _umbra(brightness, mask) & ~seen[t]  # no frame can confirm it, and its own edge is no clutter
        dark = (found[t] | carried | umbra) & ~joined[t]
        touching = joined[t] | dilate(mask, CONTACT)
        own = parts_at(joined[t], dark | touching) & dark
        own |= _continued(own, brightness, usual, mask, ~seen[t] & ~joined[t] & ~others[t])
        own &= ~clutter.among(own, t, brightness, mask | umbra) | _underside(mask, THINNEST) & found[t]
        own &= parts_at(joined[t], own | touching)
        return dilate(parts_at(own, _gaps(joined[t] | own)), PENUMBRA) & ~(others[t] & ~found[t])

    return np.stack(in_threads(shadow, range(len(masks))))


def _usual_brightness(frames: np.ndarray, background: np.ndarray, found: np.ndarray) -> float:
    """That of the shadows that were found; 0 unless it tells them from their ground."""
    dark, lit = (channel_mean(pixels_in(each, found)) for each in (frames, background))
    return float(median(dark)) if len(dark) and median(dark) < DISTINCT * median(lit) else 0.0


def _continued(
    shadow: np.ndarray, brightness: np.ndarray, usual: float, mask: np.ndarray, unseen: np.ndarray
) -> np.ndarray:
    """bool (H, W): where a shadow at the foot of a mask goes on as dark as usual, over ground that no frame shows."""
    if not (usual and mask.any()):
        return np.zeros_like(mask)
    as_dark = (brightness > AS_DARK[0] * usual) & (brightness < AS_DARK[1] * usual)
    known = shadow & as_dark & lower_parts(mask, QUARTER)
    return parts_at(known, as_dark & unseen & dilate(known, UNDER))


def thinnest_shadows(masks: np.ndarray, found: np.ndarray) -> np.ndarray:
    """bool (T, H, W): the underside of masks in frames near those in which a shadow was `found`; both bool (T, H, W).

    Where a mask hides most of a shadow, the rest is too thin to be found, and would blink as a dark line.
    """
    thinnest, has_one = np.zeros_like(masks), np.asarray(found.any((1, 2)))
    for t in np.flatnonzero(masks.any((1, 2))):
        if has_one[max(0, t - NEIGHBOURS) : t + NEIGHBOURS + 1].any():
            thinnest[t] = _underside(masks[t], THINNEST)
    return thinnest


def mistaken_shadows(frames: np.ndarray, masks: np.ndarray, found: np.ndarray, passing: np.ndarray) -> np.ndarray:
    """bool (T, H, W): what seems to be `passing`, but looks like the shadow `found` there in neighbouring frames.

    Where a shadow touches something that passes by, both move as one region, and it would blink. On ground with a
    strong pattern, only a part of it is recognised.
    frames float32 (T, H, W, 3) RGB in [0, 1]; the others bool (T, H, W).
    """
    mistaken, centres = np.zeros_like(masks), centres_of(masks)

    def look(t: int) -> None:
        witnesses, possible = np.zeros(masks.shape[1:], np.uint8), np.zeros_like(masks[t])
        for other, here, there in neighbours(centres, t, possible.shape):
            both = passing[t][here] & found[other][there]
            if both.any():
                witnesses[here] += both & (channel_max(cv2.absdiff(frames[t][here], frames[other][there])) < ALIKE)
                possible[here] |= both
        mistaken[t] = possible & dilate((witnesses >= MIN_WITNESSES) & ~masks[t], PENUMBRA)

    in_threads(look, np.flatnonzero(passing.any((1, 2))).tolist())
    return mistaken


def lying_under(things: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """Those of some things that touch the underside of a mask, and stay below its middle; all bool (H, W).

    Ground that is nearer than the rest, such as a ramp, seems to pass by: with the object's shadow on it.
    """
    if not things.any():
        return things
    underside = _underside(mask, CONTACT) & ~mask
    return things & parts_at(things & underside, things) & ~parts_at(things & ~lower_parts(mask, HALF), things)


def _in_contact(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): where an object touches the ground, and hides it from the light altogether."""
    return np.asarray(_below(mask) | dilate(mask, CONTACT))


def _below(mask: np.ndarray, pixels: int = UNDER) -> np.ndarray:
    """bool (H, W): the mask, and what lies right under it."""
    return np.asarray(cv2.dilate(mask.astype(np.uint8), np.ones((pixels + 1, 1), np.uint8), anchor=(0, pixels)) > 0)


def _underside(mask: np.ndarray, pixels: int) -> np.ndarray:
    """bool (H, W): the lowest quarter of a mask, and so many pixels under it."""
    return np.asarray(_below(mask, pixels) & lower_parts(mask, QUARTER))


def _umbra(brightness: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """bool (H, W): what lies right under an object's lowest quarter, and is much darker than the ground beyond."""
    if not mask.any():
        return mask
    under, near = _below(mask) & ~mask, dilate(mask, UNDER, "square")
    low = lower_parts(mask, QUARTER)
    ground = dilate(near, UNDER, "square") & ~near & low
    if not ground.any():
        return np.zeros_like(mask)
    most = min(MAX_UMBRA * brightness[~mask].mean(), MAX_UMBRA_TO_GROUND * median(brightness[ground]))
    return np.asarray(under & low & (brightness < most))


def _gaps(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): narrow gaps inside a mask, and between its parts."""
    return np.asarray((cv2.morphologyEx(mask.astype(np.uint8), cv2.MORPH_CLOSE, GAP) > 0) & ~mask)


def _darkening(frame: np.ndarray, background: np.ndarray, compared: np.ndarray, contact: np.ndarray) -> _Darkening:
    """In contact, any difference is possible."""
    depth, possible = np.zeros((2, *compared.shape), np.float32), np.zeros((2, *compared.shape), bool)
    box = bounding_box(compared)
    if box:
        box = box.expanded(AVERAGED, AVERAGED, *compared.shape[::-1])
        region = box.slices
        products = np.zeros((*compared[region].shape, 8), np.float32)
        both = read_only(frame[region]), read_only(background[region]), read_only(compared[region])
        _multiply(*both, products)
        for k, side in enumerate((AVERAGED, TIP)):
            means, left = _average(products, side), np.zeros(products.shape[:2], np.float32)
            is_grey = np.zeros(left.shape, bool)
            _fit_gains(*both, means, (depth[k], box.y, box.x), is_grey, left)
            possible[k][region] = is_grey & (_average(left, side) < 0) | compared[region] & contact[region]
    return _Darkening(depth, possible)


@kernel
def _multiply(frame, background, compared, products):  # type: ignore[no-untyped-def]
    """Write (h, w, 8): for each colour, frame times background, and the background's square; the brightness of both."""
    for y in range(compared.shape[0]):
        for x in range(compared.shape[1]):
            if compared[y, x]:
                own = products[y, x]
                for c in range(3):
                    a, b = max(frame[y, x, c], np.float32(0)), max(background[y, x, c], np.float32(0))
                    own[c], own[3 + c] = a * b, b * b
                    own[6], own[7] = own[6] + (a + BLACK) / 3, own[7] + (b + BLACK) / 3


@kernel
def _fit_gains(frame, background, compared, means, placed_depth, is_grey, left):  # type: ignore[no-untyped-def]
    """From the means of those products: the gains that turn the background into the frame around each pixel.

    placed_depth: that of the whole frame, and row and column of these pixels in it. is_grey: whether the gains may be a
    shadow's. left: the squared difference that they leave, minus the one that they may leave.
    """
    depth, top, first = placed_depth
    floor = np.float32(1e-3)
    for y in range(compared.shape[0]):
        for x in range(compared.shape[1]):
            if compared[y, x]:
                mean, least, most, total = means[y, x], np.float32(np.inf), np.float32(0), np.float32(0)
                for c in range(3):
                    a, b = max(frame[y, x, c], np.float32(0)), max(background[y, x, c], np.float32(0))
                    gain = (mean[c] + floor) / (mean[3 + c] + floor)
                    least, most, total = min(least, gain), max(most, gain), total + gain
                    left[y, x] += (a - gain * b) ** 2 - (np.float32(MAX_UNEXPLAINED) * (a - b)) ** 2
                is_grey[y, x] = total > 3 * MIN_GAIN and most < MAX_TINT * max(least, floor)
                depth[top + y, first + x] = np.log((mean[7] + np.float32(1e-5)) / (mean[6] + np.float32(1e-5)))


def _significant(darkening: _Darkening, *limits: np.ndarray) -> np.ndarray:
    """bool (H, W): what is deeper than the `_least_depth` of broad neighbourhoods, with the tips of it."""
    broad, tips = (
        possible & (depth > cv2.resize(limit, depth.shape[::-1])) for depth, possible, limit in zip(*darkening, limits)
    )
    return parts_at(broad, tips)


def _least_depth(depths: Iterable[np.ndarray], compared: np.ndarray) -> np.ndarray:
    """float32 (T, h, w): what is beyond chance in each block; the negative ones of T depths (H, W) tell that.

    compared  the share of the pixels that are, by `_around`
    """
    variance = 2 * _around(lambda depth: np.square(np.minimum(depth, 0)), depths) / compared
    return np.asarray(np.maximum(DEVIATIONS * np.sqrt(np.maximum(variance, 0)), -np.log(MAX_GAIN), dtype=np.float32))


def _around(measure: Callable[[np.ndarray], np.ndarray], frames: Iterable[np.ndarray]) -> np.ndarray:
    """float32 (T, h, w): the means of a measure (H, W) around each block, and over the neighbouring frames."""
    blocks = np.stack(in_threads(lambda one: _average(block_means(measure(one), BLOCK), AROUND), frames))
    return np.asarray(cv2.blur(blocks.reshape(len(blocks), -1), (1, 2 * NEIGHBOURS + 1)).reshape(blocks.shape))


def _average(values: np.ndarray, side: int) -> np.ndarray:
    return cv2.blur(values, (side, side))

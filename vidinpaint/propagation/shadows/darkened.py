"""`shadows`: what an object darkens beside its mask, while the ground shows through: cast and contact shadows.

Each frame is compared with the background as other frames show it, from when the object was elsewhere. In a shadow the
two differ by a gain alone, about the same for all colours; someone who walks past differs in other ways. Only what
touches the object's mask is its own shadow. The shadow of the frames just before and after, carried along with the
object, decides where no other frame shows the background, and wherever the frame is darker: so its tip does not blink.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, channel_min, per_channel
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at
from vidinpaint.numerics.threads import in_threads

AVERAGED = 7  # pixels; size of the neighbourhoods that have one gain
TIP = 3  # pixels; the same for the tips of a shadow, which are too thin to change a larger neighbourhood
MAX_GAIN = 0.93  # of a shadow; a fainter one is not seen
MIN_GAIN = 0.12  # of a shadow away from its object; what is darker there is an object itself
MAX_UNEXPLAINED = 0.5  # of the difference to the background that a gain may leave
MAX_TINT = 1.28  # largest ratio of the gains of two colours
CALM, MAX_BRIGHTER = 41, 0.15  # pixels of a neighbourhood; how much of it may be brighter, relative to what is darker
CONTACT, UNDER = 5, 12  # pixels beside and below an object in which all that is darker than the ground is its shadow
MAX_UMBRA = 0.35  # brightness of the dark under an object, relative to the mean of the frame
GAP = np.ones((9, 9), np.uint8)  # what fits into it between an object and its shadow is too dark to show any ground
PENUMBRA = 3  # pixels around a shadow that are still a little darker
NEIGHBOURS = 6  # frames before and after that decide where a frame cannot be compared


def shadows(
    frames: np.ndarray, background: np.ndarray, masks: np.ndarray, seen: np.ndarray, others: np.ndarray
) -> np.ndarray:
    """bool (T, H, W): shadows that touch a mask, and the mask's border beside them.

    frames, background  float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks               bool (T, H, W), True = the object that is removed
    seen                bool (T, H, W): where `background` is known, in the surroundings of the masks
    others              bool (T, H, W): things that pass by, see `ThingsBeside`
    """
    compared = zip(frames, background, seen & ~masks, [_in_contact(mask) for mask in masks] & ~others)
    found = np.stack(in_threads(lambda one: _with_tips(*one), compared))
    darker = channel_mean(frames) < MAX_GAIN * channel_mean(background)

    def shadow(t: int) -> np.ndarray:
        mask = masks[t]
        dark = found[t] | _carried(found, seen, masks, t) & (darker[t] | ~seen[t]) | _umbra(frames[t], mask) & ~seen[t]
        own = parts_at(mask, dark | dilate(mask, CONTACT)) & dark
        return dilate(own | _gaps(mask | own), PENUMBRA) & ~(others[t] & ~found[t])

    return np.stack(in_threads(shadow, range(len(masks))))


def _in_contact(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): where an object touches the ground, and hides it from the light altogether."""
    return np.asarray(_below(mask) | dilate(mask, CONTACT))


def _below(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): the mask, and what lies right under it."""
    return np.asarray(cv2.dilate(mask.astype(np.uint8), np.ones((UNDER + 1, 1), np.uint8), anchor=(0, UNDER)) > 0)


def lowest_quarter(mask: np.ndarray) -> int:
    """The row at which the lowest quarter of a mask begins; bool (H, W), not empty."""
    rows = np.flatnonzero(mask.any(1))
    return int(rows[0] + 3 * rows[-1]) // 4


def _umbra(frame: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """bool (H, W): what lies right under an object's lowest quarter, and is much darker than the rest of the frame."""
    brightness, result = channel_mean(frame), np.zeros_like(mask)
    if mask.any() and not mask.all():
        dark = brightness < MAX_UMBRA * brightness[~mask].mean()
        lowest = slice(lowest_quarter(mask), None)
        result[lowest] = (_below(mask) & ~mask & dark)[lowest]
    return result


def _gaps(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): narrow gaps inside a mask, and between its parts."""
    return np.asarray((cv2.morphologyEx(mask.astype(np.uint8), cv2.MORPH_CLOSE, GAP) > 0) & ~mask)


def _with_tips(frame: np.ndarray, background: np.ndarray, compared: np.ndarray, contact: np.ndarray) -> np.ndarray:
    """bool (H, W): what is darkened, and its tips; in contact, all that is darker."""
    found, box = np.zeros_like(compared), bounding_box(compared)
    if box:
        region = box.expanded(AVERAGED, AVERAGED, *compared.shape[::-1]).slices
        compared, contact, known = compared[region], contact[region], per_channel(compared[region].astype(np.float32))
        frame, background = frame[region] * known, background[region] * known
        (gain, even), (tip_gain, tip_even) = (_gain(frame, background, side) for side in (AVERAGED, TIP))
        calm = _calm(gain, compared)
        broad = compared & (gain < MAX_GAIN) & (even & calm | contact)
        found[region] = parts_at(broad, compared & (tip_gain < MAX_GAIN) & (tip_even & calm | contact))
    return found


def _gain(frame: np.ndarray, background: np.ndarray, side: int) -> tuple[np.ndarray, np.ndarray]:
    """float32 (H, W): the gain from the background to the frame; bool (H, W): where it explains their difference.

    side  pixels of the neighbourhoods that have one gain
    """
    floor = np.float32(1e-3)
    gains = (_average(frame * background, side) + floor) / (_average(background * background, side) + floor)
    difference, unexplained = (
        _average(channel_mean(np.square(frame - factor * background)), side) for factor in (np.float32(1), gains)
    )
    gain, tint = channel_mean(gains), channel_max(gains) / np.maximum(channel_min(gains), floor)
    return gain, (gain > MIN_GAIN) & (tint < MAX_TINT) & (unexplained < MAX_UNEXPLAINED**2 * difference)


def _calm(gain: np.ndarray, compared: np.ndarray) -> np.ndarray:
    """bool (H, W): where hardly anything around became brighter. A shadow only darkens; crowds and waves do both."""
    brighter, darker = (
        _average((compared & where).astype(np.float32), CALM) for where in (gain > 1 / MAX_GAIN, gain < MAX_GAIN)
    )
    return np.asarray(brighter < MAX_BRIGHTER * darker)


def _carried(found: np.ndarray, seen: np.ndarray, masks: np.ndarray, t: int) -> np.ndarray:
    """bool (H, W): where most of the neighbouring frames that can tell have a shadow, moved along with the mask."""
    votes = np.zeros(masks.shape[1:], np.float32)
    here = _centre(masks[t])
    for other in range(max(0, t - NEIGHBOURS), min(len(masks), t + NEIGHBOURS + 1)):
        there = _centre(masks[other])
        if other != t and here is not None and there is not None:
            vote = np.where(found[other], np.float32(1), -seen[other].astype(np.float32))
            dx, dy = here[0] - there[0], here[1] - there[1]
            votes += cv2.warpAffine(vote, np.array([[1, 0, dx], [0, 1, dy]]), vote.shape[::-1])
    return votes > 0


def _centre(mask: np.ndarray) -> tuple[float, float] | None:
    """(x, y) of a mask's bounding box; None for an empty mask."""
    box = bounding_box(mask)
    return (box.x + box.width / 2, box.y + box.height / 2) if box else None


def _average(values: np.ndarray, side: int) -> np.ndarray:
    return cv2.blur(values, (side, side))

"""`disturbed_region`: where and when something passes a mask that stays at its place on the ground.

No frame shows the background there, so whatever gets under such a mask stays for the rest of the shot: a bit of a
passer-by would stand there as a ghost. So the background is completed without these regions, and they come afterwards.
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import camera_motion, camera_speed
from vidinpaint.flow.ground_places import aligned, ground_places
from vidinpaint.flow.transients import transients
from vidinpaint.numerics.channels import channel_max, lengths
from vidinpaint.numerics.morphology import areas, dilate, distance_outside
from vidinpaint.numerics.threads import in_threads, stacked

STAY, MIN_STAYING = 12, 0.4  # frames, and the share of a mask that still hides the same ground after them
MIN_STANDING = 0.75  # the same of an object; behind one that goes on, one flow was better in five of six cases
TOUCHING, RECENT = 6, 3  # pixels from the masks of so many frames before and after, where a thing counts
MIN_AREA = 150  # pixels of a thing
AROUND, DEPTHS, LASTING = 32, 1.5, 3
"""Where a thing may have a hidden part: so many pixels around it, or depths of the mask, and frames before and after.
With 20 pixels and 1 frame, 17 cases lost half a decibel."""
NEAR = 40  # pixels from all masks; what is farther is no source, and no model for synthesis
LEAST, MOST = 0.25, 0.9  # disturbed share of a mask: in some frame, and in the mean of all
CLEAR, MAX_CAMERA = 0.5, 1.5
"""Under a mask that outlines nothing: the disturbed share in its calmest frame, and the camera's pixels per frame.
Beyond these no frame has a background to keep, or the camera soon brings a new one. With a calmest share of .1,
passers-by stayed as ghosts in busy streets."""
RING, LATER, CHANGED = (3, 16), 4, 10 / 255  # pixels from a mask, and by how much they change within so many frames
MAX_RESTLESS = 0.08
"""Share of the undisturbed ring that changes. Beyond it the mask lies on something that moves all the time, and there
is no calm background to keep: of 25 such cases, 19 had a larger feature distance in two layers."""
BESIDE, OFF_PLANE, MAX_OFF_PLANE = 24, 0.5, 0.125
"""Pixels from a mask; pixels per frame; and the share of the undisturbed ones that may move so far off the plane.
Beyond it, what was taken for the ground moves itself: ten such cases, which did not choose this, lost 2.8 dB."""
MIN_SPEED, EDGE = 1.5, 8
"""Pixels per frame of the things so near a mask, in the median. One flow follows slower ones; and a thing that mostly
rests would be taken for the background, and stay under the mask when it has gone."""
MIN_SHARE = 0.1
"""Of the camera's speed, by which these things move over the plane. In a fast pan, the typical picture is out of place,
and every edge near the camera differs from it: by 0.04 in such a clip, and by 0.6 or more where something passed."""


def disturbed_region(
    frames: np.ndarray, masks: np.ndarray, plane: np.ndarray, flow: np.ndarray, outlined: bool = False
) -> np.ndarray | None:
    """bool (T, H, W), under the masks and beside them; None if these move on, or are disturbed never or all the time.

    frames    float32 (T, H, W, 3) RGB in [0, 1], of one exposure
    masks     bool (T, H, W), True = inpaint
    plane     float32 (T - 1, H, W, 2): the motion of the background's plane to the next frame, in pixels
    flow      the same as estimated, which must confirm that the things move, and nothing else
    outlined  whether the masks outline an object, whose shadow and soft edge may move, too. Default: False
    """
    places = ground_places(plane)
    stays = _staying_share(masks, places) >= (MIN_STANDING if outlined else MIN_STAYING)
    if not stays or not (outlined or camera_speed(plane) <= MAX_CAMERA):
        return None
    things = transients(frames, masks, places)
    around = stacked(lambda t: _around(things[t], _any_near(masks, t, RECENT)), range(len(masks)))
    region = np.stack([_any_near(around, t, LASTING) for t in range(len(masks))])
    region &= dilate(np.logical_or.reduce(masks), NEAR)
    shares = disturbed_shares(region, masks)[masks.any((1, 2))]
    is_passed = shares.max() >= LEAST and shares.mean() <= MOST and (outlined or shares.min() <= CLEAR)
    if not (is_passed and _is_calm(frames, masks, region, places)):
        return None
    return region if _flow_confirms(flow, plane, masks, things, region, outlined) else None


def disturbed_shares(region: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """float64 (T,): the share of each mask that lies in the region; both bool (T, H, W)."""
    return np.asarray(areas(region & masks) / np.maximum(areas(masks), 1))


def _staying_share(masks: np.ndarray, places: np.ndarray) -> float:
    """How much of the same ground the masks hide `STAY` frames later, in the median."""

    def staying(t: int) -> float:
        later = aligned(masks[t + STAY].astype(np.float32), places[t], places[t + STAY])
        return float(later[masks[t]].mean())

    shares = [staying(t) for t in range(0, len(masks) - STAY, STAY // 3) if masks[t].any()]
    return float(np.median(shares)) if shares else 0


def _is_calm(frames: np.ndarray, masks: np.ndarray, region: np.ndarray, places: np.ndarray) -> bool:
    """Whether in most frames the ground around the mask, outside the region, is the same `LATER` frames later."""

    def changes(t: int) -> np.ndarray:
        both = [t, t + LATER]
        clear = ~(dilate(masks[both], RING[0]) | region[both])
        ring = dilate(masks[t], RING[1]) & clear[0] & (aligned(clear[1].astype(np.float32), *places[both]) > 0.99)
        first, later = (cv2.blur(frames[each], (3, 3)) for each in both)
        return np.asarray(channel_max(np.abs(aligned(later, *places[both]) - first))[ring] > CHANGED)

    rings = in_threads(changes, range(0, len(masks) - LATER, 2))
    shares = [ring.mean() for ring in rings if len(ring) > MIN_AREA]
    return bool(shares and np.median(shares) <= MAX_RESTLESS)


def _flow_confirms(
    flow: np.ndarray, plane: np.ndarray, masks: np.ndarray, things: np.ndarray, region: np.ndarray, outlined: bool
) -> bool:
    """Whether the things at the masks move clearly over the plane, and hardly any ground outside the region."""
    least = np.maximum(MIN_SHARE * lengths(camera_motion(plane)), 0 if outlined else MIN_SPEED)

    def moving(t: int) -> tuple[np.ndarray, np.ndarray]:
        speed, ground = lengths(flow[t] - plane[t]), dilate(masks[t], BESIDE) & ~masks[t] & ~region[t]
        return speed[dilate(masks[t], EDGE) & things[t]] >= least[t], speed[ground] > OFF_PLANE

    of_things, of_ground = map(np.concatenate, zip(*in_threads(moving, range(len(flow)))))
    do_pass = 2 * np.count_nonzero(of_things) > len(of_things)
    return bool(do_pass and (outlined or np.count_nonzero(of_ground) <= MAX_OFF_PLANE * len(of_ground)))


def _any_near(masks: np.ndarray, t: int, frames: int) -> np.ndarray:
    return np.asarray(masks[max(0, t - frames) : t + frames + 1].any(0))


def _around(things: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """bool (H, W): the large things that touch a mask, and what is around them."""
    if not things.any():
        return things
    count, label, stats, _ = cv2.connectedComponentsWithStats(things.view(np.uint8))
    touches = np.bincount(label[dilate(mask, TOUCHING) & things], minlength=count) > 0
    chosen = (touches & (stats[:, cv2.CC_STAT_AREA] > MIN_AREA)).take(label)
    return dilate(chosen, max(AROUND, round(DEPTHS * distance_outside(mask).max()))) if chosen.any() else chosen

"""`drop_stranded`: removes a part of a passer-by that was left under a mask when the passer-by moved on.

Under a mask, completed flow changes gradually from the speed of a thing to that of the ground. So a part of the thing
can be carried in with little strain, and stay for the rest of the shot. Three signs identify it: no frame shows the
ground under it, no known pixel around the mask has its colours, and the pixels beside it are still unknown. A thing
that really stops there reaches out of the mask, or is surrounded by other propagated pixels.
"""

from itertools import product

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import dilate, parts_at
from vidinpaint.numerics.resampling import repeated, shifted
from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.propagation.full_size_luma import forget_luma

# All lengths are in samples of the flow.
MAX_SPEED = 1.0  # per frame, of what rests
RING, LEVELS = 4, 16  # width of the known surroundings; levels of a channel, of which neighbouring ones are alike
MIN_AREA, MIN_FRAMES = 5, 6  # of a part, and for which it lies in one place
MIN_NEVER_SEEN = 0.3  # share of its ground
BESIDE, MIN_UNKNOWN = 3, 0.15  # width of the rim around it, and the share of that for which nothing was found
EDGE, WAY_IN = 5, 12  # around it: what goes with it, and where it may have come from


def drop_stranded(
    pixels: np.ndarray,
    masks: np.ndarray,
    unknown: np.ndarray,
    flow: FlowPair,
    strain: np.ndarray,
    luma: np.ndarray | None = None,
) -> None:
    """Make such parts unknown again, in place; while they are joined to their thing they stay, but are no sources.

    pixels   float32 (T, H, W, 3) RGB in [0, 1], after `propagate`
    masks    bool (T, H, W), True = inpaint; unknown: those of their pixels that were not found
    strain   see `drop_strained`; luma: see `full_size_luma.py`. Default: there is none
    """
    pictures, hidden, missing = (each[:, :: flow.step, :: flow.step] for each in (pixels, masks, unknown))
    found = _stranded(pictures, hidden, missing, flow)
    places = found.sum(0) >= MIN_FRAMES
    if np.count_nonzero(places) < MIN_AREA:
        return
    colours, size = pictures[found & places], masks.shape[1:]
    way_in = repeated(dilate(places, WAY_IN), flow.step, *size)

    def drop(t: int) -> None:
        detached = _detached(pictures[t], hidden[t], missing[t], places, colours)
        dropped = masks[t] & repeated(detached, flow.step, *size)
        unknown[t] |= dropped
        strain[t][way_in] = np.where(unknown[t][way_in], 0, np.iinfo(strain.dtype).max)
        if luma is not None:
            forget_luma(luma[t], dropped)

    in_threads(drop, range(len(masks)))


def _stranded(pixels: np.ndarray, masks: np.ndarray, unknown: np.ndarray, flow: FlowPair) -> np.ndarray:
    """bool (T, h, w): what looks like such a part in each frame; (0, h, w) where there can be none."""
    ground = _never_seen(masks, flow.camera[0] / flow.step) if len(masks) >= MIN_FRAMES else None
    if ground is None:
        return masks[:0]

    def of_frame(t: int) -> np.ndarray:
        foreign = masks[t] & ~unknown[t] & _rests(flow, min(t, len(masks) - 2))
        foreign[foreign] = ~_are_like(pixels[t][foreign], pixels[t][dilate(masks[t], RING) > masks[t]])
        return _isolated(foreign, ground[t], unknown[t])

    return stacked(of_frame, range(len(masks)))


def _never_seen(masks: np.ndarray, camera: np.ndarray) -> np.ndarray | None:
    """bool (T, h, w): the ground that all masks hide, or None; camera (T - 1, 2): its motion to the next frame."""
    ways, size = np.cumsum([(0, 0), *camera], 0), masks.shape[:0:-1]
    hidden = np.ones(masks.shape[1:], bool)
    for mask, way in zip(masks, ways):
        hidden &= shifted(np.ascontiguousarray(mask), way, size)
        if not hidden.any():
            return None
    return np.stack([shifted(hidden, -way, size) for way in ways])


def _rests(flow: FlowPair, pair: int) -> np.ndarray:
    """bool (h, w): on the ground or in the picture; before a plain wall, the camera's motion may be that of a thing."""
    motion = flow.forward[pair]
    return np.asarray(np.minimum(lengths(motion), lengths(motion - flow.camera[0][pair])) < MAX_SPEED * flow.step)


def _are_like(colours: np.ndarray, others: np.ndarray) -> np.ndarray:
    """bool (N,): whether each of some colours (N, 3) is like any of the others (M, 3)."""
    own, given = ((each.T * LEVELS).astype(int).clip(0, LEVELS - 1) for each in (colours, others))
    shown, alike = np.zeros((LEVELS,) * 3, bool), np.zeros((LEVELS + 2,) * 3, bool)
    shown[*given] = True
    for red, green, blue in product(range(3), repeat=3):
        alike[red : red + LEVELS, green : green + LEVELS, blue : blue + LEVELS] |= shown
    return np.asarray(alike[*own + 1])


def _isolated(foreign: np.ndarray, never_seen: np.ndarray, unknown: np.ndarray) -> np.ndarray:
    """The large foreign parts that lie on such ground, beside unknown pixels; all bool (h, w)."""
    isolated = np.zeros_like(foreign)
    if np.count_nonzero(foreign) < MIN_AREA:
        return isolated
    _, labels, statistics, _ = cv2.connectedComponentsWithStats(foreign.view(np.uint8))
    for label in 1 + np.flatnonzero(statistics[1:, cv2.CC_STAT_AREA] >= MIN_AREA):
        part = labels == label
        if never_seen[part].mean() >= MIN_NEVER_SEEN and unknown[dilate(part, BESIDE) > part].mean() >= MIN_UNKNOWN:
            isolated |= part
    return isolated


def _detached(
    picture: np.ndarray, mask: np.ndarray, unknown: np.ndarray, places: np.ndarray, colours: np.ndarray
) -> np.ndarray:
    """bool (h, w): what has the colours (N, 3) at the places, unless these go on to the known pixels; with its edge."""
    alike = dilate(mask, 1) & ~unknown
    alike[alike] = _are_like(picture[alike], colours)
    joined = parts_at(alike & ~mask, alike)
    return np.asarray(dilate(parts_at(alike & places & ~joined, alike), EDGE) & ~joined)

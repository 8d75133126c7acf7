"""`transients`: what a frame shows at a place where most other frames agree on something else.

Flow misses what is fast, plain or close to a mask. A comparison with the typical picture, the median over time along
the background's plane, does not. Source: Cucchiara et al. 2003, Detecting Moving Objects, Ghosts, and Shadows in Video
Streams, section 2, for the median as the background.
"""

import cv2
import numpy as np

from vidinpaint.flow.downscaling import downscaled, downscaling_steps
from vidinpaint.flow.ground_places import aligned
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median_of_known
from vidinpaint.numerics.morphology import closed, dilate
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.threads import in_threads

LONGEST = 256  # pixels of the longer side of the pictures that are compared, at most; they are halved at least once
GROUP, SPAN, SAMPLES = 16, 40, 15  # frames that share a typical picture; from how far, and of how many it is made
MIN_SEEN = 6  # of these, that must show a place
LEAST, SPREADS = 16 / 255, 4.0  # difference from which on a pixel is transient, plus so many typical differences
MAX_SPREAD = 12 / 255  # typical difference of a place that is restless, such as water: nothing stands out there
GRAIN, CLOSED = np.ones((3, 3), np.uint8), np.ones((5, 5), np.uint8)
EDGE = 2  # small pixels around a thing
SURROUNDED = 0.4  # share of its surroundings from which on a place that few frames show belongs to a thing


def transients(frames: np.ndarray, masks: np.ndarray, places: np.ndarray) -> np.ndarray:
    """bool (T, H, W): outside the masks, with a little of the ground around each thing.

    frames float32 (T, H, W, 3) RGB in [0, 1], of one exposure; masks bool (T, H, W), True = unknown; places: as
    `ground_places` returns them.
    """
    count, height, width = masks.shape
    steps = max(1, downscaling_steps(width, height, LONGEST))
    small, hidden = downscaled(frames, masks, steps)
    enlarge = np.diag([1 << steps, 1 << steps, 1.0])
    places, found = np.linalg.inv(enlarge) @ places @ enlarge, np.zeros_like(masks)

    def judge(group: np.ndarray) -> None:
        middle, size = int(group[len(group) // 2]), small.shape[2:0:-1]
        from_middle = places @ np.linalg.pinv(places[middle])
        typical = _typical(small, hidden, from_middle, middle)
        for t in group:
            usual = cv2.warpPerspective(typical, from_middle[t], size, flags=cv2.INTER_NEAREST, borderValue=(-1,) * 4)
            found[t] = repeated(_differing(small[t], hidden[t], usual), 1 << steps, height, width) & ~masks[t]

    in_threads(judge, np.array_split(np.arange(count), -(-count // GROUP)))
    return found


def _typical(frames: np.ndarray, masks: np.ndarray, from_middle: np.ndarray, middle: int) -> np.ndarray:
    """float32 (h, w, 4), as the frame `middle` would show them: the colour and its spread, -1 where not known."""
    height, width = masks.shape[1:]
    x, y, scale = (from_middle @ (width / 2, height / 2, 1)).T
    in_view = (x > 0) & (x < width * scale) & (y > 0) & (y < height * scale)
    distance = np.abs(np.arange(len(masks)) - middle)
    near = np.flatnonzero((in_view & (distance <= SPAN)) | (distance == 0))
    samples = near[np.unique(np.linspace(0, len(near) - 1, SAMPLES).astype(int))]

    pictures = np.stack([aligned(frames[t], np.eye(3), from_middle[t]) for t in samples])
    unknown = np.stack([aligned(~masks[t] * np.uint8(255), np.eye(3), from_middle[t]) < 255 for t in samples])
    rows = pictures.reshape(len(samples), height, -1).copy()
    typical = median_of_known(rows, unknown.repeat(3, 2)).reshape(height, width, 3)
    spread = median_of_known(channel_max(np.abs(pictures - typical)), unknown)
    spread[(~unknown).sum(0) < MIN_SEEN] = -1
    return np.dstack([typical, spread])


def _differing(frame: np.ndarray, mask: np.ndarray, usual: np.ndarray) -> np.ndarray:
    """bool (h, w): where a frame is unlike `_typical`; an edge may lie a pixel away."""
    typical, spread = np.ascontiguousarray(usual[..., :3]), usual[..., 3]
    low, high = cv2.erode(np.abs(typical), GRAIN), cv2.dilate(typical, GRAIN)
    told = (spread >= 0) & ~mask
    differs = channel_max(np.maximum(low - frame, frame - high)) > LEAST + SPREADS * spread
    differs &= told & (spread < MAX_SPREAD)
    solid = cv2.morphologyEx(closed(differs, GRAIN).view(np.uint8), cv2.MORPH_OPEN, GRAIN).view(bool)
    if not solid.any():
        return np.zeros_like(mask)
    things = dilate(closed(solid, CLOSED), EDGE)
    return np.asarray(push_pull(things.astype(np.float32)[..., None], told)[..., 0] > SURROUNDED)

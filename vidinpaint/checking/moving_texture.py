"""`is_moving_texture`: whether spray, water or the like move around a mask, so that a picture at rest would stand out.

Their fine detail changes, and no motion explains how, while their colours stay in place. People and a camera that
moves are explained by motion, or shift colours; noise changes no more in several frames than in one.
In doubt it says no: of 750 places in 30 clips, it takes only three in a fountain, and misses them where light changes.
"""

import cv2
import numpy as np

from vidinpaint.checking.measures import RING, Motion
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.channels import grey_levels, lengths
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import one_opencv_thread

MIN_FRAMES, SAMPLES, LATER = 12, 8, 4  # frames: of a clip, of those that are compared, and up to a later one
FINE, COARSE, AVERAGED = (3, 3), (15, 15), (9, 9)  # pixels: sizes between which detail lies, and of its means
MAX_CAMERA = 1.0  # pixels per frame; a camera that moves faster uncovers what is hidden
MIN_CHANGE = 4.0  # grey levels from frame to frame that motion does not explain; a tree with 2 to 3 gained nothing
MIN_UNEXPLAINED = 0.8  # their share of the whole change
MIN_GROWTH = 1.25  # of the change up to the later frame, relative to that up to the next
MAX_WANDERING = 4.2  # standard deviation of the coarse picture, relative to the unexplained change


def is_moving_texture(frames: np.ndarray, masks: np.ndarray, flow: FlowPair, motion: Motion) -> bool:
    """frames float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W), True = inpainted.

    flow    of their window, which tells how fast the camera is
    motion  estimates flow anew: beside masks, that of the window is completed rather than measured
    """
    if len(frames) < MIN_FRAMES or np.median(lengths(flow.camera[0])) > MAX_CAMERA:
        return False
    hidden = np.asarray(masks.any(0))
    ring = dilate(hidden, RING) & ~hidden
    box = bounding_box(ring)
    if box is None:
        return False
    box = box.expanded(RING, RING, *hidden.shape[::-1])
    ring, chosen = ring[box.slices], np.linspace(0, len(frames) - 1 - LATER, SAMPLES).astype(int)
    now, following, later = ([grey_levels(frames[t + ahead, *box.slices]) for t in chosen] for ahead in (0, 1, LATER))
    change = _change(now, following, ring)
    wandering = np.percentile(np.std([cv2.blur(grey, COARSE)[ring] for grey in now], 0), 90)
    least = max(MIN_CHANGE, MIN_UNEXPLAINED * change, float(wandering) / MAX_WANDERING)
    if change < least or _change(now, later, ring) < MIN_GROWTH * change:
        return False
    with one_opencv_thread():
        aligned = [warped(other, motion(*map(cv2.convertScaleAbs, (one, other)))) for one, other in zip(now, following)]
    return _change(now, aligned, ring) >= least


def _change(these: list[np.ndarray], those: list[np.ndarray], ring: np.ndarray) -> float:
    """How far the fine detail of grey pictures (h, w) differs: the mean over time, and the median over the ring."""
    differences = (one - other for one, other in zip(these, those))
    details = [np.abs(cv2.blur(one, FINE) - cv2.blur(one, COARSE)) for one in differences]
    return float(np.median(cv2.blur(np.mean(details, 0), AVERAGED)[ring]))

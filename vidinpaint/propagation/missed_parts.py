"""`missed_parts`: a foot, a hand or a tail that the masks of a tracked object have left out."""

import cv2
import numpy as np

from vidinpaint.flow.estimate import background_flow, passing_by
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.propagate import STRICT, propagate_once
from vidinpaint.propagation.resting import propagate_at_rest
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.things_beside import ThingsBeside, apart

REACH = 0.12  # of one round, relative to the height of the picture
ROUNDS = 2  # the second one follows long parts, and no longer takes them for background
FEW = 0.002  # of the masks; where no more is found near the limit of the reach, nothing goes on beyond it


def missed_parts(frames: np.ndarray, masks: np.ndarray, ground: Ground) -> np.ndarray:
    """bool (T, h, w): what touches the masks, and differs from the background that other frames show there.

    frames  float32 (T, h, w, 3) RGB in [0, 1], of the same exposure
    masks   bool (T, h, w), True = the object
    """
    found, searched, reach = np.zeros_like(masks), np.ones_like(masks), round(REACH * masks.shape[1])
    others = apart(passing_by(ground.around, masks | ground.covered, ground.planes), masks)
    for _ in range(ROUNDS):
        joined = masks | found
        near = dilate(joined, reach)
        unknown = near | others | ground.covered
        pixels = _blanked(frames, unknown)
        propagate_at_rest(pixels, unknown)
        missing = unknown & ~joined & searched  # what is under the masks is not compared
        if missing.any():
            propagate_once(pixels, missing, background_flow(ground.around, unknown), STRICT, doubted=unknown)
        seen = near & searched & ~joined & ~others & ~missing
        found |= ThingsBeside(frames, pixels, joined, seen).missed_parts() & ~others
        far = found & ~dilate(joined, reach * 3 // 4)
        if np.count_nonzero(far) <= FEW * np.count_nonzero(masks):
            break
        searched &= dilate(far, reach, "square")
    return found


def _blanked(frames: np.ndarray, hidden: np.ndarray) -> np.ndarray:
    pixels = np.zeros(frames.shape, np.float32)
    in_threads(lambda t: cv2.copyTo(frames[t], (~hidden[t]).view(np.uint8), pixels[t]), range(len(frames)))
    return pixels

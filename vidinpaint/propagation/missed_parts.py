"""`missed_parts`: a foot, a hand or a tail that the masks of a tracked object have left out."""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.estimate import background_flow, passing_by
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.propagate import STRICT, propagate_once
from vidinpaint.propagation.resting import camera_rests, propagate_at_rest
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.things_beside import ThingsBeside, apart
from vidinpaint.propagation.usual_background import usual_background

REACH = 0.12  # of one round, relative to the height of the picture
ROUNDS = 2  # the second one follows long parts, and no longer takes them for background
FEW = 0.002  # of the masks; where no more is found near the limit of the reach, nothing goes on beyond it
HARDLY = 0.01  # of the pixels that are compared; so few are not worth a second way to their background


def missed_parts(frames: np.ndarray, masks: np.ndarray, ground: Ground, height: int) -> np.ndarray:
    """bool (T, h, w): what touches the masks, and differs from the background that other frames show there.

    frames  float32 (T, h, w, 3) RGB in [0, 1], of the same exposure
    masks   bool (T, h, w), True = the object
    height  pixels of the picture, of which the frames may be a part
    """
    found, searched, reach = np.zeros_like(masks), np.ones_like(masks), round(REACH * height)
    others = apart(passing_by(ground.around, masks | ground.covered, ground.planes), masks)
    for _ in range(ROUNDS):
        joined = masks | found
        near = dilate(joined, reach)
        wanted = near & searched & ~joined & ~others
        pixels, missing = _background(frames, ground, joined | others, near | others, wanted)
        found |= ThingsBeside(frames, pixels, joined, wanted & ~missing, others).missed_parts() & ~others
        del pixels  # large
        far = found & ~dilate(joined, reach * 3 // 4)
        if np.count_nonzero(far) <= FEW * np.count_nonzero(masks):
            break
        searched &= dilate(far, reach, "square")
    return found


def _background(
    frames: np.ndarray, ground: Ground, hidden: np.ndarray, doubted: np.ndarray, wanted: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """Frames with the background in the wanted pixels, and those of them where it is not known; masks bool (T, h, w).

    It comes from frames in which the place is not doubted, or else it is the usual one of those that do not hide it.
    """
    unknown = doubted | ground.covered
    pixels = _blanked(frames, unknown)
    propagate_at_rest(pixels, unknown)
    missing = unknown & wanted
    if not missing.any():
        return pixels, missing
    rests = camera_rests(frames, hidden)  # the least error of a flow would then add up over many frames
    flow = FlowPair.zero(*hidden.shape) if rests else background_flow(ground.around, unknown)
    propagate_once(pixels, missing, flow, STRICT, doubted=unknown)
    if np.count_nonzero(missing) <= HARDLY * np.count_nonzero(wanted):
        return pixels, missing
    return pixels, missing & ~usual_background(frames, hidden | ground.covered, missing, flow, pixels)


def _blanked(frames: np.ndarray, hidden: np.ndarray) -> np.ndarray:
    pixels = np.zeros(frames.shape, np.float32)
    in_threads(lambda t: cv2.copyTo(frames[t], (~hidden[t]).view(np.uint8), pixels[t]), range(len(frames)))
    return pixels

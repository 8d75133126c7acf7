"""`block_followed_things`: in a whip pan, no trace of the ground ends on the thing that the camera follows.

Such a thing moves too fast over the ground for the flow, which may give it the ground's motion in both directions. It
would then come under a mask beside it, as a second one or a ghost. Its sharpness gives it away: the ground is blurred
along its way. A sharp edge that another frame shows where the fast flow leads is ground all the same.
"""

from collections.abc import Iterator

import cv2
import numpy as np

from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.flow.estimate import WHIP_PAN
from vidinpaint.numerics.channels import channel_max, lengths
from vidinpaint.numerics.morphology import closed, dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads

PAIRS = 2  # before and after a frame, of which the median tells the camera's motion: in single ones, flow fails
FAST = 0.5  # of the camera's speed; slower flow has found the thing's own motion
SHARP = 0.025  # least change of a colour per pixel along the camera's way
TIMES_USUAL, USUAL = 8.0, 0.75  # the same, relative to this quantile of the frame; with 4, sharp ground was lost
SAME, COMPARED = 0.08, (5, 5)  # difference of colours up to which two frames show the same, over so many pixels
DENSE, COUNTED = 0.2, (9, 9)  # least share of sharp pixels among so many; fewer are thin lines or glints
INSIDE, EDGE = np.ones((25, 25), np.uint8), 5  # the plain parts between the edges of a thing; pixels around it


def block_followed_things(flow: FlowPair, frames: np.ndarray, masks: np.ndarray) -> None:
    """Set its errors to `NOT_FOLLOWED`, in place, where fast flow leads to such a thing.

    frames float32 (T, H, W, 3) RGB in [0, 1] and masks bool (T, H, W), True = unknown, have the size of the flow; T is
    at least 2.
    """
    cameras = np.array([np.median(flow.camera[0][max(0, t - PAIRS) : t + PAIRS], 0) for t in range(len(frames))])
    speeds = lengths(cameras)

    def block(t: int) -> None:
        sharp, fast = _sharp(frames[t], masks[t], cameras[t] / speeds[t]), FAST * speeds[t]
        if not sharp.any():
            return
        for other, there, _, _ in _neighbours(flow, t):
            sharp &= ~(_shows(frames[other], masks[other], there, frames[t]) & (lengths(there) > fast))
        sharp &= cv2.blur(sharp.astype(np.float32), COUNTED) > DENSE
        things = (dilate(closed(sharp, INSIDE), EDGE) & ~masks[t]).astype(np.float32)
        for _, _, back, error in _neighbours(flow, t):
            error[(warped(things, back) > 0) & (lengths(back) > fast)] = NOT_FOLLOWED

    in_threads(block, np.flatnonzero(speeds > WHIP_PAN).tolist())


def _neighbours(flow: FlowPair, t: int) -> Iterator[tuple[int, np.ndarray, np.ndarray, np.ndarray]]:
    """Of each frame beside frame t: its number, the flow to it, the flow back from it, and the errors of that."""
    if t:
        yield t - 1, flow.backward[t - 1], flow.forward[t - 1], flow.forward_error[t - 1]
    if t < len(flow.forward):
        yield t + 1, flow.forward[t], flow.backward[t], flow.backward_error[t]


def _sharp(frame: np.ndarray, mask: np.ndarray, way: np.ndarray) -> np.ndarray:
    """bool (H, W): known pixels with an unusual slope along a way (x, y) of length 1."""
    across, down = (cv2.Sobel(frame, cv2.CV_32F, 1 - axis, axis, scale=float(way[axis]) / 8) for axis in (0, 1))
    slope, known = channel_max(np.abs(across + down)), ~dilate(mask, 2)
    usual = np.quantile(slope[known], USUAL) if known.any() else 0
    return np.asarray(known & (slope > max(SHARP, TIMES_USUAL * usual)))


def _shows(other: np.ndarray, hidden: np.ndarray, there: np.ndarray, frame: np.ndarray) -> np.ndarray:
    """bool (H, W): the pixels of a frame that another one shows, not hidden, where the flow leads."""
    is_seen = warped((~hidden).astype(np.float32), there, cv2.BORDER_CONSTANT) > 0.99
    return np.asarray(is_seen & (cv2.blur(channel_max(np.abs(warped(other, there) - frame)), COMPARED) <= SAME))

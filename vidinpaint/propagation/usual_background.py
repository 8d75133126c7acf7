"""`usual_background`: what a place shows most of the time, beside an object that hardly leaves it.

No frame shows such a place with the object far away. But a hand or a tail is soon somewhere else, so it is outvoted in
the median over time.
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.median import median_of_known
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import stacked

SAMPLES = 15  # frames of the median, evenly spread
SAME = 0.04  # difference of the most different colour up to which a frame agrees with the median
MIN_AGREEING, MIN_SHARE = 4, 0.6  # frames, and of those that show the place; leaves and crowds have no usual picture
MIN_FITTING = 0.75  # of the wanted pixels of a frame; if fewer agree, the motion or the light is wrong
WHOLE = 0.99  # of an interpolated pixel that must be known


def usual_background(
    frames: np.ndarray, masks: np.ndarray, wanted: np.ndarray, flow: FlowPair, background: np.ndarray
) -> np.ndarray:
    """bool (T, H, W): the wanted pixels for which it is known, which is within the middle frame.

    frames      float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks       bool (T, H, W), True = no background
    wanted      bool (T, H, W): the pixels that are asked for
    flow        the motion of the background
    background  float32 (T, H, W, 3): gets these pixels
    """
    middle, forward, backward = len(frames) // 2, flow.forward, flow.backward
    later, earlier = _ways(forward[middle:], backward[middle:]), _ways(backward[:middle][::-1], forward[:middle][::-1])
    away, back = (one[:0:-1] + other for one, other in zip(earlier, later))
    samples = np.unique(np.linspace(0, len(frames) - 1, SAMPLES).astype(int))
    usual = _usual(stacked(lambda t: _moved(_with_known(frames[t], ~masks[t]), away[t]), samples))

    def known_in(t: int) -> np.ndarray:
        picture = _moved(usual, back[t])
        known = _fitting(picture, frames[t], wanted[t] & ~masks[t])
        cv2.copyTo(cv2.cvtColor(picture, cv2.COLOR_RGBA2RGB), known.view(np.uint8), background[t])
        return known

    return stacked(known_in, range(len(frames)))


def _ways(onward: np.ndarray, returning: np.ndarray) -> tuple[list[np.ndarray], list[np.ndarray]]:
    """Flow float32 (H, W, 2) from a first frame to itself and to each that follows, and from each of them back."""
    away, back = ([np.zeros(onward.shape[1:], np.float32)] for _ in range(2))
    for step, step_back in zip(onward, returning):
        away.append(away[-1] + warped(step, away[-1]))
        back.append(step_back + warped(back[-1], step_back))
    return away, back


def _with_known(picture: np.ndarray, known: np.ndarray) -> np.ndarray:
    return np.dstack([picture, known])


def _moved(picture: np.ndarray, way: np.ndarray) -> np.ndarray:
    """Of a picture `_with_known`; nothing is known outside of it."""
    return warped(picture, way, cv2.BORDER_CONSTANT)


def _usual(pictures: np.ndarray) -> np.ndarray:
    """The median of aligned pictures (n, H, W, 4), all `_with_known`."""
    known = pictures[..., 3] > WHOLE
    usual = np.dstack([median_of_known(pictures[..., channel].copy(), ~known) for channel in range(3)])
    agreeing = np.count_nonzero(known & _agree(pictures[..., :3], usual), 0)
    return _with_known(usual, agreeing >= np.maximum(MIN_AGREEING, MIN_SHARE * np.count_nonzero(known, 0)))


def _fitting(usual: np.ndarray, frame: np.ndarray, wanted: np.ndarray) -> np.ndarray:
    """bool (H, W): the wanted pixels that a picture `_with_known` has; none unless most are as in the frame."""
    known = wanted & (usual[..., 3] > WHOLE)
    agreeing = known & _agree(usual[..., :3], frame)
    return known & (np.count_nonzero(agreeing) >= MIN_FITTING * np.count_nonzero(known))


def _agree(pictures: np.ndarray, other: np.ndarray) -> np.ndarray:
    return channel_max(np.abs(pictures - other)) < SAME

"""Propagation where nothing moves: a masked pixel takes what its place shows just before and after.

Every frame is compared with the window's typical picture, the median over time of what is known at each place. Around
a mask that hides little, such as letters, or that has moved on, the known pixels tell whether the typical picture is in
view. Where it is, no motion needs to be estimated, and no trace through many frames can go astray.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import grey_levels
from vidinpaint.numerics.edge_shift import EdgeShift
from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.median import median_of_known
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.same_view import View
from vidinpaint.numerics.threads import stacked

SAMPLES = 21  # frames of which the typical picture is the median, spread over the window
BLOCK = 9  # pixels averaged, so that grain cancels out
MAX_DIFFERENCE = 4.0  # grey levels (of 255) that a block at rest may differ from the typical picture
MAX_EDGE_SHIFT = 2.0  # the same of its `EdgeShift`: somebody who sits and talks moves by less than a pixel
CLEAR = 6.0  # pixels between a place at rest and anything that moves, in addition to twice its depth in the mask
MIN_EQUAL_SHARE = 0.5
"""Of the textured pixels, those that must show the typical picture; a crowd had .6, a moving camera at most .45."""
MAX_SHIFT = 0.05  # pixels; a camera on a tripod had at most .05, one held still by hand .1 and more
LASTING = 24
"""Frames, or half of all, in which the camera must rest. One that sways passes its typical place now and then, and
along the flow, nearer frames show more."""


def propagate_at_rest(
    pixels: np.ndarray, unknown: np.ndarray, resting: np.ndarray | None = None, luma: np.ndarray | None = None
) -> None:
    """Fill, in place, unknown pixels at rest from the same place in the nearest frames before and after.

    pixels float32 (T, H, W, 3) in [0, 1], unknown bool (T, H, W): set to False where a pixel was found.
    resting: as `resting_places` returns it. Default: found here
    luma: see `full_size_luma.py`. Default: there is none
    """
    resting = resting_places(pixels, unknown) if resting is None else resting
    T, H, W = unknown.shape
    if luma is not None:
        block = luma.shape[1] // H
        run_in_ranges(_fill, H, resting, luma.reshape(T, H, block, W, block), unknown.copy())
    run_in_ranges(_fill, H, resting, pixels[:, :, None], unknown)


def resting_places(frames: np.ndarray, masks: np.ndarray, strict: bool = False) -> np.ndarray:
    """bool (T, H, W): where and when the typical picture is in view, also under the masks.

    frames float32 (T, H, W, 3) in [0, 1], masks bool (T, H, W), True = unknown. Pixels under masks are never read.
    strict: whether motion of less than a pixel counts, too; under letters, flow follows that no better. Default: False
    """
    samples = np.unique(np.linspace(0, len(frames) - 1, SAMPLES).astype(int))
    typical = median_of_known(stacked(lambda t: grey_levels(frames[t]), samples), masks[samples])
    shown, inside = typical >= 0, ~dilate(typical < 0, 1)
    view, edge_shift = View(typical, inside), EdgeShift(typical, inside, BLOCK) if strict else None

    def of_frame(t: int) -> np.ndarray:
        own, known = grey_levels(frames[t]), shown & ~masks[t]
        return _resting_in(own - typical, known, edge_shift) if _rests(view, own, known) else np.zeros_like(shown)

    if not any(_rests(view, grey_levels(frames[t]), shown & ~masks[t]) for t in samples[::2]):
        return np.zeros(masks.shape, bool)  # the camera hardly rests in enough of the other frames
    resting = stacked(of_frame, range(len(frames)))
    resting &= np.count_nonzero(resting.any((1, 2))) > min(len(frames) // 2, LASTING)
    return resting


def camera_rests(frames: np.ndarray, masks: np.ndarray) -> bool:
    """Whether it does from the first frame to the last; for the parameters see `resting_places`."""
    view = View(grey_levels(frames[0]), ~dilate(masks[0], 1))
    samples = np.linspace(0, len(frames) - 1, SAMPLES).astype(int)
    return all(_rests(view, grey_levels(frames[t]), ~masks[t]) for t in samples[::2])


def _rests(view: View, grey: np.ndarray, known: np.ndarray) -> bool:
    equal, shift = view.compared_with(grey, known)
    return equal >= MIN_EQUAL_SHARE and shift <= MAX_SHIFT


def _resting_in(difference: np.ndarray, known: np.ndarray, edge_shift: EdgeShift | None) -> np.ndarray:
    """`resting_places` of one frame whose camera rests, by its difference from the typical picture; known: in both."""
    share = np.maximum(cv2.blur(known.astype(np.float32), (BLOCK, BLOCK)), 0.25)
    difference = np.where(known, difference, np.float32(0))
    moving = known & (np.abs(cv2.blur(difference, (BLOCK, BLOCK))) > MAX_DIFFERENCE * share)
    if edge_shift:
        moving |= known & (edge_shift(difference) > MAX_EDGE_SHIFT * share)
    if not moving.any():
        return np.ones(known.shape, bool)
    away, depth = (cv2.distanceTransform((~where).astype(np.uint8), cv2.DIST_L2, 3) for where in (moving, known))
    return np.asarray(away > 2 * depth + CLEAR)


@kernel
def _fill(start, stop, resting, pixels, unknown):  # type: ignore[no-untyped-def]
    """Fill the rows start to stop of pixels (T, H, lines, W, C); between two sources they change evenly over time."""
    T, _, W = unknown.shape
    for y in range(start, stop):
        is_needed = False
        for t in range(T):
            for x in range(W):
                is_needed |= unknown[t, y, x] & resting[t, y, x]
        for x in range(W if is_needed else 0):
            before = -1
            for t in range(T + 1):
                if t < T and (unknown[t, y, x] or not resting[t, y, x]):
                    continue
                # t is the next source, or the end
                for now in range(before + 1, t):
                    if (before < 0 and t == T) or not (unknown[now, y, x] and resting[now, y, x]):
                        continue
                    first, last = before if before >= 0 else t, t if t < T else before
                    share = np.float32(now - first) / np.float32(last - first) if last > first else np.float32(0)
                    for line in range(pixels.shape[2]):
                        for c in range(pixels.shape[4]):
                            early, late = pixels[first, y, line, x, c], pixels[last, y, line, x, c]
                            pixels[now, y, line, x, c] = early + share * (late - early)
                    unknown[now, y, x] = False
                before = t

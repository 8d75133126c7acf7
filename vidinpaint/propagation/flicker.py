"""`reduce_flicker`: inpainted pixels are drawn towards what the frames before and after show in their place.

Every frame finds its sources by itself. Where the flow is poor, consecutive frames find different ones, and the result
jumps between them. Only changes clearly larger than those around the mask are spread over time, so that what is steady
stays sharp, and keeps its grain. Inconsistent flow counts less, since it leads to another thing and would leave a ghost
of that; and corrections fade towards the known pixels, or they would draw the outline of the mask.
Source: Bonneel et al. 2015, Blind Video Temporal Consistency, section 3.
"""

from itertools import compress
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_mean, per_channel, put_pixels
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.lane_warping import cell_at, is_inside, lanes_from, motion_at, on_grid
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import repeated_in
from vidinpaint.numerics.simd import LANES, any_of, filled, gather, load, store
from vidinpaint.numerics.threads import in_threads
from vidinpaint.numerics.warping import sample_colour

ROUNDS = 2  # each reaches one frame farther
AROUND = 5  # pixels around a mask whose change is the usual one
AVERAGED = 5  # pixels of a side that flicker together
MIN_FLICKER, MIN_RATIO = 1 / 255, 1.3  # of a correction: its size, and its square relative to the usual one
HALF_TRUSTED, HOPELESS = 3.0, 100.0  # forward-backward error at which a frame counts half, and the largest that counts
FADE, STEEPEST = 4, 1 / 255  # pixels inside a mask over which a correction sets in, at least; its largest slope
MIN_SHARE = 0.01  # of the inpainted pixels of a frame, which must flicker for it to be corrected


class _Correction(NamedTuple):
    """Flat indices of the pixels that flicker, their new colours (N, 3), and the threshold: see `_least`."""

    where: np.ndarray
    colours: np.ndarray
    least: np.float32


def reduce_flicker(pixels: np.ndarray, inpainted: np.ndarray, flow: FlowPair) -> None:
    """Change the inpainted pixels, bool (T, H, W), of pixels float32 (T, H, W, 3) in [0, 1], in place.

    The first and the last frame stay, and so do frames that repeat one beside them.
    """
    frames = [t for t in range(1, len(pixels) - 1) if inpainted[t].any() and not flow.static[t - 1 : t + 1].any()]
    nothing = np.zeros(inpainted.shape[1:], bool)  # is hidden: inpainted pixels are sources, too
    found: dict[int, _Correction] = {}
    for _ in range(ROUNDS):
        corrections = in_threads(lambda t: _correction(pixels, inpainted[t], nothing, flow, t, found.get(t)), frames)
        found.update((t, correction) for t, correction in zip(frames, corrections) if correction)
        frames = list(compress(frames, corrections))
        for t in frames:
            put_pixels(pixels[t], found[t].where, found[t].colours)


def _correction(
    pixels: np.ndarray, inpainted: np.ndarray, nothing: np.ndarray, flow: FlowPair, t: int, last: _Correction | None
) -> _Correction | None:
    """That of frame t; None if hardly any pixels flicker. After one, only the pixels that it has changed may."""
    mask, enough = inpainted, MIN_SHARE * np.count_nonzero(inpainted)
    if last:
        mask = np.zeros_like(mask)
        mask.put(last.where, True)
    box = bounding_box(mask)
    assert box  # its caller has chosen such frames
    box = box.expanded(AROUND, AROUND, *mask.shape[::-1])
    mask = mask[box.slices]
    compared = dilate(mask, AVERAGED // 2 if last else AROUND, "square")
    change = np.zeros((*mask.shape, 3), np.float32)
    ways = (t - 1, flow.backward[t - 1], flow.backward_error[t - 1]), (t + 1, flow.forward[t], flow.forward_error[t])
    for other, motion, error in ways:
        weight = compared * _trust(error, flow.step, box)
        _add_difference(pixels[t], pixels[other], nothing, motion, flow.step, box.y, box.x, weight, change)
    change /= 3  # to the mean of the three frames
    squares = channel_mean(change * change)
    size = cv2.blur(squares, (AVERAGED, AVERAGED))
    least = last.least if last else _least(size[compared & ~mask])
    places = np.flatnonzero(mask & (size > least))
    if len(places) < enough:
        return None
    share = (1 - least / size.take(places)) * _setting_in(squares, inpainted[box.slices]).take(places)
    where = places + places // box.width * (inpainted.shape[1] - box.width) + (box.y * inpainted.shape[1] + box.x)
    colours = pixels[t].reshape(-1, 3).take(where, 0) + per_channel(share) * change.reshape(-1, 3).take(places, 0)
    return _Correction(where, np.clip(colours, 0, 1), least)


def _setting_in(squares: np.ndarray, inpainted: np.ndarray) -> np.ndarray:
    """float32 (h, w): from 0 at the known pixels to 1 in the mask; slowly where these change, too: something passes.

    squares  float32 (h, w): of the change
    """
    border = dilate(inpainted, 1, "square") & ~inpainted
    beside = np.sqrt(push_pull(squares[..., None], border)[..., 0]) if border.any() else 0
    depth = cv2.distanceTransform(inpainted.astype(np.uint8), cv2.DIST_L2, 3)
    return np.asarray(np.minimum(depth / np.maximum(FADE, beside / STEEPEST), 1))


def _trust(error: np.ndarray, step: int, box: Box) -> np.ndarray:
    """float32 (h, w) in [0, 1]: that of flow with these errors at the pixels of a box; 0 across a local cut."""
    error = repeated_in(error, step, box.slices)
    around = cv2.blur(np.minimum(error, HOPELESS), (AVERAGED, AVERAGED))
    return np.asarray((error < NOT_FOLLOWED) / (1 + around / HALF_TRUSTED), np.float32)


def _least(around: np.ndarray) -> np.float32:
    """The mean square above which a change is flicker, from those (N,) around the mask."""
    return np.float32(max(MIN_FLICKER**2, MIN_RATIO * float(median(around)) if len(around) else 0))


@kernel
def _add_difference(frame, other, hidden, motion, step, top, left, weight, change):  # type: ignore[no-untyped-def]
    """Add to change (h, w, 3), a box of the frame, how the other frame differs."""
    (H, W), (rows, columns, _), (h, w) = hidden.shape, motion.shape, weight.shape
    for j in range(h):
        for first in range(0, w, LANES):
            (weights,) = gather(weight, (j, 0), lanes_from(first, w), 1)
            if not any_of(weights > 0):
                continue
            x, y = lanes_from(first, w) + np.float32(left), filled(np.float32(top + j), LANES)
            dx, dy = motion_at(motion, cell_at(on_grid(x, columns, step), on_grid(y, rows, step), rows, columns))
            x, y, weights = x + dx, y + dy, weights * is_inside(x + dx, y + dy, H, W)
            for lane in range(min(LANES, w - first)):
                if weights[lane]:
                    i = first + lane
                    difference = sample_colour(other, hidden, x[lane], y[lane]) - load(frame, (top + j, left + i, 0), 3)
                    store(change, (j, i, 0), load(change, (j, i, 0), 3) + weights[lane] * difference)

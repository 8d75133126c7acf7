"""Frames and masks downscaled, for flow of large frames.

Motion is smooth except at its edges, and an error of a quarter of a pixel is acceptable: half the size loses nothing
visible (it gained 0.4 and 1.4 dB under moving masks), and takes a quarter of the time and memory. Sides are rounded up;
incomplete blocks are completed by repeating the edge.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

import numpy as np

from vidinpaint.core.flow_pair import FlowPair, sampled_flow
from vidinpaint.numerics.kernels import kernel, read_only, run_in_ranges
from vidinpaint.numerics.morphology import areas
from vidinpaint.numerics.simd import filled, load, store
from vidinpaint.numerics.threads import frame_by_frame, shared_out

MIN_KNOWN = 0.5  # share of the pixels of a block
LONGEST = 960  # pixels: the motion of frames with a longer side is estimated on downscaled frames
LARGE_CROPS = 1 / 3  # of a frame
IN_BLOCKS = 2 / 3
"""Of `LONGEST`, for large crops in blocks: under large objects, flow of 480 pixels was as good as that of 960
in three clips, and takes a quarter of the memory; that of 320 was worse. Under boxes, that of 480 was worse, too."""
BEHIND_OBJECTS, LARGE_OBJECT = 5 / 6, 16_000
"""Of `LONGEST`: longer frames are halved at least once behind objects of so many pixels. At 854 x 480 that saved a
fifth of the time and memory for the same quality; behind smaller objects, and at 640 x 360, it lost detail."""
Frames = tuple[np.ndarray, np.ndarray]
"""Frames float32 (T, H, W, 3) RGB in [0, 1], and their masks bool (T, H, W), True = unknown."""


def longest_side(longest: int, block: int, share: float) -> int:
    """The `longest` for a crop in blocks of so many pixels, which has this share of the frame."""
    return int(IN_BLOCKS * longest) if block > 1 and share >= LARGE_CROPS else longest


def downscaling_steps(width: int, height: int, longest: int) -> int:
    """How often to halve a frame until its longer side has at most `longest` pixels."""
    steps = 0
    while max(width, height) >> steps > longest:
        steps += 1
    return steps


def hides_large_object(masks: np.ndarray) -> bool:
    """Whether masks bool (T, H, W), not all empty, mostly have `LARGE_OBJECT` pixels."""
    sizes = areas(masks)
    return bool(np.median(sizes[sizes > 0]) >= LARGE_OBJECT)


def downscaled(frames: np.ndarray, masks: np.ndarray, steps: int) -> Frames:
    """Frames float32 (T, H, W, 3) and masks bool (T, H, W), both downscaled to blocks of 2^steps pixels.

    A block has the mean colour of its known pixels, and is masked where fewer than MIN_KNOWN of them are: the thin
    strokes of letters leave most blocks known. The same arrays for 0 steps.
    """
    if not steps:
        return frames, masks
    side = 1 << steps
    shape = masks[:, ::side, ::side].shape
    means, unknown = np.empty((*shape, 3), np.float32), np.empty(shape, bool)
    run_in_ranges(_average, len(masks), read_only(frames), read_only(masks), side, means, unknown)
    return means, unknown


@contextmanager
def halved_flow(flow: FlowPair) -> Iterator[FlowPair]:
    """The flow of two or more frames of half the size, rounded up; without `passing`.

    Flow with a `step` keeps its samples, and a copy of them would set the peak of a window's memory: meanwhile they are
    halved in place, which rounds nothing.
    """
    if flow.step == 1:
        forward, forward_error = frame_by_frame(_every_second, flow.forward, flow.forward_error)
        backward, backward_error = frame_by_frame(_every_second, flow.backward, flow.backward_error)
        yield FlowPair(forward, backward, forward_error, backward_error, flow.static)
        return
    _multiply(flow, 0.5)
    try:
        yield replace(flow, step=flow.step // 2, passing=None, with_passing=None)
    finally:
        _multiply(flow, 2)


def _every_second(motion: np.ndarray, error: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return sampled_flow(motion, 2) / 2, error[:, ::2, ::2]


def _multiply(flow: FlowPair, factor: float) -> None:
    shared_out(lambda motion: np.multiply(motion, np.float32(factor), out=motion), (flow.forward, flow.backward))


@kernel
def _average(start, stop, frames, masks, side, means, unknown):  # type: ignore[no-untyped-def]
    _, H, W = masks.shape
    for t in range(start, stop):
        for row in range(unknown.shape[1]):
            for column in range(unknown.shape[2]):
                total, count = filled(0.0, 3), 0
                for top in range(row * side, (row + 1) * side, 2):
                    for left in range(column * side, (column + 1) * side, 2):
                        for corner in range(4):  # four at a time: the usual block needs no loop
                            y, x = np.uint64(min(top + corner // 2, H - 1)), np.uint64(min(left + corner % 2, W - 1))
                            if not masks[t, y, x]:
                                total, count = total + load(frames, (t, y, x, 0), 3), count + 1
                store(means, (t, row, column, 0), total / max(count, MIN_KNOWN * side * side))
                unknown[t, row, column] = count < MIN_KNOWN * side * side

"""The arrays of a window are freed with it: the collector of cycles comes too seldom, and memory would grow."""

import gc
from collections.abc import Callable

import numpy as np

import vidinpaint
from tests.propagation.test_shadow_gain import AT_REST, GROUND, MASKS, OUTLINE, REACH, soft
from tests.scenes import box_masks, pan
from vidinpaint.propagation.shadows.gain import shadow_gain

T, H, W = 12, 72, 104


def left_in_cycles(run: Callable[[], object]) -> list[tuple[int, ...]]:
    """The shapes of the arrays of several frames that only the collector frees after a call."""
    run()  # the compiler makes cycles, once
    gc.collect()
    gc.set_debug(gc.DEBUG_SAVEALL)
    try:
        run()
        gc.collect()
        return [one.shape for one in gc.get_referents(*gc.garbage) if isinstance(one, np.ndarray) and one.ndim >= 3]
    finally:
        gc.set_debug(0)
        gc.garbage.clear()


def test_no_cycle_holds_the_pixels_of_a_window() -> None:
    frames = (pan(T, H, W, 1.0) * 255).astype(np.uint8)
    masks = box_masks(T, H, W, (30, 20, 40, 30))
    assert not left_in_cycles(lambda: vidinpaint.inpaint(frames, masks))


def test_no_cycle_holds_the_outlines_that_were_tried_for_a_shadow() -> None:
    frames = GROUND * soft(OUTLINE, (0.55, 0.6, 0.7))
    assert not left_in_cycles(lambda: shadow_gain(frames, MASKS, AT_REST, REACH))

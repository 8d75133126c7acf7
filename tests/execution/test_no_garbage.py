"""The arrays of a window are freed with it: the collector of cycles comes too seldom, and memory would grow."""

import gc

import numpy as np

import vidinpaint
from tests.scenes import box_masks, pan

T, H, W = 12, 72, 104


def test_no_cycle_holds_the_pixels_of_a_window() -> None:
    frames = (pan(T, H, W, 1.0) * 255).astype(np.uint8)
    masks = box_masks(T, H, W, (30, 20, 40, 30))
    vidinpaint.inpaint(frames, masks)  # the compiler makes cycles, once
    gc.collect()
    gc.set_debug(gc.DEBUG_SAVEALL)
    try:
        vidinpaint.inpaint(frames, masks)
        gc.collect()
        arrays = [one for one in gc.get_referents(*gc.garbage) if isinstance(one, np.ndarray)]
    finally:
        gc.set_debug(0)
        gc.garbage.clear()
    assert not [one.shape for one in arrays if one.ndim == 4 and one.dtype == np.float32]

"""The list of mask pixels holds each of them once, in reading order."""

import numpy as np
import pytest

from vidinpaint.numerics.mask_pixels import MaskPixels


@pytest.mark.parametrize("frames", [slice(None), slice(2, 5), slice(0, None, 3), slice(3, 4)])
def test_the_list_and_its_map_hold_the_pixels_of_the_chosen_frames(frames: slice) -> None:
    masks = np.random.default_rng(0).random((7, 5, 9)) < 0.3
    masks[3] = False
    chosen = np.zeros_like(masks)
    chosen[frames] = masks[frames]
    pixels = MaskPixels.of(masks, frames)
    np.testing.assert_array_equal([pixels.t, pixels.y, pixels.x], np.nonzero(chosen))
    index = pixels.index_map(masks.shape)
    np.testing.assert_array_equal(index[chosen], np.arange(len(pixels)))
    assert (index[~chosen & chosen.any((1, 2), keepdims=True)] == -1).all()
    pixels.write(pixels.x == 4, masks)
    np.testing.assert_array_equal(masks[chosen], pixels.x == 4)

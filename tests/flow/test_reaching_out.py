"""What moves on beyond a mask tells that the mask hides only a part of it."""

import numpy as np
import pytest

from tests.scenes import box_masks
from vidinpaint.flow.reaching_out import reaching_out


@pytest.mark.parametrize(("speed", "outlined", "counts"), [(0.4, False, True), (0.4, True, False), (0.8, True, True)])
def test_slow_motion_counts_unless_the_mask_outlines_an_object(speed: float, outlined: bool, counts: bool) -> None:
    flow, background = np.zeros((2, 3, 60, 100, 2), np.float32)
    flow[:, 20:40, 20:90, 0] = speed
    masks = box_masks(3, 60, 100, (10, 20, 20, 20))
    assert (reaching_out(flow, background, masks, outlined) > 1) == counts
    assert reaching_out(flow, background, masks, outlined, plain=~masks) == 0  # plain places do not count

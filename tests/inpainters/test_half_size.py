"""Inpainting at half size keeps the known pixels, and reads no masked one."""

import numpy as np
import pytest

from tests.scenes import box_masks
from vidinpaint.inpainters.half_size import at_half_size
from vidinpaint.stages.uses_inpainters import image_synthesis

HARMONIC = image_synthesis("harmonic", {}, 1.0)


@pytest.mark.parametrize(("height", "width"), [(40, 60), (41, 59)])
def test_a_slope_goes_on_in_its_place(height: int, width: int) -> None:
    slope = np.repeat(np.indices((height, width)).sum(0)[..., None] / 100, 3, 2).astype(np.float32)
    (mask,), sizes = box_masks(1, height, width, (11, 13, 20, 10)), []

    def inpaint(image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        sizes.append(mask.shape)
        return HARMONIC(image, mask)

    result = at_half_size(inpaint, np.where(mask[..., None], np.float32(1), slope), mask)
    assert sizes == [((height + 1) // 2, 30)]
    assert np.array_equal(result[~mask], slope[~mask])
    assert np.abs(result - slope).max() < 0.005


def test_one_known_row_is_enough() -> None:
    (mask,) = box_masks(1, 8, 8, (0, 1, 8, 7))
    image = np.full((8, 8, 3), 0.5, np.float32) * ~mask[..., None]
    assert np.abs(at_half_size(HARMONIC, image, mask) - 0.5).max() < 0.005

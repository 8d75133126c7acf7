"""`wide_blur` agrees with an exact blur."""

import cv2
import numpy as np
import pytest

from vidinpaint.numerics.wide_blur import wide_blur


@pytest.mark.parametrize("sigma", [3.0, 8.0, 13.0, 33.0])
def test_letters(sigma: float) -> None:
    letters = np.zeros((301, 907), np.uint8)
    cv2.putText(letters, "Wide", (140, 200), cv2.FONT_HERSHEY_SIMPLEX, sigma / 6, 1, round(sigma))
    picture = letters + np.linspace(0, 0.5, 907, dtype=np.float32)
    assert np.abs(wide_blur(picture, sigma) - cv2.GaussianBlur(picture, (0, 0), sigma)).max() < 0.01


@pytest.mark.parametrize("shape", [(1, 1), (2, 50), (7, 3)])
def test_pictures_smaller_than_a_block(shape: tuple[int, int]) -> None:
    np.testing.assert_allclose(wide_blur(np.ones(shape, np.float32), 33.0), np.ones(shape), atol=1e-5, strict=False)

"""Lines go on through the cracks that propagation leaves; specks need no inpainter."""

import numpy as np
import pytest

from tests.scenes import box_masks, psnr
from vidinpaint.core.canvas import InpaintImage
from vidinpaint.propagation.remainder import fill_remainder
from vidinpaint.stages.inpaint import Inpaint
from vidinpaint.stages.uses_inpainters import image_synthesis

T, H, W = 3, 60, 80
STRIPES = np.broadcast_to(0.5 + 0.3 * np.sin(np.arange(H, dtype=np.float32))[:, None, None], (T, H, W, 3))
DEFAULT = image_synthesis(Inpaint().remainder_method, {}, 1.0)


def filled(unknown: np.ndarray, inpaint: InpaintImage | None, doubted: np.ndarray | None = None) -> np.ndarray:
    pixels = np.where(unknown[..., None], np.float32(0), STRIPES)
    fill_remainder(pixels, unknown, inpaint, doubted, 2)
    assert np.array_equal(pixels[~unknown], STRIPES[~unknown])
    return pixels


def test_stripes_cross_a_crack() -> None:
    crack = box_masks(T, H, W, (30, 10, 6, 40))
    assert psnr(filled(crack, DEFAULT), STRIPES, crack) > psnr(filled(crack, None), STRIPES, crack) + 10


@pytest.mark.parametrize(("width", "doubted"), [(2, None), (6, box_masks(T, H, W, (36, 0, 10, H)))])
def test_a_hairline_and_the_rim_of_what_passes_by_are_only_interpolated(width: int, doubted: np.ndarray | None) -> None:
    crack = box_masks(T, H, W, (30, 10, width, 40))
    assert np.array_equal(filled(crack, DEFAULT, doubted), filled(crack, None, doubted))


def test_large_gaps_in_every_frame_are_inpainted_too() -> None:
    gaps = box_masks(T, H, W, (5, 5, 70, 50))
    assert psnr(filled(gaps, DEFAULT), STRIPES, gaps) > psnr(filled(gaps, None), STRIPES, gaps) + 1

"""The bars of a page go straight on under a mask; anything else is left to the inpainter."""

import numpy as np
import pytest

import vidinpaint
from tests.scenes import texture
from vidinpaint.inpainters.auto import Auto
from vidinpaint.inpainters.exemplar.plain_bars import continue_bars
from vidinpaint.inpainters.interface import inpaint_array

PAGE = np.full((90, 140, 3), 254, np.uint8)
PAGE[25:40], PAGE[40], PAGE[52:] = (247, 249, 250), 238, (60, 62, 60)
MASK = np.zeros((90, 140), bool)
MASK[20:60, 35:105] = True


@pytest.mark.parametrize("turns", [0, 1])
def test_faint_bars_come_back_exactly_in_a_clip(turns: int) -> None:
    page, mask = np.rot90(PAGE, turns), np.rot90(MASK, turns)
    result = vidinpaint.inpaint(np.stack([page * ~mask[..., None]] * 2), np.stack([mask] * 2))
    assert (result == page).all()


def test_and_in_a_single_picture() -> None:
    page = PAGE / np.float32(255)
    assert np.allclose(inpaint_array(Auto(), page * ~MASK[..., None], MASK), page)


def test_other_regions_stay_masked_and_are_not_read() -> None:
    page, mask = PAGE / np.float32(255), MASK.copy()
    mask[62:70, 50:60] = True
    result, left = continue_bars(np.where(mask[..., None], np.float32(np.nan), page), mask)
    assert np.array_equal(left, mask & ~MASK)
    assert np.allclose(result[MASK], page[MASK])


def test_a_thin_line_across_a_wide_mask_is_no_outlier() -> None:
    page, mask = PAGE.repeat(4, 1) / np.float32(255), MASK.repeat(4, 1)
    page[:, 280] = 0.5
    assert np.array_equal(continue_bars(page, mask)[1], mask)


@pytest.mark.parametrize("what", ["a line across", "a corner", "texture", "no bar", "the edge of the picture"])
def test_no_bars(what: str) -> None:
    page, mask = PAGE / np.float32(255), MASK.copy()
    if what == "a line across":
        page[:, 70] = 0.5
    elif what == "a corner":
        page[25:41, 70:] = page[0, 0]
    elif what == "texture":
        page -= 0.04 * texture(90, 140)
    elif what == "no bar":
        page[:] = 0.5
    else:
        mask[20:60] = True
    assert np.array_equal(continue_bars(page, mask)[1], mask)

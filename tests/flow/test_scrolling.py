"""A page that is scrolled by jumps shows what a mask hides: no jump is a cut, and flow follows each."""

import cv2
import numpy as np

import vidinpaint
from tests.scenes import box_masks, psnr, texture
from vidinpaint.numerics.jump import jump

H, W, LINE = 240, 320, 16


def _page(seed: int) -> np.ndarray:
    """uint8 (3 H, W): lines of random letters."""
    page, random = np.full((3 * H, W), 30, np.uint8), np.random.default_rng(seed)
    for y in range(LINE, 3 * H, LINE):
        words = "".join(random.choice(list("abcdefghiklmnoprstuw    "), 60))
        cv2.putText(page, words, (4, y), cv2.FONT_HERSHEY_SIMPLEX, 0.4, 220, 1, cv2.LINE_AA)
    return page


def test_a_jump_is_found_to_the_pixel() -> None:
    page = _page(0)
    assert jump(page[:H, 7:], page[50 : 50 + H, :-7], 20).tolist() == [7, -50]


def test_the_same_picture_another_one_and_a_blank_one_are_no_jump() -> None:
    page = _page(0)[:H]
    for other in (page, _page(1)[:H], texture(H, W)[..., 0] * 255, 0 * page):
        assert not jump(page, other, 20).any()


def test_what_a_mask_hides_comes_from_before_and_after_the_jumps() -> None:
    page = np.repeat(_page(0)[..., None], 3, 2)
    truth = np.stack([page[t // 4 * 38 :][:H] for t in range(12)])
    masks = box_masks(12, H, W, (120, 100, 80, 34))
    result = vidinpaint.inpaint(truth * ~masks[..., None], masks, grow=0)
    assert psnr(result / 255, truth / 255, masks) > 28

"""Plain and distant patches must fit better than others, so that no fog grows where nothing fits well."""

import cv2
import numpy as np
import pytest

from tests.inpainters.test_patchmatch import box_mask
from tests.scenes import texture
from vidinpaint.inpainters.exemplar.handicap import handicap
from vidinpaint.inpainters.exemplar.matching import improve, prepare, random_matches
from vidinpaint.inpainters.exemplar.patchmatch import PatchMatch
from vidinpaint.inpainters.exemplar.texture import with_texture
from vidinpaint.inpainters.interface import inpaint_array


def test_plain_and_distant_patches_have_a_larger_one() -> None:
    image, mask = np.full((60, 161, 3), 0.5, np.float32), box_mask(60, 161, 20, 70, 21)
    image[::2, :70] = 0.7
    found = handicap(image, mask, 3)
    assert found[30, 100] > 3 * found[30, 60]  # equally far from the mask
    assert found[30, 150] > 2 * found[30, 100]  # equally plain


def test_of_equal_patches_the_one_with_the_lower_factor_is_matched() -> None:
    mask, factor = box_mask(40, 60, 15, 25, 8), np.ones((40, 60), np.float32)
    image = with_texture(np.full((40, 60, 3), 0.5, np.float32), mask)
    image[mask] = 0.6
    factor[:, :12] = 0.5
    search = prepare(mask, 3, 1.0, factor)
    matches, _ = improve(search, image, random_matches(search, 0), 8, 60, 0)
    assert (matches[:, 1] < 12).all()


def spots(seed: int) -> np.ndarray:
    """Dark spots on a bright ground, below a grey sky whose colour is the mean of the two."""
    noise = cv2.GaussianBlur(np.random.default_rng(seed).normal(size=(200, 200)), (0, 0), 3)
    image = np.where(noise > 0, 0.75, 0.15)[..., None] + 0.1 * texture(200, 200, seed)
    image[:40] = 0.5
    return image.astype(np.float32)


@pytest.mark.parametrize("seed", [0, 1])
def test_a_coarse_pattern_does_not_turn_into_the_grey_that_lies_nearby(seed: int) -> None:
    mask = box_mask(200, 200, 75, 55, 90)
    result = inpaint_array(PatchMatch(repeats=False), spots(seed), mask)
    assert (np.abs(result[mask] - 0.5) < 0.12).mean() < 0.2


def test_a_gradient_stays_smooth_although_colours_are_held() -> None:
    y, x = np.mgrid[:240, :300]
    sky = np.dstack([0.2 + x / 600, 0.3 + y / 500, 0.8 - y / 900]).astype(np.float32)
    mask = box_mask(240, 300, 60, 90, 120)
    assert np.abs(inpaint_array(PatchMatch(repeats=False), sky, mask) - sky).max() < 0.03


def test_a_red_thing_that_ends_under_the_mask_does_not_tint_the_pattern_beside_it() -> None:
    image, mask, (y, x) = spots(0), box_mask(200, 200, 50, 50, 100), np.mgrid[:200, :200]
    image[:40] = image[40:80]
    image[np.hypot(y - 190, x - 100) < 60] = 0.9, 0.1, 0.1
    red, green, _ = inpaint_array(PatchMatch(repeats=False), image, mask)[mask].T
    assert (np.abs(red - green - 0.4) < 0.25).mean() < 0.11  # neither red nor grey; where no colours are held: .19

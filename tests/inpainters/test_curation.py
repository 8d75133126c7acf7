"""Curation keeps texture that fits, takes lines where patches have lost them, and leaves known pixels alone."""

import cv2
import numpy as np

from tests.scenes import psnr, texture
from vidinpaint.inpainters import curation
from vidinpaint.inpainters.network_sketch import network_sketch
from vidinpaint.stages.uses_inpainters import image_synthesis

H, W = 90, 101
MASK = np.zeros((H, W), bool)
MASK[30:62, 36:66] = True


def curated(picture: np.ndarray, mask: np.ndarray) -> np.ndarray:
    return curation.curated(picture, mask, network_sketch(picture * ~mask[..., None], mask))


def test_an_edge_that_patches_have_lost_comes_back_in_part() -> None:
    truth = 0.2 * texture(H, W)
    lost = truth.copy()
    truth[46:] += 0.6
    lost[~MASK] = truth[~MASK]
    result = curated(lost, MASK)
    assert psnr(result, truth, MASK) > psnr(lost, truth, MASK) + 1
    assert np.array_equal(result[~MASK], truth[~MASK])


def test_a_line_that_ends_at_the_mask_is_not_drawn_into_the_sky() -> None:
    picture = np.full((H, W, 3), 0.2, np.float32)
    picture[44:48, :36] = 0.9
    assert np.abs(curated(picture, MASK) - picture)[:, 46:].max() < 0.01


def test_texture_that_fits_keeps_its_contrast() -> None:
    truth = texture(H, W)
    kept, whole = (np.diff(picture, axis=1)[MASK[:, 1:]].std() for picture in (curated(truth, MASK), truth))
    assert 0.8 < kept / whole < 1.2


def test_no_grid_is_drawn() -> None:
    """A training that asks for contrast may get it in this way."""
    picture = cv2.GaussianBlur(texture(H, W), (0, 0), 1)
    change = (curated(picture, MASK) - picture)[MASK].mean(1)
    y, x = np.nonzero(MASK)
    assert max(abs((change * (-1) ** phase).mean()) for phase in (x, y, x + y)) < 0.75 / 255


def test_masks_at_the_border_and_empty_ones() -> None:
    picture, corner = np.full((5, 7, 3), 0.4, np.float32), np.zeros((5, 7), bool)
    assert np.array_equal(curated(picture, corner), picture)
    corner[:2, :3] = True
    assert np.abs(curated(picture, corner) - picture).max() < 0.01


def test_only_patches_are_curated() -> None:
    picture = texture(H, W)
    for method, changed in (("patchmatch", True), ("telea", False)):
        plain, weighed = (image_synthesis(method, {}, 1.0, on)(picture, MASK) for on in (False, True))
        assert (plain != weighed).any() == changed


def test_no_fog_is_mixed_in_deep_in_a_large_mask() -> None:
    picture, mask = texture(260, 260), np.zeros((260, 260), bool)
    picture[:, 130:] *= 0.3
    mask[30:230, 30:230] = True
    assert np.abs(curated(picture, mask) - picture)[100:160, 100:160].max() < 0.01


def test_a_dark_thing_that_is_dimmed_gets_no_bright_rim() -> None:
    picture = np.full((H, W, 3), 0.7, np.float32)
    picture[41:51, 46:56] = 0.05
    assert curated(picture, MASK).max() < 0.75

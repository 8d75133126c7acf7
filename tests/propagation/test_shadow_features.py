"""The input of the network for shadows, and the regions that are made from its output."""

import numpy as np

from tests.scenes import box_masks, pan
from vidinpaint.propagation.shadows.along_ground import DARKER, NEXT, SOON, WEIGHT, along_ground
from vidinpaint.propagation.shadows.along_object import along_object, centres_of
from vidinpaint.propagation.shadows.regions import shadow_regions

T, H, W = 21, 40, 80


def test_a_point_of_the_ground_is_followed_to_the_last_frame_but_not_out_of_the_picture() -> None:
    ground = pan(1, H, W + 2 * T, 0.0)[0]
    pictures = np.stack([np.dstack([ground[:, 2 * t : 2 * t + W], np.full((H, W), 30, "f4")]) for t in range(T)])
    pictures[-1, ..., :3] += 0.5
    sums = along_ground(pictures, np.full((T - 1, H, W, 2), (-2, 0), np.float32), np.zeros((T, 2), np.float32))
    assert np.allclose(sums[0, DARKER], np.where(np.arange(W) >= 2 * (T - 1), -0.5, 0), atol=1e-4)
    assert np.allclose(sums[-6:-1, NEXT, 5, -1], [0, 0, 0, 0, -0.5], atol=1e-4)
    assert np.allclose(sums[-6:-1, SOON, 5, -1], [0, -0.5, -0.5, -0.5, 0], atol=1e-4)
    assert not sums[:, WEIGHT, :, :2].any()


def test_what_moves_with_the_object_stays_sharp_in_the_mean_also_where_a_mask_is_missing() -> None:
    masks = np.stack([box_masks(1, H, W, (3 * t, 10, 5, 5))[0] for t in range(T)])
    shadow = np.roll(masks, 8, 1).astype(np.float32)
    masks[9] = False
    assert np.allclose(along_object(shadow, centres_of(masks), 0.5)[10], shadow[10], atol=0.01)


def test_one_frame_neither_makes_a_shadow_nor_ends_it() -> None:
    masks, shadow = box_masks(T, 2 * H, 2 * W, (40, 10, 20, 40)), box_masks(T, H, W, (20, 25, 20, 4))
    once = (np.arange(T) == 10)[:, None, None]
    assert not shadow_regions(np.float32(shadow & once), masks, True).any()
    assert shadow_regions(np.float32(shadow * (1 - 0.85 * once)), masks, True)[:, 50:58, 40:80].all()


def test_a_shadow_that_was_sure_goes_as_long_as_it_is_likely() -> None:
    masks, shadow = box_masks(60, 2 * H, 2 * W, (40, 10, 20, 40)), box_masks(60, H, W, (20, 25, 20, 4))
    probabilities = np.float32(0.8 * shadow)
    assert not shadow_regions(probabilities, masks, True).any()
    probabilities[:10] = shadow[:10]
    assert shadow_regions(probabilities, masks, True)[:, 50:58, 40:80].all()


def test_no_doubtful_piece_stays_between_a_shadow_and_the_edge_of_the_picture() -> None:
    masks, sure = box_masks(T, 2 * H, 2 * W, (80, 10, 20, 40)), box_masks(T, H, W, (40, 25, 30, 4))
    found = shadow_regions(np.float32(np.maximum(sure, 0.15 * sure.any(2, keepdims=True))), masks, True)
    assert found[:, 50:58, 80:].all()
    assert not found[..., :60].any()


def test_nothing_is_carried_over_a_jump_out_of_the_picture() -> None:
    centres = np.array([(0, 0), (W + 5, -2 * H)], np.float32)
    assert np.allclose(along_object(np.ones((2, H, W), np.float32), centres, 0.5), 1 / 3)

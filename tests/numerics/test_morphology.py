"""A dilated mask holds exactly the pixels within the radius, by the distance that its shape means."""

import cv2
import numpy as np
import pytest

from vidinpaint.numerics.morphology import (
    centre_of_mass,
    changed,
    closed,
    dilate,
    distance_outside,
    erode,
    parts_at,
    without_pinholes,
)


@pytest.mark.parametrize("radius", [0, 1, 2, 7, 40])
def test_a_disc_is_exact(radius: int) -> None:
    mask = np.zeros((50, 60), bool)
    mask[20, 25] = mask[0, 59] = True
    before = mask.copy()
    y, x = np.mgrid[:50, :60]
    squared_distance = np.minimum((y - 20) ** 2 + (x - 25) ** 2, y**2 + (x - 59) ** 2)
    np.testing.assert_array_equal(dilate(mask, radius, "disc"), squared_distance <= radius**2)
    np.testing.assert_array_equal(mask, before)


def test_the_other_shapes() -> None:
    mask = np.zeros((9, 9), bool)
    mask[4, 4] = True
    assert dilate(mask, 2).sum() == 17  # OpenCV's outline, 4 pixels more than the disc
    assert dilate(mask, 2, "disc").sum() == 13
    assert dilate(mask, 2, "square").sum() == 25


@pytest.mark.parametrize(("radius", "height"), [(12, 90), (21, 90), (38, 90), (24, 7)])
def test_large_ellipses_are_those_of_opencv(radius: int, height: int) -> None:
    mask = np.random.default_rng(0).random((height, 200)) < 4 / (height * 200)
    ellipse = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * radius + 1, 2 * radius + 1))
    expected = cv2.dilate(mask.astype(np.uint8), ellipse) > 0
    assert 0 < expected.mean() < 1
    np.testing.assert_array_equal(dilate(mask, radius), expected)


def test_erosion_takes_nothing_at_the_edge_of_the_frame() -> None:
    mask = np.zeros((9, 9), bool)
    mask[:5, 2:7] = True
    assert np.argwhere(erode(mask, 2, "square")).tolist() == [[0, 4], [1, 4], [2, 4]]


def test_only_gaps_that_the_shape_does_not_fit_into_are_closed() -> None:
    mask = np.array([[mark == "#" for mark in ".#..#...#.."]])
    assert "".join(".#"[int(one)] for one in closed(mask, np.ones((1, 3), np.uint8))[0]) == "#####...#.."


def test_masks_that_stay_the_same_are_told() -> None:
    one, two = np.zeros((2, 9, 9), bool)
    two[4, 4] = True
    masks = np.stack([one, one, two, two, one])
    new = changed(masks)
    assert new.tolist() == [True, False, True, False, True]
    np.testing.assert_array_equal(masks[new][np.cumsum(new) - 1], masks)
    np.testing.assert_array_equal(dilate(masks, 2).sum((1, 2)), [0, 0, 17, 17, 0])


def test_several_masks_are_dilated_each_by_itself() -> None:
    masks = np.zeros((3, 9, 9), bool)
    masks[1, 4, 4] = True
    assert dilate(masks, 1).sum((1, 2)).tolist() == [0, 5, 0]
    assert dilate(masks, 0) is masks


def test_nothing_and_everything_stay() -> None:
    assert not dilate(np.zeros((9, 9), bool), 3).any()
    assert dilate(np.ones((9, 9), bool), 3).all()


def test_distances_are_exact_and_the_same_at_every_call() -> None:
    random = np.random.default_rng(0)
    for _ in range(200):
        mask = random.random(random.integers(8, 60, 2)) < 0.995
        mask[0, 0] = False
        outside = np.argwhere(~mask)
        squares = ((np.argwhere(mask)[:, None] - outside) ** 2).sum(-1).min(1)
        np.testing.assert_array_equal(distance_outside(mask)[mask], np.sqrt(squares).astype(np.float32))
        assert not distance_outside(mask)[~mask].any()


def test_only_small_holes_are_pinholes() -> None:
    mask = np.zeros((20, 30), bool)
    mask[2:18, 2:28] = True
    mask[5:10, 5:10] = False
    expected = mask.copy()
    mask[5:7, 20:22] = False
    assert np.array_equal(without_pinholes(mask, 4), expected)


@pytest.mark.parametrize("radius", [3, 4, 9])
def test_runs_that_touch_the_borders_are_widened_like_others(radius: int) -> None:
    mask = np.zeros((40, 50), bool)
    mask[0, :7] = mask[1, 44:] = mask[2, :3] = mask[20] = mask[39, 20:30] = True
    ellipse = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * radius + 1, 2 * radius + 1))
    np.testing.assert_array_equal(dilate(mask, radius), cv2.dilate(mask.astype(np.uint8), ellipse) > 0)


@pytest.mark.parametrize("shape", [(1, 70), (70, 1), (40, 32), (45, 101)])
@pytest.mark.parametrize("share", [0.2, 0.42, 0.99])
def test_parts_are_the_connected_components_of_opencv(shape: tuple[int, int], share: float) -> None:
    mask, region = np.random.default_rng(0).random((2, *shape)) < np.array([0.02, share])[:, None, None]
    _, label = cv2.connectedComponents((mask | region).view(np.uint8))
    assert np.array_equal(parts_at(mask, region), np.isin(label, label[mask]))
    assert np.array_equal(parts_at(mask.T, region.T), np.isin(label, label[mask]).T)


def test_the_centre_of_mass() -> None:
    mask = np.random.default_rng(0).random((30, 77)) < np.linspace(0, 1, 77)
    np.testing.assert_allclose(centre_of_mass(mask), np.argwhere(mask).mean(0)[::-1], 1e-6)
    assert np.isnan(centre_of_mass(np.zeros_like(mask))).all()


def test_a_negative_radius_is_refused() -> None:
    with pytest.raises(ValueError, match="radius"):
        dilate(np.ones((3, 3), bool), -1)

"""What is asked of a masked autoencoder, and where its answers go; stand-ins take its place."""

import numpy as np
import pytest

from vidinpaint.inpainters.learned import predicted_shapes
from vidinpaint.inpainters.learned.predicted_shapes import GRID, PATCH, with_predicted_shapes
from vidinpaint.networks import masked_autoencoder
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import repeated


def box(shape: tuple[int, int], x: int, y: int, width: int, height: int) -> np.ndarray:
    mask = np.zeros(shape, bool)
    mask[y : y + height, x : x + width] = True
    return mask


def grey(shape: tuple[int, ...]) -> np.ndarray:
    return np.full((*shape, 3), 0.3, np.float32)


def brighter(picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
    """Amid the hidden patches; what is brighter at their rim, too, would be taken for an error of the network."""
    assert picture.shape[:2] == tuple(PATCH * side for side in shown.shape)
    assert max(shown.shape) <= GRID
    return picture + np.float32(0.4) * repeated(~dilate(shown, 1, "square"), PATCH)[..., None]


def test_the_grid_is_that_of_the_network() -> None:
    assert (GRID, PATCH) == (masked_autoencoder.GRID, masked_autoencoder.PATCH)


def test_deep_regions_take_the_prediction_and_thin_parts_stay() -> None:
    shape = 200, 400
    deep, wire = box(shape, 40, 60, 70, 60) | box(shape, 300, 20, 50, 50), box(shape, 110, 88, 150, 4)
    result = with_predicted_shapes(grey(shape), deep | wire, brighter, 4, 0)
    assert min(result[90, 75, 0], result[45, 325, 0]) > 0.55
    assert np.array_equal(result[:, 120:290], grey(shape)[:, 120:290])
    assert np.array_equal(result[~(deep | wire)], grey(shape)[~(deep | wire)])


def test_a_wrong_brightness_leaves_no_step_at_the_border() -> None:
    mask = box((200, 300), 100, 70, 90, 60)
    result = with_predicted_shapes(grey(mask.shape), mask, lambda picture, shown: picture + np.float32(0.4), 4, 0)
    assert np.abs(result[70] - result[69]).max() < 0.1 < result[100, 145, 0] - 0.3


@pytest.mark.parametrize("place", [(10, 80, 300, 12), (10, 80, 16, 16), (10, 80, 380, 24), (0, 1, 400, 199)])
def test_thin_small_and_very_long_masks_cost_no_run_nor_does_one_that_hides_all(place: tuple[int, ...]) -> None:
    def refused(picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
        raise AssertionError

    mask = box((200, 400), *place)
    assert np.array_equal(with_predicted_shapes(grey(mask.shape), mask, refused, 4, 0), grey(mask.shape))


def test_mirrored_views_are_turned_back() -> None:
    mask, draft = box((160, 200), 50, 50, 100, 60), grey((160, 200))
    draft[70:90, 65:85] = 0.5

    def with_more_contrast(picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
        return 2 * picture - np.float32(0.3)

    result = with_predicted_shapes(draft, mask, with_more_contrast, 4, 0)
    assert result[80, 75, 0] == pytest.approx(0.7, abs=0.02)
    assert result[80, 125, 0] == pytest.approx(0.3, abs=0.02)


def test_the_network_is_shown_no_patch_that_is_mostly_draft() -> None:
    mask, shares = box((160, 200), 53, 47, 90, 61), []

    def watching(picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
        shares.extend(picture.reshape(len(shown), PATCH, -1, PATCH, 3).mean((1, 3, 4))[shown])
        return picture

    with_predicted_shapes(np.dstack([mask] * 3).astype(np.float32), mask, watching, 4, 0)
    assert 0 < max(shares) < predicted_shapes.TOUCHED + 0.05


@pytest.mark.parametrize(
    ("shape", "place"),
    [((200, 300), (0, 0, 60, 60)), ((200, 300), (220, 150, 80, 50)), ((1, 90), (9, 0, 60, 1)),
     ((900, 1200), (100, 100, 1000, 700))],
)  # fmt: skip
def test_regions_at_the_edge_and_nearly_as_large_as_the_picture(shape: tuple[int, int], place: tuple[int, ...]) -> None:
    mask = box(shape, *place)
    result = with_predicted_shapes(grey(shape), mask, brighter, 3, 0)
    assert np.isfinite(result).all()
    assert result[mask].max() > 0.4
    assert np.array_equal(result[~mask], grey(shape)[~mask])

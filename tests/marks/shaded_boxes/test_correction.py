"""Where a box corrects what was inpainted, it gives its colours but not the noise of compression."""

import numpy as np
import pytest

from vidinpaint.marks.shaded_boxes.correction import corrected

GREY, GAIN = np.full((30, 120, 3), 0.3, np.float32), np.full((30, 120), 0.4, np.float32)


def kept_of(change: tuple[float, float, float], columns: slice) -> float:
    """How much stays of a change in some columns of a plain picture that was inpainted too dark."""
    behind = np.full_like(GREY, 0.6)
    behind[:, columns] += change
    picture, _ = corrected(GREY, behind, GAIN, GAIN > 0, lambda image, _: image)
    return float((picture[:, columns, 0].mean() - 0.6) / change[0])


@pytest.mark.parametrize(
    ("change", "columns"),
    [((0.02, 0, -0.02), np.s_[56:64]), ((0.02, 0.02, 0.02), np.s_[60:62])],
    ids=["a faint spot of colour", "a faint line"],
)
def test_noise_is_dropped(change: tuple[float, float, float], columns: slice) -> None:
    assert kept_of(change, columns) < 0.4


@pytest.mark.parametrize(
    ("change", "columns"),
    [((0.02, 0, -0.02), np.s_[:]), ((0.3, 0, -0.3), np.s_[56:64]), ((0.3, 0.3, 0.3), np.s_[60:62])],
    ids=["a faint tint of all", "a spot of colour", "a line"],
)
def test_the_picture_is_kept(change: tuple[float, float, float], columns: slice) -> None:
    assert kept_of(change, columns) > 0.6

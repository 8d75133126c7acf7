"""What compression leaves of a plain road moves with the car on it, and does not tell how the background moves."""

import numpy as np
import pytest

from tests.scenes import box_masks, pan, texture
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.flow.plain_places import plain_places

T, H, W, SPEED = 6, 160, 240, 4.0
MASKS = box_masks(T, H, W, (70, 60, 100, 50))


def street(road: int) -> np.ndarray:
    """A pan; the faint texture of the lowest rows stands still."""
    frames = pan(T, H, W, SPEED)
    frames[:, -road:] = 0.5 + 0.04 * texture(road, W, seed=1)
    return frames


def test_the_road_is_plain_unless_most_of_the_picture_is() -> None:
    plain = plain_places(street(60), MASKS)
    assert plain[:, 120:].all()
    assert plain[:, :90].mean() < 0.05
    assert not plain_places(street(130), MASKS).any()


def test_the_background_under_a_car_moves_as_the_houses_do() -> None:
    flow = first_flow(MaskedDis(), street(60), MASKS).background
    assert flow.background
    assert np.abs(flow.forward[MASKS[:-1]] - (-SPEED, 0)).mean() < 0.2


def test_so_it_does_where_something_passes_in_a_second_layer(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("vidinpaint.flow.estimate.disturbed_region", lambda *_: box_masks(T, H, W, (50, 50, 40, 30)))
    flow = first_flow(MaskedDis(), street(60), MASKS, layers=True).background
    assert flow.with_passing is not None
    assert np.abs(flow.forward[MASKS[:-1]] - (-SPEED, 0)).mean() < 0.2

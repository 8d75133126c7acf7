import numpy as np
import pytest

from tests.marks.scene import mark, moving
from vidinpaint.flow.dis import Dis
from vidinpaint.marks.motion_average import average_along_motion

WHERE = mark().alpha > 0
ERROR = np.float32(0.03)


def spoilt(truth: np.ndarray, lasting: bool = False) -> tuple[np.ndarray, np.ndarray]:
    noise = np.random.default_rng(0).standard_normal(truth.shape[lasting:], np.float32)
    return truth + ERROR * noise * WHERE[..., None], np.tile(ERROR * WHERE, (len(truth), 1, 1))


@pytest.mark.parametrize("lasting", [False, True], ids=["noise", "error of the template"])
def test_errors_average_out(lasting: bool) -> None:
    truth = moving()
    pixels, deviation = spoilt(truth, lasting)
    average_along_motion(pixels, deviation, Dis().estimate)
    assert (pixels - truth)[:, WHERE].std() < 0.4 * ERROR
    assert deviation[:, WHERE].max() < ERROR


def test_what_one_frame_alone_shows_stays_in_it_and_gets_into_no_other() -> None:
    truth = moving()
    truth[12, 24:36, 24:36] += 0.4
    pixels, deviation = spoilt(truth)
    average_along_motion(pixels, deviation, Dis().estimate)
    assert np.abs(pixels - truth)[:, 24:36, 24:36].mean((1, 2, 3)).max() < 1.2 * ERROR


def test_pixels_beside_the_mark_and_opaque_ones_stay() -> None:
    pixels, deviation = spoilt(moving())
    deviation[:, 28:32, 28:32] = np.inf
    before, others = pixels.copy(), deviation != ERROR
    average_along_motion(pixels, deviation, Dis().estimate)
    np.testing.assert_array_equal(pixels[others], before[others])
    assert set(deviation[others].tolist()) == {0, np.inf}
    assert np.isfinite(pixels).all()


@pytest.mark.parametrize("shape", [(1, 20, 20), (2, 1, 1), (3, 2, 300), (3, 300, 2)])
def test_the_smallest_crops(shape: tuple[int, int, int]) -> None:
    pixels = np.full((*shape, 3), 0.5, np.float32)
    average_along_motion(pixels, np.full(shape, ERROR), Dis().estimate)
    np.testing.assert_allclose(pixels, 0.5, atol=1e-5)

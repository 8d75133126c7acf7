import numpy as np
import pytest

from tests.marks.scene import H, W, blended, box, mark, moving
from vidinpaint.flow.dis import Dis
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.restoration import restore
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_error import template_error
from vidinpaint.marks.unblending import unblend

MARK = mark(0.7)
WHERE = MARK.alpha > 0.5
ERROR = np.float32(0.03)  # of un-blended pixels


def spoilt(truth: np.ndarray, lasting: bool = False) -> np.ndarray:
    noise = np.random.default_rng(0).standard_normal((*truth.shape[lasting:3], 1), np.float32)
    return blended(truth + ERROR * noise * WHERE[..., None], MARK)


def restored(frames: np.ndarray, template: Template = MARK) -> np.ndarray:
    return restore(frames, *unblend(frames, template), template, Dis().estimate)[0]


@pytest.mark.parametrize("lasting", [False, True], ids=["noise", "error of the template"])
def test_errors_average_out(lasting: bool) -> None:
    assert (restored(spoilt(moving(), lasting)) - moving())[:, WHERE].std() < 0.4 * ERROR


def test_what_one_frame_alone_shows_stays_in_it_and_gets_into_no_other() -> None:
    truth = moving()
    truth[12, 24:36, 24:36] += 0.4
    assert np.abs(restored(spoilt(truth)) - truth)[:, 24:36, 24:36].mean((1, 2, 3)).max() < 1.2 * ERROR


def test_pixels_beside_the_mark_and_frames_without_it_stay() -> None:
    shown = np.arange(24) > 4
    frames = blended(moving(), MARK, shown)
    pixels, deviation = unblend(frames, MARK, shown)
    found, told = restore(frames, pixels, deviation, MARK, Dis().estimate)
    np.testing.assert_array_equal(found[deviation == 0], frames[deviation == 0])
    np.testing.assert_array_equal(told > 0, deviation > 0)


@pytest.mark.parametrize("colour", [(0.55, 0.07, 0.07), (0.12, 0.63, 0.24), (0.1, 0.2, 0.7)])
def test_a_coloured_wall_keeps_its_colour(colour: tuple[float, ...]) -> None:
    """Networks whose examples were read with the wrong colour matrix have left stains here."""
    truth = np.full((4, H, W, 3), colour, np.float32)
    frames = blended(truth, mark())
    assert np.abs((restored(frames, estimate(frames, box()).template) - truth)[:, WHERE].mean((0, 1))).max() < 3 / 255


def test_the_picture_that_moves_through_a_stain_tells_it() -> None:
    frames, forward = moving() + ERROR * WHERE[..., None], np.full((23, H, W, 2), (-5, 0), np.float32)
    assert np.abs(template_error(frames, ERROR * WHERE, forward, -forward)[WHERE] - ERROR).mean() < 0.2 * ERROR


@pytest.mark.parametrize("shape", [(1, 20, 20), (2, 1, 1), (3, 2, 300), (3, 300, 2)])
def test_the_smallest_crops(shape: tuple[int, int, int]) -> None:
    truth = np.full((*shape, 3), 0.5, np.float32)
    template = Template(truth[0, ..., 0], np.ones_like(truth[0]), np.zeros(shape[1:], np.float32))
    np.testing.assert_allclose(restored(blended(truth, template), template), 0.5, atol=0.05)


def test_what_is_not_wanted_is_un_blended_but_not_cleaned() -> None:
    frames, wanted = spoilt(moving()), np.arange(24)[:, None, None] >= 12
    found, deviation = restore(frames, *unblend(frames, MARK), MARK, Dis().estimate, wanted)
    np.testing.assert_array_equal(found[12:], restored(frames)[12:])
    assert (found - moving())[12:, WHERE].std() < 0.4 * ERROR < (found - moving())[:12, WHERE].std() < 1.1 * ERROR
    assert np.isfinite(deviation).all()

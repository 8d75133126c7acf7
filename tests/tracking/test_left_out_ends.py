import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.tracking.left_out_ends import left_out_ends

BOX, BODY = Box(20, 20, 40, 80), Box(2, 22, 36, 56)  # the body is within the box
GREY, RED, BLUE = (120, 120, 120), (200, 40, 40), (30, 90, 220)


def ends(*painted: Box, body: Box = BODY) -> np.ndarray:
    """Of a red body before a grey wall, with blue in some boxes of the picture."""
    picture, mask = np.full((120, 80, 3), GREY, np.uint8), np.zeros((BOX.height, BOX.width), bool)
    mask[body.slices] = True
    for box in painted:
        picture[box.slices] = BLUE
    picture[BOX.slices][mask] = RED
    return left_out_ends(picture, BOX, mask, body)


def test_a_head_is_found_without_the_wall_around_it() -> None:
    found = ends(Box(32, 22, 16, 20))
    assert found[3:21, 13:27].all()
    assert not found[:, :10].any()


def test_a_window_that_goes_on_beyond_the_box_is_no_head() -> None:
    assert not ends(Box(32, 0, 48, 42))[: BODY.y - 2].any()  # colours mix at the edge of the body


def test_what_does_not_touch_the_mask_is_left() -> None:
    assert not ends(Box(32, 22, 16, 10)).any()


def test_nothing_is_added_in_a_box_that_is_loose_all_around() -> None:
    assert not ends(Box(32, 22, 16, 20), body=Box(8, 16, 24, 48)).any()


def test_an_end_is_no_larger_than_the_rest() -> None:
    assert not ends(Box(22, 22, 36, 60), body=Box(2, 62, 36, 16)).any()

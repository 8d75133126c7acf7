"""A straight line that is seen on both sides of a mask is drawn through it, and no other."""

import cv2
import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.inpainters.exemplar.straight_lines import bridge_lines
from vidinpaint.stages.uses_inpainters import image_synthesis

H, W = 150, 190
MASK = np.zeros((H, W), bool)
MASK[35:115, 50:140] = True
LEFT, RIGHT, WHITE = (0, 70, 95, 70), (95, 70, W, 70), (230, 230, 230)


def court(*lines: tuple[int, int, int, int], colour: tuple[int, int, int] = WHITE) -> np.ndarray:
    picture = np.full((H, W, 3), 80, np.uint8)
    for line in lines:
        cv2.line(picture, line[:2], line[2:], colour, 1, cv2.LINE_AA)
    return picture / np.float32(255)


def drawn(picture: np.ndarray, mask: np.ndarray = MASK) -> int:
    return int((mask & ~bridge_lines(picture * ~mask[..., None], mask)[1]).sum())


@pytest.mark.parametrize("curation", [False, True])
@pytest.mark.parametrize("line", [(0, 30, W, 125), (80, 0, 115, H)])
def test_a_thin_line_crosses_a_deep_mask(line: tuple[int, int, int, int], curation: bool) -> None:
    truth = court(line)
    result = image_synthesis("patchmatch", {"patchmatch": {"repeats": False}}, 1, curation)(truth, MASK)
    assert np.abs(result - truth)[MASK & (truth[..., 0] > 0.6)].mean() < 0.1
    assert np.array_equal(result[~MASK], truth[~MASK])


def test_only_what_continues_a_line_is_joined_to_it() -> None:
    assert drawn(court(LEFT, RIGHT))
    assert not drawn(court(LEFT))
    assert not drawn(court(LEFT, (95, 85, W, 85)))
    assert not drawn(np.maximum(court(LEFT, colour=(255, 80, 80)), court(RIGHT, colour=(80, 200, 80))))


def test_a_line_is_not_drawn_past_a_place_that_shows_none() -> None:
    mask = MASK.copy()
    mask[:, 80:110] = False
    assert not drawn(court((0, 70, 60, 70), (130, 70, W, 70)), mask)


def test_texture_and_plain_surfaces_have_no_lines() -> None:
    assert not drawn(texture(H, W))
    assert not drawn(court())

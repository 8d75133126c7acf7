"""Behind a removed object, things keep their own motion; the object's shadow does not."""

import cv2
import numpy as np
import pytest

from tests.scenes import pan
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.flow.partly_hidden import keep_partly_hidden

FRAMES, HEIGHT, WIDTH = 4, 120, 200
MASK_SPEED = 3  # pixels per frame, to the right


def texture(seed: int) -> np.ndarray:
    noise = np.random.default_rng(seed).random((HEIGHT, WIDTH, 3), np.float32)
    return np.clip(0.5 + 3 * (cv2.GaussianBlur(noise, (0, 0), 1.5) - 0.5), 0, 1)


def scene(speed: int) -> tuple[np.ndarray, np.ndarray]:
    """A static ground, a thing that moves to the right, and a mask over its upper rows."""
    frames, masks = np.stack([texture(0)] * FRAMES), np.zeros((FRAMES, HEIGHT, WIDTH), bool)
    for t in range(FRAMES):
        frames[t, 54:88, 80 + speed * t : 110 + speed * t] = texture(1)[:34, :30]
        masks[t, 10:64, 50 + MASK_SPEED * t : 130 + MASK_SPEED * t] = True
    return frames, masks


@pytest.mark.parametrize(("speed", "expected"), [(-1, -1), (MASK_SPEED, 0)], ids=["somebody else", "its own shadow"])
def test_a_partly_hidden_thing_keeps_its_motion_unless_it_moves_with_the_mask(speed: int, expected: int) -> None:
    flow = first_flow(MaskedDis(), *scene(speed)).background
    assert flow.background
    under_the_mask = 1, slice(61, 64), slice(90, 102), 0
    assert flow.forward[under_the_mask].mean() == pytest.approx(expected, abs=0.4)
    assert flow.backward[under_the_mask].mean() == pytest.approx(-expected, abs=0.4)
    assert np.abs(flow.forward[1, 12:24, 60:120]).max() < 0.3  # the ground behind the rest of the mask


@pytest.mark.parametrize(
    ("camera", "passes", "leads_back", "kept"),
    [(2, False, True, True), (2, True, True, False), (12, False, True, False), (2, False, False, False)],
    ids=["a thing", "it passes by", "a fast camera", "an error of the flow"],
)
def test_what_is_no_such_thing_moves_with_the_background(
    camera: int, passes: bool, leads_back: bool, kept: bool
) -> None:
    masks = scene(0)[1][:1]
    background = np.full((1, HEIGHT, WIDTH, 2), (camera, 0), np.float32)
    flow, opposite = background.copy(), -background
    flow[0, 54:88, 80:110, 0] += 2
    if leads_back:
        opposite[0, 54:88, 82 + camera : 112 + camera, 0] -= 2
    keep_partly_hidden(background, flow, opposite, masks, masks, np.full(masks.shape, passes))
    assert np.array_equal(background, flow) == kept


@pytest.mark.parametrize(("camera", "tried"), [(0.5, True), (3, False)])
def test_if_the_masks_hide_all_that_moves_only_a_slow_camera_leaves_a_choice(camera: float, tried: bool) -> None:
    flow = first_flow(MaskedDis(), pan(FRAMES, HEIGHT, WIDTH, camera), scene(0)[1])
    assert flow.background.background
    assert flow.hides_all == tried
    assert (flow.completed is not flow.background) == tried

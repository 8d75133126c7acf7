"""Of several masks, each is synthesised in a frame in which nobody passes it."""

from dataclasses import replace

import numpy as np
import pytest

from tests.scenes import box_masks
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.propagation.calmer_frames import calmer_frames
from vidinpaint.propagation.synthesise import synthesise_remaining

T, H, W = 12, 32, 96
LEFT, MIDDLE, RIGHT = (box_masks(T, H, W, (x, 10, 12, 12)) for x in (10, 40, 70))
EARLY = (np.arange(T) < 8)[:, None, None]


def test_masks_that_are_passed_together_share_one_other_frame() -> None:
    ((frame, part),) = calmer_frames(LEFT | MIDDLE | RIGHT, (LEFT | RIGHT) & EARLY, 3)
    assert frame >= 8
    assert np.array_equal(part, (LEFT | RIGHT)[0])


@pytest.mark.parametrize(
    ("masks", "disturbed"),
    [(LEFT, LEFT & EARLY), (LEFT | RIGHT, LEFT), (LEFT | RIGHT, LEFT & ~EARLY), (LEFT & EARLY | RIGHT, LEFT & EARLY)],
    ids=["one mask", "always passed", "passed later", "passed as long as it is there"],
)
def test_otherwise_the_key_frame_serves_all(masks: np.ndarray, disturbed: np.ndarray) -> None:
    assert not list(calmer_frames(masks, disturbed, 3))


def test_nothing_of_a_passer_by_stays_under_either_of_two_masks() -> None:
    masks, disturbed = LEFT | RIGHT, LEFT & EARLY | RIGHT & ~EARLY
    at_rest, pixels = FlowPair.zero(T, H, W), np.zeros((T, H, W, 3), np.float32)

    def continue_what_is_there(t: int, image: np.ndarray, unknown: np.ndarray) -> np.ndarray:
        return np.where((unknown & disturbed[t])[..., None], np.float32(1), image * ~unknown[..., None])

    flow = replace(at_rest, background=True, passing=disturbed, with_passing=at_rest)
    origin = synthesise_remaining(pixels, masks.copy(), flow, continue_what_is_there, masks=masks)
    assert pixels.max() < 0.01
    assert origin[LEFT].min() >= 8 > origin[RIGHT].max() >= 0

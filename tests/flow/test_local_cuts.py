"""Where an inset cuts to another picture, nothing is taken across the cut; other changes leave the flow as it is."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np

from tests.scenes import box_masks, pan
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.flow.local_cuts import with_local_cuts
from vidinpaint.masks.fit import MaskFit
from vidinpaint.stages.flow import EstimateFlow

T, H, W, CUT = 12, 160, 320, 6
GROUND = pan(T, H, W, 0.0)
INSET = box_masks(T, H, W, (20, 30, 110, 100))
MASKS = box_masks(T, H, W, (60, 65, 30, 30))
NO_MOTION = replace(FlowPair.zero(T, H, W), static=np.zeros(T - 1, bool))


def with_inset(is_shown: np.ndarray) -> np.ndarray:
    """The inset shows a picture that moves where bool (T,) says so, and is dark in the other frames."""
    inset = np.where(is_shown[:, None, None, None], pan(T, H, W, 1.0, seed=3), np.float32(0.05))
    return np.where(INSET[..., None], inset, GROUND)


def test_flow_is_not_followed_across_the_cut_and_everywhere_else_it_is() -> None:
    flow = with_local_cuts(NO_MOTION, with_inset(np.arange(T) < CUT), MASKS)
    for error in (flow.forward_error, flow.backward_error):
        assert (error[CUT - 1][INSET[0]] == NOT_FOLLOWED).all()
        assert not error[CUT - 1, :, W // 2 + 20 :].any()
        assert not np.delete(error, CUT - 1, 0).any()


def test_what_changes_in_every_frame_is_no_cut() -> None:
    assert with_local_cuts(NO_MOTION, with_inset(np.arange(T) % 2 == 0), MASKS) is NO_MOTION


def test_a_light_that_is_switched_off_is_no_cut() -> None:
    frames = np.where(INSET[..., None], np.float32(0.3) * GROUND, GROUND)
    frames[:CUT] = GROUND[:CUT]
    assert with_local_cuts(NO_MOTION, frames, MASKS) is NO_MOTION


def test_what_happens_under_the_mask_is_no_cut() -> None:
    assert with_local_cuts(NO_MOTION, with_inset(np.arange(T) < CUT), INSET) is NO_MOTION


def test_the_stage_that_estimates_flow_marks_the_cut() -> None:
    canvas = Canvas(with_inset(np.arange(T) < CUT), np.where(MASKS, Source.UNFILLED, Source.ORIGINAL).astype(np.uint8))
    flow = EstimateFlow()(SimpleNamespace(width=W, height=H), MaskFit(), canvas)  # type: ignore[arg-type]
    assert np.flatnonzero((flow.forward_error[:, MASKS[0]] == NOT_FOLLOWED).all(1)).tolist() == [CUT - 1]


def test_where_the_camera_swings_a_part_that_is_not_followed_is_no_cut() -> None:
    speed = 16
    frames = pan(T, H, W, speed)
    frames[CUT:] = np.where(INSET[CUT:, ..., None], np.float32(0.05), frames[CUT:])
    swinging = replace(NO_MOTION, forward=NO_MOTION.forward + np.array([-speed, 0], np.float32))
    assert with_local_cuts(swinging, frames, MASKS) is swinging

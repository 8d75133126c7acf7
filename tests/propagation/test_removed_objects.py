"""What lies beside an object that is removed, and moves with it, is neither followed nor taken for background."""

from dataclasses import replace

import numpy as np
import pytest

from tests.scenes import box_masks, pan, psnr, texture
from vidinpaint.core.flow_pair import FirstFlow, FlowPair
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.estimate import first_flow
from vidinpaint.propagation import motion_choice
from vidinpaint.propagation.motion_choice import follows_background, follows_object
from vidinpaint.propagation.propagate import propagate
from vidinpaint.propagation.stains import stained

FRAMES, HEIGHT, WIDTH, SPEED = 24, 120, 200, 4.0
OBJECT = (80, 40, 40, 30)  # rests in the picture: the camera follows it


def _seen_beside(margin: int) -> tuple[np.ndarray, np.ndarray]:
    """A pan behind an object that can be seen `margin` pixels beyond its mask on all sides; and the masks."""
    frames = pan(FRAMES, HEIGHT, WIDTH, SPEED)
    x, y, width, height = OBJECT
    part = (slice(y - margin, y + height + margin), slice(x - margin, x + width + margin))
    frames[:, *part] = texture(HEIGHT, WIDTH, 7)[part]
    return frames, box_masks(FRAMES, HEIGHT, WIDTH, OBJECT)


def test_a_seam_of_the_object_does_not_lead_the_motion_under_the_mask() -> None:
    frames, masks = _seen_beside(margin=6)
    flow = first_flow(Dis(), frames, masks).completed
    assert flow.background
    assert np.abs(flow.forward[10][masks[0]] - (-SPEED, 0)).max() < 0.5


def test_an_object_that_is_covered_in_part_keeps_its_own_motion() -> None:
    frames, masks = _seen_beside(margin=16)
    flow = first_flow(Dis(), frames, masks)
    assert not flow.completed.background
    assert not follows_background(frames, masks, flow)


def _shadowed(depth: int) -> tuple[np.ndarray, np.ndarray, np.ndarray, FlowPair]:
    """The background, the same with a shadow of some rows below the object, the masks, and the background's flow."""
    truth, masks = pan(FRAMES, HEIGHT, WIDTH, SPEED), box_masks(FRAMES, HEIGHT, WIDTH, OBJECT)
    x, y, width, height = OBJECT
    frames = truth.copy()
    frames[:, y + height : y + height + depth, x : x + width] *= 0.5
    motion = np.zeros((FRAMES - 1, HEIGHT, WIDTH, 2), np.float32)
    motion[..., 0] = -SPEED
    none = np.zeros(motion.shape[:3], np.float32)
    return truth, frames, masks, FlowPair(motion, -motion, none, none, np.zeros(FRAMES - 1, bool), background=True)


def test_a_contact_shadow_is_found_and_not_propagated() -> None:
    truth, frames, masks, flow = _shadowed(depth=10)
    stains = stained(frames, masks, flow)
    shadow = (frames != truth).any(-1)
    assert (stains & shadow).sum() > 0.8 * shadow.sum()
    assert (stains & ~shadow).sum() < 0.5 * shadow.sum()  # differences are averaged over some pixels
    assert not (stains & masks).any()
    below = np.roll(masks, 8, 1) & ~masks  # where the shadow lies
    pixels, unknown = frames.copy(), masks | stains
    propagate(pixels, unknown, flow)
    assert psnr(pixels, truth, below & ~unknown) > psnr(frames, truth, below) + 6


def test_clean_surroundings_have_no_stains() -> None:
    _, frames, masks, flow = _shadowed(depth=0)
    assert not stained(frames, masks, flow).any()


def test_masks_that_stay_in_place_follow_no_object() -> None:
    subtitles = np.zeros((40, 30, 60), bool)
    subtitles[:20, 20:24, 10:50] = subtitles[20:, 20:24, 5:40] = True
    assert not follows_object(subtitles)
    assert follows_object(np.stack([np.roll(subtitles[0], t, 1) for t in range(40)]))


def test_slivers_beside_an_object_leave_no_specks_where_other_frames_show_the_place() -> None:
    truth, frames, masks, flow = _shadowed(depth=0)
    x, y, _, height = OBJECT
    frames[:, y + height - 6 : y + height, x - 3 : x] = 0  # a bit of the object that its mask leaves out

    def specks(flow: FlowPair) -> int:
        pixels, unknown = np.where(masks[..., None], 0, frames).astype(np.float32), masks.copy()
        propagate(pixels, unknown, flow)
        middle = slice(8, 16)  # frames whose background is seen long before and after
        return int((np.abs(pixels - truth).mean(3) > 0.15)[middle][masks[middle]].sum())

    assert specks(flow) < specks(replace(flow, background=False)) / 5


@pytest.mark.parametrize(
    ("cost", "outlined", "hides_all", "taken"),
    [
        (0.95, True, False, False),
        (0.87, True, False, True),
        (0.87, False, False, False),
        (0.7, False, False, True),
        (1.0, False, True, True),
        (1.05, True, True, False),
    ],
)
def test_the_less_the_masks_speak_for_an_object_the_better_the_background_must_be(
    monkeypatch: pytest.MonkeyPatch, cost: float, outlined: bool, hides_all: bool, taken: bool
) -> None:
    masks = box_masks(3, HEIGHT, WIDTH, OBJECT)
    flow = FirstFlow(FlowPair.zero(*masks.shape), FlowPair.zero(*masks.shape), hides_all)
    monkeypatch.setattr(motion_choice, "_cost", lambda *arguments: cost if arguments[-1] is flow.background else 1)
    assert follows_background(pan(3, HEIGHT, WIDTH, SPEED), masks, flow, outlined) == taken

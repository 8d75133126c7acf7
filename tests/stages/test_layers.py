"""Who passes behind a mask is shown there, also while all of her is hidden; what the mask is meant for is not."""

from pathlib import Path

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import texture
from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import translation
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.propagation.layers.find import find_layers
from vidinpaint.propagation.layers.layer import Layer
from vidinpaint.propagation.layers.path import Path as ThingPath
from vidinpaint.propagation.layers.plausibility import stands, travels
from vidinpaint.propagation.layers.scene import Scene

T, HEIGHT, WIDTH = 36, 120, 220
WALKER, SPEED = Box(20, 40, 24, 44), 4  # in the first frame
BOX, WHOLE = Box(84, 28, 52, 68), Box(0, 0, WIDTH, HEIGHT)
HIDDEN = 19  # a frame that shows nothing of her
AS_GIVEN = ["mask_fit.on=false", "shadows.when=never"]


def street(shake: int = 0, last: int = T) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames float32, where she is in those before the last, and the masks; the camera jumps by `shake` pixels."""
    frames = np.repeat(0.5 + texture(HEIGHT, WIDTH)[None] / 2, T, 0)
    walker, masks = np.zeros((2, T, HEIGHT, WIDTH), bool)
    for t in range(last):
        place = (t, *WALKER.moved(SPEED * t, 0).slices)
        frames[place], walker[place] = texture(WALKER.height, WALKER.width, seed=1) / 2, True
    frames[1::2], walker[1::2] = (np.roll(each[1::2], shake, 1) for each in (frames, walker))
    masks[:, *BOX.slices] = True
    return frames, walker, masks


def layers_of(frames: np.ndarray, masks: np.ndarray) -> list[Layer]:
    return find_layers(Scene(np.where(masks[..., None], np.float32(0), frames).__getitem__, masks, masks))


def painted(frames: np.ndarray, masks: np.ndarray, paint: int = 255) -> np.ndarray:
    return np.where(masks[..., None], paint, np.rint(255 * frames)).astype(np.uint8)


def error(result: np.ndarray, frames: np.ndarray, walker: np.ndarray) -> float:
    """Of 1, inside her outline; she differs from the ground by a half."""
    return float(np.abs(result / 255 - frames)[~dilate(~walker, 2)].mean())


@pytest.mark.parametrize("shake", [0, 2])
def test_her_place_is_known_while_she_is_hidden(shake: int) -> None:
    frames, walker, masks = street(shake)
    (layer,) = layers_of(frames, masks)
    assert layer.frames == range(T)
    places = layer.poses[:, :2] @ (*np.array(layer.outer.shape[::-1]) / 2, 1)
    assert np.ptp(places - [(SPEED * t, shake * (t % 2)) for t in range(T)], 0).max() < 1.5
    assert layer.region(HIDDEN, WHOLE)[walker[HIDDEN]].all()


def test_she_is_shown_only_with_layers_whatever_is_under_the_mask() -> None:
    frames, walker, masks = street()
    result, other = (vidinpaint.inpaint(painted(frames, masks, paint), masks, settings=AS_GIVEN) for paint in (255, 0))
    without = vidinpaint.inpaint(painted(frames, masks), masks, settings=[*AS_GIVEN, "layers.on=false"])
    assert error(result, frames, walker & masks) < 0.03
    assert error(without, frames, walker & masks) > 0.1
    assert result[masks & ~dilate(walker, 4)].min() > 100  # nothing of her stays behind
    assert np.array_equal(result[~masks], painted(frames, masks)[~masks])
    assert np.array_equal(result, other)


@pytest.mark.slow
def test_she_is_shown_in_larger_frames_between_bars_and_across_windows() -> None:
    frames, walker, masks = (np.insert(each.repeat(3, 1).repeat(3, 2), [0, 3 * HEIGHT] * 40, 0, 1) for each in street())
    result = vidinpaint.inpaint(painted(frames, masks), masks, settings=[*AS_GIVEN, f"plan.length={T // 2}"])
    assert error(result, frames, walker & masks) < 0.04


@pytest.mark.slow
def test_the_check_does_not_call_the_background_frozen_because_she_moves_beside_it(tmp_path: Path) -> None:
    frames, _, masks = street()
    (tmp_path / "clip").mkdir()
    for t, frame in enumerate(painted(frames, masks)):
        cv2.imwrite(str(tmp_path / "clip" / f"{t:02}.png"), frame)
    report = vidinpaint.inpaint(tmp_path / "clip", masks, tmp_path / "out.mp4", settings=AS_GIVEN)
    assert "frozen" not in str(report.checks[0]["reasons"])


def test_who_is_masked_herself_for_a_while_is_not_brought_back() -> None:
    frames, walker, _ = street()
    masks = dilate(walker, 4)
    masks[:14] = masks[24:] = False
    assert not layers_of(frames, masks)


@pytest.mark.parametrize(("parallax", "passes"), [(0, True), (3, False)])
def test_a_slow_thing_does_not_travel_over_ground_that_no_map_fits(parallax: int, passes: bool) -> None:
    ground, nothing = texture(HEIGHT, WIDTH), np.zeros((4, HEIGHT, WIDTH), bool)
    y, x = np.indices((HEIGHT, WIDTH), np.float32)
    scene = Scene(lambda t: warped(ground, t * parallax * np.sin(np.dstack([y, x]) / 15)), nothing, nothing)
    path = ThingPath(range(4), np.array([translation(2 * t, 0) for t in range(4)]), np.array([np.eye(3)] * 4))
    assert travels(path, scene) == passes


@pytest.mark.parametrize(("in_the_picture", "passes"), [(1, False), (5, True)])
def test_what_the_camera_follows_is_left_to_the_flow(in_the_picture: int, passes: bool) -> None:
    frames, _, masks = street()
    poses, ground = (np.array([translation(speed * t, 0) for t in range(4)]) for speed in (in_the_picture, -3))
    assert travels(ThingPath(range(4), poses, ground), Scene(frames.__getitem__, masks, masks)) == passes


@pytest.mark.parametrize(("camera", "own", "refused"), [(0, 0.3, True), (0, 1.2, False), (8, 2, True), (8, 4, False)])
def test_a_rough_path_refuses_only_what_is_far_too_slow(camera: int, own: float, refused: bool) -> None:
    poses, ground = (np.array([translation(speed * t, 0) for t in range(20)]) for speed in (camera + own, camera))
    assert stands(ThingPath(range(20), poses, ground)) == refused


def test_who_never_comes_out_again_gets_no_layer() -> None:
    frames, _, masks = street(last=HIDDEN)
    assert not layers_of(frames, masks)


def test_a_mask_that_travels_with_her_makes_no_hole_in_her() -> None:
    frames, walker, masks = street()
    assert not layers_of(frames, masks | ~dilate(~walker, 10))


def test_who_is_mostly_seen_is_left_to_the_flow() -> None:
    frames, _, masks = street()
    masks[:, :70] = False
    assert not layers_of(frames, masks)


def test_frames_that_are_all_masked_have_no_layers() -> None:
    frames, _, masks = street()
    assert not layers_of(frames, np.ones_like(masks))

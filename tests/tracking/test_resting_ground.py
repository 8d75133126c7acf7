import numpy as np
import pytest

from tests.scenes import pan
from tests.tracking.scenes import HEIGHT, WIDTH, footage
from vidinpaint.core.window import Box
from vidinpaint.masks.key_masks import read_keys
from vidinpaint.tracking.resting_ground import resting_ground
from vidinpaint.tracking.trackers import BundledTracker

COUNT, BOX, BODY, STOOL = 9, Box(38, 28, 44, 64), Box(40, 30, 30, 60), Box(70, 50, 10, 20)
MASK = np.zeros((HEIGHT, WIDTH), bool)
MASK[BODY.slices] = MASK[STOOL.slices] = True


def walking(speed: int, camera: float = 0.0, rows: int = BODY.height) -> np.ndarray:
    """Frames in which the upper rows of a red body go to the left by so many pixels a frame."""
    frames = np.rint(pan(COUNT, HEIGHT, WIDTH, camera) * 200).astype(np.uint8)
    for t, frame in enumerate(frames):
        frame[BODY.y + rows : BODY.y + BODY.height, BODY.slices[1]] = 255, 0, 0
        frame[Box(BODY.x - speed * t, BODY.y, BODY.width, rows).slices] = 255, 0, 0
    return frames


def test_what_stays_when_the_object_has_moved_is_ground() -> None:
    ground = resting_ground(footage(walking(5)), 0, BOX, MASK)
    assert ground[STOOL.slices].mean() > 0.8
    assert not ground[BODY.slices][:, 10:].any()


@pytest.mark.parametrize(
    "frames", [walking(0), walking(5, rows=52), walking(5, camera=3.0)], ids=["stands", "bows", "camera moves"]
)
def test_nothing_is_told_unless_all_of_it_moves_before_a_resting_camera(frames: np.ndarray) -> None:
    assert not resting_ground(footage(frames), 0, BOX, MASK).any()


def test_one_of_a_group_who_stands_still_is_no_ground() -> None:
    mask = MASK.copy()
    mask[:, STOOL.x : STOOL.x + 2] = False
    assert not resting_ground(footage(walking(5)), 0, BOX, mask)[STOOL.slices].any()


def test_other_shots_tell_nothing() -> None:
    assert not resting_ground(footage(walking(5), ((0, 2), (2, COUNT))), 0, BOX, MASK).any()


def test_the_key_of_a_box_is_without_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(BundledTracker, "object_in_box", lambda *_: MASK.copy())
    (key,) = read_keys("38,28,44,64@0", footage(walking(5)), BundledTracker())
    assert key.mask[STOOL.slices].mean() < 0.2
    assert key.mask[BODY.slices].mean() > 0.9

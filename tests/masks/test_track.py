"""`--mask track:BOX@TIME`: what may be written, what is refused, and what becomes of it."""

from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.tracking.scenes import RADIUS, flying_ball, footage, similarity
from vidinpaint.cli import main
from vidinpaint.core.errors import MaskError
from vidinpaint.detection.detection import draw
from vidinpaint.masks.sources.track import Track
from vidinpaint.masks.specs import MaskSpec, parse_mask

pytestmark = pytest.mark.usefixtures("remembering_networks")

POSITIONS = [(60 + 6 * t, 60) for t in range(8)]
BOX = f"{60 - RADIUS},{60 - RADIUS},{2 * RADIUS + 1},{2 * RADIUS + 1}"


def folder_of(frames: np.ndarray, tmp_path: Path) -> Path:
    """The frames as images in a folder."""
    clip = tmp_path / "clip"
    clip.mkdir()
    for number, frame in enumerate(frames):
        cv2.imwrite(str(clip / f"{number:03d}.png"), frame[..., ::-1])
    return clip


@pytest.fixture(scope="module")
def ball() -> tuple[np.ndarray, np.ndarray]:
    return flying_ball(POSITIONS)


@pytest.mark.parametrize(
    ("text", "keys", "start", "stop"),
    [
        (f"track:{BOX}@0", f"{BOX}@0", 0, None),
        (f"track:{BOX}@1:02.5", f"{BOX}@1:02.5", 0, None),
        (f"track:{BOX}@2+corrected.png@4", f"{BOX}@2+corrected.png@4", 0, None),
        (f"track:{BOX}@2.5@1-3", f"{BOX}@2.5", 1, 3),
        (f"track:{BOX}", BOX, 0, None),
    ],
)
def test_what_may_be_written(text: str, keys: str, start: int, stop: int | None) -> None:
    spec = parse_mask(text)
    assert spec.source == Track(keys)
    assert (spec.start, spec.stop) == (start, stop)


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        (f"{BOX}@9", "expected a time from 0.00 to 0.32 s"),
        (f"{BOX}@soon", "expected a time"),
        ("500,60,20,20@0", "expected a box inside the frame of 180 x 120"),
        ("10,60,0,20@0", "expected a box inside the frame"),
        ("missing.png@0", "expected a mask image"),
    ],
)
def test_keys_that_do_not_fit(ball: tuple[np.ndarray, np.ndarray], keys: str, message: str) -> None:
    with pytest.raises(MaskError, match=message):
        Track(keys).detect(footage(ball[0]))


def test_nothing_to_track() -> None:
    with pytest.raises(MaskError, match="a box or a mask of what is to be tracked"):
        parse_mask("track:")


@pytest.mark.slow
def test_a_mask_belongs_to_its_time_or_to_the_frame_in_its_name(
    ball: tuple[np.ndarray, np.ndarray], tmp_path: Path
) -> None:
    frames, truth = ball
    path = tmp_path / "00005.png"
    cv2.imwrite(str(path), truth[5].astype(np.uint8) * 255)
    for key in (f"{path}", f"{path}@0.2"):
        (found,) = Track(key).detect(footage(frames))
        np.testing.assert_array_equal(found.shape(5), truth[5][np.ix_(truth[5].any(1), truth[5].any(0))])
    (found,) = Track(str(path)).detect(footage(frames).cut(2, 8))
    np.testing.assert_array_equal(found.shape(3), truth[5][np.ix_(truth[5].any(1), truth[5].any(0))])


@pytest.mark.slow
def test_frames_without_a_mask_in_a_folder_are_tracked(ball: tuple[np.ndarray, np.ndarray], tmp_path: Path) -> None:
    frames, truth = ball
    for number in (0, 4, 7):
        cv2.imwrite(str(tmp_path / f"{number:05d}.png"), truth[number].astype(np.uint8) * 255)
    cv2.imwrite(str(tmp_path / "00002.png"), np.zeros(truth[0].shape, np.uint8))
    found = draw(Track(str(tmp_path)).detect(footage(frames)), 0, 8, *truth.shape[1:])
    assert min(similarity(mask, true) for mask, true in zip(found, truth, strict=True)) > 0.8
    np.testing.assert_array_equal(found[4], truth[4])


def test_a_folder_without_numbered_masks_is_refused(ball: tuple[np.ndarray, np.ndarray], tmp_path: Path) -> None:
    cv2.imwrite(str(tmp_path / "first.png"), ball[1][0].astype(np.uint8) * 255)
    with pytest.raises(MaskError, match="masks with the numbers of their frames"):
        Track(str(tmp_path)).detect(footage(ball[0]))


def test_times_are_those_of_the_whole_clip(ball: tuple[np.ndarray, np.ndarray]) -> None:
    """A mask with a time range searches only a part of the clip, whose first frame is not at 0:00."""
    part = footage(ball[0]).cut(3, 8)
    assert part.begin == Fraction(3, 25)
    with pytest.raises(MaskError, match=r"expected a time from 0\.12"):
        Track(f"{BOX}@0").detect(part)


@pytest.mark.slow
def test_the_command_says_how_to_use_its_masks(
    ball: tuple[np.ndarray, np.ndarray], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    clip, masks = tmp_path / "clip", tmp_path / "the masks"
    clip.mkdir()
    for number, frame in enumerate(ball[0][:2]):
        cv2.imwrite(str(clip / f"{number}.png"), frame[..., ::-1])
    assert main(["track", str(clip), "--box", f"{BOX}@0", "-o", str(masks)]) == 0
    assert f"--mask '{masks}' --grow auto" in capsys.readouterr().err


def test_a_ball_is_removed_from_one_box(ball: tuple[np.ndarray, np.ndarray]) -> None:
    frames, truth = ball
    clean = vidinpaint.inpaint(frames, f"track:{BOX}@0", config="preview")
    changed = (clean != frames).any(-1)
    assert changed[truth].mean() > 0.97
    assert changed.sum() < 2.5 * truth.sum()


def test_masks_are_written_and_go_back_in(ball: tuple[np.ndarray, np.ndarray], tmp_path: Path) -> None:
    frames, truth = ball
    found = vidinpaint.track(folder_of(frames, tmp_path), f"{BOX}@0", tmp_path / "masks")
    assert found.lines[0].startswith("object  0.00 to 0.32 s")
    masks = [cv2.imread(str(path), cv2.IMREAD_GRAYSCALE) for path in sorted((tmp_path / "masks").iterdir())]
    assert min(similarity(mask > 127, true) for mask, true in zip(masks, truth, strict=True)) > 0.7
    assert (tmp_path / "masks.jpg").exists()


@pytest.mark.slow
def test_when_an_object_was_lost_and_found_again_is_said(tmp_path: Path) -> None:
    away = [(-3 * RADIUS, 60)] * 4
    frames, _ = flying_ball([(60 - 12 * t, 60) for t in range(7)] + away + [(12 * t - 4, 60) for t in range(7)])
    first, second = vidinpaint.track(folder_of(frames, tmp_path), f"{BOX}@0").lines
    assert "lost from 0.2" in first
    assert "found again at 0.4" in second


def test_a_spec_without_the_clip_is_refused() -> None:
    with pytest.raises(MaskError, match="does not search the clip"):
        vidinpaint.inpaint_image(np.zeros((40, 40, 3), np.uint8), MaskSpec(Track("1,1,9,9")))


@pytest.mark.slow
def test_a_part_of_what_a_box_holds_is_said(ball: tuple[np.ndarray, np.ndarray], tmp_path: Path) -> None:
    frames, _ = ball
    wide = "20,10,140,100@0"  # much more than the ball
    assert Track(wide).detect(footage(frames))[0].confidence < 0.6
    report = vidinpaint.inpaint(folder_of(frames, tmp_path), f"track:{wide}", tmp_path / "clean", config="preview")
    assert any("only a part of the object" in note for note in report.notes)

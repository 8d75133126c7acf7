"""Masks that are missing between others, late or jumping are completed, unless they were made so on purpose."""

import itertools
from pathlib import Path

import av
import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.stages.plans import planned
from vidinpaint.masks.missing import _by_motion

pytestmark = pytest.mark.usefixtures("remembering_networks")

T, H, W, RADIUS = 24, 120, 200, 14
DROPPED = (3, 4, 8, 11, 12, 13, 17, 20)


def discs(radius: int, late: int = 0) -> np.ndarray:
    y, x = np.mgrid[:H, :W]
    return np.stack([np.hypot(x - 30 - 6 * t, y - 60 - 10 * np.sin(t / 4)) <= radius for t in range(-late, T - late)])


def jumping() -> np.ndarray:
    radii = itertools.cycle((RADIUS + 3, RADIUS - 2, RADIUS + 1, RADIUS - 4, RADIUS + 2))
    return np.stack([discs(radius)[t] for t, radius in zip(range(T), radii)])


@pytest.fixture(scope="module")
def clip() -> np.ndarray:
    """A striped disc crosses a panning picture."""
    frames = (pan(T, H, W, 1.0) * 255).astype(np.uint8)
    for frame, disc in zip(frames, discs(RADIUS)):
        frame[disc] = np.where(np.indices((H, W))[0] // 3 % 2 == 0, 250, 5)[disc, None]
    return frames


def test_a_moving_object_is_removed_from_every_frame(clip: np.ndarray) -> None:
    masks = discs(RADIUS + 2)
    masks[[*DROPPED]] = False
    result = vidinpaint.inpaint(clip, masks, config="preview")
    remaining = [np.mean((result[t] == clip[t]).all(-1)[disc]) for t, disc in enumerate(discs(RADIUS))]
    assert max(remaining) < 0.05


@pytest.mark.parametrize(("between", "removed"), [(DROPPED, True), ((8,), False)], ids=["many gaps", "one gap"])
@pytest.mark.slow
def test_masks_are_missing_at_the_ends_if_many_are_between(clip: np.ndarray, between: tuple, removed: bool) -> None:
    masks, ends = discs(RADIUS + 2), [0, 1, T - 1]
    masks[[*between, *ends]] = False
    result = vidinpaint.inpaint(clip, masks, config="preview")
    remaining = (result == clip).all(-1)[ends][discs(RADIUS)[ends]].mean()
    assert remaining < 0.05 if removed else remaining == 1


@pytest.mark.slow
def test_an_object_is_found_by_its_looks_where_the_flow_loses_it(clip: np.ndarray) -> None:
    """An arm that points another way in each frame."""
    frames, masks = clip.copy(), discs(RADIUS + 1)
    for t, (frame, mask) in enumerate(zip(frames, masks)):
        centre, way = np.argwhere(mask).mean(0)[::-1], np.array([np.cos(2.0 * t), np.sin(2.0 * t)])
        ends = (np.rint(centre + length * way).astype(int) for length in (RADIUS - 2, RADIUS + 8))
        arm = cv2.line(np.zeros((H, W), np.uint8), *ends, 1, 7) > 0
        frame[arm], mask[arm] = (255, 0, 255), True
    masks[[*DROPPED]] = False
    result = vidinpaint.inpaint(frames, masks, config="preview")
    arms = [(each[[*DROPPED]] == (255, 0, 255)).all(-1).sum() for each in (result, frames)]
    assert arms[0] < 0.03 * arms[1]


def test_masks_are_taken_as_they_are_if_asked_for(clip: np.ndarray) -> None:
    masks = discs(RADIUS + 2)
    masks[[*DROPPED]] = False
    result = vidinpaint.inpaint(clip, masks, config="preview", grow=0)
    np.testing.assert_array_equal(result[[*DROPPED]], clip[[*DROPPED]])


@pytest.mark.parametrize("why", ["it does not move", "another one rests after it", "it is away for long"])
def test_frames_that_were_left_out_on_purpose_stay(clip: np.ndarray, why: str) -> None:
    masks, without = discs(RADIUS + 2), slice(5, 8)
    if why == "it does not move":
        masks[:] = masks[10]
    elif why == "another one rests after it":
        masks[:12], masks[12:], without = masks[10], masks[13], slice(11, 13)
    else:
        without = slice(5, 19)
    masks[without] = False
    result = vidinpaint.inpaint(clip, masks, config="preview")
    np.testing.assert_array_equal(result[without], clip[without])


@pytest.mark.slow
def test_they_follow_what_players_show(clip: np.ndarray, tmp_path: Path) -> None:
    """Masks lie upright, the frames of a phone do not."""
    masks = discs(RADIUS + 2)
    masks[[*DROPPED]] = False
    source, folder = tmp_path / "clip.mkv", tmp_path / "masks"
    folder.mkdir()
    with av.open(str(source), "w") as container:
        stream = container.add_stream("ffv1", rate=25)
        stream.width, stream.height, stream.pix_fmt = H, W, "bgr0"
        stream.set_display_rotation(90)
        for frame in np.rot90(clip, -1, (1, 2)):
            container.mux(stream.encode(av.VideoFrame.from_ndarray(np.ascontiguousarray(frame), format="rgb24")))
        container.mux(stream.encode(None))
    for number, mask in enumerate(masks):
        cv2.imwrite(str(folder / f"{number}.png"), mask * np.uint8(255))
    report = vidinpaint.inpaint(source, folder, tmp_path / "out", config="preview")
    result = np.stack([cv2.imread(str(path)) for path in sorted((tmp_path / "out").iterdir())])[..., ::-1]
    assert result.shape == clip.shape
    remaining = [np.mean((result[t] == clip[t]).all(-1)[disc]) for t, disc in enumerate(discs(RADIUS))]
    assert max(remaining) < 0.05
    assert any("8 masks that are missing" in note for note in report.notes)


def test_masks_whose_edges_jump_are_completed(clip: np.ndarray) -> None:
    masks = jumping()
    result = vidinpaint.inpaint(clip, masks, config="preview")
    remaining = np.array([(result[t] == clip[t]).all(-1)[disc].mean() for t, disc in enumerate(discs(RADIUS))])
    without = np.array([(~mask)[disc].mean() for mask, disc in zip(masks, discs(RADIUS))])
    assert remaining[1:-1].mean() < 0.2 * without[1:-1].mean()


@pytest.mark.parametrize("late", [2, -1])
def test_masks_that_are_late_or_early_leave_nothing_standing(clip: np.ndarray, late: int) -> None:
    masks = discs(RADIUS, late)
    result = vidinpaint.inpaint(clip, masks, config="preview", shadows=False)
    remaining = np.array([(result[t] == clip[t]).all(-1)[disc].mean() for t, disc in enumerate(discs(RADIUS))])
    assert remaining[2:-2].max() < 0.02
    assert remaining.max() < 0.1  # at the ends, masks are carried along the motion


def test_masks_of_nothing_in_the_picture_are_not_late() -> None:
    frames, masks = (pan(T, H, W, 1.0) * 255).astype(np.uint8), discs(RADIUS)
    np.testing.assert_array_equal(vidinpaint.inpaint(frames, masks, config="preview")[~masks], frames[~masks])


def test_a_mask_that_runs_after_one_edge_is_not_late() -> None:
    t, y, x = np.ogrid[:16, :H, :W]
    frames = (pan(16, H, W, 0.0) * 10 + 200).astype(np.uint8) * (x < 90 + 4 * t)[..., None]
    assert not planned(frames, np.hypot(x - 60 - 4 * t, y - 60) < 22)["mask_fit"].follows


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["late", "jump"])
def test_masks_are_completed_only_in_the_time_that_they_are_for(clip: np.ndarray, tmp_path: Path, fault: str) -> None:
    for number, mask in enumerate(discs(RADIUS, 2) if fault == "late" else jumping()):
        cv2.imwrite(str(tmp_path / f"{number}.png"), mask * np.uint8(255))
    result = vidinpaint.inpaint(clip, f"{tmp_path}@0-0.8", config="preview")
    np.testing.assert_array_equal(result[21:], clip[21:])
    assert (result[10] == clip[10]).all(-1)[discs(RADIUS)[10]].mean() < 0.05


def test_a_missing_mask_is_wider_where_its_two_guesses_lie_apart() -> None:
    """A body that rests, and an arm that was in two places: it may be between them."""
    one, other = np.zeros((2, 80, 80), np.float32)
    one[50:70, 10:70] = other[50:70, 10:70] = 1
    one[20:50, 25:29] = other[20:50, 41:45] = 1
    either = _by_motion(np.stack([one, other]), 0)
    assert either[20:35, 25:45].all()
    assert not either[70:].any()


def held(masks: np.ndarray) -> np.ndarray:
    return masks[:16:4].repeat(4, 0)


@pytest.mark.slow
def test_an_object_does_not_step_out_of_masks_that_are_held(clip: np.ndarray) -> None:
    result = vidinpaint.inpaint(clip[:16], held(discs(RADIUS - 1)), config="preview", shadows=False)
    assert (result == clip[:16]).all(-1)[discs(RADIUS)[:16]].mean() < 0.02


@pytest.mark.parametrize("why", ["the pictures are held, too", "they mark no object"])
def test_masks_may_be_held_on_purpose(clip: np.ndarray, why: str) -> None:
    frames = (pan(16, H, W, 1.0) * 255).astype(np.uint8) if why == "they mark no object" else held(clip)
    result = vidinpaint.inpaint(frames, held(discs(RADIUS - 1)), config="preview", shadows=False)
    assert (result == frames)[~held(discs(RADIUS + 8))].all()


def test_masks_that_a_user_grows_are_still_seen_to_be_late(clip: np.ndarray) -> None:
    assert planned(clip, discs(RADIUS, 2), grow=5)["mask_fit"].late == 2


def test_wide_masks_of_an_object_that_comes_nearer_are_not_late() -> None:
    t, y, x = np.ogrid[:16, :H, :W]
    depth = 14 + t - np.hypot(x - 100 - t, y - 60)
    frames = (pan(16, H, W, 1.0) * 20 + 200).astype(np.uint8) * (depth < 0)[..., None]
    assert planned(frames, depth >= -6)["mask_fit"].late == 0

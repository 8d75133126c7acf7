"""`watermark_removal`: what is half-transparent is un-blended, and only the rest is inpainted."""

import json

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan, psnr
from vidinpaint.core.window import Box
from vidinpaint.execution.jobs.plan_file import known_values, read_values
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.template import Means, Template

T, H, W = 24, 96, 160
MARK = Box(70, 50, 64, 30)
BOX = f"{MARK.x},{MARK.y},{MARK.width},{MARK.height}"


def _alpha(opacity: float) -> np.ndarray:
    """float32 (H, W): letters at the place of the mark."""
    image = np.zeros((H, W), np.uint8)
    cv2.putText(image, "MARK", (MARK.x + 3, MARK.y + 22), cv2.FONT_HERSHEY_SIMPLEX, 0.7, 255, 3, cv2.LINE_AA)
    return (image.astype(np.float32) / 255) * np.float32(opacity)


def _marked(frames: np.ndarray, alpha: np.ndarray) -> np.ndarray:
    return np.rint(255 * ((1 - alpha[..., None]) * frames + alpha[..., None] * np.float32(0.95))).astype(np.uint8)


@pytest.fixture(scope="module")
def frames() -> np.ndarray:
    return pan(T, H, W, 3.0, 1.0)


def test_a_half_transparent_mark_in_a_rough_box_is_un_blended(frames: np.ndarray) -> None:
    alpha = _alpha(0.5)
    marked = _marked(frames, alpha)
    clean = vidinpaint.inpaint(marked, BOX, pipeline="watermark_removal")
    where = np.broadcast_to(alpha > 0.02, marked.shape[:3])
    assert psnr(clean / 255, frames, where) > 34
    outside = np.ones((H, W), bool)
    outside[MARK.slices] = False
    np.testing.assert_array_equal(clean[:, outside], marked[:, outside])
    unchanged = (clean == marked).all((0, 3))[MARK.slices]
    assert unchanged.mean() > 0.2  # the box is rough, and most of it is not the mark


def test_over_a_smooth_wall_that_stands_still_no_noise_of_the_mark_is_left() -> None:
    across, down = (np.linspace(0, most, length, dtype=np.float32) for most, length in ((0.3, W), (0.1, H)))
    random, picture = np.random.default_rng(0), np.repeat(0.2 + across[:, None] + down[:, None, None], 3, axis=-1)
    picture[MARK.y + MARK.height + 8 :] += random.normal(0, 0.05, (1, W, 3)).astype(np.float32)  # a striped floor
    wall = np.broadcast_to(picture, (T, H, W, 3))
    alpha, noise = _alpha(0.75), random.normal(0, 1.5, wall.shape)
    marked = np.clip(np.rint(_marked(wall, alpha) + noise), 0, 255).astype(np.uint8)
    clean = vidinpaint.inpaint(marked, BOX, pipeline="watermark_removal")
    assert psnr(clean / 255, wall, np.broadcast_to(alpha > 0.02, clean.shape[:3])) > 40


def test_of_a_mark_that_no_template_fits_only_the_pixels_are_inpainted(frames: np.ndarray) -> None:
    """Its upper half is red, the lower one blue, and it is opaque."""
    alpha = _alpha(1.0)[..., None]
    halves = np.where(np.arange(H)[:, None, None] < MARK.y + 15, (0.9, 0.1, 0.1), (0.1, 0.1, 0.9)).astype(np.float32)
    marked = np.rint(255 * ((1 - alpha) * frames + alpha * halves)).astype(np.uint8)
    clean = vidinpaint.inpaint(marked, BOX, pipeline="watermark_removal")
    assert psnr(clean / 255, frames, np.broadcast_to(alpha[..., 0] > 0.02, marked.shape[:3])) > 26
    assert (clean == marked).all((0, 3))[MARK.slices].mean() > 0.1


def test_an_opaque_mark_is_inpainted(frames: np.ndarray) -> None:
    alpha = _alpha(1.0)
    clean = vidinpaint.inpaint(
        _marked(frames, alpha), (alpha > 0.02).astype(np.uint8) * 255, pipeline="watermark_removal"
    )
    assert psnr(clean / 255, frames, np.broadcast_to(alpha > 0.02, clean.shape[:3])) > 28


def test_the_plan_keeps_marks_exactly() -> None:
    random = np.random.default_rng(0)
    means = Means(*(random.random(shape, np.float32) for shape in ((3, 4, 3), (3, 4, 3), (3, 4))))
    template = Template(*(random.random(shape, np.float32) for shape in ((3, 4), (3, 4, 3), (3, 4))), means)
    support = random.random((3, 4)) > 0.5
    placed = PlacedMark(template, support, ~support, 5, 6, 2, 4, np.array([0.1, 1], np.float32), 0.75)
    (read,) = read_values(json.loads(json.dumps(known_values({"marks": Marks((placed,))}))))["marks"].placed
    np.testing.assert_equal(read.template.means, means)
    for name in ("alpha", "colour", "deviation"):
        np.testing.assert_array_equal(getattr(read.template, name), getattr(template, name))
    for name in ("support", "given", "strength"):
        np.testing.assert_array_equal(getattr(read, name), getattr(placed, name))
    assert (read.box, read.start, read.stop, read.confidence, read.known) == (Box(5, 6, 4, 3), 2, 4, 0.75, False)


def test_a_mark_that_changes_its_shape_leaves_no_outline() -> None:
    wall = 0.3 + 0.2 * pan(T, H, W, 0.0, 0.0)
    alpha = np.zeros((T, H, W), np.float32)
    for t in range(T):
        cv2.circle(alpha[t], (100, 65), 9 + t % 3, 0.7, -1)
    clean = vidinpaint.inpaint(_marked(wall, alpha), BOX, pipeline="watermark_removal")
    assert np.abs(clean / 255 - wall).max() < 0.15  # of .4


@pytest.mark.slow
def test_a_mark_that_is_in_its_box_for_a_moment_goes(frames: np.ndarray) -> None:
    alpha = _alpha(0.6) * (np.arange(T) >= T - 4)[:, None, None]
    clean = vidinpaint.inpaint(_marked(frames, alpha), BOX, pipeline="watermark_removal")
    assert psnr(clean / 255, frames, alpha > 0.02) > 26

"""Opacity and shape of a mark, from one picture."""

import cv2
import numpy as np
import pytest

from tests.marks.scene import H, W, blended, box, mark
from vidinpaint.marks.separation import Separation, separate


def houses() -> np.ndarray:
    """float32 (H, W, 3): plain areas with sharp borders, and a little grain."""
    random = np.random.default_rng(3)
    picture = np.full((H, W, 3), 0.4, np.float32)
    for x in range(0, W, 16):
        picture[int(random.integers(5, 40)) :, x : x + 16] = random.uniform(0.1, 0.8, 3)
    return np.clip(picture + random.normal(0, 0.004, picture.shape), 0, 1).astype(np.float32)


def separated(picture: np.ndarray) -> Separation:
    found = separate(picture, box())
    assert found is not None
    return found


@pytest.mark.parametrize("rim", [False, True])
@pytest.mark.parametrize("opacity", [0.3, 0.6])
def test_opacity_and_shape_are_found_over_sharp_edges(opacity: float, rim: bool) -> None:
    template = mark(opacity, rim)
    found = separated(blended(houses()[None], template)[0])
    assert found.opacity == pytest.approx(opacity, abs=0.04)
    assert found.certainty > 1
    white = found.coverage[..., 0] * found.opacity
    assert np.abs(white - template.alpha * template.colour[..., 0]).mean() < 0.01
    assert bool(found.coverage[..., 1].any()) == rim


def test_a_picture_without_a_mark_is_not_certain_to_have_one() -> None:
    texture = cv2.GaussianBlur(np.random.default_rng(1).random((H, W, 3)).astype(np.float32), (0, 0), 1.5)
    for picture in (houses(), texture, np.full((H, W, 3), 0.3, np.float32)):
        found = separate(picture, box())
        assert found is None or found.certainty < 0.5


def test_a_faint_mark_is_found_beside_busy_texture() -> None:
    """As over a wall beside trees: what counts as an edge differs from place to place."""
    picture = np.full((H, W, 3), 0.5, np.float32)
    leaves = cv2.GaussianBlur(np.random.default_rng(5).normal(0, 1, (H, W, 3)).astype(np.float32), (0, 0), 0.8)
    picture[:, W // 2 :] += 0.25 * leaves[:, W // 2 :]
    template = mark(0.15)
    found = separated(blended(np.clip(picture, 0, 1)[None], template)[0])
    assert found.certainty > 1
    assert found.opacity == pytest.approx(0.15, abs=0.02)
    disc = template.alpha[:, : W // 2] > 0.9 * template.alpha.max()
    assert found.coverage[:, : W // 2][disc].sum(axis=-1).mean() > 0.9

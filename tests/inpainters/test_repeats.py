"""Periodic patterns are continued under a mask; anything else is left as it was inpainted."""

import cv2
import numpy as np
import pytest

from tests.scenes import psnr, texture
from vidinpaint.inpainters.exemplar.repeats import with_repeats
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.stages.uses_inpainters import image_synthesis

HEIGHT, WIDTH = 180, 280


def facade(perspective: float = 0.0, zoom: int = 1) -> np.ndarray:
    """One tile of 46 x 40 pixels, repeated; darker to the left."""
    wall = np.tile(cv2.GaussianBlur(texture(40, 46), (0, 0), 1), (8, 10, 1))
    view = np.array([[1, 0, 0], [0, 1, 0], [-perspective, 0, 1]]) @ np.diag([1 / zoom, 1 / zoom, 1])
    seen = cv2.warpPerspective(wall, view, (WIDTH * zoom, HEIGHT * zoom), flags=cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP)
    return seen * np.linspace(0.7, 1, WIDTH * zoom, dtype=np.float32)[:, None]


def box(zoom: int = 1) -> np.ndarray:
    mask = np.zeros((HEIGHT * zoom, WIDTH * zoom), bool)
    mask[70 * zoom : 110 * zoom, 110 * zoom : 160 * zoom] = True
    return mask


@pytest.mark.parametrize(("perspective", "zoom", "least"), [(0.0, 1, 38), (0.0008, 1, 32), (0.0, 4, 38)])
def test_a_pattern_goes_on_also_in_perspective_and_under_large_masks(perspective: float, zoom: int, least: int) -> None:
    truth, mask = facade(perspective, zoom), box(zoom)
    smooth = push_pull(truth, ~mask)
    result = with_repeats(lambda: smooth, np.where(mask[..., None], np.float32(np.nan), smooth), mask)
    assert psnr(smooth, truth, mask) < least - 5 < least < psnr(result, truth, mask)
    assert np.array_equal(result[~mask], truth[~mask])


@pytest.mark.parametrize("picture", [texture(HEIGHT, WIDTH), np.full((HEIGHT, WIDTH, 3), 0.5, np.float32)])
def test_without_a_pattern_nothing_changes(picture: np.ndarray) -> None:
    smooth = push_pull(picture, ~box())
    assert np.array_equal(with_repeats(lambda: smooth, smooth, box()), smooth)


def test_one_thing_that_recurs_on_plain_ground_is_no_pattern() -> None:
    picture = np.random.default_rng(0).normal(0.3, 0.003, (HEIGHT, WIDTH, 3)).astype(np.float32)
    picture[110:130, 125:145] = picture[110:130, 205:225] = 0.9
    picture[86:92, 220:235] = 0.5
    assert np.abs(with_repeats(lambda: picture, picture, box()) - picture)[:95].max() < 0.02


@pytest.mark.parametrize("known", [0, 1, 30])
def test_little_or_nothing_may_be_known(known: int) -> None:
    mask = np.ones((HEIGHT, WIDTH), bool)
    mask[:, :known] = False
    assert np.isfinite(with_repeats(facade, facade(), mask)).all()


@pytest.mark.parametrize("curation", [False, True])
def test_patchmatch_gains_by_it(curation: bool) -> None:
    truth, mask = facade(0.0008), box()
    off, on = (
        psnr(
            image_synthesis("patchmatch", {"patchmatch": {"repeats": repeats}}, 1.0, curation)(truth, mask), truth, mask
        )
        for repeats in (False, True)
    )
    assert on > off + 2

"""The bundled network draws outlines on through a mask, and nothing on a plain surface."""

import cv2
import numpy as np
import pytest

from tests.scenes import psnr, texture
from vidinpaint.inpainters.network_sketch import network_sketch
from vidinpaint.inpainters.pde.harmonic import Harmonic
from vidinpaint.stages.uses_inpainters import image_synthesis


def discs(seed: int, zoom: int) -> np.ndarray:
    """Outlines that bend, where diffusion goes straight on."""
    random, picture = np.random.default_rng(seed), np.full((64 * zoom, 71 * zoom, 3), 128, np.uint8)
    for _ in range(8):
        centre, radius = zoom * random.integers(64, size=2), zoom * int(random.integers(10, 20))
        cv2.circle(picture, centre.tolist(), radius, random.uniform(0, 255, 3).tolist(), -1, cv2.LINE_AA)
    return picture / np.float32(255)


@pytest.mark.parametrize("zoom", [1, 4])
def test_round_outlines_come_out_better_than_in_a_smooth_fill(zoom: int) -> None:
    mask, gains = np.zeros((64 * zoom, 71 * zoom), bool), []
    mask[22 * zoom : 42 * zoom, 20 * zoom : 50 * zoom] = True
    for seed in range(6):
        truth = discs(seed, zoom)
        plain, drawn = (method(truth * ~mask[..., None], mask) for method in (Harmonic().inpaint, network_sketch))
        assert np.array_equal(drawn[~mask], truth[~mask])
        gains.append(psnr(drawn, truth, mask) - psnr(plain, truth, mask))
    assert np.mean(gains) > 0.5


@pytest.mark.parametrize("grey", [0.0, 0.5, 1.0])
def test_one_colour_stays(grey: float) -> None:
    picture, mask = np.full((50, 61, 3), grey, np.float32), np.zeros((50, 61), bool)
    mask[10:28, 20:] = True
    assert np.abs(network_sketch(picture * ~mask[..., None], mask) - picture).max() < 1e-4


def test_only_deep_parts_of_a_mask_get_patches() -> None:
    deep, thin = np.zeros((2, 140, 120), bool)
    deep[30:70, 35:85], thin[90:102, 35:85] = True, True
    for mask in (thin, thin | deep):
        known = texture(140, 120) * ~mask[..., None]
        change = np.abs(image_synthesis("patchmatch", {}, 1.0, True)(known, mask) - network_sketch(known, mask))
        assert change[thin].max() < 1 / 255
    assert change[deep].mean() > 4 / 255

"""The bundled network draws outlines on through a mask, and nothing on a plain surface."""

import numpy as np
import pytest

from tests.inpainters.test_line_guide import discs
from tests.scenes import psnr, texture
from vidinpaint.inpainters.network_sketch import network_sketch
from vidinpaint.inpainters.pde.harmonic import Harmonic
from vidinpaint.stages.uses_inpainters import image_synthesis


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
    assert np.abs(network_sketch(picture * ~mask[..., None], mask) - picture).max() < 1 / 255


def test_only_deep_masks_get_patches(monkeypatch: pytest.MonkeyPatch) -> None:
    curated = []
    monkeypatch.setattr("vidinpaint.inpainters.exemplar.patchmatch.curated", lambda one, *_: curated.append(1) or one)
    for rows, has_patches in ((12, False), (40, True)):
        mask = np.zeros((120, 120), bool)
        mask[40 : 40 + rows, 35:85] = True
        image_synthesis("patchmatch", {}, 1.0, True)(texture(120, 120) * ~mask[..., None], mask)
        assert bool(curated) == has_patches

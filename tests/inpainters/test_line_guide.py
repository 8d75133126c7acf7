"""The network corrects continued lines: under masks of any depth, and only there."""

import cv2
import numpy as np
import pytest

from tests.scenes import psnr
from vidinpaint.inpainters.exemplar.line_guide import along_lines, corrected_lines


def discs(seed: int, zoom: int) -> np.ndarray:
    """Outlines that bend, where diffusion goes straight on."""
    random, picture = np.random.default_rng(seed), np.full((64 * zoom, 71 * zoom, 3), 128, np.uint8)
    for _ in range(8):
        centre, radius = zoom * random.integers(64, size=2), zoom * int(random.integers(10, 20))
        cv2.circle(picture, centre.tolist(), radius, random.uniform(0, 255, 3).tolist(), -1, cv2.LINE_AA)
    return picture / np.float32(255)


@pytest.mark.parametrize("zoom", [1, 3])
def test_round_outlines_come_out_better(zoom: int) -> None:
    mask, gains = np.zeros((64 * zoom, 71 * zoom), bool), []
    mask[22 * zoom : 42 * zoom, 20 * zoom : 50 * zoom] = True
    for seed in range(6):
        truth = discs(seed, zoom)
        plain, corrected = (method(truth * ~mask[..., None], mask) for method in (along_lines, corrected_lines))
        assert np.array_equal(corrected[~mask], truth[~mask])
        gains.append(psnr(corrected, truth, mask) - psnr(plain, truth, mask))
    assert np.mean(gains) > 0.25


def test_one_colour_stays() -> None:
    picture, mask = np.full((50, 60, 3), 0.9, np.float32), np.zeros((50, 60), bool)
    mask[10:40, 20:] = True
    assert np.abs(corrected_lines(picture * ~mask[..., None], mask) - picture).max() < 1 / 255

"""The matte of an overlay puts it over another scene."""

import numpy as np

from tests.overlays.scenes import LINE, H, W, ground, with_discs, written
from tests.scenes import psnr
from vidinpaint.overlays.matte import matte_of


def test_letters_come_without_what_was_between_them() -> None:
    frames, covered = np.float32(written(with_discs(ground(2.0))) / 255), np.zeros((H, W), bool)
    covered[LINE] = True
    scene, expected = np.float32(ground(2.0)[15] / 255), np.float32(written(ground(2.0))[15] / 255)
    assert psnr(matte_of(frames, covered).over(scene, frames[15]), expected, covered) > 27
    assert max(psnr(wrong, expected, covered) for wrong in (scene, frames[15])) < 19

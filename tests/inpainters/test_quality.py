"""An error ceiling for every method on the same pictures: a broken one does not get under it."""

from collections.abc import Callable

import cv2
import numpy as np
import pytest

from tests.scenes import psnr, texture
from vidinpaint.core.registry import build, load, names
from vidinpaint.inpainters.interface import ImageInpainter, inpaint_array

PACKAGE = "inpainters"
Scene = tuple[np.ndarray, np.ndarray]


def foliage() -> Scene:
    """Texture with a straight edge, and a mask of strokes and a box."""
    image = texture(160, 200, seed=9)
    image[:, 110:] = 0.6 + 0.4 * image[:, 110:]
    image[:, :110] *= 0.6
    mask = np.zeros((160, 200), np.uint8)
    cv2.rectangle(mask, (95, 50), (125, 85), 1, -1)
    cv2.line(mask, (20, 20), (80, 140), 1, 5)
    cv2.line(mask, (140, 120), (190, 30), 1, 3)
    return image, mask.astype(bool)


def shading() -> Scene:
    """Smooth light, and a mask of scratches and specks."""
    y, x = np.mgrid[:120, :150] / 150
    image = np.stack([0.5 + 0.4 * np.sin(3 * x + y), 0.3 + 0.5 * x * y, 0.8 - 0.5 * y**2], axis=2).astype(np.float32)
    mask = np.zeros((120, 150), np.uint8)
    for k in range(6):
        cv2.line(mask, (5 + 25 * k, 3), (30 + 22 * k, 116), 1, 1 + k)
        cv2.circle(mask, (15 + 24 * k, 60), 2 + k, 1, -1)
    return image, mask.astype(bool)


def edges() -> Scene:
    """Straight edges at several angles, interrupted by gaps of 8 pixels."""
    y, x = np.mgrid[:120, :150].astype(np.float32)
    light = (y - 60 + 0.5 * (x - 40) > 0) * 0.5 + (x - 110 + 0.2 * y > 0) * 0.4
    image = np.repeat(cv2.GaussianBlur(light + 0.05, (0, 0), 0.7)[..., None], 3, axis=2)
    mask = np.zeros((120, 150), bool)
    for left in (15, 50, 85):
        mask[10:110, left : left + 8] = True
    mask[50:58, 95:140] = True
    return image, mask


def bricks() -> Scene:
    """A regular wall, and a large box."""
    y, x = np.mgrid[:140, :180]
    joint = (y % 12 < 2) | ((x + 10 * (y // 12 % 2)) % 20 < 2)
    image = np.where(joint[..., None], (0.75, 0.72, 0.7), (0.55, 0.25, 0.2)) + 0.1 * (texture(140, 180, seed=4) - 0.5)
    mask = np.zeros((140, 180), bool)
    mask[50:92, 60:118] = True
    return image.astype(np.float32), mask


SCENES: dict[str, Callable[[], Scene]] = {scene.__name__: scene for scene in (foliage, shading, edges, bricks)}
UNLISTED = {"foliage": 14.0, "shading": 20.0, "edges": 12.0, "bricks": 10.0}
FLOOR = {
    "auto": {"foliage": 23.2, "shading": 69.0, "edges": 39.5, "bricks": 23.0},
    "bertalmio": {"foliage": 22.8, "shading": 65.8, "edges": 34.6, "bricks": 16.4},
    "biharmonic": {"foliage": 21.2, "shading": 77.3, "edges": 27.9, "bricks": 12.7},
    "coherence": {"foliage": 23.3, "shading": 46.6, "edges": 40.0, "bricks": 15.1},
    "criminisi": {"foliage": 19.0, "shading": 36.0, "edges": 60.0, "bricks": 16.3},
    "efros_leung": {"foliage": 21.0, "shading": 32.5, "edges": 60.0, "bricks": 15.0},
    "fsr": {"foliage": 22.2, "shading": 62.2, "edges": 27.7, "bricks": 17.2},
    "harmonic": {"foliage": 20.1, "shading": 70.1, "edges": 25.9, "bricks": 13.1},
    "heat": {"foliage": 20.1, "shading": 70.1, "edges": 25.9, "bricks": 13.0},
    "navier_stokes": {"foliage": 20.9, "shading": 45.1, "edges": 25.5, "bricks": 11.5},
    "patch_search": {"foliage": 19.3, "shading": 35.4, "edges": 15.0, "bricks": 18.0},
    "patchmatch": {"foliage": 23.6, "shading": 58.0, "edges": 36.0, "bricks": 23.0},
    "perona_malik": {"foliage": 21.2, "shading": 70.1, "edges": 30.6, "bricks": 12.5},
    "shift_map": {"foliage": 17.5, "shading": 28.0, "edges": 28.5, "bricks": 30.5},
    "telea": {"foliage": 22.4, "shading": 44.9, "edges": 26.0, "bricks": 11.7},
    "total_variation": {"foliage": 21.2, "shading": 72.0, "edges": 40.4, "bricks": 14.0},
}
"""dB in the mask that a method reaches, less 0.3; less 0.8 or more where it copies, as one level of grey that another
processor rounds otherwise may lead it to another place.

One that is not listed has to reach what any sensible fill does."""


SLOW = {"repaint"}
READY = [name for name in names(PACKAGE) if issubclass(load(PACKAGE, name), ImageInpainter) and name not in SLOW]
READY = [name for name in READY if not build(PACKAGE, name, {}).unavailable_reason()]


@pytest.mark.parametrize("scene", SCENES)
@pytest.mark.parametrize("name", READY)
def test_the_mask_is_near_the_truth(name: str, scene: str) -> None:
    image, mask = SCENES[scene]()
    reached = psnr(inpaint_array(build(PACKAGE, name, {}), image, mask), image, mask)
    assert reached > FLOOR.get(name, UNLISTED)[scene]

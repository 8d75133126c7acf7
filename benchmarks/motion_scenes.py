"""Short pieces of the development clips with imposed masks, for `motion_examples.py`.

There are few clips, so they are seen at many sizes and speeds, by a second camera, and with pieces of others in front.
"""

from functools import cache
from pathlib import Path

import cv2
import numpy as np
from cases import load_clip, load_masks
from numpy.random import Generator
from photo_pieces import letters, shape

from vidinpaint.training.data.moving_masks import moving, static

FRAMES, SIDE = 16, 192  # of a scene, and its pixels
LINES = 200, 540  # least and most of the shorter side of a clip
FILMED_AGAIN, IN_FRONT = 0.4, 0.25  # shares of the scenes


@cache
def read_clip(path: Path) -> np.ndarray:
    size = np.array(load_clip(path, 1, 0, 0).shape[2:0:-1])
    return load_clip(path, 200, *np.int32(size * min(1, LINES[1] / size.min())).tolist())


@cache
def read_outlines(folder: Path) -> np.ndarray:
    return load_masks(folder, 80)


def some_frames(random: Generator, clip: np.ndarray) -> np.ndarray:
    step = random.choice([1, 2, 3], p=[0.75, 0.2, 0.05])
    return clip[random.integers(len(clip) - step * (FRAMES - 1)) :: step][:FRAMES]


def camera(random: Generator, strength: float) -> np.ndarray:
    """float64 (FRAMES, 3, 3): homographies that pan, zoom, roll and tilt; they begin evenly, and may shake."""
    usual = np.array([[0.006, 0.006, 1.5], [0.006, 0.006, 1.5], [3e-5, 3e-5, 0]])
    noise = random.normal(size=(2, FRAMES, 3, 3)) * random.random((2, 1, 1, 1)) ** 2
    way = (strength * usual * (random.normal(size=(3, 3)) + 0.4 * noise[0].cumsum(0) + 0.3 * noise[1])).cumsum(0)
    if random.random() < 0.6:
        way[:, 1, 1], way[:, 1, 0], way[:, 2] = way[:, 0, 0], -way[:, 0, 1], 0
    return shift(SIDE / 2, SIDE / 2) @ (np.eye(3) + way - way[FRAMES // 2]) @ shift(-SIDE / 2, -SIDE / 2)


def shift(x: float, y: float) -> np.ndarray:
    return np.array([[1, 0, x], [0, 1, y], [0, 0, 1]], np.float64)


def seen(frames: np.ndarray, views: np.ndarray) -> np.ndarray:
    options = {"flags": cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP, "borderMode": cv2.BORDER_REFLECT}
    return np.stack([cv2.warpPerspective(frame, view, (SIDE, SIDE), **options) for frame, view in zip(frames, views)])


def piece(random: Generator, clips: list[Path], views: np.ndarray) -> np.ndarray:
    """uint8 (FRAMES, SIDE, SIDE, 3)."""
    frames = some_frames(random, read_clip(clips[random.integers(len(clips))]))
    scale = min(1.2, np.exp(random.uniform(*np.log(LINES))) / min(frames.shape[1:3]))
    frames = np.stack([cv2.resize(frame, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) for frame in frames])
    return seen(frames, shift(*random.integers(np.subtract(frames.shape[2:0:-1], SIDE))) @ views)


def scene(random: Generator, clips: list[Path]) -> np.ndarray:
    """float32 (FRAMES, SIDE, SIDE, 3) RGB in [0, 1]."""
    strength = (random.random() < FILMED_AGAIN) * np.exp(random.uniform(-2, 1))
    frames = piece(random, clips, camera(random, strength)).astype(np.float32)
    while random.random() < IN_FRONT:
        views = camera(random, np.exp(random.uniform(-1, 1)))
        cover = seen(static(shape(random, SIDE, SIDE, random.uniform(20, 100)), FRAMES), views) / np.float32(255)
        frames += cover[..., None] * (piece(random, clips, views) - frames)
    return np.rint(frames) / np.float32(255)


def outline(random: Generator, clips: list[Path]) -> np.ndarray:
    """Masks of a real object."""
    folders = [folder for clip in clips if (folder := clip.with_name(f"{clip.stem}_mask")).is_dir()]
    masks = some_frames(random, read_outlines(folders[random.integers(len(folders))]))
    x, y, width, height = cv2.boundingRect(masks[FRAMES // 2].view(np.uint8))
    zoom = np.diag([random.choice([-1, 1]), 1, random.uniform(0.6, 1.2)])
    place = shift(x + width / 2, y + height / 2) @ zoom @ shift(*-SIDE * random.beta(4, 4, 2))
    return seen(masks.view(np.uint8), place @ camera(random, random.uniform(0, 2))) > 0


def drawn(random: Generator) -> np.ndarray:
    """Masks of shapes or letters, most of which stay."""
    draw, size = (letters, 30) if random.random() < 0.15 else (shape, 90)
    parts = [draw(random, SIDE, SIDE, size * random.uniform(0.2, 1)) > 127 for _ in range(random.integers(1, 4))]
    mask = np.any(parts, 0)
    return static(mask, FRAMES) if random.random() < 0.7 else moving(random, mask, FRAMES, 0.05)


def imposed(random: Generator, clips: list[Path]) -> np.ndarray:
    """bool (FRAMES, SIDE, SIDE), True = unknown."""
    while True:
        masks = outline(random, clips) if random.random() < 0.3 else drawn(random)
        if 0.03 < masks.mean() < 0.4:
            return masks

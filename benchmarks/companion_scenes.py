"""Scenes for `companion_examples.py`: what is removed touches people and things that stay, before or behind them.

Masks of objects miss some of their edge, their motion blur and their contact shadow, as real ones do; none of that
belongs to a companion.
"""

import cv2
import numpy as np
from companions import way_of
from numpy.random import Generator
from shadow_figures import between, blurred, contact
from shadow_scenes import SIZE, Material, Scene, dressed, mixed, noise, place, recorded, way

from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped

FRAMES = 22
Staying = tuple[np.ndarray, np.ndarray, np.ndarray]
"""Frames float32 (T, HEIGHT, WIDTH, 3), the opacity (T, HEIGHT, WIDTH) of a thing in them, and its feet (T, 2)."""


def real(random: Generator, material: Material, size: float) -> Staying:
    """A thing in its own clip."""
    frames, masks = material.things[random.integers(len(material.things))]
    seen = np.flatnonzero(masks.any((1, 2)))
    times = seen[random.integers(max(1, len(seen) - FRAMES)) :][:FRAMES][:: random.choice([-1, 1])]
    whole, centres, height = np.array(masks.shape[:0:-1]), way_of(masks[times], 3), masks[times].any(2).sum(1).mean()
    scale = max(*(SIZE / whole), min(1.3, size / height))
    corner = np.clip(scale * centres.mean(0) - np.divide(SIZE, 2), 0, scale * whole - SIZE)
    move = np.column_stack([scale * np.eye(2), -corner])
    both = (cv2.GaussianBlur(np.dstack([frames[t], masks[t] * np.uint8(255)]), (0, 0), 0.35 / scale) for t in times)
    shown = np.stack([cv2.warpAffine(one, move, SIZE, borderMode=cv2.BORDER_REFLECT) for one in both]) / np.float32(255)
    return shown[..., :3].copy(), shown[..., 3], scale * centres - corner + (0, size / 2)


def staged(random: Generator, material: Material, size: float) -> Staying:
    """Up to three figures in another place."""
    frames, camera, foot = place(random, material, FRAMES, size)
    places, opacity = foot + way(random, FRAMES, between(random, 1, 6)), np.zeros(frames.shape[:3], np.float32)
    for _ in range(random.choice([0, 1, 1, 1, 1, 2, 2, 3])):
        speed = between(random, 0.3 if camera.any() else 1, 7)
        places = random.normal(foot, (0.3 * size, 0.1 * size)) + way(random, FRAMES, speed)
        figure, colours = dressed(random, material, places, size * between(random, 0.7, 1.3))
        frames = mixed(frames, colours, opacity := figure.drawn())
    return frames, opacity, places


def with_object(random: Generator, material: Material, staying: Staying, size: float) -> Scene:
    truth, opacity, places = staying
    beside = random.normal(0, (0.3 * size, 0.1 * size)) + way(random, len(truth), between(random, 0.2, 5))
    figure, colours = dressed(random, material, places + beside, min(110, size * between(random, 0.6, 1.2)))
    visible = 1 - opacity * (random.random() < 0.45)
    frames = truth * (1 - contact(random, figure) * (1 - opacity))[..., None] if random.random() < 0.1 else truth
    own, error = figure.drawn() * visible, between(random, 0.2, 1.8)
    frames = mixed(frames, colours, blurred(own, between(random, 0.2, 2.5), 0) * visible)
    masks = np.stack([warped(one, error * np.dstack([noise(random, 24, 14) for _ in range(2)])) > 0.5 for one in own])
    return Scene(frames, truth.copy(), dilate(masks, int(random.choice([0, 0, 0, 0, 1, 3, 5]))))


def scene(random: Generator, material: Material) -> Scene:
    """With frames of uint8."""
    size = random.uniform(55, 150)
    staying = (real if random.random() < 0.45 else staged)(random, material, size)
    *clips, masks = with_object(random, material, staying, size)
    clips = recorded(random, *clips) if random.random() < 0.4 else clips
    return Scene(*(np.uint8(np.rint(255 * clip.clip(0, 1))) for clip in clips), masks)

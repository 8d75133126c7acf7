"""Scenes for `shadow_examples.py`: figures with their shadows and reflections, over clips and over filmed photos.

Much in them only looks like the object's shadow: companions and passers-by with theirs, shadows that rest, kerbs and
hedges at its feet, waves, and the ground beside its spray.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from numpy.random import Generator
from shadow_figures import HEIGHT, WIDTH, Figure, between, blurred, cut_out, light_beside, swaying, to_and_fro
from tracked_things import Thing

from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.training.data.photos import Photos

SIZE = WIDTH, HEIGHT
PIXELS = np.dstack(np.indices((HEIGHT, WIDTH), np.float32)[::-1])


class Material(NamedTuple):
    """clips: uint8 (T, H, W, 3); outlines: folders with the masks of real objects; things: to be cut out."""

    clips: list[np.ndarray]
    photos: Photos
    outlines: list[Path]
    things: list[Thing]


class Scene(NamedTuple):
    """float32 (T, HEIGHT, WIDTH, 3) with the object's shadow and without; bool (T, HEIGHT, WIDTH): its masks."""

    frames: np.ndarray
    truth: np.ndarray
    masks: np.ndarray


def way(random: Generator, frames: int, speed: float) -> np.ndarray:
    """float64 (frames, 2): pixels from the place in the middle; mostly sideways."""
    unsteady = random.random() * np.column_stack([swaying(random, frames) for _ in range(2)])
    places = (speed * np.add((random.choice([-1, 1]), random.normal()), unsteady) * (1, 0.15)).cumsum(0)
    return places - places[frames // 2]


def filmed(pictures: np.ndarray | list[np.ndarray], camera: np.ndarray, nearness: np.ndarray | float = 1) -> np.ndarray:
    """What a camera at these places (T, 2) sees of T pictures; nearness (HEIGHT, WIDTH, 1) multiplies their motion."""
    views = (
        PIXELS + cv2.merge([np.full((HEIGHT, WIDTH, 1), one, np.float32) * nearness for one in place])
        for place in camera
    )
    options = None, cv2.INTER_LINEAR, None, cv2.BORDER_REFLECT
    return np.stack([cv2.remap(picture, view, *options) for picture, view in zip(pictures, views)])


def noise(random: Generator, across: int, down: int) -> np.ndarray:
    """float32 (HEIGHT, WIDTH) with so many independent values."""
    return cv2.resize(random.standard_normal((down, across), np.float32), SIZE, interpolation=cv2.INTER_CUBIC)


def rippled(random: Generator, pictures: np.ndarray, strength: np.ndarray | float) -> np.ndarray:
    waves = random.integers((5, 20), (30, 90)).tolist()
    first, second = (np.dstack([strength * noise(random, *waves) * part for part in (1, 0.5)]) for _ in range(2))
    phases = np.float32(random.uniform(0.1, 0.7) * np.arange(len(pictures)))
    return np.stack(
        [warped(one, np.sin(phase) * first + np.cos(phase) * second) for one, phase in zip(pictures, phases)]
    )


def of_clip(random: Generator, clip: np.ndarray, frames: int) -> np.ndarray:
    scale = min(clip.shape[2] / WIDTH, clip.shape[1] / HEIGHT) * random.uniform(0.55, 1)
    width, height = int(scale * WIDTH), int(scale * HEIGHT)
    x, y = np.int32(random.random(2) ** (1, 0.4) * (clip.shape[2] - width, clip.shape[1] - height))
    part = to_and_fro(random, clip[:, y : y + height, x : x + width], frames)
    colours = (np.eye(3) + random.normal(0, 0.04, (3, 3))) * random.uniform(0.8, 1.1) / 255
    return np.stack([cv2.transform(np.float32(cv2.resize(one, SIZE)), colours) for one in part]).clip(0, 1)


def of_photos(random: Generator, photos: Photos, camera: np.ndarray, horizon: int, flat: bool) -> np.ndarray:
    """Under the horizon, a second photo may lie flat, with less contrast: ground, or water."""
    picture, depth = photos.crop(random, HEIGHT, 480), (PIXELS[..., 1:] - horizon).clip(0) / HEIGHT
    if flat:
        ground = cv2.resize(photos.crop(random, 320, 320), (480, HEIGHT - horizon), interpolation=cv2.INTER_AREA)
        colour = random.uniform(0.15, 0.95) * np.exp(random.normal(0, 0.25 * random.random(), 3))
        picture[horizon:] = colour + between(random, 0.03, 1) * (ground - cv2.blur(ground, (61, 21)))
    if random.random() < 0.2:  # shadows of trees
        shade = cv2.resize(noise(random, *random.integers((5, 10), (30, 50))), (480, HEIGHT))[horizon:, :, None]
        picture[horizon:] *= 1 - random.uniform(0.2, 0.7) * (
            between(random, 1, 8) * (shade - random.uniform(0, 1.5))
        ).clip(0, 1)
    picture = cv2.blur(picture.clip(0, 1), (1 + int(random.random() * abs(camera[1, 0] - camera[0, 0]) / 2), 1))
    parallax = (random.random() < 0.4) * (random.random() * depth + 0.03 * noise(random, 4, 3)[..., None])
    frames = filmed([picture] * len(camera), camera, 1 + parallax)
    return rippled(random, frames, random.uniform(2, 12) * depth[..., 0] ** 0.5) if random.random() < 0.15 else frames


def clothes(random: Generator, photos: Photos, figure: Figure) -> np.ndarray:
    """float32 (T, HEIGHT, WIDTH, 3): a texture that moves with a figure; often a dark one."""
    texture = photos.crop(random, 96, 96, 0.4) * min(1, between(random, 0.15, 2))
    return filmed([texture] * len(figure.places), -figure.places)


def dressed(random: Generator, material: Material, places: np.ndarray, size: float) -> tuple[Figure, np.ndarray]:
    """A figure and its colours: a real one, or one in `clothes`."""
    if random.random() < 0.65:
        return cut_out(random, material.things[random.integers(len(material.things))], places, size)
    figure = Figure.of(random, places, size, material.outlines)
    return figure, clothes(random, material.photos, figure)


def mixed(below: np.ndarray, above: np.ndarray, share: np.ndarray) -> np.ndarray:
    return np.stack([cv2.blendLinear(one, other, 1 - part, part) for one, other, part in zip(below, above, share)])


def shaded(frames: np.ndarray, light: np.ndarray, tint: np.ndarray) -> np.ndarray:
    gains = (cv2.merge([one + part * one * (1 - one) for part in tint]) for one in light)
    return np.stack([frame * gain for frame, gain in zip(frames, gains)])


def reflecting(random: Generator, frames: np.ndarray, figure: Figure, texture: np.ndarray) -> np.ndarray:
    length, blur = random.uniform(0.5, 1), between(random, 0.5, 3)
    share = blurred(figure.drawn(lambda points: points * (1, -length) - (0, 0.05)), blur, 1.5 * blur)
    below = (np.arange(HEIGHT) - figure.places[:, 1:]).clip(0) / figure.size
    share *= np.float32(random.uniform(0.3, 0.9) * np.exp(-random.uniform(0, 2.5) * below))[..., None]
    texture = 1 - texture if random.random() < 0.35 else texture  # such as a swan
    return mixed(frames, blurred(texture, 2 * blur, 3 * blur), rippled(random, share, between(random, 0.3, 5)))


def with_band(random: Generator, photos: Photos, ground: np.ndarray, camera: np.ndarray, row: float) -> np.ndarray:
    """A kerb, a hedge, or a rail that is nearer than the ground; mostly dark."""
    across = PIXELS[..., 1] - row - random.normal(0, 0.08) * (PIXELS[..., 0] - WIDTH / 2)
    edge = between(random, 1, 14) - np.abs(across + 3 * random.random() ** 3 * noise(random, 30, 20))
    share = (edge / between(random, 1, 4)).clip(0, random.uniform(0.7, 1))
    band = np.dstack([photos.crop(random, HEIGHT, WIDTH) * between(random, 0.08, 1), np.float32(share)])
    seen = filmed([band] * len(camera), camera + way(random, len(camera), random.choice([0, 0, 0, 1.5])))
    return mixed(ground, seen[..., :3], seen[..., 3])


def with_spray(random: Generator, ground: np.ndarray, figure: Figure) -> np.ndarray:
    """Or with dust."""
    trail = np.array([[1, 0], [random.normal(0, 1.5), random.uniform(0.1, 0.5)]])
    share = random.uniform(0.3, 1) * blurred(figure.drawn(lambda points: points @ trail, 0.15), 4, 3)
    return mixed(ground, np.full_like(ground, random.uniform(0.75, 1)), rippled(random, share, random.uniform(2, 9)))


def in_the_dark(random: Generator, frame: np.ndarray, foot: np.ndarray) -> np.ndarray:
    """Of some places around one, that which looks most like a shadow."""
    contrast = (cv2.blur(frame, (25, 7)) / (cv2.blur(frame, (61, 41)) + 0.01)).mean(2)
    x, y = np.int32(random.normal(foot, (50, 25), (12, 2)).clip(0, (WIDTH - 1, HEIGHT - 1))).T
    return np.column_stack([x, y + 3.0])[contrast[y, x].argmin()]


def place(random: Generator, material: Material, count: int, size: float) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """So many empty frames, the way of their camera, and where a figure of this size stands in the middle one."""
    kind = random.choice(["clip", "cluttered", "open"], p=[0.3, 0.25, 0.45])
    lowest = (0.85 if kind == "open" else 1.02) * HEIGHT
    foot = np.array([WIDTH * random.beta(3, 3), random.uniform(0.25 * HEIGHT + 0.6 * size, lowest)])
    camera = way(random, count, (random.random() < (0.2 if kind == "clip" else 0.6)) * between(random, 0.2, 16))
    if kind == "clip":
        ground = filmed(of_clip(random, material.clips[random.integers(len(material.clips))], count), camera)
    else:
        horizon = int(np.clip(foot[1] - random.uniform(0, 1.3) * size, 0, HEIGHT - 8))
        ground = of_photos(random, material.photos, camera, horizon, kind == "open" or random.random() < 0.4)
    if kind != "open" and random.random() < 0.5:
        foot = in_the_dark(random, ground[count // 2], foot)
    while random.random() < 0.2:
        ground = with_band(random, material.photos, ground, camera, random.normal(foot[1], 0.25 * size))
    return ground, camera, foot


def scenes(random: Generator, material: Material) -> Iterator[Scene]:
    """One place with the same figures, in ever new light."""
    count, size = int(between(random, 8, 56)), 18 + 150 * random.beta(1.4, 2.1)
    ground, camera, foot = place(random, material, count, size)
    places = foot + (-camera if random.random() < 0.25 else way(random, count, between(random, 0.1, 260 / count)))

    def another() -> Figure:
        kinds = places, foot - camera, foot - camera + way(random, count, between(random, 0.5, 5))
        apart = size * np.array([random.choice([-1, 1]) * random.uniform(0.4, 1.6), random.normal(-0.1, 0.25)])
        return Figure.of(random, kinds[random.integers(3)] + apart, size * between(random, 0.4, 1.2), material.outlines)

    own = [Figure.of(random, places, size, material.outlines), *(another() for _ in range(random.poisson(0.3)))]
    if random.random() < 0.08:
        ground = with_spray(random, ground, own[0])
    others = [another() for _ in range(random.choice([0, 0, 0, 1, 1, 2]))]
    layers = [(clothes(random, material.photos, one), one.drawn()) for one in others]
    if random.random() < 0.4:  # arm in arm
        apart = size * np.array([random.choice([-1, 1]) * random.uniform(0.15, 0.7), random.normal(0, 0.12)])
        beside = places + apart + way(random, count, between(random, 0.03, 0.6))
        companion, colours = dressed(random, material, beside, size * between(random, 0.7, 1.5))
        others.append(companion)
        layers.append((colours, companion.drawn()))
    masks = dilate(sum(one.drawn() for one in own) > 0.1, int(between(random, 1.5, 4 + size / 10)))
    while True:
        seed = int(random.integers(2**31))
        tint = np.float32(random.normal(0.1, 0.15) * np.array([-1, 0, 1.3]) + random.normal(0, 0.04, 3))
        light, theirs = (
            np.minimum.reduce([np.ones(masks.shape, np.float32), *(light_beside(one, seed) for one in figures)])
            for figures in (own, others)
        )
        if random.random() < 0.4 and np.ptp(places + camera, axis=0).max() > 10:  # uneven ground
            light = rippled(random, light, between(random, 0.3, 2))
        frames, truth = shaded(ground, np.minimum(light, theirs), tint), shaded(ground, theirs, tint)
        if random.random() < 0.18:
            frames = reflecting(random, frames, own[0], clothes(random, material.photos, own[0]))
        for layer in layers:
            frames, truth = mixed(frames, *layer), mixed(truth, *layer)
        yield Scene(*recorded(random, frames, truth), masks)


def recorded(random: Generator, *clips: np.ndarray) -> tuple[np.ndarray, ...]:
    """The clips, changed in place by the same haze, vignetting, uneven flicker and noise."""
    haze, flicker = 0.4 * random.random() ** 6, between(random, 0.0005, 0.05) * swaying(random, len(clips[0]))
    lens = 1 - haze - 0.3 * random.random() ** 3 * np.square(PIXELS / SIZE - 0.5).sum(2)
    lens, uneven = (np.dstack([np.float32(one)] * 3) for one in (lens, 1 + noise(random, 3, 2)))
    grain = 0.8 * haze + between(random, 0.0005, 0.025) * random.standard_normal((2 * HEIGHT, WIDTH, 3), np.float32)
    for t, row in enumerate(random.integers(HEIGHT, size=len(flicker))):
        for clip in clips:
            clip[t] = clip[t] * (lens + float(flicker[t]) * uneven) + grain[row : row + HEIGHT]
    return clips

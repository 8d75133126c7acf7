"""Objects that move, and the shadows that they cast, for `shadow_scenes.py`.

An outline is a list of polygons float (N, 2), about one unit high, with the feet at (0, 0) and y downwards.
"""

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from motion_scenes import read_outlines
from numpy.random import Generator
from tracked_things import Thing

WIDTH, HEIGHT = 320, 192
Outline = list[np.ndarray]
CIRCLE = np.exp(2j * np.pi * np.arange(16) / 16).view(float).reshape(-1, 2)


def between(random: Generator, low: float, high: float) -> float:
    """A number whose logarithm is uniform."""
    return float(np.exp(random.uniform(np.log(low), np.log(high))))


def swaying(random: Generator, frames: int) -> np.ndarray:
    """float64 (frames,), smooth, from about -1 to 1."""
    return sum(np.sin(between(random, 0.03, 0.5) * np.arange(frames) + random.uniform(0, 7)) for _ in range(2)) / 2


def walker(random: Generator, frames: int) -> list[Outline]:
    """A person or an animal."""
    length = random.uniform(0.08, 0.18) if random.random() < 0.6 else random.uniform(0.3, 0.7)
    hip, thick, stride, pace = random.uniform((0.3, 0.03, 0.0, 0.1), (0.55, 0.07, 0.7, 0.6))
    joints = [(0, -hip), (0, -0.8)] if length < 0.2 else [(-0.7 * length, -hip), (0.7 * length, -hip)]
    body = [CIRCLE * (length, 0.25) - (0, hip + 0.15), CIRCLE * 0.1 + (1.3 * length - 0.15, -hip - 0.45)]

    def limb(joint: tuple[float, float], angle: float) -> np.ndarray:
        turn = cv2.getRotationMatrix2D((0, 0), np.degrees(angle), 1)[:, :2]
        return np.add(CIRCLE, (0, 0.7)) * (thick, 0.6 * hip) @ turn + joint

    swings = stride * np.sin(pace * np.arange(frames))
    return [body + [limb(joint, side * swing) for joint in joints for side in (-1, 1)] for swing in swings]


def rigid(random: Generator, frames: int) -> list[Outline]:
    """A ball, a box or a vehicle."""
    length = between(random, 0.2, 1.5)
    body = np.sign(CIRCLE) * np.abs(CIRCLE) ** between(random, 0.1, 1.2) * (length, 0.5) - (0, 0.5)
    if random.random() < 0.4:
        return [[body]] * frames
    body[:, 0] *= 1 + random.uniform(0, 0.5) * body[:, 1]
    wheel = random.uniform(0.15, 0.3)
    return [[body - (0, 0.6 * wheel), *(wheel * CIRCLE + (x * length, -wheel) for x in (-0.65, 0.65))]] * frames


def real(random: Generator, frames: int, folder: Path) -> list[Outline]:
    return outlined(to_and_fro(random, read_outlines(folder), frames).view(np.uint8))[0]


def outlined(masks: np.ndarray) -> tuple[list[Outline], np.ndarray, float]:
    """Of masks uint8 (T, H, W); with the places of their feet (T, 2) and their height, in pixels."""
    x, y, width, height = cv2.blur(np.float32([cv2.boundingRect(mask) for mask in masks]), (1, 5)).T
    outlines = (cv2.findContours(mask, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0] for mask in masks)
    feet, unit = np.column_stack([x + width / 2, y + height]), height.mean()
    return [[(one[:, 0] - foot) / unit for one in outline] for outline, foot in zip(outlines, feet)], feet, unit


def to_and_fro(random: Generator, clip: np.ndarray, frames: int) -> np.ndarray:
    """Consecutive frames, or every second; backwards where the clip ends."""
    step, last = random.choice([1, 1, 1, 2]), len(clip) - 1
    times = random.integers(max(1, last - step * frames)) + step * np.arange(frames)
    return clip[last - np.abs(times % (2 * last) - last)][:: random.choice([-1, 1])]


class Figure(NamedTuple):
    """Of each frame: outline; (2, 2) to pixels; the place on the ground, in pixels; the height of its jump."""

    outlines: list[Outline]
    poses: np.ndarray
    places: np.ndarray
    jumps: np.ndarray

    @classmethod
    def of(cls, random: Generator, places: np.ndarray, size: float, folders: list[Path]) -> "Figure":
        frames, kind = len(places), random.choice([walker, rigid, real], p=[0.35, 0.3, 0.35])
        outlines = real(random, frames, random.choice(folders)) if kind is real else kind(random, frames)
        size /= max(1, np.ptp(np.concatenate(outlines[0])[:, 0])) ** 0.5
        sizes = size * np.exp(random.normal(0, 0.4) * random.random() * np.linspace(-1, 1, frames))
        if random.random() < 0.25:  # a thing that does not change
            outlines, sizes = outlines[:1] * frames, np.full(frames, size)
        pose = np.array([[random.choice([-1, 1]), random.normal(0, 0.1)], [random.normal(0, 0.05), 1]])
        jumps = (random.random() < 0.15) * random.uniform(0, 0.9) * swaying(random, frames).clip(0)
        steps = np.sin(random.uniform(0.2, 0.9) * np.arange(frames))[:, None] * (0, 0.06 * size * random.random() ** 2)
        return cls(outlines, sizes[:, None, None] * pose, places + steps * (np.ptp(places[:, 0]) > 10), jumps)

    @property
    def size(self) -> float:
        return float(self.poses[:, 1, 1].mean())

    def drawn(self, change: Callable[[np.ndarray], np.ndarray] = np.asarray, thickness: float = 0) -> np.ndarray:
        """float32 (T, HEIGHT, WIDTH), 0 to 1: the polygons after a change, widened upwards and downwards."""
        pages = np.zeros((len(self.places), HEIGHT, WIDTH), np.uint8)
        for page, outline, pose, place, jump in zip(pages, *self):
            for polygon in outline:
                corners = change(polygon - (0, jump)) @ pose + place
                cv2.fillPoly(page, [np.int32(16 * corners)], 255, cv2.LINE_AA, 4)
            cv2.dilate(page, np.ones((1 + int(thickness * pose[1, 1]), 1), np.uint8), page)
        return pages * np.float32(1 / 255)


def cut_out(random: Generator, thing: Thing, places: np.ndarray, size: float) -> tuple[Figure, np.ndarray]:
    """A real thing, and its colours float32 (T, HEIGHT, WIDTH, 3): often duller, as most coats are."""
    times = to_and_fro(random, np.flatnonzero(thing.masks.any((1, 2))), len(places))
    outlines, feet, unit = outlined(thing.masks[times].view(np.uint8))
    pose = np.diag([random.choice([-1, 1]), 1]) * size / max(1, np.ptp(np.concatenate(outlines[0])[:, 0])) ** 0.5
    saturation, contrast = np.minimum(random.uniform(0.15, 1.4, 2), 1)
    mixing = (saturation * random.permutation(np.eye(3)) + (1 - saturation) / 3) * contrast / 255
    colours = np.column_stack([mixing, np.full(3, (1 - contrast) * random.random() ** 3)])
    moves = (np.column_stack([pose / unit, place - pose @ foot / unit]) for place, foot in zip(places, feet))
    seen = (cv2.warpAffine(thing.frames[t], move, (WIDTH, HEIGHT)) for t, move in zip(times, moves))
    figure = Figure(outlines, np.array([pose] * len(places)), places, np.zeros(len(places)))
    return figure, np.stack([cv2.transform(np.float32(one), colours) for one in seen])


def blurred(pages: np.ndarray, across: float, down: float) -> np.ndarray:
    box = 1 + 2 * int(across), 1 + 2 * int(down)
    return np.stack([cv2.blur(cv2.blur(page, box), box) for page in pages])


def cast(random: Generator, figure: Figure) -> np.ndarray:
    """float32 (T, HEIGHT, WIDTH): the share of the light that is lost in the shadow of the sun, or of a lamp."""
    length, angle, view = between(random, 0.3, 4.5), random.uniform(0, 2 * np.pi), between(random, 0.06, 0.5)
    if random.random() < 0.25:  # a low sun at the side, seen from near the ground
        length, angle, view = random.uniform(1.5, 5), random.normal(random.choice([0, np.pi]), 0.4), view / 2
    laid = np.array([[1, 0], [length * np.cos(angle), view * length * np.sin(angle)]])
    thickness, blur = view * random.uniform(0.05, 0.5), between(random, 0.5, 4)
    shadow = figure.drawn(lambda points: points @ laid - (0, thickness / 4), thickness)
    return random.uniform(0.1, 0.75) * blurred(shadow, 1.5 * blur, blur * view**0.3)


def contact(random: Generator, figure: Figure) -> np.ndarray:
    """The same of the dark under a vehicle."""
    wider, across, down, height = random.uniform((0.8, -0.2, -0.02, 0.1), (1.2, 0.2, 0.16, 0.35))

    def under(points: np.ndarray) -> np.ndarray:
        hull = cv2.convexHull(np.float32(points))[:, 0]
        return np.maximum(hull, (-np.inf, -height)) * (wider, 1) + (across, down)

    blur = between(random, 0.5, 4)
    return random.uniform(0.4, 0.97) * blurred(figure.drawn(under), 2 * blur, blur)


def ambient(random: Generator, figure: Figure) -> np.ndarray:
    """The same under an overcast sky."""
    laid, blur = np.array([[1.1, 0], random.normal(0, (0.3, 0.12))]), figure.size * between(random, 0.03, 0.2)
    shadow = figure.drawn(lambda points: points @ laid, random.uniform(0.08, 0.35))
    return random.uniform(0.15, 0.7) * blurred(shadow, 1.5 * blur, 0.6 * blur)


def on_wall(random: Generator, figure: Figure) -> np.ndarray:
    shift, blur = random.normal((0, 0.15), (0.3, 0.15)), between(random, 0.5, 6)
    return random.uniform(0.2, 0.6) * blurred(figure.drawn(lambda points: points + shift), blur, blur)


SHADOWS = (cast, 0.62), (cast, 0.04), (contact, 0.2), (ambient, 0.22), (on_wall, 0.03)  # with their probabilities


def light_beside(figure: Figure, seed: int) -> np.ndarray:
    """float32 (T, HEIGHT, WIDTH), 1 = no shadow. Figures with the same seed are in the same light."""
    random, light = np.random.default_rng(seed), np.ones((len(figure.places), HEIGHT, WIDTH), np.float32)
    for shadow, probability in SHADOWS:
        if random.random() < probability:
            light *= 1 - shadow(random, figure)
    return light

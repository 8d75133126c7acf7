"""`scene`: a few frames in which a thing is to be followed while others, also of its own kind, pass it."""

from collections.abc import Iterator, Sequence
from itertools import chain

import cv2
import numpy as np
from numpy.random import Generator
from tracked_things import Thing

from vidinpaint.numerics.morphology import bounding_box

SIDE = 320  # pixels of a frame, both ways
Frames = Iterator[tuple[np.ndarray, np.ndarray]]
"""Pictures uint8 (SIDE, SIDE, 3), each with a mask float32 (SIDE, SIDE), 0 to 1."""


def scene(random: Generator, clips: Sequence[Thing], photos: Sequence[Thing]) -> Frames:
    """The thing is at home in its own picture, or pasted over another. The first frame is from another time."""

    def any_thing() -> Thing:
        things = clips if random.random() < 0.5 else photos
        return things[random.integers(len(things))]

    thing, size, colours = any_thing(), random.uniform(90, 190), colouring(random)
    is_filmed = len(thing.frames) > 1
    count, at_home = 10 if is_filmed else 6, random.random() < (0.7 if is_filmed else 0.5)
    camera = np.cumsum(random.normal(0, 3, 2) + random.normal(0, 1.5, (count, 2)), 0) * random.choice([0, 0.4, 1.5])
    camera += SIDE / 2 - camera.mean(0)
    times = np.arange(count)[:, None] - count / 2
    path = camera + (0 if at_home else times * random.normal(0, 5, 2))
    target = layer(random, thing, size, path, colours, 0 if is_filmed else random.uniform(0, 0.7 if at_home else 1.6))
    layers = [target] if at_home else [layer(random, any_thing(), random.uniform(170, 330), camera, colours, 0), target]
    for _ in range(random.choice([0, 0, 0, 1, 1, 2])):
        other = thing if random.random() < 0.2 else posts(random, any_thing()) if random.random() < 0.2 else any_thing()
        way = path + size * (random.normal(0, 0.25, 2) + (times - 1) * random.normal(0, (1.4, 0.5)) / count)
        tint = colours if random.random() < 0.6 else colouring(random)
        passing = layer(random, other, size * random.uniform(0.6, 1.3), way, tint, random.uniform(0, 0.7))
        layers.insert(random.integers(1, len(layers) + 1), passing)
    before = layer(random, thing, size, camera[:1], colours * random.uniform(0.8, 1.2), 0 if is_filmed else 2.5)
    return filmed(random, chain(before, composed(layers, target)))


def composed(layers: list[Frames], target: Frames) -> Frames:
    """The layers over all of the first one, and what is seen of the target."""
    for parts in zip(*layers):
        picture, seen = parts[0][0], np.zeros((SIDE, SIDE), np.float32)
        for one, (pixels, alpha) in zip(layers, parts):
            picture = cv2.blendLinear(pixels, picture, alpha, 1 - alpha)
            seen = alpha if one is target else seen * (1 - alpha)
        yield picture, seen


def filmed(random: Generator, frames: Frames) -> Frames:
    """Blurred and compressed; an edge of the picture may cut the thing."""
    blur, quality = 0.2 + random.exponential(0.5), int(random.integers(40, 98))
    left, bottom = random.integers(0, SIDE * 0.45, 2) * (random.random(2) < 0.2)
    for picture, mask in frames:
        data = cv2.imencode(".jpg", cv2.GaussianBlur(picture, (0, 0), blur), [cv2.IMWRITE_JPEG_QUALITY, quality])[1]
        yield cv2.imdecode(data, cv2.IMREAD_COLOR)[: SIDE - bottom, left:], mask[: SIDE - bottom, left:].copy()


def colouring(random: Generator) -> np.ndarray:
    """(3, 4): an affine change of colours."""
    channels = np.eye(3)[random.permutation(3) if random.random() < 0.3 else range(3)]
    saturation = random.uniform(0.1, 1.3)
    matrix = (saturation * channels + (1 - saturation) / 3) * random.uniform(0.55, 1.2) * random.normal(1, 0.06, (3, 1))
    return np.c_[matrix, np.full(3, random.uniform(-15, 30))]


def posts(random: Generator, thing: Thing) -> Thing:
    """A few bars, cut out of its picture."""
    mask = np.zeros(thing.masks.shape[1:], np.uint8)
    for top, bottom in random.integers(0, mask.shape[1], (random.integers(1, 4), 2)).tolist():
        cv2.line(mask, (top, 0), (bottom, len(mask)), 1, int(len(mask) * random.uniform(0.03, 0.15)))
    return Thing(thing.frames[:1], mask[None] > 0)


def layer(random: Generator, thing: Thing, size: float, path: np.ndarray, colours: np.ndarray, life: float) -> Frames:
    """The thing, about `size` pixels large, along a path (T, 2); with `life` 1 it bends and turns like an animal."""
    last = max(len(thing.frames) - 1, 1)
    times = random.integers(2 * last) + np.arange(len(path)) * random.choice([1, 1, 1, 2])
    times = np.minimum(abs(times % (2 * last) - last), len(thing.frames) - 1)
    centres, side = whereabouts(thing.masks, times)
    turn, change = random.normal(0, 0.2), life * random.normal(0, (0.1, 0.05, 0.05, 0.03))
    stretch = side / size * random.uniform(0.85, 1.2, 2) * (random.choice([-1, 1]), 1)
    knots, pace = random.integers(4, 10), random.uniform(0.2, 0.7)
    bends = random.normal(0, 0.25 * life * size / knots, (2, knots, knots, 2))
    grid = np.dstack(np.indices((SIDE, SIDE), np.float32)[::-1])
    is_cut = thing.masks[times[0]].sum() > thing.masks[times[0], 2:-2, 2:-2].sum()  # it would touch its mirror image
    border = cv2.BORDER_CONSTANT if is_cut else cv2.BORDER_REFLECT
    for number, t in enumerate(times):
        bend = (np.cos(pace * number) * bends[0] + np.sin(pace * number) * bends[1]).astype(np.float32)
        angle, *zoom, light = change * (number - len(path) / 2)
        matrix = cv2.getRotationMatrix2D((0, 0), np.degrees(turn + angle), 1)[:, :2] * stretch * np.exp(zoom)
        bent = grid + cv2.resize(bend, (SIDE, SIDE), interpolation=cv2.INTER_CUBIC)
        places = cv2.transform(bent, np.c_[matrix, centres[number] - matrix @ path[number]])
        picture = cv2.remap(thing.frames[t], places, None, cv2.INTER_LINEAR, borderMode=border)
        mask = cv2.remap(thing.masks[t].astype(np.float32), places, None, cv2.INTER_LINEAR)
        yield cv2.transform(picture, colours * np.exp(light)), cv2.GaussianBlur(mask, (3, 3), 0.6).clip(0, 1)


def whereabouts(masks: np.ndarray, times: np.ndarray) -> tuple[np.ndarray, float]:
    """Where a camera looks, (T, 2), which rests unless the thing goes far; and the thing's longer side in pixels."""
    boxes = {number: box for number, t in enumerate(times) if (box := bounding_box(masks[t]))}
    if not boxes:
        return np.tile(masks.shape[:0:-1], (len(times), 1)) / 2, len(masks[0]) / 2
    side = float(np.quantile([max(box.width, box.height) for box in boxes.values()], 0.75))
    known = np.array([(box.x + box.width / 2, box.y + box.height / 2) for box in boxes.values()])
    centres = np.column_stack([np.interp(range(len(times)), [*boxes], each) for each in known.T])
    away = centres - centres.mean(0)
    return centres - away / max(1, 2 * np.abs(away).max() / side), side

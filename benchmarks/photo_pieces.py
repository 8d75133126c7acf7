"""Pieces of photos at any scale, and masks for them: what the examples of several networks are made of."""

from functools import cache
from pathlib import Path

import cv2
import numpy as np
from numpy.random import Generator


@cache
def read_photo(path: Path) -> np.ndarray:
    return cv2.imread(str(path), cv2.IMREAD_COLOR_RGB)


def piece(random: Generator, photos: list[np.ndarray], height: int, width: int) -> np.ndarray:
    """float32 (height, width, 3) in [0, 1]; mostly upright and in its own colours."""
    photo = photos[random.integers(len(photos))]
    angle = random.choice([0, random.normal(0, 6), 90, random.uniform(0, 360)], p=[0.5, 0.25, 0.1, 0.15])
    most = min(photo.shape[0] / height, photo.shape[1] / width, 5)
    scale = np.exp(random.uniform(np.log(0.8), np.log(most)))
    finer, half = min(3, int(np.ceil(scale))), scale * np.array([width, height]) / 2
    matrix = cv2.getRotationMatrix2D((0, 0), angle, scale / finer) * [random.choice([-1, 1]), 1, 1]
    matrix[:, 2] = random.uniform(half, photo.shape[1::-1] - half) - matrix[:, :2] @ half * finer / scale
    flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    large = cv2.warpAffine(photo, matrix, (finer * width, finer * height), flags=flags, borderMode=cv2.BORDER_REFLECT)
    picture = cv2.resize(large, (width, height), interpolation=cv2.INTER_AREA) / np.float32(255)
    return picture[..., random.permutation(3) if random.random() < 0.4 else slice(None)] ** random.uniform(0.7, 1.4)


def as_filmed(random: Generator, photos: list[np.ndarray], height: int, width: int) -> np.ndarray:
    """As `piece`, but enlarged, more so in one direction, and compressed."""
    enlargement = random.uniform(1, 2) * random.uniform(1, 1.6, 2)
    small = piece(random, photos, *np.int32((height, width) / enlargement).tolist())
    large = np.uint8(255 * cv2.resize(small, (width, height), interpolation=cv2.INTER_CUBIC).clip(0, 1) + 0.5)
    stored = cv2.imencode(".webp", large[..., ::-1], [cv2.IMWRITE_WEBP_QUALITY, int(random.integers(60, 100))])[1]
    return np.asarray(cv2.imdecode(stored, cv2.IMREAD_COLOR_RGB) / np.float32(255))


def shape(random: Generator, height: int, width: int, side: float) -> np.ndarray:
    """uint8 (height, width), 0 to 255: a box, an ellipse or a polygon about `side` pixels across, anywhere."""
    kind, radii = random.integers(4), random.permutation([side / 2, side / 2 * 3 ** random.random() ** 2])
    angles = np.linspace(0, 2 * np.pi, (4, 4, 40, random.integers(3, 12))[kind], endpoint=False) + np.pi / 4
    reach = (2**0.5, 2**0.5, 1.1, random.uniform(0.5, 1.6, (len(angles), 1)))[kind]
    turn = cv2.getRotationMatrix2D((0, 0), random.uniform(0, 180) * (kind > 0 and random.random() < 0.6), 1)[:, :2]
    corners = (reach * radii * np.column_stack([np.cos(angles), np.sin(angles)])) @ turn
    corners += random.beta(2, 2, 2) * (width, height)
    return cv2.fillPoly(np.zeros((height, width), np.uint8), [np.int32(16 * corners)], 255, cv2.LINE_AA, 4)


def letters(random: Generator, height: int, width: int, size: float) -> np.ndarray:
    """As `shape`: a line of text with a margin."""
    page, text = np.zeros((height, width), np.uint8), "".join(map(chr, random.integers(48, 123, 8)))
    place = random.integers((-20, 10), (width // 2, height)).tolist()
    cv2.putText(page, text, place, (255,) * 3, cv2.FontFace("sans"), round(10 + size), int(random.integers(300, 900)))
    return cv2.dilate(page, cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (random.integers(2, 9),) * 2))


def collage(random: Generator, photos: list[np.ndarray], height: int, width: int) -> np.ndarray:
    """As `piece`: some of them one over the other, with less contrast within each."""
    picture = np.zeros((height, width, 3), np.float32)
    for layer in range(random.integers(2, 7)):
        one = piece(random, photos, height, width)
        cover = shape(random, height, width, random.uniform(6, 60))[..., None] / np.float32(255) if layer else 1
        picture += cover * (one[0, 0] + random.random() ** 2 * (one - one[0, 0]) - picture)
    return picture

"""Random logos and watermarks: words and emblems, with rims, shadows and plates, of any colour and opacity.

Emblems are shapes, and the icons of Font Awesome: on Debian, `apt-get install fonts-font-awesome`.
"""

from functools import cache

import cv2
import numpy as np
from text_scenes import FONTS, Random, random_words

from vidinpaint.numerics.morphology import bounding_box

ICONS = str(FONTS / "truetype" / "font-awesome" / "fontawesome-webfont.ttf")
MANY = 3  # pixels that are drawn for one, along each side
WHITE, BLACK = np.ones(3, np.float32), np.zeros(3, np.float32)

Fonts = dict[str, list[str]]
Layer = tuple[np.ndarray, np.ndarray]
"""Opacity float32 (h, w) and colour float32 (3,) or (h, w, 3), 0 to 1."""

_face = cache(cv2.FontFace)


def random_mark(random: Random, fonts: Fonts, size: float, height: int, width: int) -> np.ndarray:
    """float32 (height, width, 4): colour times opacity, and opacity, of a mark with a font of `size` pixels."""
    shape = MANY * height, MANY * width
    parts = _arranged(random, fonts, MANY * size, shape)
    mark = np.zeros((*shape, 4), np.float32)
    for alpha, colour in _styled(random, parts, MANY * size):
        mark *= 1 - alpha[..., None]
        mark[..., :3] += alpha[..., None] * colour
        mark[..., 3] += alpha
    hard = size > 16 and random.random() < 0.1  # drawn without smoothing
    mark = cv2.resize(mark, (width, height), interpolation=cv2.INTER_NEAREST if hard else cv2.INTER_AREA)
    if random.random() < 0.3:  # the clip was scaled with its mark
        mark = cv2.GaussianBlur(mark, (0, 0), random.uniform(0.3, 0.9))
    return mark * np.float32(1 if random.random() < 0.13 else random.uniform(0.12, 0.9))


def _arranged(random: Random, fonts: Fonts, size: float, shape: tuple[int, int]) -> list[np.ndarray]:
    """Words and emblems side by side, or in two lines, about in the middle: each float32 of a shape, 0 to 1."""
    kinds = str(random.choice(["w", "w", "ew", "ew", "we", "ww", "e"]))
    pieces = [_word(random, fonts, size) if kind == "w" else _emblem(random, size) for kind in kinds]
    axis = int(random.random() < 0.2)
    sizes = np.array([piece.shape[::-1] for piece in pieces], float)
    steps = sizes[:, axis] + random.uniform(0.1, 0.5) * size
    corners = -sizes / 2
    corners[:, axis] = np.cumsum(steps) - steps - steps.sum() / 2
    turn = cv2.getRotationMatrix2D((0, 0), random.uniform(-45, 45) * (random.random() < 0.1), 1)[:, :2]
    middle = np.array(shape[::-1]) * random.uniform(0.4, 0.6, 2)
    moves = [np.column_stack([turn, middle + turn @ corner]) for corner in corners]
    return [cv2.warpAffine(piece, move, shape[::-1]) / np.float32(255) for piece, move in zip(pieces, moves)]


def _word(random: Random, fonts: Fonts, size: float) -> np.ndarray:
    script = "han" if fonts["han"] and random.random() < 0.1 else "latin"
    text = random_words(random, int(random.integers(3, 13)), script)
    text = (text.upper() if random.random() < 0.35 else text) + str(random.choice(["", "", "", " 24", "7", ".com"]))
    if script == "latin" and random.random() < 0.15:
        return _written(text, "sans", size, int(random.integers(300, 900)))
    letters = _written(text, str(random.choice(fonts[script])), size)
    if random.random() < 0.25:
        return (255 * _widened(np.pad(letters, int(size / 16) + 1) / 255, random.uniform(0, size / 20))).astype(
            np.uint8
        )
    return letters


def _written(text: str, font: str, size: float, weight: int = 0) -> np.ndarray:
    """uint8 (h, w): letters without a margin."""
    side = round(size)
    page = np.zeros((2 * side, side * (len(text) + 2)), np.uint8)
    cv2.putText(page, text, (side // 2, int(1.4 * side)), (255, 255, 255), _face(font), side, weight)
    box = bounding_box(page > 0)
    return page[box.slices] if box else page[:1, :1]


def _emblem(random: Random, size: float) -> np.ndarray:
    side = round(size * random.uniform(0.9, 2))
    if random.random() < 0.6:
        return _written(chr(0xF000 + int(random.integers(0x2E0))), ICONS, side)
    page = np.zeros((side, side), np.uint8)
    for level in (255, int(random.choice([0, 255])))[: random.integers(1, 3)]:
        line = -1 if random.random() < 0.45 else max(2, int(side * random.uniform(0.04, 0.2)))
        radius = int(side * random.uniform(0.2 + 0.12 * (level > 0), 0.4))
        corners = int(random.choice([3, 4, 6, 48, 48, 48]))
        angles = 2 * np.pi * (np.arange(corners) + random.choice([0, 0.5])) / corners
        points = side / 2 + radius * np.column_stack([np.cos(angles), np.sin(angles)])
        cv2.drawContours(page, [points.round().astype(np.int32)], 0, level, line, cv2.LINE_AA)
    return page


def _styled(random: Random, parts: list[np.ndarray], size: float) -> list[Layer]:
    """The layers of a mark from the back to the front."""
    whole, colour = np.max(parts, axis=0), _colour(random, parts[0].shape)
    layers = [(part, colour if random.random() < 0.75 else _colour(random, part.shape)) for part in parts]
    other = (BLACK if colour.mean() > 0.35 else WHITE) if random.random() < 0.65 else random.uniform(0, 0.25, 3)
    style = random.choice(
        ["plain", "rim", "shadow", "plate", "cut out", "hollow"], p=[0.38, 0.3, 0.13, 0.12, 0.03, 0.04]
    )
    if style == "rim":
        rim = _widened(whole, max(0.7 * MANY, size * random.uniform(0.02, 0.11)))
        return [(rim * min(1, random.uniform(0.2, 3)), other), *layers]
    if style == "shadow":
        shadow = np.roll(whole, round(size * random.uniform(0, 0.08)), (0, 1))
        shadow = cv2.GaussianBlur(shadow, (0, 0), 0.3 + size * random.choice([0, 0.02, 0.04, 0.07]))
        return [(shadow * random.uniform(0.4, 1), BLACK), *layers]
    if style == "plate":
        plate = _plate(random, whole if random.random() < 0.7 else parts[-1], size)
        return [(plate * min(1, random.uniform(0.4, 1.6)), other if random.random() < 0.4 else _hue(random)), *layers]
    if style == "cut out":
        return [(_plate(random, whole, size) * (1 - whole), colour)]
    if style == "hollow":
        line = _widened(whole, max(0.8 * MANY, size * random.uniform(0.02, 0.05))) - whole
        return [(whole * random.uniform(0, 0.6), colour), (line, colour if random.random() < 0.6 else other)]
    return layers


def _colour(random: Random, shape: tuple[int, ...]) -> np.ndarray:
    kind = random.choice(["white", "grey", "black", "hue", "gradient"], p=[0.45, 0.08, 0.05, 0.37, 0.05])
    if kind == "gradient":
        return np.linspace(_hue(random), _hue(random), shape[1])[None]
    return {"white": WHITE, "grey": WHITE * random.uniform(0.55, 1), "black": BLACK, "hue": _hue(random)}[str(kind)]


def _hue(random: Random) -> np.ndarray:
    hsv = np.array([[[random.uniform(0, 360), random.uniform(0.4, 1), min(1, random.uniform(0.4, 1.4))]]], np.float32)
    return np.asarray(cv2.cvtColor(hsv, cv2.COLOR_HSV2RGB)[0, 0])


def _plate(random: Random, letters: np.ndarray, size: float) -> np.ndarray:
    plate, margin = np.zeros_like(letters), round(size * random.uniform(0.1, 0.5))
    rounded = margin * int(random.random() < 0.5)
    if box := bounding_box(letters > 0.5):
        plate[box.expanded(margin - rounded, margin - rounded, *plate.shape[::-1]).slices] = 1
    return _widened(plate, rounded)


def _widened(cover: np.ndarray, by: float) -> np.ndarray:
    distance = cv2.distanceTransform((cover < 0.5).astype(np.uint8), cv2.DIST_L2, 5)
    return np.maximum(cover, np.clip(by + 1 - distance, 0, 1)).astype(np.float32)

"""`GlyphNetwork`: our small network that tells, from the statistics of a line's frames, which pixels hold text.

It was trained on imposed text, of which every pixel is known (`benchmarks/train_glyphs.py`): thin and bold, outlined,
with shadow or in a box, fading, changing its colour, over still and over moving footage.
"""

from pathlib import Path

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.statistics import LineStatistics
from vidinpaint.marks.matte import find_matte, matte_network
from vidinpaint.marks.statistics import statistics as statistics_of_frames
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

GLYPHS = Weights(
    "glyphs", "glyphs", "glyphs.onnx", "our small network: the pixels of a line of text, with outline", bundled=True
)

STRIDE = 16  # the network halves its input four times
TALLEST = 64  # pixels: larger lines are scaled down to it
FRAMES = 12  # largest number of frames from which the input of the network for mattes is computed
REACH = 0.35  # how far beyond the line's own box it looks, in heights of the line
LEVELS, DEVIATIONS, CHANGES = 64.0, (40.0, 16.0), (100.0, 40.0)
"""Grey levels: divisors of the inputs; of deviations and changes, also the largest value that counts."""


class GlyphNetwork:
    """Raises WeightsError for a file that is damaged or another network."""

    def __init__(self, path: Path | None = None) -> None:
        """path: of a file in ONNX format. Default: None, the one in the user's folder, or the bundled one."""
        path = path or find(GLYPHS.method, "", (GLYPHS,))
        self._network = OnnxNetwork(path, "our network for glyphs", (STRIDE, STRIDE), (1, STRIDE, STRIDE), channels=8)
        self._matte = matte_network()

    def probability(
        self, statistics: LineStatistics, inside: np.ndarray, usable: np.ndarray, height: int
    ) -> np.ndarray:
        """float32 (h, w), 0 to 1: whether a pixel holds text, outline, shadow or shaded box; 0 farther than `REACH`.

        inside  bool (h, w): the line's own box; usable bool (h, w): False where other lines are
        height  of the line in pixels
        """
        seen = seen_box(inside, height)
        picture = scaled(inputs(statistics, inside, usable)[seen.slices], height)
        tall, wide = picture.shape[:2]
        padded = np.pad(picture, ((0, -tall % STRIDE), (0, -wide % STRIDE), (0, 0)))
        found = self._network(padded)[0, :tall, :wide]
        return _placed(found, seen, inside.shape)

    def as_mark(self, frames: np.ndarray, inside: np.ndarray, height: int) -> np.ndarray:
        """The same probability from the network for mattes, for frames uint8 (n, h, w) that show the line fully.

        It is not misled by the line before or after, and knows shaded boxes better; soft shadows it knows less well.
        """
        seen = seen_box(inside, height)
        some = frames[:: -(-len(frames) // FRAMES), *seen.slices].astype(np.float32) / 255
        values = scaled(statistics_of_frames(np.repeat(some[..., None], 3, 3)), height)
        return _placed(find_matte(values, np.ones(values.shape[:2], bool), self._matte).changed, seen, inside.shape)


def _placed(found: np.ndarray, seen: Box, shape: tuple[int, ...]) -> np.ndarray:
    probability = np.zeros(shape, np.float32)
    probability[seen.slices] = cv2.resize(found, (seen.width, seen.height), interpolation=cv2.INTER_LINEAR)
    return probability


def seen_box(inside: np.ndarray, height: int) -> Box:
    """What the network sees of a line; `inside` and `height` as for `GlyphNetwork.probability`."""
    box = bounding_box(inside)
    assert box is not None
    margin = round(REACH * height)
    return box.expanded(margin, margin, *inside.shape[::-1])


def scaled(picture: np.ndarray, height: int) -> np.ndarray:
    """float32 (h, w, n): the channels of a line, scaled down if it is higher than `TALLEST`."""
    if height <= TALLEST:
        return picture
    scale = TALLEST / height
    channels = np.moveaxis(picture, 2, 0)
    return np.dstack([cv2.resize(one, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) for one in channels])


def inputs(statistics: LineStatistics, inside: np.ndarray, usable: np.ndarray) -> np.ndarray:
    """float32 (h, w, 8): what the network sees; zero where a value is not known."""
    level, deviation = statistics.level, statistics.deviation
    nothing = np.zeros_like(level)
    changes = [_limited(change, CHANGES) for change in statistics.changes]
    channels = [
        (level - np.median(level)) / np.float32(LEVELS),
        nothing if deviation is None else _limited(deviation, DEVIATIONS),
        *changes,
        *[nothing] * (2 - len(changes)),
        statistics.appeared,
        inside,
        usable,
        np.full_like(level, deviation is not None),
    ]
    return np.dstack([channel.astype(np.float32) for channel in channels])


def _limited(values: np.ndarray, scale: tuple[float, float]) -> np.ndarray:
    most, divisor = scale
    return np.asarray(np.minimum(values, np.float32(most)) / np.float32(divisor))

"""`find_matte`: our small network that tells a mark from the picture behind it, by what frames have in common.

It was trained on imposed marks, of which every pixel is known (`benchmarks/train_matte.py`): words and emblems of any
colour and opacity, with rims, shadows and plates, over still and over moving footage, compressed.
"""

from itertools import product
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.statistics import CHANNELS
from vidinpaint.numerics.morphology import parts_at
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

MATTE = Weights("matte", "matte", "matte.onnx", "our small network: opacity and colour of a mark", bundled=True)

STRIDE = 8  # the network halves its input three times
SURE, POSSIBLE = 0.7, 0.3  # probabilities
RESULTS = 10  # channels
TILE, OVERLAP = 512, 64  # pixels: large pictures are looked at in parts, which bounds the memory


class Matte(NamedTuple):
    """All float32, (h, w) or (h, w, 3) RGB, in [0, 1].

    changed     the probability that a mark changes the pixel
    alpha       its opacity
    colour      its colour
    background  the mean of the frames without it, and without what compression has left around it
    alpha_deviation, background_deviation  the standard deviations of these
    """

    changed: np.ndarray
    alpha: np.ndarray
    colour: np.ndarray
    background: np.ndarray
    alpha_deviation: np.ndarray
    background_deviation: np.ndarray

    @property
    def marked(self) -> np.ndarray:
        """bool (h, w): the pixels that surely belong to a mark, and those joined to them that may."""
        return parts_at(self.changed > SURE, self.changed > POSSIBLE)


def find_matte(statistics: np.ndarray, allowed: np.ndarray) -> Matte:
    """The marks in some frames.

    statistics  float32 (h, w, `CHANNELS`), see `statistics.statistics`
    allowed     bool (h, w), True = a mark may be there: a rough box, or everything

    Raises WeightsError if the network's file is damaged.
    """
    path, size = find(MATTE.method, "", (MATTE,)), (STRIDE, STRIDE)
    network = OnnxNetwork(path, "our network for mattes", size, (1, RESULTS, *size), CHANNELS + 1)
    height, width = allowed.shape
    inputs = np.pad(np.dstack([statistics, allowed]), ((0, -height % STRIDE), (0, -width % STRIDE), (0, 0)), "edge")
    found = np.empty((height, width, RESULTS), np.float32)
    for y, x in product(range(0, height, TILE), range(0, width, TILE)):
        tile = Box(x, y, min(TILE, width - x), min(TILE, height - y))
        seen = tile.expanded(OVERLAP, OVERLAP, inputs.shape[1], inputs.shape[0])
        found[tile.slices] = network(inputs[seen.slices])[0].transpose(1, 2, 0)[tile.within(seen).slices]
    return Matte(*(np.clip(found[..., part], 0, 1) for part in (0, 1, slice(2, 5), slice(5, 8), 8, 9)))


def mean_matte(statistics: np.ndarray, allowed: np.ndarray) -> Matte:
    """As `find_matte`, the mean over the picture and its three mirror images: .3 dB better, in four times the time."""
    mirrors = [np.s_[::down, ::across] for down, across in product((1, -1), repeat=2)]
    mattes = [[part[mirror] for part in find_matte(statistics[mirror], allowed[mirror])] for mirror in mirrors]
    return Matte(*(np.mean(parts, axis=0) for parts in zip(*mattes)))

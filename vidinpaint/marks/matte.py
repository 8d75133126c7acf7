"""`find_matte`: our small network that tells a mark from the picture behind it, by what frames have in common.

It was trained on imposed marks, of which every pixel is known (`benchmarks/train_matte.py`): words and emblems of any
colour and opacity, with rims, shadows and plates, over still and over moving footage, compressed.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.marks.statistics import CHANNELS
from vidinpaint.numerics.morphology import parts_at
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.tiled_network import TiledNetwork

MATTE = Weights("matte", "matte", "matte.onnx", "our small network: opacity and colour of a mark", bundled=True)

SURE, POSSIBLE = 0.7, 0.3  # probabilities
RESULTS = 10  # channels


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


def find_matte(statistics: np.ndarray, allowed: np.ndarray, network: TiledNetwork | None = None) -> Matte:
    """The marks in some frames.

    statistics  float32 (h, w, `CHANNELS`), see `statistics.statistics`
    allowed     bool (h, w), True = a mark may be there: a rough box, or everything
    network     `matte_network()`, for callers who keep one. Default: None, it is loaded

    Raises WeightsError if the network's file is damaged.
    """
    return _matte((network or matte_network())(np.dstack([statistics, allowed])))


def mean_matte(statistics: np.ndarray, allowed: np.ndarray) -> Matte:
    """As `find_matte`, the mean over the picture and itself upside down: .3 dB better, in twice the time."""
    network, inputs = matte_network(), np.dstack([statistics, allowed])
    return _matte((network(inputs) + network(inputs[::-1, ::-1])[::-1, ::-1]) / 2)


def matte_network() -> TiledNetwork:
    """Raises WeightsError if its file is damaged."""
    return TiledNetwork(MATTE, "our network for mattes", CHANNELS + 1, RESULTS)


def _matte(found: np.ndarray) -> Matte:
    return Matte(*(np.clip(found[..., part], 0, 1) for part in (0, 1, slice(2, 5), slice(5, 8), 8, 9)))

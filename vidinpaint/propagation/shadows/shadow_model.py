"""`ShadowModel`: a shadow that was fitted to the changes of the ground."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np


class ShadowModel(NamedTuple):
    """expected  float64 (N,): the change of the logarithm of the brightness that it causes at each point
    darkest   the logarithm of its lowest gain
    in_frame  number of a frame with a mask -> float32 (H, W, 3): the logarithm of its gain, 0 beside it
    """

    expected: np.ndarray
    darkest: float
    in_frame: Callable[[int], np.ndarray]

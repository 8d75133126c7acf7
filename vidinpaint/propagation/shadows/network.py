"""`shadow_probabilities`: a small network tells which pixels an object darkens, or is mirrored in.

It was trained on shadows and reflections that were drawn into clips (`benchmarks/train_shadows.py`).
"""

from functools import cache
from threading import get_ident

import numpy as np

from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.shadows.features import CHANNELS, OBJECT, ShadowFeatures
from vidinpaint.weights.catalogue import SHADOWS
from vidinpaint.weights.tiled_network import STRIDE, TiledNetwork


def shadow_probabilities(features: ShadowFeatures) -> np.ndarray:
    """float32 (T, h, w), in the blocks of the features; 0 on the object. Raises WeightsError for a damaged file."""
    network_of = cache(lambda thread: TiledNetwork(SHADOWS, "our network 'shadows'", CHANNELS, 1))

    def of_frame(t: int) -> np.ndarray:
        planes = features.of_frame(t)
        above = -planes.shape[1] % STRIDE  # a dark last row that was repeated would look like a shadow
        padded = np.pad(planes, ((0, 0), (above, 0), (0, 0)), "edge")
        logits = network_of(get_ident())(np.moveaxis(padded, 0, 2))[above:, :, 0]
        return np.asarray((1 + np.tanh(logits / 2)) / 2 * (1 - planes[OBJECT]))

    return stacked(of_frame, range(len(features.centres)))

"""`shadow_probabilities`: a small network tells which pixels an object darkens, or is mirrored in.

It was trained on shadows and reflections that were drawn into clips (`benchmarks/train_shadows.py`).
"""

import numpy as np

from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.propagation.shadows.features import CHANNELS, OBJECT, ShadowFeatures
from vidinpaint.weights.catalogue import SHADOWS
from vidinpaint.weights.tiled_network import STRIDE, TiledNetwork

EVERY, HINT = 4, 0.6
"""Frames between those that are tried first, and the probability that one of them must reach: without that, the others
could not make a shadow sure, see `shadow_regions`."""


def shadow_probabilities(features: ShadowFeatures) -> np.ndarray | None:
    """float32 (T, h, w), in the blocks of the features; 0 on the object. None without a `HINT` of any shadow.

    Raises WeightsError for a damaged file.
    """
    network = TiledNetwork(SHADOWS, "our network 'shadows'", CHANNELS, 1)

    def of_frame(t: int) -> np.ndarray:
        planes = features.of_frame(t)
        above = -planes.shape[1] % STRIDE  # a dark last row that was repeated would look like a shadow
        padded = np.pad(planes, ((0, 0), (above, 0), (0, 0)), "edge")
        logits = network(np.moveaxis(padded, 0, 2))[above:, :, 0]
        return np.asarray((1 + np.tanh(logits / 2)) / 2 * (1 - planes[OBJECT]))

    frames = range(len(features.centres))
    first = [*frames[:-1:EVERY], frames[-1]]
    tried = dict(zip(first, in_threads(of_frame, first)))
    if max(one.max() for one in tried.values()) < HINT:
        return None
    return stacked(lambda t: tried[t] if t in tried else of_frame(t), frames)

"""`MaskNetwork`: a small network draws the mask of an object from cues of its motion and its looks.

Source: Robinson et al. 2020, Learning Fast and Robust Target Models for Video Object Segmentation, section 3.3. It was
trained by `benchmarks/train_tracking.py`.
"""

from pathlib import Path

import cv2
import numpy as np

from vidinpaint.tracking.object_memory import CARRIED, CHANNELS, SCORE, Look
from vidinpaint.tracking.picture_features import GRID
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.onnx_network import OnnxNetwork

TRACKING = Weights("tracking", "tracking", "tracking.onnx", "our small network: draws what is tracked", bundled=True)
HOLD = 5.0  # log odds for what was the object and still looks like it
CARRIED_THERE, ALIKE, STEEP = -0.2, 0.3, 20.0
"""Both cues from which on a pixel stays the object whatever the network says, and how fast its log odds then rise.
The network alone dropped the side of a car that turned, and all but one of a group; a part that stays in the picture
spoils a removal more than one too many that goes."""


class MaskNetwork:
    """path: of its file. Default: the bundled one. Raises WeightsError if that is damaged or another network."""

    def __init__(self, path: Path | None = None) -> None:
        path = path or find(TRACKING.method, TRACKING.name, (TRACKING,))
        self._network = OnnxNetwork(path, "our network 'tracking'", (GRID, GRID), (1, 1, GRID, GRID), CHANNELS)

    def __call__(self, look: Look) -> np.ndarray:
        """float32 (H, W), 0 to 1: how probably each pixel of the picture is the object."""
        carried, score = look.cues[..., CARRIED], look.cues[..., SCORE]
        logits = self._network(look.cues)[0, 0] + HOLD * np.minimum(carried, score).clip(0)
        least = STEEP * np.minimum(carried - CARRIED_THERE, score - ALIKE)
        return probabilities(look, np.maximum(logits, least))


def probabilities(look: Look, logits: np.ndarray) -> np.ndarray:
    """float32 (H, W) of the whole picture, from logits float32 (GRID, GRID) of the region."""
    region, mask = look.region, np.zeros(look.picture.shape[:2], np.float32)
    mask[region.slices] = (1 + np.tanh(cv2.resize(logits, (region.width, region.height)) / 2)) / 2
    return mask

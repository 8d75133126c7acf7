"""`lifted_share`: where a shadow that was divided by its gain shows the ground better than inpainting does.

The gain is never exact, and leaves a faint trace of the shadow's edge; pixels of other frames have none. So these are
kept wherever they show the same as the lifted frame does.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, per_channel
from vidinpaint.numerics.morphology import distance_outside

AROUND = 5.0  # small pixels; standard deviation of the neighbourhood that is compared
ALIKE, UNLIKE = 0.012, 0.03  # mean difference there, of 1, beyond what an error of the gain explains
GAIN_ERROR = 0.04
EDGE_ERROR = 1.0  # small pixels by which the gain may misplace the edge of a shadow; a sharp one would stay as a ring
FADE = 2.0  # small pixels beside the object, over which its own colours fade


def lifted_share(
    lifted: np.ndarray, inpainted: np.ndarray, gain: np.ndarray, ground: np.ndarray, objects: np.ndarray, scale: float
) -> np.ndarray:
    """float32 (H, W), 0 to 1: how much the lifted frame counts; 0 beside the ground.

    lifted, inpainted  float32 (H, W, 3) RGB in [0, 1]
    gain               float32 (H, W), by which the first was divided
    ground, objects    bool (H, W): where both show the ground, and where only the inpainted frame does
    scale              pixels for each of the small pixels for which the gain was estimated
    """
    nearby = np.ones((2 * round(EDGE_ERROR * scale) + 1,) * 2, np.uint8)
    error = np.maximum(np.float32(GAIN_ERROR), cv2.morphologyEx(gain, cv2.MORPH_GRADIENT, nearby) / gain)
    difference = channel_max(cv2.absdiff(lifted, inpainted) - per_channel(error) * lifted)
    compared = ground.astype(np.float32)
    total, count = (
        cv2.GaussianBlur(each * compared, (0, 0), AROUND * scale) for each in (np.maximum(difference, 0), 1)
    )
    unlike = np.clip((total / np.maximum(count, 1e-3) - ALIKE) / (UNLIKE - ALIKE), 0, 1)
    return np.asarray(unlike * compared * np.minimum(distance_outside(~objects) / (FADE * scale), 1))

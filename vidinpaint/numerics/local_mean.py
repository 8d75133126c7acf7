"""`local_mean`: a Gaussian blur of the known pixels alone (normalised convolution, Knutsson and Westin 1993)."""

import cv2
import numpy as np

LEAST = np.float32(1e-3)  # weight that is added, with which the mean goes to 0 far from known pixels


def local_mean(values: np.ndarray, known: np.ndarray, sigma: float) -> np.ndarray:
    """float32 of the shape of values (H, W) or (H, W, C); known (H, W), true or 1 where they count; sigma in pixels."""
    weight = known.astype(np.float32)
    shape = weight.shape + (1,) * (values.ndim - 2)
    total = cv2.GaussianBlur(values * weight.reshape(shape), (0, 0), sigma)
    return np.asarray(total / (cv2.GaussianBlur(weight, (0, 0), sigma).reshape(shape) + LEAST))

"""`local_mean`: a Gaussian blur of the known pixels alone (normalised convolution, Knutsson and Westin 1993)."""

import cv2
import numpy as np

LEAST = np.float32(1e-3)  # weight that is added, with which the mean goes to 0 far from known pixels


def local_mean(values: np.ndarray, known: np.ndarray, sigma: float) -> np.ndarray:
    """float32 of the shape of values (H, W) or (H, W, C); known (H, W), true or 1 where they count; sigma in pixels."""
    weight = known.astype(np.float32)
    share = cv2.GaussianBlur(weight, (0, 0), sigma) + LEAST
    if values.ndim > 2:  # NumPy is slow to repeat them along so short an axis
        weight, share = (cv2.merge([each] * values.shape[2]) for each in (weight, share))
    return np.asarray(cv2.GaussianBlur(values * weight, (0, 0), sigma) / share)

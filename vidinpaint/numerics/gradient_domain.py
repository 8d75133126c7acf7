"""`differences` and `integrated`: from a picture to its gradients, and back."""

import numpy as np


def differences(picture: np.ndarray) -> np.ndarray:
    """(2, h, w), of a picture (h, w): to the pixel below and to that at the right; 0 in the last row or column."""
    return np.stack([np.diff(picture, axis=0, append=picture[-1:]), np.diff(picture, axis=1, append=picture[:, -1:])])


def integrated(down: np.ndarray, across: np.ndarray, fading: float) -> np.ndarray:
    """float32 (h, w), around 0: the picture with about these `differences`; a screened Poisson equation, mirrored.

    down, across  (h - 1, w) and (h, w - 1), or each (h, w), of which the last row or column is left out
    fading        1 / pixels squared, above 0: what is integrated from an edge fades over 1 / sqrt(fading) pixels
    """
    height, width = len(across), down.shape[1]
    down, across = down[: height - 1], across[:, : width - 1]
    divergence = np.diff(down, axis=0, prepend=0, append=0) + np.diff(across, axis=1, prepend=0, append=0)
    spectrum = np.fft.rfft2(np.pad(divergence, ((0, height), (0, width)), mode="symmetric"))
    rows, columns = np.arange(2 * height)[:, None] / height, np.arange(width + 1) / width
    laplacian = 2 * np.cos(np.pi * rows) + 2 * np.cos(np.pi * columns) - 4
    return np.fft.irfft2(spectrum / (laplacian - fading))[:height, :width].astype(np.float32)

"""`correlation`: how alike two arrays are, whatever their contrast."""

import numpy as np


def correlation(first: np.ndarray, second: np.ndarray) -> float:
    """Normalised correlation of two arrays without mean, -1 to 1; 0 where one of them is flat."""
    energy = float(np.sqrt((first**2).sum() * (second**2).sum()))
    return float((first * second).sum()) / energy if energy > 1e-6 else 0.0

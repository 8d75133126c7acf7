"""`median`: that of NumPy without its checks, which take most of its time where it is called thousands of times."""

import numpy as np


def median(values: np.ndarray) -> np.ndarray:
    """The median over the first axis of (N, ...), N > 0, all finite."""
    middle = len(values) // 2
    if len(values) % 2:
        return np.asarray(np.partition(values, middle, axis=0)[middle])
    low, high = np.partition(values, (middle - 1, middle), axis=0)[middle - 1 : middle + 1]
    return np.asarray((low + high) / 2)

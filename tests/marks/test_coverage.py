import numpy as np

from vidinpaint.marks.coverage import cover
from vidinpaint.marks.layers import Layer

WHITE = Layer(0.5, np.ones(3, np.float32), 0.01, 0.0)


def grey(*levels: float) -> np.ndarray:
    """float32 (T, 1, 3): one pixel."""
    return np.repeat(np.array(levels, np.float32)[:, None, None], 3, axis=2)


def covered(observed: np.ndarray, expected: np.ndarray) -> tuple[float, float]:
    """The coverage of one pixel by white, and its variance."""
    free, none = np.full((1, 1), 0.4, np.float32), np.zeros((1, 1), np.float32)
    error = np.full(1, 0.03**2, np.float32)
    coverage, covariance = cover(observed, expected, error, 4.0, np.zeros(1, bool), none, free, [WHITE])
    return float(coverage[0, 0]), float(covariance[0, 0, 0])


def test_what_is_seen_dark_is_not_under_bright_white():
    """An edge of the background that is not predicted looks like a mark until something dark passes before it."""
    edge = covered(grey(*[0.7] * 20, *[0.2] * 4), grey(*[0.4] * 20, *[0.2] * 4))
    mark = covered(grey(*[0.7] * 20, *[0.6] * 4), grey(*[0.4] * 20, *[0.2] * 4))
    assert edge[0] * WHITE.opacity < 0.23
    assert mark[0] > 0.95
    assert edge[1] > 4 * mark[1]

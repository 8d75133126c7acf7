"""`template_error`: what a template has left of a mark, told by the picture that moves through it.

An un-blended frame is U = B + e, where the error e is the same in all frames. A point of the background B that moves
from x to y keeps its colour, so that U(x) - U'(y) = e(x) - e(y). These equations are solved by weighted least squares,
with conjugate gradients; where nothing moves, the error stays at what is expected of it, 0.
"""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.threads import in_threads

PAIRS = 32  # of frames that are compared, at most
GROUPS = 4  # of them, for as many threads; the sum does not depend on how many there are
ROUNDS = 8  # of conjugate gradients
SIDE = 9  # pixels per side of the neighbourhood whose differences tell how well the motion was measured
NOISE = np.float32(5e-5)  # variance of the difference of two frames, at least
WORTH = np.float32(0.15)  # of an equation: its neighbours err alike
ALIKE, SMOOTH = 3.0, np.float32(9)  # pixels over which the error is expected to be alike, and the weight of that


def template_error(frames: np.ndarray, deviation: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> np.ndarray:
    """float32 (h, w, 3), to be subtracted from all frames.

    frames             float32 (T, h, w, 3), T >= 2: consecutive and un-blended, RGB in [0, 1]
    deviation          float32 (h, w): the standard deviation that is expected of the error; 0 beside the mark
    forward, backward  float32 (T - 1, h, w, 2): their flow
    """
    pairs = np.unique(np.linspace(0, len(forward) - 1, PAIRS).round().astype(int))
    ways = [(frames[t], frames[t + 1], forward[t]) for t in pairs[::2]]
    ways += [(frames[t + 1], frames[t], backward[t]) for t in pairs[1::2]]
    found = in_threads(lambda way: _equations(way[0], way[1], way[2], deviation), ways)
    scale = per_channel(deviation)

    def gradient(error: np.ndarray, measured: float = 0.0) -> np.ndarray:
        def of_group(group: int) -> np.ndarray:
            result = np.zeros_like(error)
            for links, differences in found[group::GROUPS]:
                _add_gradient(error, links, differences, np.float32(measured), result)
            return result

        return np.asarray(sum(in_threads(of_group, range(GROUPS))))

    def covariance(values: np.ndarray) -> np.ndarray:
        return np.asarray(scale * (scale * values + SMOOTH * cv2.GaussianBlur(scale * values, (0, 0), ALIKE)))

    return _solved(gradient, covariance, -gradient(np.zeros_like(scale), 1.0))


def _equations(
    frame: np.ndarray, other: np.ndarray, flow: np.ndarray, deviation: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    """Of n points that touch the mark: (n, 5) x and y in both frames and a weight; (n, 3) by how much they differ."""
    (height, width), (rows, columns) = deviation.shape, np.indices(deviation.shape, np.float32)
    x, y = columns + flow[..., 0], rows + flow[..., 1]
    difference = frame - cv2.remap(other, x, y, cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
    weight = WORTH / (cv2.blur(channel_mean(difference**2), (SIDE, SIDE)) + NOISE)
    inside = (x >= 0) & (y >= 0) & (x < width - 1) & (y < height - 1)
    used = inside & (deviation + cv2.remap(deviation, x, y, cv2.INTER_LINEAR) > 0)
    return np.column_stack([np.asarray(one)[used] for one in (columns, rows, x, y, weight)]), difference[used]


@kernel
def _add_gradient(
    error: np.ndarray, links: np.ndarray, differences: np.ndarray, measured: float, result: np.ndarray
) -> None:
    """Of half the weighted sum of squares of e(x) - e(y) - measured * difference; e(y) is interpolated bilinearly."""
    for n in range(len(links)):
        column, row, x, y = int(links[n, 0]), int(links[n, 1]), int(links[n, 2]), int(links[n, 3])
        right, down = links[n, 2] - x, links[n, 3] - y
        a, b, c, d = (1 - right) * (1 - down), right * (1 - down), (1 - right) * down, right * down
        for k in range(3):
            there = a * error[y, x, k] + b * error[y, x + 1, k] + c * error[y + 1, x, k] + d * error[y + 1, x + 1, k]
            pull = links[n, 4] * (error[row, column, k] - there - measured * differences[n, k])
            result[row, column, k] += pull
            result[y, x, k] -= a * pull
            result[y, x + 1, k] -= b * pull
            result[y + 1, x, k] -= c * pull
            result[y + 1, x + 1, k] -= d * pull


def _solved(
    matrix: Callable[[np.ndarray], np.ndarray], covariance: Callable[[np.ndarray], np.ndarray], residual: np.ndarray
) -> np.ndarray:
    """x of (matrix + 1 / covariance) x = residual. The covariance is the preconditioner, and so is never inverted."""
    solution, direction, inverse = (np.zeros_like(residual) for _ in range(3))  # inverse: direction / covariance
    before = 1.0
    for _ in range(ROUNDS):
        steepest = covariance(residual)
        now = float(np.sum(residual * steepest))
        if now < 1e-6:
            break
        direction, inverse = steepest + now / before * direction, residual + now / before * inverse
        change = matrix(direction) + inverse
        step = now / float(np.sum(direction * change))
        solution, residual, before = solution + step * direction, residual - step * change, now
    return solution

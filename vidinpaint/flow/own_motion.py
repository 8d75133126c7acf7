"""`own_speed`: how fast things move by themselves, against the background."""

import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only


def own_speed(flow: np.ndarray, background: np.ndarray, least: float, share: float) -> np.ndarray:
    """float32 (...), pixels per frame, of two flows float32 (..., 2); 0 where it may be an error of the flow.

    That is up to `least` pixels per frame, and up to a `share` of the background's speed.
    """
    speed = np.empty(flow.shape[:-1], np.float32)
    flows = (read_only(np.asarray(each, np.float32).reshape(2 * speed.size)) for each in (flow, background))
    _write_speed(*flows, np.float32(least**2), np.float32(share**2), speed.reshape(-1))
    return speed


@kernel
def _write_speed(flow, background, least_squared, share_squared, speed):  # type: ignore[no-untyped-def]
    for k in range(len(speed)):
        u, v = background[2 * k], background[2 * k + 1]
        square = (flow[2 * k] - u) ** 2 + (flow[2 * k + 1] - v) ** 2
        speed[k] = np.sqrt(square) if square > max(least_squared, share_squared * (u * u + v * v)) else np.float32(0)

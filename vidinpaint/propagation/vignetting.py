"""Vignetting: a lens shows the same ground darker at the edge of the picture than in its middle.

In the corners of several real clips it was a quarter darker. What is propagated from the middle would be a bright patch
there, and the dark beside it would pass for a shadow. The brightness is taken to fall as exp(-strength r^2), with r = 1
in the corners; a moving camera shows each place at several r (Goldman and Chen 2005, Vignette and exposure calibration
and compensation, section 3).
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.exposure_change import Motion, Thumbnail

PAIRS, DISTANCES = 12, (5, 1)  # of frames that are compared, and how many frames apart; the second for a fast camera
AVERAGED = (5, 5)  # small pixels
DARK, BRIGHT = 0.1, 0.92  # brightness beyond which a ratio tells nothing
MIN_POINTS, MIN_SPREAD = 200, 0.012  # of a pair; standard deviation of their change of r^2
NOISE, ROUNDS = 0.015, 4  # residual of a logarithm at which a point counts half; rounds of reweighting
MIN_PAIRS, LEAST, MOST = 5, 0.1, 0.9  # that can tell; strengths that are compensated
ALIKE, MIN_ALIKE = 0.35, 0.6  # share of the strength by which pairs may differ, and share of those that must agree


def vignetting_of(small: Sequence[Thumbnail], motion: Motion) -> float:
    """The strength in the thumbnails of consecutive frames; 0 unless the camera moves, and most pairs agree on one."""
    return next(filter(None, (_agreed(small, distance, motion) for distance in DISTANCES)), 0.0)


def _agreed(small: Sequence[Thumbnail], distance: int, motion: Motion) -> float:
    firsts = range(0, len(small) - distance, max(1, (len(small) - distance) // PAIRS))
    of_pairs = in_threads(lambda t: _strength(small[t], small[t + distance], motion), firsts)
    strengths = np.array([one for one in of_pairs if one is not None])
    if len(strengths) < MIN_PAIRS:
        return 0.0
    strength = float(np.median(strengths))
    agree = np.mean(np.abs(strengths - strength) < ALIKE * strength) >= MIN_ALIKE
    return strength if agree and LEAST < strength < MOST else 0.0


def flattening(strength: float, box: Box, frame: tuple[int, int], shape: tuple[int, ...]) -> np.ndarray:
    """float32 (h, w, 3): the gain that undoes it in a picture of this shape; at most 1, so that nothing is clipped.

    box  what that picture shows of a frame of (width, height) pixels
    """
    x = box.x + (np.arange(shape[1]) + 0.5) * box.width / shape[1]
    y = box.y + (np.arange(shape[0])[:, None] + 0.5) * box.height / shape[0]
    squares = _squared_radius(x, y, *frame)
    return np.exp(strength * (squares - squares.max())).astype(np.float32)[..., None].repeat(3, 2)


def _squared_radius(x: np.ndarray, y: np.ndarray, width: int, height: int) -> np.ndarray:
    return np.asarray(((2 * x - width) ** 2 + (2 * y - height) ** 2) / (width**2 + height**2))


def _strength(first: Thumbnail, second: Thumbnail, motion: Motion) -> float | None:
    """None where too little is seen in both, or too little of it has moved."""
    height, width = first.known.shape
    flow = motion(first.grey, second.grey)
    one = cv2.blur(first.with_known, AVERAGED)
    other = cv2.blur(warped(second.with_known, flow, cv2.BORDER_CONSTANT), AVERAGED)
    before, after = channel_mean(one[..., :3]), channel_mean(other[..., :3])
    seen = np.minimum(one[..., 3], other[..., 3]) > 0.99
    y, x = np.nonzero(seen & (np.minimum(before, after) > DARK) & (np.maximum(before, after) < BRIGHT))
    moved = _squared_radius(x + 0.5 + flow[y, x, 0], y + 0.5 + flow[y, x, 1], width, height)
    outwards = moved - _squared_radius(x + 0.5, y + 0.5, width, height)
    if len(x) < MIN_POINTS or outwards.std() < MIN_SPREAD:
        return None
    return _slope(outwards, np.log(before[y, x] / after[y, x]))


def _slope(x: np.ndarray, y: np.ndarray) -> float:
    """Of the line through most points; its offset is a change of exposure."""
    slope, residual = 0.0, y - np.median(y)
    for _ in range(ROUNDS):
        weight = 1 / (1 + (residual / NOISE) ** 2)
        own_x, own_y = x - np.average(x, weights=weight), y - np.average(y, weights=weight)
        slope = float(np.sum(weight * own_x * own_y) / np.sum(weight * own_x**2))
        residual = own_y - slope * own_x
    return slope

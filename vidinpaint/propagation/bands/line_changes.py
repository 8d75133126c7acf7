"""`line_changes`: how much brighter each row of a picture is in another frame, wherever the camera has taken it."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean
from vidinpaint.numerics.median import median
from vidinpaint.numerics.resampling import warped
from vidinpaint.propagation.exposure_change import MAX_LEVEL, Motion

DARK = 0.04  # the ratios of darker colours are noise
ALONG, CONTRAST = 15, 300  # pixels of a row whose mean flow does not see; grey levels for a logarithm of 1
MIN_SEEN = 0.15  # share of a row that must show in both frames


class LineChanges(NamedTuple):
    """Of the n rows that show enough: where they are in both pictures (n,), and the logarithms (n, 3) of the change."""

    first: np.ndarray
    second: np.ndarray
    change: np.ndarray


def line_changes(first: np.ndarray, second: np.ndarray, motion: Motion) -> LineChanges:
    """Both pictures float32 (h, w, 4), see `Thumbnail.with_known`."""
    flow = motion(_without_rows(first), _without_rows(second))
    second = warped(second, flow, cv2.BORDER_CONSTANT)
    seen = _is_usable(first) & _is_usable(second)
    measured = np.dstack([flow[..., 1], logarithms(second[..., :3]) - logarithms(first[..., :3])])
    rows = np.flatnonzero(seen.mean(1) > MIN_SEEN)
    typical = np.array([median(measured[row, seen[row]]) for row in rows]).reshape(-1, 4)
    return LineChanges(rows, rows + typical[:, 0], typical[:, 1:])


def logarithms(colours: np.ndarray) -> np.ndarray:
    """Those of colours in [0, 1]; all that are darker than `DARK` have the same."""
    return np.asarray(np.log(np.maximum(colours, DARK)))


def _is_usable(picture: np.ndarray) -> np.ndarray:
    brightest = channel_max(picture[..., :3])
    return np.asarray((picture[..., 3] > 0.99) & (brightest > DARK) & (brightest < MAX_LEVEL))


def _without_rows(picture: np.ndarray) -> np.ndarray:
    """uint8 (h, w): grey without what is the same along its rows, or flow would follow the bands."""
    grey = logarithms(channel_mean(picture[..., :3]))
    return np.asarray(np.clip(128 + CONTRAST * (grey - cv2.blur(grey, (ALONG, 1))), 0, 255).astype(np.uint8))

"""`Edges`: how clear the steps of a picture are against those beside them; panels are told by these alone."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max

FAINT = 0.008  # step that counts half on a plain picture
CLEAR = 0.64  # mean along the outline of a panel, at least; texture has about .4
BORDER = 0.72  # what the border of the frame counts


class Edges(NamedTuple):
    """Of a picture of h x w pixels, 0 to 1; a step counts at the pixel before and the one after it, too.

    level    float32 (h + 1, w): above each pixel
    upright  float32 (h, w + 1): to the left of it
    """

    level: np.ndarray
    upright: np.ndarray


def edges_of(picture: np.ndarray) -> Edges:
    """picture: float32 (h, w, 3), RGB in [0, 1]."""
    return Edges(_level(picture), _level(picture.transpose(1, 0, 2)).T)


def _level(picture: np.ndarray) -> np.ndarray:
    rows, count = np.pad(cv2.blur(picture, (3, 1)), ((5, 5), (0, 0), (0, 0)), "edge"), len(picture) + 1
    steps = channel_max(np.abs(rows[3:] - rows[:-3]))
    above, step, below = (steps[first : first + count] for first in (0, 3, 6))
    edges: np.ndarray = step / (step + FAINT + (above + below) / 2)
    edges[[0, -1]] = BORDER
    return edges

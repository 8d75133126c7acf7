"""`sides`: inside a panel, colours are nearer to its own than just outside, even if the picture shows through it.

In the scene they are as often farther as nearer, however rough it is.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box

NOISE = 12.0  # of 255: differences of colours that count half
BLACK = 28  # of 255: the bars around a film, with their noise


def colour_behind(line: Box, picture: np.ndarray) -> np.ndarray:
    """float32 (3,): that of most pixels in the box of a line, in a picture uint8 (H, W, 3)."""
    pixels = picture[line.slices].reshape(-1, 3)
    apart = np.abs(pixels - np.median(pixels, axis=0)).sum(1)  # heavy letters draw that median towards them
    return np.asarray(np.median(pixels[apart <= np.median(apart)], axis=0), np.float32)


def is_black(colour: np.ndarray) -> bool:
    return bool(colour.max() < BLACK)


def sides(picture: np.ndarray, colour: np.ndarray) -> np.ndarray:
    """float32 (h + 1, w), -1 to 1: 1 above the first row of a panel, -1 below its last one; a side counts in 3 rows.

    picture  uint8 (h, w, 3)
    colour   float32 (3,), 0 to 255: that of the panel
    """
    squares = cv2.transform(np.square(picture - colour), np.ones((1, 3), np.float32))
    apart = np.pad(np.sqrt(squares), ((2, 2), (0, 0)), "edge")
    above, below = apart[:-3], apart[3:]
    return np.asarray((above - below) / (above + below + np.float32(NOISE)))

"""`clearest_plane`: luma, or the plane of RGB in which a line of text is much clearer.

Yellow letters are as bright as snow or a white table, but in the blue plane they are black.
"""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.numerics.wide_blur import wide_blur

LUMA = -1
CLEARER = 1.5  # times the contrast in the luma; that is sharper than colours, whose resolution is half as high


def high_frequencies(grey: np.ndarray, height: float) -> np.ndarray:
    """float32: luma without what is coarser than the strokes of text whose lines are `height` pixels high."""
    image = grey.astype(np.float32)
    return np.asarray(image - wide_blur(image, max(1.0, height / 6)))


def core(box: Box, margin: float = 0.15) -> Box:
    """The inner part of a line's box, without the sides of a shaded one, which are the same behind every line.

    margin  at each side, in heights of the box. Default: 0.15, by which it may be larger than the text
    """
    by = round(margin * box.height)
    return Box(box.x + by, box.y + by, max(1, box.width - 2 * by), max(1, box.height - 2 * by))


def clearest_plane(picture: np.ndarray, box: Box) -> int:
    """`LUMA`, or the number of the plane of a picture uint8 (H, W, 3) RGB that shows the line in a box best."""
    luma, *colours = (
        float(high_frequencies(plane_of(picture, plane, box), box.height).std()) for plane in (LUMA, 0, 1, 2)
    )
    return int(np.argmax(colours)) if max(colours) > CLEARER * luma else LUMA


def plane_of(picture: np.ndarray, plane: int, box: Box) -> np.ndarray:
    """uint8 (box.height, box.width): a plane in a box."""
    part = picture[box.slices]
    return cv2.cvtColor(part, cv2.COLOR_RGB2GRAY) if plane == LUMA else part[..., plane]


def in_plane(footage: Footage, plane: int) -> Footage:
    """The footage with a plane of RGB in place of its luma."""
    if plane == LUMA:
        return footage
    return replace(footage, grey=lambda start, stop: np.ascontiguousarray(footage.rgb(start, stop)[..., plane]))

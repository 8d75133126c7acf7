"""`patched`: a spot with the `EmptyGround` in its place, at full size."""

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.window import Box
from vidinpaint.numerics.affine import from_blocks, translation
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.median import median_of_views
from vidinpaint.numerics.resampling import repeated
from vidinpaint.propagation.remnants.empty_ground import EmptyGround
from vidinpaint.propagation.remnants.spots import Spot

TAPS = 2  # pixels that cubic interpolation reaches


def patched(spot: Spot, ground: EmptyGround, read: ReadPixels, crop: Box, block: int) -> np.ndarray:
    """float32 (h, w, 3): the pixels of the spot's box; a membrane makes the ground meet those around its region.

    The ground's frames show a crop in blocks of block x block pixels; `read` takes boxes of the whole frame.
    """
    box, to_pixels = spot.box.in_pixels(block, crop), from_blocks(block)
    own, sources = read(spot.t, box), ground.sources(spot.t, spot.box)
    if not sources:
        return own

    def view(other: int) -> np.ndarray:
        way = translation(crop.x, crop.y) @ to_pixels @ ground.way(spot.t, spot.box, other) @ np.linalg.inv(to_pixels)
        there = _reached(way, box, crop)
        options = (box.width, box.height), None, cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP, cv2.BORDER_REPLICATE
        return cv2.warpPerspective(read(other, there), translation(-there.x, -there.y) @ way, *options).clip(0, 1)

    chosen = repeated(np.stack([*sources.values()]), block, box.height, box.width)
    plate = median_of_views(np.stack([*map(view, sources)]), chosen, own)
    return np.clip(plate + push_pull(own - plate, ~repeated(spot.region, block, box.height, box.width)), 0, 1)


def _reached(way: np.ndarray, box: Box, crop: Box) -> Box:
    """The part of the crop to which a homography leads from a picture of the box's size."""
    corners = np.array([[[0, 0], [1, 0], [0, 1], [1, 1]]], np.float64) * (box.width, box.height)
    there = cv2.perspectiveTransform(corners, way)[0]
    limits = (crop.x, crop.y), (crop.x + crop.width - 1, crop.y + crop.height - 1)
    first, last = np.clip([there.min(0) - TAPS, there.max(0) + TAPS], *limits).astype(int)
    return Box(*first.tolist(), *(last - first + 1).tolist())

"""`correction`: what a bundled network would change in a picture that another method has inpainted.

Networks that a processor can train paint badly from nothing, but they learn the usual errors of a good method. They
see colours relative to the mean and the contrast of the picture, so that they work alike in any light.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.morphology import bounding_box, distance_outside
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.tiled_network import STRIDE, TiledNetwork

CHANNELS = 11
MARGIN = 16  # pixels around the mask that a network sees
MAX_DEPTH = 48  # pixels; they have hardly seen deeper masks
WORTH_PARTS = 0.75  # share of the work, at most, for which a mask is cut; each cut may leave a faint step
PLAIN = 0.02  # added to the contrast of a picture, or the noise of a plain one would look like texture


def correction(
    weights: Weights,
    picture: np.ndarray,
    other: np.ndarray,
    mask: np.ndarray,
    margin: int = MARGIN,
    stride: int = STRIDE,
) -> np.ndarray:
    """float32 (H, W, 3), 0 outside of the mask: what to add to the picture. Several threads may call it at once.

    picture, other  float32 (H, W, 3) RGB in [0, 1]: the same one, inpainted in the two ways that the network knows
    mask            bool (H, W), True = inpainted
    margin, stride  pixels around the mask that the network sees; of which its sides are multiples
    Raises WeightsError if the network's file is damaged.
    """
    change, size = np.zeros_like(picture), mask.shape[::-1]
    network = TiledNetwork(weights, f"our network '{weights.method}'", CHANNELS, 3, stride)  # a kept one holds memory
    for part in _parts(mask, Box(0, 0, *size)):
        seen = part.expanded(margin, margin, *size)
        with one_opencv_thread():
            given, unit = network_input(picture[seen.slices], other[seen.slices], mask[seen.slices])
        change[part.slices] = network(given)[part.within(seen).slices] * per_channel(unit * mask[part.slices])
    return change


def network_input(picture: np.ndarray, other: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.float32]:
    """float32 (H, W, CHANNELS): colours, mask, fine detail, the way to the other picture, depth; and their unit."""
    centred = picture - np.array(cv2.mean(picture)[:3], np.float32)
    unit = np.float32(centred.std() + PLAIN)
    colours, depth = centred / unit, np.minimum(distance_outside(mask), MAX_DEPTH)
    detail = colours - cv2.blur(colours, (5, 5))
    return np.dstack([colours, mask, 4 * detail, (other - picture) * (2 / unit), np.log1p(depth)]), unit


def _parts(mask: np.ndarray, within: Box) -> list[Box]:
    """Boxes that hold what is masked within one. Several where that saves much, as for dust or a slanting wire."""
    found = bounding_box(mask[within.slices])
    if not found:
        return []
    x, y, width, height = within.x + found.x, within.y + found.y, found.width, found.height
    whole, half = [Box(x, y, width, height)], max(width, height) // 2
    if half < 2 * MARGIN:
        return whole
    if width > height:
        halves = Box(x, y, half, height), Box(x + half, y, width - half, height)
    else:
        halves = Box(x, y, width, half), Box(x, y + half, width, height - half)
    parts = [part for one in halves for part in _parts(mask, one)]
    return parts if _seen_pixels(parts) < WORTH_PARTS * _seen_pixels(whole) else whole


def _seen_pixels(boxes: list[Box]) -> int:
    return sum((box.width + 2 * MARGIN) * (box.height + 2 * MARGIN) for box in boxes)

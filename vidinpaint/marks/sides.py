"""`both_sides`: the colours just inside and just outside the edge of a broad mark, which have about one background."""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import dilate

FRAMES = 12  # that are measured, at most


def both_sides(frames: np.ndarray, inside: np.ndarray, outside: np.ndarray, reach: int) -> list[np.ndarray]:
    """Two arrays float32 (t, n, 3): the means of each side around the n pixels that are near both, in a few frames.

    frames           float32 (T, h, w, 3), RGB in [0, 1]
    inside, outside  bool (h, w): the pixels that count for each side
    reach            pixels over which is averaged
    """
    between, size = dilate(inside, reach) & dilate(outside, reach), (2 * reach + 1,) * 2
    frames = frames[:: -(-len(frames) // FRAMES)]

    def means(side: np.ndarray) -> np.ndarray:
        share = cv2.blur(side.astype(np.float32), size)[between, None]
        return np.stack([cv2.blur(frame * side[..., None], size)[between] / share for frame in frames])

    return [means(inside), means(outside)]

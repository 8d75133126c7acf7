"""`blurriness`: frames that are much more blurred than others, as the focus hunts, the hand jolts, or in a transition.

Source: Matsushita et al. 2005, Full-frame Video Stabilization, the relative blurriness of its image deblurring.
"""

import numpy as np

from vidinpaint.numerics.threads import shared_out

LINES = 240  # of a frame; the distances below are pixels at that size
DIRECTIONS = ((0, 1), (1, 0), (1, 1), (1, -1))  # (down, across)
FAR, EVERY = 5, 3  # distance over which contrast is measured, which blur leaves; and between the places that count
SHARPEST = 0.85  # rank of the frame that the others are compared with, from the one with the least detail
SHARP, BLURRED = 0.65, 0.45  # sharpness relative to it at which blurriness is 0 and 1
TINY = np.float32(1e-4)


def blurriness(pixels: np.ndarray, masks: np.ndarray, lines: int) -> np.ndarray:
    """float32 (T, 4) in [0, 1], for each of the `DIRECTIONS`; 0 in frames that are about as sharp as the sharpest.

    pixels  float32 (T, H, W, 3) RGB in [0, 1]
    masks   bool (T, H, W), True = does not count
    lines   pixels of the shorter side of a whole frame
    """
    step = scale_of(lines)
    green, masks = pixels[:, ::step, ::step, 1], masks[:, ::step, ::step]

    def curvature(down: int, across: int) -> np.ndarray:
        """Its root mean square in each frame."""
        before, own, after = (_places(masks.shape, side * down, side * across) for side in (-1, 0, 1))
        known = ~(masks[before] | masks[own] | masks[after])
        squares = np.square(green[before] + green[after] - 2 * green[own]) * known
        return np.asarray(np.sqrt(squares.sum((1, 2)) / np.maximum(known.sum((1, 2)), 1)) + TINY)

    *fine, down, across = shared_out(lambda way: curvature(*way), [*DIRECTIONS, (FAR, 0), (0, FAR)])
    both = np.stack([fine, fine / (down + across)])  # a fade lowers only the first, a large soft thing only the second
    model = np.argsort(sum(fine), kind="stable")[int(SHARPEST * len(masks))]
    sharpness = (both / both[..., model, None]).max(0).T
    return np.asarray(np.clip((SHARP - sharpness) / (SHARP - BLURRED), 0, 1), np.float32)


def scale_of(lines: int) -> int:
    """Pixels of a frame with so many lines that count as one."""
    return max(1, round(lines / LINES))


def _places(shape: tuple[int, ...], down: int, across: int) -> tuple[slice, ...]:
    rows, columns = (max(FAR, side - FAR) for side in shape[1:])
    return np.s_[:, FAR + down : rows + down : EVERY, FAR + across : columns + across : EVERY]

"""`blurriness`: frames that are much more blurred than others, as the focus hunts, the hand jolts, or in a transition.

Source: Matsushita et al. 2005, Full-frame Video Stabilization, the relative blurriness of its image deblurring.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only, run_in_ranges

LINES = 240  # of a frame; the distances below are pixels at that size
DIRECTIONS = ((0, 1), (1, 0), (1, 1), (1, -1))  # (down, across)
FAR, EVERY = 5, 3  # distance over which contrast is measured, which blur leaves; and between the places that count
WAYS = (*DIRECTIONS, (FAR, 0), (0, FAR))
SHARPEST = 0.85  # rank of the frame that the others are compared with, from the one with the least detail
SHARP, BLURRED = 0.65, 0.45  # sharpness relative to it at which blurriness is 0 and 1
TINY = np.float32(1e-4)


def blurriness(pixels: np.ndarray, masks: np.ndarray, lines: int) -> np.ndarray:
    """float32 (T, 4) in [0, 1], for each of the `DIRECTIONS`; 0 in frames that are about as sharp as the sharpest.

    pixels  float32 (T, H, W, 3) RGB in [0, 1]
    masks   bool (T, H, W), True = does not count
    lines   pixels of the shorter side of a whole frame
    """
    sums = np.zeros((len(WAYS), 2, len(masks)))
    run_in_ranges(_add_curvatures, len(masks), read_only(pixels), read_only(masks), scale_of(lines), sums)
    *fine, down, across = np.sqrt(sums[:, 0] / np.maximum(sums[:, 1], 1)) + TINY
    both = np.stack([fine, fine / (down + across)])  # a fade lowers only the first, a large soft thing only the second
    model = np.argsort(sum(fine), kind="stable")[int(SHARPEST * len(masks))]
    sharpness = (both / both[..., model, None]).max(0).T
    return np.asarray(np.clip((SHARP - sharpness) / (SHARP - BLURRED), 0, 1), np.float32)


def scale_of(lines: int) -> int:
    """Pixels of a frame with so many lines that count as one."""
    return max(1, round(lines / LINES))


@kernel
def _add_curvatures(start, stop, pixels, masks, step, sums):  # type: ignore[no-untyped-def]
    """To sums (len(WAYS), 2, T): the squares of the second differences of green, and how many of them are known."""
    for t in range(start, stop):
        for y in range(FAR * step, masks.shape[1] - FAR * step, EVERY * step):
            for way, (down, across) in enumerate(WAYS):
                above, below, total, count = y - down * step, y + down * step, 0.0, 0
                for x in range(FAR * step, masks.shape[2] - FAR * step, EVERY * step):
                    left, own, right = np.uint64(x - across * step), np.uint64(x), np.uint64(x + across * step)
                    if not (masks[t, above, left] | masks[t, y, own] | masks[t, below, right]):
                        total += (
                            pixels[t, above, left, 1] + pixels[t, below, right, 1] - 2 * pixels[t, y, own, 1]
                        ) ** 2
                        count += 1
                sums[way, 0, t] += total
                sums[way, 1, t] += count

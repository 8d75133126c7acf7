"""`match_blur`: pixels from sharper frames do not stand out as a sharp patch in a blurred one.

In such frames, and only in the directions in which they are blurred, inpainted pixels are smoothed until they have no
more fine detail than the known ones around them. In all frames, that would spoil what really is sharper than these.
"""

from functools import cache

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, per_channel, pixels_where
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import block_any, block_means, enlarged
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.blurriness import DIRECTIONS, TINY, blurriness, scale_of

AROUND, USUAL = 24, 0.75  # pixels around a mask, and the quantile of their detail that is the limit
PLAIN = np.float32(0.25)  # added to the contrast of a place, with which its limit grows
HIGH_PASS = np.array([-1, -2, 6, -2, -1]) / 9  # applied twice, it hardly changes a soft edge
REACH, BAND = len(HIGH_PASS) - 1, 3  # of that: pixels, and the factor between the sizes at which it is applied
ROUNDS = 3


def match_blur(pixels: np.ndarray, masks: np.ndarray, lines: int) -> None:
    """Smooth the masked pixels of blurred frames, in place; for the parameters see `blurriness`."""
    blurred, blocks = blurriness(pixels, masks, lines), [scale_of(lines)]
    if blurred.any():  # with the inpainted pixels, too: the only sharp thing may just be behind the mask
        blurred *= blurriness(pixels, np.zeros(masks.shape, bool), lines).any(1, keepdims=True)
    while blocks[-1] > 1:
        blocks.append(-(-blocks[-1] // BAND))

    def match(t: int) -> None:
        if box := bounding_box(masks[t]):
            for block in blocks:
                region = (t, *box.expanded(AROUND * block, AROUND * block, *masks.shape[:0:-1]).slices)
                pixels[region] = _in_blocks(pixels[region], masks[region], blurred[t], block)

    in_threads(match, np.flatnonzero(blurred.any(1)).tolist())


def _in_blocks(picture: np.ndarray, mask: np.ndarray, strengths: np.ndarray, block: int) -> np.ndarray:
    """A picture float32 (h, w, 3) whose blocks are `_smoothed`; what is finer stays."""
    small, (height, width) = block_means(picture, block), mask.shape
    change = enlarged(_smoothed(small, block_any(mask[None], block)[0], strengths) - small, block)
    return pixels_where(mask, np.clip(picture + change[:height, :width], 0, 1), picture)


def _smoothed(picture: np.ndarray, mask: np.ndarray, strengths: np.ndarray) -> np.ndarray:
    """A picture float32 (h, w, 3) with less detail under the mask; strengths (4,): see `blurriness`."""
    around = dilate(mask, AROUND, "square") & ~dilate(mask, 1, "square")
    box = bounding_box(dilate(mask, REACH, "square"))
    if not (box and around.any()):
        return picture
    contrast, result = PLAIN + _contrast(channel_mean(picture)), picture.copy()
    inner, steps = result[box.slices], []
    for way in np.flatnonzero(strengths):
        kernel = _detail_filter(*DIRECTIONS[way])
        usual = np.float32(
            np.quantile((channel_max(np.abs(cv2.filter2D(picture, -1, kernel))) / contrast)[around], USUAL)
        )
        steps.append((kernel, usual * contrast[box.slices] + TINY, strengths[way] * mask[box.slices]))
    for kernel, limit, strength in ROUNDS * steps:
        detail = cv2.filter2D(inner, -1, kernel)
        inner -= detail * per_channel(strength * (1 - limit / np.maximum(channel_max(np.abs(detail)), limit)))
    return result


def _contrast(grey: np.ndarray) -> np.ndarray:
    """float32 (h, w): the range of the grey levels within `REACH`, without their fine detail."""
    near, square = (REACH + 1,) * 2, np.ones((2 * REACH + 1,) * 2, np.uint8)
    return np.asarray(cv2.blur(cv2.morphologyEx(cv2.blur(grey, near), cv2.MORPH_GRADIENT, square), near))


@cache
def _detail_filter(down: int, across: int) -> np.ndarray:
    kernel, along = np.zeros((2 * REACH + 1,) * 2, np.float32), np.arange(-REACH, REACH + 1)
    kernel[REACH + along * down, REACH + along * across] = np.convolve(HIGH_PASS, HIGH_PASS)
    return kernel

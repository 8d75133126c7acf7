"""Resamples chroma to full size and back, by factors of two along one axis.

Upsampling is linear interpolation. Downsampling is its biorthogonal partner, so that down(up(c)) == c exactly and
pixels outside the masks keep their chroma. For samples that sit on every second pixel, this is the 5/3 low-pass filter
of Le Gall and Tabatabai 1988; for samples between two pixels it is the partner (-1, 3, 3, -1)/4 of the spline
(1, 3, 3, 1)/4 (Cohen, Daubechies and Feauveau 1992, table 6.2). Planes are extended by repeating the last sample.
"""

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only

_LEFT, _CENTRED = np.array([[-1, 2, 6, 2, -1], [0, -2, 6, 6, -2]], np.float32)[..., None] / 8


def upsample(chroma: np.ndarray, axis: int, centred: bool) -> np.ndarray:
    """Twice as many samples along `axis` of a plane float32 (h, w).

    centred: True if a sample sits between its two pixels (4:2:0 vertically), False if it sits on the first ("left").
    """
    result = np.empty((chroma.shape[0] << (1 - axis), chroma.shape[1] << axis), np.float32)
    before, after = np.array([0.25, 0.25] if centred else [0, 0.5], np.float32)
    _interpolate(read_only(chroma), axis, before, after, result)
    return result


@kernel
def _interpolate(chroma, axis, before, after, result):  # type: ignore[no-untyped-def]
    """before, after: the shares of a sample's neighbours in its first and its second pixel."""
    rows, last = len(chroma), chroma.shape[1] - 1
    for y in range(rows):
        own = chroma[y]
        if axis == 0:
            above, below = chroma[max(y - 1, 0)], chroma[min(y + 1, rows - 1)]
            for x in range(len(own)):
                result[2 * y, x] = own[x] + before * (above[x] - own[x])
                result[2 * y + 1, x] = own[x] + after * (below[x] - own[x])
        else:
            result[y, 0], result[y, -1], between = own[0], own[last], result[y, 1:]
            for x in range(last):
                step = own[x + 1] - own[x]
                between[2 * x], between[2 * x + 1] = own[x] + after * step, own[x + 1] - before * step


def with_reach(masks: np.ndarray, axis: int, step: int) -> np.ndarray:
    """A bool array, True = inpaint, widened along `axis` to all pixels whose chroma block holds colour from a mask.

    An encoder computes a chroma sample from more pixels than the `step` pixels of its block. Which ones depends on its
    filter and on where in the block the sample sits, and files rarely say. With linear interpolation, the reach is at
    most step - 1 pixels beyond the block, wherever the sample sits.
    """
    result = masks.copy()
    values, widened = masks.swapaxes(0, axis), result.swapaxes(0, axis)
    for shift in range(1, step):
        widened[shift:] |= values[:-shift]
        widened[:-shift] |= values[shift:]
    return result


def downsample(samples: np.ndarray, axis: int, centred: bool) -> np.ndarray:
    """Half as many samples (rounded up) along `axis` of a plane; inverts `upsample` of the same `centred`."""
    taps, along = (_CENTRED if centred else _LEFT), samples.swapaxes(0, axis)
    if centred and len(along) % 2 and len(along) > 1:  # the missing pixel would equal the last chroma sample
        samples = np.concatenate([along, 1.5 * along[-1:] - 0.5 * along[-2:-1]]).swapaxes(0, axis)
    filtered = cv2.filter2D(samples, -1, taps.swapaxes(0, axis), borderType=cv2.BORDER_REPLICATE)
    return np.asarray(filtered[:, ::2] if axis else filtered[::2])

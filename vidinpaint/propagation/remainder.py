"""`fill_remainder`: the few pixels that neither a frame nor a key frame has reached, frame by frame.

Most are specks and hairlines, for which smooth interpolation is enough. A wider crack would show as a smudge that
interrupts every line for one frame, and gets an inpainter.
"""

from collections.abc import Callable

import numpy as np

from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import areas, bounding_box, dilate
from vidinpaint.numerics.threads import in_threads, shared_out

InpaintImage = Callable[[np.ndarray, np.ndarray], np.ndarray]
NOTICED = 30  # pixels of a frame without a known neighbour
AFFORDABLE = 3000
"""Pixels of the box around a frame's cracks, in the mean of all frames. With more, all stay smooth, which bounds the
time."""
APART = 6  # pixels from doubted ones, whose lines must not be continued


def fill_remainder(
    pixels: np.ndarray, unknown: np.ndarray, inpaint: InpaintImage | None, doubted: np.ndarray | None, at_once: int
) -> None:
    """Change the unknown pixels in place; the parameters are those of `synthesise_remaining`."""
    frames = np.flatnonzero(areas(unknown))
    if doubted is None:
        interpolate_in_place(pixels, unknown)
    else:
        in_threads(lambda t: _interpolate(pixels[t], unknown[t], doubted[t]), frames)
    if not inpaint:
        return
    cracks = in_threads(lambda t: _cracks(unknown[t], None if doubted is None else doubted[t]), frames)

    def close(first: int) -> None:
        for t, mask in zip(frames[first::at_once], cracks[first::at_once]):
            if mask.any():
                pixels[t] = inpaint(pixels[t], mask)

    if sum(box.area for box in map(bounding_box, cracks) if box) <= AFFORDABLE * len(pixels):
        shared_out(close, range(at_once))


def _cracks(unknown: np.ndarray, doubted: np.ndarray | None) -> np.ndarray:
    """bool (H, W): the unknown pixels of a frame in which a smooth fill would be noticed."""
    deep = ~dilate(~unknown if doubted is None else ~unknown | dilate(doubted, APART), 1, "square")
    return np.asarray(unknown & dilate(deep, APART // 2, "square") & (np.count_nonzero(deep) >= NOTICED))


def _interpolate(picture: np.ndarray, unknown: np.ndarray, doubted: np.ndarray) -> None:
    """In place, and not from doubted pixels: beside these, traces find no source, and a rim is left in every frame."""
    smooth, unused = picture.copy(), unknown | doubted
    interpolate_in_place(smooth[None], (unknown if unused.all() else unused)[None])
    picture[unknown] = smooth[unknown]

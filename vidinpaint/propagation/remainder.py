"""`fill_remainder`: the few pixels that neither a frame nor a key frame has reached, frame by frame.

Most are specks and hairlines, for which smooth interpolation is enough. A wider crack would show as a smudge that
interrupts every line for one frame, and gets an inpainter.
"""

import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import areas, dilate, erode
from vidinpaint.numerics.threads import in_threads, shared_out

NOTICED = 30  # pixels of a frame without a known neighbour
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

    def close(first: int) -> None:
        for t in frames[first::at_once]:
            cracks = _cracks(unknown[t], None if doubted is None else doubted[t])
            if cracks.any():
                pixels[t] = inpaint(pixels[t], cracks)

    shared_out(close, range(at_once))


def _cracks(unknown: np.ndarray, doubted: np.ndarray | None) -> np.ndarray:
    """bool (H, W): the unknown pixels of a frame in which a smooth fill would be noticed."""
    deep = erode(unknown if doubted is None else unknown & ~dilate(doubted, APART), 1, "square")
    return np.asarray(unknown & dilate(deep, APART // 2, "square") & (np.count_nonzero(deep) >= NOTICED))


def _interpolate(picture: np.ndarray, unknown: np.ndarray, doubted: np.ndarray) -> None:
    """In place, and not from doubted pixels: beside these, traces find no source, and a rim is left in every frame."""
    smooth, unused = picture.copy(), unknown | doubted
    interpolate_in_place(smooth[None], (unknown if unused.all() else unused)[None])
    picture[unknown] = smooth[unknown]

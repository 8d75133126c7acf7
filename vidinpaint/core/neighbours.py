"""`Neighbours`: all that one window learns of another, which is how that one has inpainted its last frame.

That frame does not depend on any other window. So there is no chain of windows that wait for each other, and one that
is computed alone gets the same pixels: the runner then computes the window before it, too.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np


class LastFrame(NamedTuple):
    """The N inpainted pixels of a frame: rows and columns int32 (N,), and colours float16 (N, 3), RGB in [0, 1]."""

    rows: np.ndarray
    columns: np.ndarray
    colours: np.ndarray


class Neighbours(NamedTuple):
    """Of one window; each is None unless a window of the same shot inpaints the frame next to it.

    leave     gives the last frame to the next window; to be called before `previous`
    previous  returns that of the window before
    """

    leave: Callable[[LastFrame], None] | None
    previous: Callable[[], LastFrame] | None

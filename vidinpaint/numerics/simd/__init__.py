"""Short vectors for kernels, with which one instruction works on several numbers.

The compiler finds vector instructions by itself only in long, regular loops, and never where flow decides what is read.
A vector may hold the colour of a pixel, the row of a patch, or one value each of `LANES` pixels:

    mean = (load(picture, (y, x, 0), 3) + load(picture, (y, x + 1, 0), 3)) / 2
    store(colours, (k, 0), where(mean < 0, 0, mean))

These are LLVM's own vectors, so they run on any processor. `vector.py` has the type, `arithmetic.py` what can be
calculated with it, and `memory.py` how it is read and written.
"""

from vidinpaint.numerics.simd.arithmetic import any_of, first_of, root, total, where, whole
from vidinpaint.numerics.simd.memory import gather, load, prefetch, store
from vidinpaint.numerics.simd.vector import LANES, filled, lane_numbers, part

__all__ = [
    "LANES", "any_of", "filled", "first_of", "gather", "lane_numbers", "load", "part", "prefetch", "root", "store",
    "total", "where", "whole",
]  # fmt: skip

"""`Wave`: the phase of a lamp in each line of each frame.

A camera exposes one line of its sensor after the other, so each gets the lamp at another phase of the mains (Sheinin,
Schechner, Kutulakos 2018, Rolling Shutter Imaging on the Electric Grid). Both clocks are steady.
"""

from typing import NamedTuple

import numpy as np

FEWEST, NARROWEST = 0.8, 6  # bands in a picture, and lines from one to the next
ZOOM = 8  # times finer than the spectrum is searched around its peak, twice
HARMONICS = 3


class Wave(NamedTuple):
    """Cycles from one frame to the next, and from one line to the next."""

    per_frame: float
    per_line: float

    def terms(self, frames: np.ndarray | int, lines: np.ndarray) -> np.ndarray:
        """float64 (..., 2 * HARMONICS): cosines and sines of its harmonics; frames and lines are broadcast."""
        phase = 2 * np.pi * (self.per_frame * frames + self.per_line * lines)[..., None] * (1 + np.arange(HARMONICS))
        return np.concatenate([np.cos(phase), np.sin(phase)], -1)


def strongest_wave(values: np.ndarray) -> tuple[Wave, float]:
    """The strongest one in values (frames, lines), and its share of their energy, 0 to 1."""
    count, lines = values.shape
    steps = 1 / (2 * np.array(values.shape))
    grids = [np.arange(-0.5, 0.5, steps[0]), np.arange(FEWEST / lines, 1 / NARROWEST, steps[1])]
    for _ in range(3):
        in_time, in_space = (np.exp(-2j * np.pi * np.outer(grid, range(n))) for grid, n in zip(grids, values.shape))
        power = np.abs(in_time @ (values @ in_space.T)) ** 2
        peak = [grid[index] for grid, index in zip(grids, np.unravel_index(power.argmax(), power.shape))]
        steps /= ZOOM
        grids = [middle + step * np.arange(-ZOOM, ZOOM + 1) for middle, step in zip(peak, steps)]
    return Wave(*map(float, peak)), float(2 * power.max() / (count * lines * np.square(values).sum() + 1e-12))

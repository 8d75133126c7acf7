"""`View`: what the network for mattes (`vidinpaint.marks.matte`) makes of a box in some frames."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.sampling import LONG_SIDE, reduced
from vidinpaint.marks.matte import Matte, find_matte
from vidinpaint.marks.statistics import statistics

FRAMES, MIN_FRAMES = 12, 7  # that are looked at; of so few, none is left out
CERTAIN, SURE, LIKELY = 0.99, 0.9, 0.5  # probabilities
GAP = 6  # pixels: half of the space between the parts of one mark


@dataclass(frozen=True, eq=False)
class View:
    """Of some frames.

    box        in pixels of the clip
    factor     by which the others are smaller, h x w pixels
    frames     uint8 (T, h, w, 3) RGB
    matte      the network's result
    mean       float32 (h, w, 3): of the frames, RGB in [0, 1]
    deviation  float32 (h, w): the standard deviation of their luma
    """

    box: Box
    factor: int
    frames: np.ndarray
    matte: Matte
    mean: np.ndarray
    deviation: np.ndarray

    def enlarged(self, mask: np.ndarray) -> np.ndarray:
        """A mask bool (h, w) at the size of the box."""
        large = mask.repeat(self.factor, 0).repeat(self.factor, 1)[: self.box.height, : self.box.width]
        return np.pad(large, ((0, self.box.height - len(large)), (0, self.box.width - large.shape[1])))


def view_of(footage: Footage, start: int, stop: int, box: Box) -> View:
    """Of a box in the frames start:stop."""
    factor = -(-max(box.width, box.height) // LONG_SIDE)
    numbers = footage.spread(start, stop, FRAMES + 2)
    numbers = numbers[1:-1] if len(numbers) > MIN_FRAMES else numbers  # not of fades
    frames = np.stack([reduced(footage.rgb(number, number + 1)[0][box.slices], factor) for number in numbers])
    return view_in(frames, box, factor)


def view_in(frames: np.ndarray, box: Box, factor: int) -> View:
    """Of frames uint8 (T, h, w, 3) RGB, which show a box `factor` times smaller."""
    seen = statistics(frames / np.float32(255))
    return View(box, factor, frames, find_matte(seen, np.ones(seen.shape[:2], bool)), seen[..., :3], seen[..., 3])

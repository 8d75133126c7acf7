"""How far an object that is blurred shows beyond its masks.

Masks end about where such an object is half opaque. From there outwards, the colour goes on changing in the same way as
on the border itself, until the object has faded; beside a sharp object that stops at once. This does not tell whether
there is an object at all: a smooth picture has slopes, too.
"""

import numpy as np

from vidinpaint.masks.border import MAX_DISTANCE, Frames, summed

SOFT_LINES = 120  # blocks of the frame's shorter side
GOES_ON, MIN_BLOCKS = 0.1, 2
"""Least slope in so many blocks. In the second one it was at most .02 around nine real objects, and .12 or more around
13 of 14 that were put out of focus."""
TAIL = 1.5  # blocks more: the faint end of the slope is lost in the texture of the ground
MIN_BORDER = 200  # blocks of all frames; along fewer, the ground decides


def soft_edge_width(frames: Frames, masks: Frames) -> int:
    """Pixels, all around; 0 for a sharp edge.

    frames  float32 (H, W, 3) in [0, 1], and their masks bool (H, W), True = inpaint
    """
    slopes = edge_slopes(frames, masks, [np.ones_like(masks[0])] * len(masks))
    blocks = int(np.cumprod(slopes > GOES_ON).sum())
    return round(_block(masks) * (blocks + TAIL)) if blocks >= MIN_BLOCKS else 0


def edge_slopes(frames: Frames, masks: Frames, places: Frames) -> np.ndarray:
    """float64 (MAX_DISTANCE - 1,): block by block from the masks outwards, the slope relative to that on their border.

    places  bool (H, W) for each frame: where the border is measured. The slopes are 0 if that is too little of it
    """
    block = _block(masks)
    counted = [one[::block, ::block] for one in places]
    measured = summed(lambda border, where: (border.slopes(where),), frames, masks, block, counted)
    changes, lengths = measured[0] if measured else np.zeros((2, MAX_DISTANCE))
    if lengths[0] < MIN_BORDER or not changes[0]:
        return np.zeros(MAX_DISTANCE - 1)
    slopes = changes / np.maximum(lengths, 1)
    return np.asarray(slopes[1:] / slopes[0])


def _block(masks: Frames) -> int:
    return max(2, round(int(min(masks[0].shape)) / SOFT_LINES))

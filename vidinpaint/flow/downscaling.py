"""Frames and masks downscaled, for flow of large frames.

Motion is smooth except at its edges, and an error of a quarter of a pixel is acceptable: half the size loses nothing
visible (it gained 0.4 and 1.4 dB under moving masks), and takes a quarter of the time and memory. Sides are rounded up;
incomplete blocks are completed by repeating the edge.
"""

import numpy as np

from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import frame_by_frame

MIN_KNOWN = 0.5  # share of the pixels of a block
LONGEST = 960  # pixels: the motion of frames with a longer side is estimated on downscaled frames
IN_BLOCKS = 2 / 3
"""Of that, where a window is inpainted in blocks: under large objects, flow of 480 pixels was as good as that of 960
in three clips, and takes a quarter of the memory; that of 320 was worse."""


def downscaling_steps(width: int, height: int, longest: int) -> int:
    """How often to halve a frame until its longer side has at most `longest` pixels."""
    steps = 0
    while max(width, height) >> steps > longest:
        steps += 1
    return steps


def downscaled(frames: np.ndarray, masks: np.ndarray, steps: int) -> tuple[np.ndarray, np.ndarray]:
    """Frames float32 (T, H, W, 3) and masks bool (T, H, W), both downscaled to blocks of 2^steps pixels.

    A block has the mean colour of its known pixels, and is masked where fewer than MIN_KNOWN of them are: the thin
    strokes of letters leave most blocks known. The same arrays for 0 steps.
    """
    if not steps:
        return frames, masks

    def small(frame: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        known = (~mask[0]).astype(np.float32)
        weight = block_means(known, 1 << steps)[None]
        means = block_means(frame[0] * per_channel(known), 1 << steps)
        return means / per_channel(np.maximum(weight, MIN_KNOWN)), weight < MIN_KNOWN

    means, unknown = frame_by_frame(small, frames, masks)
    return means, unknown

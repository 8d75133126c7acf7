"""`recover_highlights`: what a flash has burnt out is taken from the frames beside it.

Levelled, such pixels are a flat grey. They would be propagated as a dark strip, and no flow would lead through them.
The idea is that of Kang et al. 2003, High Dynamic Range Video: the darker frame is clipped alike to find the motion.
"""

from collections.abc import Sequence

import numpy as np

from vidinpaint.flow.dis import grey_levels
from vidinpaint.numerics.channels import per_channel
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import warped
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.exposure_change import MAX_LEVEL, Motion

MIN_DARKER = 1.1  # ratio of the brightest colours that two frames can show
LONGEST = 2  # frames of a flash
MIN_CLIPPED = 0.01  # of the colours of a frame
BESIDE = 4  # pixels from a mask, within which the flow is interpolated


def recover_highlights(frames: np.ndarray, masks: np.ndarray, levels: Levels, motion: Motion) -> None:
    """Raise clipped colours, in place; they are clipped again when the levels are restored.

    frames  float32 (T, H, W, 3) RGB, which have been levelled; masks bool (T, H, W), True = unknown
    """
    white = (levels.gain + levels.offset).mean(1)
    for t in np.argsort(-white, kind="stable"):  # the darkest first, which may serve the others
        if not (sources := _darker_beside(t, white)):
            continue
        ceiling = np.full_like(frames[t], MAX_LEVEL)
        levels.cut(slice(t, t + 1)).level(ceiling[None])
        clipped = (frames[t] > ceiling) & ~masks[t, ..., None]
        if clipped.mean() >= MIN_CLIPPED:
            shown = [_aligned(frames[t], masks[t], ceiling, frames[s], masks[s], motion) for s in sources]
            np.maximum(frames[t], _mean(shown), out=frames[t], where=clipped)


def _darker_beside(t: int, white: np.ndarray) -> list[int]:
    """The nearest such frame before this one and after it, if any; white (T,): the brightest colour of each."""
    sides = range(t - 1, t - LONGEST - 1, -1), range(t + 1, t + LONGEST + 1)
    darker = ([s for s in side if 0 <= s < len(white) and white[s] > MIN_DARKER * white[t]] for side in sides)
    return [some[0] for some in darker if some]


def _aligned(
    frame: np.ndarray, mask: np.ndarray, ceiling: np.ndarray, source: np.ndarray, hidden: np.ndarray, motion: Motion
) -> tuple[np.ndarray, np.ndarray]:
    """What the source shows at the pixels of the frame, float32 (H, W, 3), and where it is not hidden, bool (H, W)."""
    either = mask | hidden
    flow = motion(grey_levels(frame, either), grey_levels(np.minimum(source, ceiling), either))
    flow = push_pull(flow, ~dilate(either, BESIDE) & (frame <= ceiling).any(2))
    return warped(source, flow), warped(hidden.astype(np.float32), flow) < 0.01


def _mean(shown: Sequence[tuple[np.ndarray, np.ndarray]]) -> np.ndarray:
    """Of `_aligned` sources; interpolated where all are hidden, or dark specks would stay beside the mask."""
    total = np.sum([pixels * per_channel(known) for pixels, known in shown], 0)
    count = np.sum([known for _, known in shown], 0, np.float32)
    return push_pull(total / per_channel(np.maximum(count, 1)), np.asarray(count > 0))

"""`key_frames`: the frames of a window whose unknown pixels are synthesised, and propagated to the others.

At first one at a time, so that the same background is synthesised only once. Where things bend or hurry behind a mask,
however, each key frame reaches only its neighbours, and the smooth fill of all other frames would look like smoke. So
a last round takes several frames at once, a few frames apart.
"""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.strain import mean_strain
from vidinpaint.numerics.morphology import areas, erode

SINGLE_ROUNDS = 3  # at most; 6 took longer, and were better in about as many cases as they were worse
MIN_YIELD = 0.3  # of all unknown pixels; after a key frame that fills fewer, the rest lies where flow leads nowhere
FAR = 15  # frames; in a long window, a key frame that fills as much as these lack has yielded enough
RESTLESS = 0.1  # mean strain at which the unknown pixels of a frame count half: they would not get far
MIN_PIXELS, MIN_SHARE = 30, 0.05  # unknown pixels of a key frame: at least so many, and this share of the first one's
LEAST_PREFERENCE = 0.001  # a poor key frame is better than none
DEEP = 3  # pixels from the known ones, up to which a smooth fill is not noticed
NOTICED = 2  # times the least unknown pixels of a key frame must lie deeper for one of the last round


def key_frames(
    unknown: np.ndarray, flow: FlowPair, preference: np.ndarray | float = 1.0, spacing: int = 0
) -> Iterator[list[int]]:
    """The key frames of each round; the caller clears what it has filled in `unknown` before it asks for the next.

    unknown     bool (T, H, W), True = has no colour yet
    preference  float (T,): weights of the frames. Default: all the same
    spacing     frames from one key frame of the last round to the next, at least. Default: 0, no such round
    """
    enough = max(MIN_PIXELS, MIN_SHARE * int(areas(unknown).max()))
    preference = np.maximum(preference, LEAST_PREFERENCE)

    def worth(counted: np.ndarray, least: float) -> np.ndarray:
        sizes = areas(counted)
        sizes[(sizes < least) | unknown.all((1, 2))] = 0  # an image method needs known pixels
        return np.asarray(sizes * preference / (1 + mean_strain(flow, unknown) / RESTLESS))

    for _ in range(SINGLE_ROUNDS):
        scores, before = worth(unknown, enough), np.count_nonzero(unknown)
        if not scores.any():
            return
        yield [_best(scores)]
        if before - np.count_nonzero(unknown) < min(MIN_YIELD, FAR / len(unknown)) * before:
            break
    if spacing and (keys := _apart(worth(erode(unknown, DEEP, "square"), NOTICED * enough), spacing)):
        yield keys


def _apart(scores: np.ndarray, spacing: int) -> list[int]:
    """The best frames that are `spacing` apart, by their scores (T,); none whose score is 0."""
    scores, keys = scores.copy(), []
    while scores.any():
        keys.append(_best(scores))
        scores[max(0, keys[-1] - spacing + 1) : keys[-1] + spacing] = 0
    return keys


def _best(scores: np.ndarray) -> int:
    """The frame with the highest of the scores (T,), which is not 0; among equals the one nearest to the middle."""
    from_middle = np.abs(np.arange(len(scores)) - (len(scores) - 1) / 2)
    return int(np.argmax(np.where(scores > 0, scores - 1e-3 * from_middle, -np.inf)))

"""`timed`: the frames that show a line of text, to the frame, with what is visible of it while it fades."""

from itertools import pairwise

import numpy as np

from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.planes import core, high_frequencies
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.median import median
from vidinpaint.numerics.threads import stacked

HALF = 0.5
"""A line that is less visible in its outermost frame fades: one frame more shows it too faintly to be measured."""
ABRUPT = 0.6
"""A line that loses more from one frame to the next does not fade: what is left is another one that is like it, the
background, or compression."""
FULL = 0.8  # of the largest visibility, from which a frame counts as showing the line fully
VISIBLE = 0.05
"""Visibility above that of frames without the line, from which a fading line is still seen: 10 of 200 grey levels."""
NOISE = 3.0  # standard deviations of the visibility in frames without the line
ALIKE = 0.25  # correlation across a cut, from which a line goes on; see `linking.ALIKE`, which is stricter
OUTER = 4  # frames at the end of what was looked at, which do not show the line
RISE = 0.04  # a fade does not go back by more than this; a line that stays half-visible does not count as fading


def timed(look: Look, shots: tuple[tuple[int, int], ...]) -> tuple[int, int, np.ndarray]:
    """start, stop, and the visibility float32 (n,) in each frame of the look, about 1 where it is shown fully.

    shots  the frame ranges without a cut
    """
    visibility = visible(look)
    numbers, track = look.frames, look.track
    live = (numbers >= track.first) & (numbers <= track.last)
    live = live & (visibility > HALF) if (live & (visibility > HALF)).any() else live
    first, last = int(np.flatnonzero(live)[0]), int(np.flatnonzero(live)[-1])
    shot = np.searchsorted([begin for begin, _ in shots], numbers, side="right")
    earlier, later = np.arange(first, -1, -1), np.arange(last, len(numbers))
    before, after = (_reach(visibility[_up_to_cut(look, way, shot, visibility)]) for way in (earlier, later))
    return int(numbers[first - before]), int(numbers[last + after]) + 1, visibility


def _up_to_cut(look: Look, way: np.ndarray, shot: np.ndarray, visibility: np.ndarray) -> np.ndarray:
    """Indices of frames that lead away from the line; those behind a cut only if it goes on there.

    There is another background, which may have much contrast by itself: so the two sides have to be alike, too.

    shot  the number of the shot that each frame is in
    """
    for cut in np.flatnonzero(np.diff(shot[way])):
        near, far = way[cut : cut + 2]
        if visibility[far] < FULL or correlation(*_high(look, look.grey[[near, far]])) < ALIKE:
            return way[: cut + 1]
    return way


def _reach(visibility: np.ndarray) -> int:
    """How many frames after the first one still show the line, of frames that lead away from it."""
    if len(visibility) == 1:
        return 0
    visibility = _before_it_returns(visibility)
    outer = visibility[1:][-OUTER:]
    base, noise = float(np.median(outer)), float(outer.std())
    if base > HALF:  # the clip or the shot ends with it, or just after it
        return int(np.flatnonzero(visibility > VISIBLE)[-1])
    least = base + max(VISIBLE, min(NOISE * noise, 0.25))
    count = 0
    for before, value in pairwise(visibility):
        if value < least or (value < HALF and value > before + RISE) or value < before - ABRUPT:
            break
        count += 1
    fades = 0 < count < len(visibility) - 1 and visibility[count] < HALF
    return count + fades


def _before_it_returns(visibility: np.ndarray) -> np.ndarray:
    """The same words may come again after a pause, as in a song; a flash behind them is shorter than that.

    What does not come back fully is another line, of which a part looks like a short word.
    """
    returns = np.flatnonzero((visibility[:-1] < HALF) & (visibility[1:] >= HALF)) + 1

    def is_another(frame: int) -> bool:
        has_paused = frame > OUTER and visibility[frame - OUTER : frame].max() < HALF
        return bool(has_paused or visibility[frame:].max() < FULL)

    return visibility[: next(filter(is_another, returns.tolist()), None)]


def visible(look: Look) -> np.ndarray:
    """float32 (n,): the least-squares factor of the line's high frequencies in each frame."""
    high = _high(look, look.grey)
    shown = (look.frames >= look.track.first) & (look.frames <= look.track.last)
    for _ in range(2):  # the second time with the frames that show it fully
        line = median(high[shown])
        line[np.abs(line) < np.abs(line).max() * 0.15] = 0  # background, of which the median has left little
        values = (high * line).sum((1, 2)) / max(float((line**2).sum()), 1e-6)
        values /= max(float(np.quantile(values, 0.9)), 1e-6)
        shown = values > FULL if values.max() > FULL else shown  # a plain piece of a band shows nothing
    return np.asarray(values, np.float32)


def _high(look: Look, grey: np.ndarray) -> np.ndarray:
    """float32 (n, h, w): the high frequencies in the core of the line, of some frames of the look."""
    own = look.track.box.within(look.box)
    part = core(own).within(own).slices
    return stacked(lambda image: high_frequencies(image, own.height)[part], grey[:, *own.slices])

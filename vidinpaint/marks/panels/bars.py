"""`find_bars`: panels that lie between two rows. Their ends are upright, rounded or slanted, or those of the frame."""

from itertools import combinations

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.panels.edges import CLEAR, Edges
from vidinpaint.marks.panels.panel import Panel, total_score
from vidinpaint.numerics.channels import channel_max

EDGE = 0.47  # of `Edges`: as far as they exceed it in the mean, a bar goes on
CLEARER = 0.4  # weight of the clearer of top and bottom, which may be the side of a longer bar; 1 would be even
ROWS = 12  # that are tried as top and bottom
LOWEST, NARROWEST = 14, 80  # pixels; the network for mattes does well with smaller ones
ROUNDINGS, SLANTS = (0.08, 0.14, 0.2, 0.28, 0.38, 0.5), (0.1, 0.18, 0.27, 0.36, 0.47, 0.6)  # of a bar's height
UNUSUAL = 0.03  # by which the edges of an end that is not upright must be clearer
SAMPLES = 32  # rows in which an end is looked at, at most
STROKE, MAX_STROKES = 0.05, 0.06  # step along a row, and the share of the columns that may have one only inside


def find_bars(mean: np.ndarray, edges: Edges, box: Box) -> list[Panel]:
    """Those in a box of a picture float32 (h, w, 3), from the top downwards; they do not overlap."""
    if box.width < NARROWEST:
        return []
    level, upright = (one - EDGE for one in edges)
    pairs = [pair for pair in combinations(_rows(mean, level, box), 2) if pair[1] - pair[0] >= LOWEST]
    found = (_between(*pair, level, upright, box) for pair in pairs)
    return _best_stack([bar for bar in found if bar and not _is_lettering(bar, mean)])


def bar_between(top: int, bottom: int, edges: Edges) -> Panel | None:
    """The best one between two rows, anywhere in the picture of these edges; None if none is large and clear enough."""
    level, upright = (one - EDGE for one in edges)
    whole = Box(0, 0, level.shape[1], len(upright))
    return _between(top, bottom, level, upright, whole) if bottom - top >= LOWEST and whole.width >= NARROWEST else None


def _rows(mean: np.ndarray, level: np.ndarray, box: Box) -> list[int]:
    """Those above which the longest edges lie, increasing."""
    rows, columns = box.slices
    steps = np.pad(channel_max(np.abs(np.diff(mean[:, columns], axis=0))), ((1, 1), (0, 0)))
    sums = level[:, columns].cumsum(1)
    longest = (sums - np.minimum.accumulate(np.minimum(sums, 0), axis=1)).max(1)
    strength = (np.maximum(level[:, columns], 0) * np.sqrt(steps)).sum(1)
    is_peak = strength >= cv2.dilate(strength[:, None], np.ones((5, 1), np.uint8)).ravel()
    peaks = [row for row in range(rows.start, rows.stop + 1) if is_peak[row] and longest[row] > 0]
    borders = {0, len(mean)} & {rows.start, rows.stop}
    return sorted({*sorted(peaks, key=lambda row: -longest[row])[:ROWS], *borders})


def _between(top: int, bottom: int, level: np.ndarray, upright: np.ndarray, box: Box) -> Panel | None:
    """The best panel between two rows; None if it is narrow, its outline is not clear, or its ends are no edges."""
    height, shapes, places = bottom - top, _end_shapes(bottom - top), box.x + np.arange(box.width + 1)
    rows = np.unique(np.linspace(1, height - 2, SAMPLES).astype(int))
    weaker, clearer = np.sort(level[[top, bottom]], axis=0)
    sums = np.append(0, np.cumsum(2 * weaker + CLEARER * (clearer - weaker)))

    def ends(inwards: int) -> tuple[np.ndarray, np.ndarray]:
        """(shapes, places) each: the score of an end; and that with top and bottom, measured from column 0."""
        x = np.clip(places + inwards * shapes[:, [0, -1, *rows], None], 0, len(sums) - 1)
        own = height * (upright[top + rows[:, None], x[:, 2:]].mean(1) - UNUSUAL * (shapes.max(1, keepdims=True) > 0))
        return own, own - inwards * sums[x[:, :2]].mean(1)

    (left, starts), (right, stops) = ends(1), ends(-1)
    totals = np.maximum.accumulate(starts.max(0))[:-LOWEST] + stops.max(0)[LOWEST:]
    stop = LOWEST + int(totals.argmax())
    start = int(starts.max(0)[: stop - LOWEST + 1].argmax())
    first, last = starts[:, start].argmax(), stops[:, stop].argmax()
    score = float(totals.max() - 2 * (CLEAR - EDGE) * (stop - start + height))
    if score <= 0 or stop - start < NARROWEST or left[first, start] + right[last, stop] < 0:
        return None
    return Panel(top, places[start] + shapes[first], places[stop] - shapes[last], score)


def _is_lettering(panel: Panel, mean: np.ndarray) -> bool:
    """Whether strokes end at the top or the bottom: a panel damps the picture, so that it has fewer edges inside."""

    def steps(row: int, columns: slice) -> np.ndarray:
        line = mean[np.clip(row, 0, len(mean) - 1), columns]
        return np.asarray(np.abs(line[2:] - line[:-2]).max(1))

    def has_strokes(inner: int, outer: int) -> bool:
        columns = slice(panel.left.max(), panel.right.min())
        inside, outside = steps(inner, columns), steps(outer, columns)
        return bool((inside > outside + STROKE).sum() - (outside > inside + STROKE).sum() > MAX_STROKES * len(inside))

    return has_strokes(panel.top + 1, panel.top - 2) or has_strokes(panel.bottom - 2, panel.bottom + 1)


def _end_shapes(height: int) -> np.ndarray:
    """int (n, height): by how many pixels each row of an end may lie inwards; the first end is upright."""
    y = np.arange(height) + 0.5
    from_corner = np.minimum(y, height - y)
    radii = np.multiply(ROUNDINGS, height)[:, None]
    rounded = radii - np.sqrt(radii**2 - np.maximum(radii - from_corner, 0) ** 2)
    slanted = np.outer(SLANTS, y)
    return np.rint(np.vstack([0 * y, rounded, slanted, slanted[:, ::-1]])).astype(int)


def _best_stack(panels: list[Panel]) -> list[Panel]:
    """Those with the highest sum of scores that lie one below the other."""
    stacks: list[list[Panel]] = [[]]
    for panel in sorted(panels, key=lambda panel: panel.bottom):
        above = (stack for stack in stacks if not stack or stack[-1].bottom <= panel.top)
        stacks.append([*max(above, key=total_score), panel])
    return max(stacks, key=total_score)

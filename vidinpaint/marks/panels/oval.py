"""`find_oval`: a disc or an upright ellipse that fills a rough box, as round logos and stickers do."""

from itertools import product

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.panels.edges import CLEAR, Edges
from vidinpaint.marks.panels.panel import Panel

SMALLEST = 48  # pixels of the width and the height; the network for mattes does well with smaller ones
TRIED, REACH = 8, 0.25  # places of each side, and the share of the box in which they lie
MIDDLE = 4  # pixels on each side of the box's middle, in which the oval touches these places
ANGLES = np.linspace(0, 2 * np.pi, 96, endpoint=False)


def find_oval(edges: Edges, box: Box) -> list[Panel]:
    """One, or none."""
    if min(box.width, box.height) < SMALLEST:
        return []
    rows, columns = box.slices
    places = *_sides(edges.level, rows, columns), *_sides(edges.upright.T, columns, rows)
    sides = np.array(list(product(*places)))
    top, bottom, left, right = sides.T[..., None]
    y, x = _along(top, bottom, np.sin(ANGLES)), _along(left, right, np.cos(ANGLES))
    level, upright = (one[_index(y, len(one)), _index(x, one.shape[1])] for one in edges)
    lengths = np.hypot(np.roll(x, 1, 1) - x, np.roll(y, 1, 1) - y)
    scores = ((np.maximum(level, upright) - CLEAR) * lengths).sum(1)
    scores[np.minimum(bottom - top, right - left).ravel() < SMALLEST] = 0
    return [_oval(sides[scores.argmax()], float(scores.max()))] if scores.max() > 0 else []


def _sides(level: np.ndarray, rows: slice, columns: slice) -> list[np.ndarray]:
    """The rows with the clearest edges in the middle of a box: near its top, and near its bottom."""
    middle, tried = (columns.start + columns.stop) // 2, np.arange(rows.start, rows.stop + 1)
    clear, reach = level[:, middle - MIDDLE : middle + MIDDLE].mean(1), int(REACH * len(tried))
    return [part[np.argsort(-clear[part], kind="stable")[:TRIED]] for part in (tried[:reach], tried[-reach:])]


def _along(start: np.ndarray, stop: np.ndarray, phase: np.ndarray) -> np.ndarray:
    return np.asarray((start + stop + (stop - start) * phase) / 2)


def _index(places: np.ndarray, length: int) -> np.ndarray:
    return np.asarray(np.clip(np.rint(places).astype(int), 0, length - 1))


def _oval(sides: np.ndarray, score: float) -> Panel:
    top, bottom, left, right = sides.tolist()
    height = bottom - top
    inwards = np.rint((right - left) / 2 * (1 - np.sqrt(1 - ((2 * np.arange(height) + 1) / height - 1) ** 2)))
    return Panel(top, left + inwards.astype(int), right - inwards.astype(int), score)

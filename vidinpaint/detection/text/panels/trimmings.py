"""`with_trimmings`: a panel with the stripes along its sides and the emblem at its end, which have other colours."""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.panels.edges import CLEAR, edges_of
from vidinpaint.marks.panels.panel import Panel

STRIPE, EMBLEM = 0.3, 2.2  # heights of a panel, up to which something beside it is one of these
AROUND = 6  # pixels beside an edge that its clearness depends on


def with_trimmings(panel: Panel, picture: np.ndarray, longest: float = EMBLEM) -> Panel:
    """picture: uint8 (H, W, 3) RGB, which shows it; longest: of an emblem, in heights of the panel. Default: 2.2."""
    height, left, right = len(panel.left), int(panel.left.min()), int(panel.right.max())
    stripe, emblem = round(STRIPE * height), round(min(longest * height, picture.shape[1]))
    whole = Box(left, panel.top, right - left, height)
    seen = whole.expanded(emblem + AROUND, stripe + AROUND, *picture.shape[1::-1])
    edges, own = edges_of(picture[seen.slices].astype(np.float32) / 255), whole.within(seen)
    rows, columns = own.slices
    upright, level = edges.upright[rows].mean(0), edges.level[:, columns].mean(1)
    level[[0, -1]] = 0  # the edge of the frame tells of no stripe
    along = edges.level[[rows.start, rows.stop]].mean(0)
    above, below = (_last(part[: stripe + 1] > CLEAR) for part in (level[rows.start :: -1], level[rows.stop :]))
    before = _goes_on(upright[columns.start :: -1], along[: columns.start][::-1], stripe, emblem)
    behind = _goes_on(upright[columns.stop :], along[columns.stop :], stripe, emblem)
    lefts, rights = (np.pad(end, (above, below), "edge") for end in (panel.left - before, panel.right + behind))
    return Panel(panel.top - above, lefts, rights, panel.score)


def _goes_on(upright: np.ndarray, along: np.ndarray, stripe: int, emblem: int) -> int:
    """Columns from an end outwards, up to the last clear edge that is near, or that top and bottom lead to."""
    columns = np.arange(len(upright))
    is_joined = (columns <= min(stripe, len(along) - 1)) | (np.append(0, np.cumsum(along)) > CLEAR * columns)
    return _last((is_joined & (upright > CLEAR))[: emblem + 1])


def _last(flags: np.ndarray) -> int:
    return int(np.flatnonzero(flags).max(initial=0))

"""`panel_behind`: the outline of the bar on which a line of text stands, by the colours of one frame."""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.panels.sides import colour_behind, sides
from vidinpaint.detection.text.planes import core
from vidinpaint.marks.panels.bars import bar_between
from vidinpaint.marks.panels.edges import BORDER, CLEAR, Edges
from vidinpaint.marks.panels.panel import Panel

REACH, MARGIN = 1.0, 0.2  # heights of a line outside its box and inside it, between which the sides are
CLOSE = 2.5  # heights of a line, up to which the middle of another one may be on the same panel
TEXTURE = 0.4  # of `Edges`, where there is no side


def panel_behind(line: Box, others: list[Box], picture: np.ndarray, at_edge: bool = False) -> Panel | None:
    """In pixels of a picture uint8 (H, W, 3) RGB; None if the line has none.

    others   the lines that are shown with it: of a panel that holds several, each has the part up to the next one
    at_edge  whether the edge of the frame may be its top or its bottom. Default: False, too much of a scene is so
    """
    seen = line.expanded(picture.shape[1], round(REACH * line.height), *picture.shape[1::-1])
    band, text, colour = picture[seen.slices], core(line, MARGIN).within(seen), colour_behind(line, picture)
    rows, columns = text.slices
    along = _clearness(band[:, columns], colour, rows).mean(1)
    near = [core(other, MARGIN).within(seen) for other in others if is_near(other, line)]
    top = _side(along, rows.start, -1, [other.y + other.height for other in near])
    bottom = _side(along, rows.stop, 1, [other.y for other in near])
    if at_edge:
        top = 0 if top is None and seen.y == 0 else top
        bottom = seen.height if bottom is None and seen.y + seen.height == len(picture) else bottom
    if top is None or bottom is None or max(along[top], along[bottom]) <= CLEAR:
        return None
    edges = Edges(_clearness(band, colour, rows), _clearness(band.swapaxes(0, 1), colour, columns).T)
    edges.upright[:, [0, -1]] = BORDER
    for side, opposite in (top, bottom), (bottom, top):
        if along[side] <= CLEAR:
            edges.level[side] = edges.level[opposite]
    bar = bar_between(top, bottom, edges)
    if bar is None or not bar.left.min() <= text.x < bar.right.max():
        return None
    return bar._replace(top=seen.y + top)


def _clearness(picture: np.ndarray, colour: np.ndarray, text: slice) -> np.ndarray:
    """As `Edges.level`: of the upper side above the rows of the text, and of the lower one below them."""
    found = (1 - TEXTURE) * sides(picture, colour)
    found[text.start + 1 : text.stop] = -TEXTURE
    found[text.stop :] *= -1
    return TEXTURE + found


def is_near(other: Box, line: Box) -> bool:
    """Whether two lines are so close above one another that they may share a panel."""
    apart = abs(other.y + other.height / 2 - line.y - line.height / 2)
    return other.x < line.x + line.width and line.x < other.x + other.width and apart < CLOSE * line.height


def _side(along: np.ndarray, text: int, way: int, others: list[int]) -> int | None:
    """The nearest row with a clear side, or else that midway to the next line, if there is one.

    along         the clearness of a side in each row
    text, others  the rows at which the letters of the line end, and those of the other lines begin
    way           -1 upwards, 1 downwards
    """
    next_line = min((row for row in others if (row - text) * way > 0), key=lambda row: row * way, default=None)
    rows = range(len(along))[text::way][: None if next_line is None else abs(next_line - text)]
    peaks = (row for row in rows if CLEAR < along[row] == along[max(0, row - 2) : row + 3].max())
    return next(peaks, None if next_line is None else rows[len(rows) // 2])

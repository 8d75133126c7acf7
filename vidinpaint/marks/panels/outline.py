"""`find_panels`: the outlines of panels in a rough box, by the long edges that all frames have in common."""

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.panels.bars import find_bars
from vidinpaint.marks.panels.edges import edges_of
from vidinpaint.marks.panels.oval import find_oval
from vidinpaint.marks.panels.panel import Panel, total_score


def find_panels(mean: np.ndarray, box: Box) -> list[Panel]:
    """Bars, one below the other, or an oval, in a box of the mean of some frames, float32 (h, w, 3) RGB in [0, 1].

    Where the box touches the border of the picture, that is taken to be the border of the frame.
    """
    edges = edges_of(mean)
    return max(find_bars(mean, edges, box), find_oval(edges, box), key=total_score)

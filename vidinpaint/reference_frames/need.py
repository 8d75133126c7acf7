"""When a window needs the reference frames of its shot.

They show what only distant frames have seen, and let all windows invent the same. But they take time, and where things
move behind a mask, they bring what was there at another time: a window then does better by itself.
"""

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.flow.strain import mean_strain
from vidinpaint.masks.masks import Masks
from vidinpaint.reference_frames.frame_selection import MAX_CANDIDATES

MIN_UNFILLED, MIN_UNFILLED_THIN = 0.04, 0.15
"""Share of the inpainted pixels, and the same of letters and other thin masks, below which reference frames are not
worth their cost."""
HARDLY_FOUND = 0.9
"""Unfilled share of thin masks from which on a window that has its shot alone does better with reference frames."""
RESTLESS, OFTEN = 0.005, 1 / 3  # mean strain under the masks of a frame, and the share of frames that have more


def lacks_much(canvas: Canvas, is_thin: bool) -> bool:
    """Whether enough is unfilled after propagation; is_thin: whether all of that lies under thin masks."""
    return _unfilled_share(canvas) > (MIN_UNFILLED_THIN if is_thin else MIN_UNFILLED)


def has_seen_all(canvas: Canvas, is_thin: bool, window: Window, plan: Plan) -> bool:
    """Whether a window has read its whole shot, and no other one inpaints any of it, whose result has to agree."""
    if is_thin and _unfilled_share(canvas) >= HARDLY_FOUND:
        return False
    inpainting = [other.index for other in plan.windows if other.shot == window.shot and other.crops]
    return inpainting == [window.index] and plan.shots[window.shot] == (window.read_start, window.read_stop)


def nothing_lasts(canvas: Canvas, flow: FlowPair, masks: Masks, crop: Box, shot: tuple[int, int]) -> bool:
    """Whether things often bend or pass behind the masks of a crop, and these stay for all frames of the shot.

    flow  between the frames of the canvas
    """
    if np.mean(mean_strain(flow, canvas.inpainted) > RESTLESS) <= OFTEN:
        return False
    frames = np.linspace(shot[0], shot[1] - 1, MAX_CANDIDATES, dtype=int).tolist()
    return len({tuple(filter(crop.overlaps, boxes)) for boxes in set(map(masks.boxes, frames))}) == 1


def _unfilled_share(canvas: Canvas) -> float:
    return float(np.count_nonzero(canvas.unfilled) / np.count_nonzero(canvas.inpainted))

"""`outline_fit`: whether masks outline an object, and how much has to go with them so that nothing of it is left."""

from vidinpaint.masks.border import Frames
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.fringe import fringe_width, has_edge_on_most_sides, mixes_across_border
from vidinpaint.masks.margin import margin_width
from vidinpaint.masks.matched_outline import outline_miss
from vidinpaint.masks.soft_edge import SOFT_LINES, soft_edge_width

MORE = 2  # pixels beyond the measured fringe: masks are not equally tight everywhere
MORE_MOVING, MOST = 0.012, 8
"""The same around what moves, as a share of the frame's shorter side, and in blocks at most: its edge is blurred. That
of a car in 480 lines showed up to 5 pixels beyond the fringe."""
LINES = 480  # blocks of the shorter side of large frames, in which the edge of what moves is too soft for single pixels
LEAST_FRINGE = 2  # blocks
WIDE_MARGIN = 0.011  # of the shorter side: whoever has drawn a wider one has said what should go


def outline_fit(frames: Frames, masks: Frames, moving: bool) -> MaskFit:
    """The fit as far as single frames tell it: `follows`, `rim` and `generous`; none of them if there is no object.

    frames  float32 (H, W, 3) in [0, 1], and their masks bool (H, W), True = inpaint
    moving  whether the masks move
    """
    if not frames:
        return MaskFit()
    if not moving:
        fringe = fringe_width(frames, masks)
        is_outline = fringe and has_edge_on_most_sides(frames, masks)
        return MaskFit(follows=True, rim=fringe + MORE) if is_outline else MaskFit()
    fit, soft = _fit_of_moving(frames, masks), soft_edge_width(frames, masks)
    if soft and (fit.rim or (not fit.outlined and outline_miss(frames, masks, SOFT_LINES) is not None)):
        return MaskFit(follows=True, rim=max(fit.rim, soft))
    return fit


def _fit_of_moving(frames: Frames, masks: Frames) -> MaskFit:
    side = min(masks[0].shape)
    block = max(1, side // LINES)
    more = max(MORE, min(int(MORE_MOVING * side), MOST * block))
    if fringe := fringe_width(frames, masks, block):
        return MaskFit(follows=True, rim=fringe + more)
    margin = margin_width(frames, masks, block)
    if margin is None:
        if side >= LINES and (fringe := fringe_width(frames, masks, 2 * block)):  # of what is thin, or blurred
            return MaskFit(follows=True, rim=fringe + more)
        miss = outline_miss(frames, masks)
        if miss is None or not mixes_across_border(frames, masks, block):
            return MaskFit()
        margin = -miss
    if margin <= 0:
        return MaskFit(follows=True, rim=LEAST_FRINGE * block + more - margin)
    generous = margin > WIDE_MARGIN * side
    return MaskFit(follows=not generous, generous=generous)

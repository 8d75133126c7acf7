"""`margin_width`: how far inside its masks the outline of an object lies, if they hold one.

Masks are often made a little larger than their object. They leave no fringe then, but its shadow and the blur of its
motion. Its edge runs along the border of the mask, at one depth all around: there the frame changes more across the
border than along it, by 2.3 times or more under the masks of 18 of 21 objects, by at most 1.6 under 260 imposed masks.
"""

import numpy as np

from vidinpaint.masks.border import Frames, summed

MIN_ALL_AROUND = 1.8  # that ratio, where strong and faint edges count alike, relative to the ratio far outside
TOUCHING = 1.3  # the same in the first pixel beside the masks, from which on the edge reaches it
MIN_EDGE = 0.2  # strength of the edge, relative to that on the border; what compression leaves of that had up to .11
FEW = 30  # pixels; a ratio of fewer counts little, as in the depths of a thin mask
FAR = 6  # pixels from the mask


def margin_width(frames: Frames, masks: np.ndarray | Frames, block: int = 1) -> int | None:
    """Pixels between the border of the masks and their object, 0 if it touches that; None if they hold none.

    Negative for masks that are too small all around. An area that was painted over, whose edge is the border itself, is
    no object. The parameters are those of `fringe_width`.
    """
    measured = summed(lambda border: (border.gradients(inside=True), border.gradients()), frames, masks, block)
    if not measured:
        return None
    inside, outside = measured
    ratio, around = ((each[2] + FEW) / (each[3] + FEW) for each in measured)
    far = max(around[FAR:].mean(), 0.5)
    depth, reach = (1 + int(each[1:].argmax()) for each in (ratio, around[:FAR]))  # the first pixels span the border
    if ratio[depth] > MIN_ALL_AROUND * far and inside[0, depth] > MIN_EDGE * outside[0, 0]:
        return 0 if around[0] > TOUCHING * far else block * depth
    if around[reach] > MIN_ALL_AROUND * far and outside[0, reach] > outside[0, 0]:
        return -block * reach
    return None

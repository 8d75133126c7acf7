"""`line_rim`: how much has to go with masks of thin lines, so that no band is left where they were.

A line has much border for its area, so that a fringe which is left shows all the more, and it can be measured well: it
is brighter, darker or rougher all along the line.
"""

import numpy as np

from vidinpaint.masks.border import Frames, summed

MAX_FRINGE, FAR = 5, 6  # pixels: the widest fringe, and from where on steps are those of the scene
MIN_STEP = 5 / 255  # of brightness, beyond the steps of the scene
PIECES = 8  # of a line, which must agree: before a resting camera, edges of the scene do not average out over time
RINGS = (-1.5, 0), (1.5, 3), (6, 10)  # pixels from the border of the masks: inside, beside it, and farther out
SMOOTH = 0.8 / 255  # a Laplacian that nobody sees
MIN_EDGE, MIN_RINGING = 2.5, 1.45
"""Times as rough as the next ring. Of 312 compressed cases, both were reached by 241 with exact masks, by 14 with a
margin of 2 pixels, and by none with one of 3, or without lines under the masks."""
RINGING, RINGING_MOVING = 2, 3
"""Pixels beyond the fringe that compression has spoilt; it spoils more around what moves in another way than the scene.
One fewer gains decibels, but leaves a speckled band where text was."""


def line_rim(frames: Frames, masks: Frames, moving: bool) -> int:
    """Pixels around masks of thin lines that have to go with them; the arguments are those of `outline_fit`."""
    fringe = line_fringe(frames, masks)
    if fringe or _end_in_ringing(frames, masks):
        return fringe + (RINGING_MOVING if moving else RINGING)
    return 0


def line_fringe(frames: Frames, masks: Frames) -> int:
    """Pixels around the masks, 0 to `MAX_FRINGE`, that show the soft edge, outline or shadow of the lines."""
    measured = summed(lambda border: (border.steps_outwards(FAR + 2, PIECES),), frames, masks, 1)
    if not measured:
        return 0
    totals, counts = measured[0]
    count = np.maximum(counts.sum(1), 1)
    steps = totals.sum(1) / count
    standard_error = np.linalg.norm(totals - steps[:, None] * counts, axis=1) / count
    is_step = np.abs(steps) - standard_error > MIN_STEP + np.abs(steps[FAR:]).mean()
    return int(np.max(np.flatnonzero(is_step[:MAX_FRINGE]) + 1, initial=0))


def _end_in_ringing(frames: Frames, masks: Frames) -> bool:
    """Whether the lines reach the border of the masks, and the picture is rougher beside it than farther out.

    Whoever has left a margin has said what should go; but on wholly plain ground, strong ringing counts as the lines.
    """
    measured = summed(lambda border: (border.roughness(RINGS),), frames, masks, 1)
    if not measured or not measured[0][:, 3].all():
        return False
    inside, beside, farther = measured[0][:, :3] / measured[0][:, 3:] + SMOOTH
    return bool(inside[0] > MIN_EDGE * beside[0] and (beside > MIN_RINGING * farther).any())

"""`with_paragraphs`: lines whose boxes have grown together to one shape, as apps for short videos draw them.

A line amid others has neither a top nor a bottom by which its box is found. But that has the colour of the others.
"""

from dataclasses import replace

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.panels.find import SNUG, SOFT
from vidinpaint.detection.text.panels.outline import is_near
from vidinpaint.detection.text.panels.sides import colour_behind
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import dilate, parts_at, without_pinholes

SAME = 16  # of 255, by which the colour of a box varies after compression
ABOVE = 0.4  # heights of a line, up to which its box is higher at the top and at the bottom


def with_paragraphs(footage: Footage, captions: list[Caption], on_panels: list[Caption]) -> list[Caption]:
    """The captions; those next to another one that is on a panel, with what has that panel's colour around them."""
    during, result = by_time(on_panels, lambda caption: caption.line.frames()), []
    for caption in captions:
        middle = caption.line.middle
        near = [one for one in during(middle, middle + 1) if one.box != caption.box and is_near(one.box, caption.box)]
        if near and not caption.shade:
            picture = footage.rgb(middle, middle + 1)[0]
            colour = colour_behind(caption.box, picture)
            if any(np.abs(colour_behind(one.box, picture) - colour).max() < SAME for one in near):
                caption = replace(caption, line=_with_colour(caption, colour, picture))
        result.append(caption)
    return result


def _with_colour(caption: Caption, colour: np.ndarray, picture: np.ndarray) -> Detection:
    """Its line with what has a colour, float32 (3,), and is joined to it in a picture uint8 (H, W, 3)."""
    line, height, size = caption.line, caption.box.height, picture.shape[1::-1]
    around = caption.box.expanded(round(SNUG * height), round(ABOVE * height), *size)
    seen = around.union(line.box).expanded(SOFT, SOFT, *size)
    mask, same = line.drawn(seen), np.zeros((seen.height, seen.width), bool)
    same[around.within(seen).slices] = channel_max(np.abs(picture[around.slices] - colour)) < SAME
    whole = mask | dilate(parts_at(same & dilate(mask, SOFT), same), SOFT, "square")
    box, mask = trimmed(seen, without_pinholes(whole, height**2))
    return replace(line, box=box, mask=mask)

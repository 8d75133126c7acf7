"""`changing_pixels`: what has to be inpainted where a box that was drawn around a mark holds text that changes."""

import numpy as np

from vidinpaint.core.orientation import Turn
from vidinpaint.detection.text.changing import TextInMask, changing_digits, frames_to_read, rest_of_line, words_change
from vidinpaint.marks.estimated_mark import EstimatedMark

HELD = 0.7  # of a line of text that the box must hold: text of the scene runs across its border
TEXT_SHARE = 0.25  # of the mark that lies where the text is, at least: a subtitle under a large mark does not count


def changing_pixels(found: EstimatedMark, box: np.ndarray, upright: Turn) -> np.ndarray:
    """bool (h, w): none if the text stays; the digits of a clock; all of the box if words change.

    Other words may be anywhere in it, in frames that were not looked at.

    box      bool (h, w), True = inpaint
    upright  turns the frames of `found`, the box and the result as players show them
    """
    chosen = np.unique(np.abs(found.chosen - frames_to_read(len(found.opacity))[:, None]).argmin(1))
    pictures = [np.ascontiguousarray(upright(np.rint(255 * frame).astype(np.uint8))) for frame in found.frames[chosen]]
    text, support, changing = TextInMask(pictures, upright(box), HELD), upright(found.support), np.zeros_like(box)
    if not any(text.lines) or support[text.box.slices].sum() < TEXT_SHARE * support.sum():
        return changing
    if any(lines and not shown for lines, shown in zip(text.lines, found.opacity[found.chosen[chosen]])):
        return box  # text in a frame without the mark is another one, also in a script that is not read
    readings = text.readings()
    if words_change(readings):
        return box
    if columns := changing_digits(readings):
        upright(changing)[rest_of_line(support, text.box, min(columns)).slices] = True  # through a view
    return np.asarray(changing & box)

"""`with_whole_clock`: the mask of a time stamp or a counter, in which no digit is left.

Masks of text and of marks are made from what their frames have in common. That lacks the digits which change.
"""

from dataclasses import replace

from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.changing import TextInMask, changing_digits, frames_to_read, rest_of_line
from vidinpaint.detection.text.overlay import seconds

LASTING = 8.0  # seconds, longer than any subtitle; those are not read
BESIDE, ABOVE = 0.2, 0.04  # of the frame's width and height: how far a line may reach beyond what was found of it
HELD = 0.1  # of the box of a line, that its mask covers at least


def with_whole_clock(found: Detection, footage: Footage) -> Detection:
    """Text or a mark as it was found; or, if its digits change, as text whose mask holds the line from these on."""
    if found.kind not in ("text", "mark") or found.path or found.repeated or not lasts(found, footage):
        return found
    size = footage.width, footage.height
    seen = found.box.expanded(round(BESIDE * footage.width), round(ABOVE * footage.height), *size)
    frames = footage.spread(found.start, found.stop, len(frames_to_read(found.stop - found.start)))
    pictures = [footage.rgb(frame, frame + 1)[0][seen.slices].copy() for frame in frames]
    mask = found.drawn(seen)
    text = TextInMask(pictures, mask, HELD)
    columns = changing_digits(text.readings())
    if not columns:
        return found
    mask[rest_of_line(mask, text.box, min(columns)).slices] = True
    box, mask = trimmed(seen, mask)
    return replace(found, kind="text", box=box, mask=mask)


def lasts(found: Detection, footage: Footage) -> bool:
    """Whether something is there for the whole clip, or for longer than any subtitle."""
    return found.stop - found.start == len(footage) or seconds(footage, found.start, found.stop) >= LASTING

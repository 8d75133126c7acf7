"""`in_every_frame`: captions with all that their one mask leaves uncovered."""

from dataclasses import replace

from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.entrances import entrances_and_exits
from vidinpaint.detection.text.animated.highlights import Highlights
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.animated.uncovered import uncovered_letters
from vidinpaint.detection.text.glow import with_glow


def in_every_frame(
    footage: Footage, captions: list[Caption], others: list[Detection], search: SingleFrames
) -> list[Detection]:
    """Their lines, and detections with `shapes` for those that are animated; others: what else is masked."""
    highlights = Highlights()
    captions, highlighted = _in_colour(footage, captions, highlights)
    lines = [caption.line for caption in captions]
    ends = entrances_and_exits(footage, lines)
    letters = uncovered_letters(footage, captions, [*others, *ends], search)
    return [*lines, *ends, *letters, *highlights.in_all_frames(footage, highlighted)]


def _in_colour(
    footage: Footage, captions: list[Caption], highlights: Highlights
) -> tuple[list[Caption], list[Caption]]:
    """All captions with their glow, and those with a highlighted word; as the middle frame of each shows them."""
    plain, highlighted = [], []
    for caption in sorted(captions, key=lambda caption: caption.line.middle):
        (picture,) = footage.rgb(caption.line.middle, caption.line.middle + 1)
        if highlights.behind(caption, picture):
            highlighted.append(caption)
        else:
            plain.append(replace(caption, line=with_glow(caption.line, picture)))
    return [*plain, *highlighted], highlighted

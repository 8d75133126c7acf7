"""`in_every_frame`: captions with all that their one mask leaves uncovered."""

from dataclasses import replace

from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.entrances import entrances_and_exits
from vidinpaint.detection.text.animated.highlights import boxes_behind, highlights
from vidinpaint.detection.text.animated.uncovered import uncovered_letters
from vidinpaint.detection.text.glow import with_glow
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.probability_map import FindLines


def in_every_frame(
    footage: Footage, captions: list[Caption], others: list[Detection], find: FindLines, network: GlyphNetwork
) -> list[Detection]:
    """Their lines, and detections with `shapes` for those that do more than come and go; others: what else is masked."""
    captions, highlighted = _in_colour(footage, captions)
    lines = [caption.line for caption in captions]
    ends = entrances_and_exits(footage, lines)
    letters = uncovered_letters(footage, captions, [*others, *ends], find, network)
    return [*lines, *ends, *letters, *highlights(footage, highlighted)]


def _in_colour(footage: Footage, captions: list[Caption]) -> tuple[list[Caption], list[Caption]]:
    """All captions with their glow, and those with a highlighted word; as the middle frame of each shows them."""
    others, highlighted = [], []
    for caption in sorted(captions, key=lambda caption: caption.line.middle):
        (picture,) = footage.rgb(caption.line.middle, caption.line.middle + 1)
        if any(boxes_behind(caption, picture)):
            highlighted.append(caption)
        else:
            others.append(replace(caption, line=with_glow(caption.line, picture)))
    return [*others, *highlighted], highlighted

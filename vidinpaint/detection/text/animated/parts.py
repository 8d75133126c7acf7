"""`animated_parts`: all that the one mask of each caption leaves uncovered."""

from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.entrances import entrances_and_exits
from vidinpaint.detection.text.animated.highlights import highlights
from vidinpaint.detection.text.animated.uncovered import uncovered_letters
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.probability_map import FindLines


def animated_parts(
    footage: Footage, captions: list[Caption], others: list[Detection], find: FindLines, network: GlyphNetwork
) -> list[Detection]:
    """Detections with `shapes`; none for subtitles that only come and go. others: what else is masked."""
    ends = entrances_and_exits(footage, [caption.line for caption in captions])
    letters = uncovered_letters(footage, captions, [*others, *ends], find, network)
    return [*ends, *letters, *highlights(footage, captions)]

"""`Caption`: a line, with what is known of its style."""

from dataclasses import dataclass

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.text.animated.edges import LetterEdges


@dataclass(frozen=True, eq=False)
class Caption:
    """A line of text that is laid over the footage.

    line   its mask, and its time
    box    as the detector draws it
    edges  those of its letters
    shade  of a subtitle: the shaded box behind it, which its mask holds. Default: None, none is known
    """

    line: Detection
    box: Box
    edges: LetterEdges
    shade: Box | None = None

"""`SingleFrames`: lines and their masks from one frame alone. These masks are rougher than those from many frames."""

from collections.abc import Callable
from dataclasses import dataclass

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.text.captions import closely
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.glyphs import glyphs_of
from vidinpaint.detection.text.linking import rows
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.detection.text.samples import Track


@dataclass(frozen=True)
class SingleFrames:
    """counts(line): whether it is where the user wants text to be masked. Pictures are luma, uint8 (H, W)."""

    find: FindLines
    counts: Callable[[Found], bool]
    network: GlyphNetwork

    def lines(self, grey: np.ndarray, seen: Box, word: Box) -> list[Found]:
        """The lines in a part of a picture; if there is none, a short word around the same middle as another one."""
        picture = np.repeat(grey[*seen.slices, None], 3, 2)
        found = rows(self.find(picture) or closely(self.find, picture, word.within(seen)))
        return list(filter(self.counts, (line.moved(seen.x, seen.y) for line in found)))

    def masked(self, line: Found, frame: int, grey: np.ndarray) -> Detection | None:
        """A line in the frame of this number; None if it has no strokes."""
        track = Track(line.box, frame, frame, line.score, frame - 1, frame + 1, (frame,))
        look = Look(track, Box(0, 0, *grey.shape[::-1]), np.array([frame]), grey[None]).near(None)
        glyphs = glyphs_of(look, np.ones(1, np.float32), frame, frame + 1, [], self.network)
        if glyphs is None:
            return None
        return Detection("text", frame, frame + 1, *trimmed(look.box, glyphs.mask), line.score)

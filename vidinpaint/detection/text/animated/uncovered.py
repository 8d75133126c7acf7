"""`uncovered_letters`: masks for the frames in which a caption's letters are not where its own mask is.

Edges like those of its letters tell such frames; only in these the networks are asked again.
"""

from collections.abc import Callable, Iterator

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import crowding
from vidinpaint.detection.text.animated.runs import Run, in_runs, joined
from vidinpaint.detection.text.captions import TURN, closely
from vidinpaint.detection.text.gathering import chunks
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.glyphs import glyphs_of
from vidinpaint.detection.text.linking import rows
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.detection.text.samples import Track
from vidinpaint.numerics.morphology import dilate

LONGEST = 0.8  # seconds before and after a line that are looked at; text that is there for as long is of the scene
WATCHED = 8.0, 1.5  # heights of a line beside its box, and above and below it, that are looked at
OWN = 1.5, 0.3  # the same, in which its own letters may count as crowded edges; beyond, these tell of the scene
CROWDED, CALM = 3.0, 0.8
"""Of `crowding`, from which there may be text: before a busy scene, and before a calm one. Measured in 12 clips: words
have about 20; the scene beside plain subtitles mostly stays below 2, and drawn animation reaches 6."""
CLEARLY = 3.0  # times the crowding of the scene, between these two
SHAKE = 2  # pixels by which the edges of a resting scene may move
SMALLER, LARGER = 0.4, 1.6  # times the height of a line, between which text may be of the same caption

During = Callable[[int, int], list[Detection]]


def uncovered_letters(
    footage: Footage, captions: list[Caption], others: list[Detection], find: FindLines, network: GlyphNetwork
) -> list[Detection]:
    """Text in the style of a caption, while that is shown and just before and after; others: what else is masked."""
    masked = by_time([*(caption.line for caption in captions), *others], Detection.frames)
    runs = in_runs(_frame_by_frame(footage, captions, masked, find, network))
    return [joined(run) for run in runs if _belongs(run, masked, footage)]


def _frame_by_frame(
    footage: Footage, captions: list[Caption], masked: During, find: FindLines, network: GlyphNetwork
) -> Iterator[Detection]:
    reach = footage.frames_in(LONGEST)
    watched = by_time(captions, lambda caption: (caption.line.start - reach, caption.line.stop + reach))
    watches: dict[Caption, _Watch] = {}
    for frame, grey in chunks(footage, footage.grey, lambda start, stop: bool(watched(start, stop))):
        covered = draw(masked(frame, frame + 1), frame, frame + 1, *grey.shape)[0]
        before, watches = watches, {}
        # New watches come last: what the others find in this frame is not taken for the scene.
        for caption in sorted(watched(frame, frame + 1), key=lambda caption: caption not in before):
            watches[caption] = before.get(caption) or _Watch(caption, grey, covered)
            for found in watches[caption].uncovered(grey, covered, find):
                if part := _in_one_frame(found, frame, grey, network):
                    covered[part.box.slices] |= part.mask
                    yield part


class _Watch:
    """The surroundings of a caption. What they show in the first frame that is looked at belongs to the scene."""

    def __init__(self, caption: Caption, grey: np.ndarray, covered: np.ndarray) -> None:
        def around(heights: tuple[float, float]) -> Box:
            beside, above = (round(one * caption.box.height) for one in heights)
            return caption.box.expanded(beside, above, *grey.shape[::-1])

        self._caption, self._seen = caption, around(WATCHED)
        self._scene = dilate(self._edges(grey, covered), SHAKE)
        self._beyond = np.ones_like(self._scene)
        self._beyond[around(OWN).within(self._seen).slices] = False

    def uncovered(self, grey: np.ndarray, covered: np.ndarray, find: FindLines) -> list[Found]:
        """Text of its style in luma uint8 (H, W) that is not all covered, bool (H, W)."""
        seen, height = self._seen, self._caption.box.height
        values = crowding(self._edges(grey, covered) & ~self._scene, height)
        crowded = values > np.clip(CLEARLY * values.max(where=self._beyond, initial=0), CALM, CROWDED)
        if not crowded.any():
            return []
        picture = np.repeat(grey[*seen.slices, None], 3, 2)
        lines = rows(find(picture) or closely(find, picture, self._caption.box.within(seen)))
        alike = [line for line in lines if SMALLER < line.box.height / height < LARGER]
        return [line.moved(seen.x, seen.y) for line in alike if crowded[line.box.slices].any()]

    def _edges(self, grey: np.ndarray, covered: np.ndarray) -> np.ndarray:
        return self._caption.edges.found(grey[self._seen.slices], covered[self._seen.slices])


def _in_one_frame(found: Found, frame: int, grey: np.ndarray, network: GlyphNetwork) -> Detection | None:
    track = Track(found.box, frame, frame, found.score, frame - 1, frame + 1, (frame,))
    look = Look(track, Box(0, 0, *grey.shape[::-1]), np.array([frame]), grey[None]).near(None)
    glyphs = glyphs_of(look, np.ones(1, np.float32), frame, frame + 1, [], network)
    return None if glyphs is None else Detection("text", frame, frame + 1, *trimmed(look.box, glyphs.mask), found.score)


def _belongs(run: Run, masked: During, footage: Footage) -> bool:
    """Whether a run meets text that is masked, and is not for long without any."""

    def meets(part: Detection, frames: int) -> bool:
        near = part.box.expanded(0, part.box.height // 2, footage.width, footage.height)
        return any(line.box.overlaps(near) for line in masked(part.start - frames, part.stop + frames))

    alone = sum(not meets(part, 0) for part in run)
    return any(meets(part, TURN) for part in run) and alone < footage.frames_in(LONGEST)

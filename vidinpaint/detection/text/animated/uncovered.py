"""`uncovered_letters`: masks for the frames in which a caption's letters are not where its own mask is.

Edges like those of its letters tell such frames; only in these the networks are asked again.
"""

from collections.abc import Callable, Iterator

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.edges import crowding, stands_alone
from vidinpaint.detection.text.animated.runs import Run, in_runs, joined
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.captions import TURN, around, same_middle
from vidinpaint.detection.text.gathering import wanted_frames
from vidinpaint.detection.text.planes import core
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.numerics.morphology import dilate

LONGEST = 0.8
"""Seconds before and after a line that are looked at. Text that is there for as long is of the scene, unless it is
around the same middle. A line that is shown for less is one of several words that take turns."""
GOES_ON = 4.0  # seconds after a line, up to which text is followed that goes on without a break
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
    footage: Footage, captions: list[Caption], others: list[Detection], search: SingleFrames
) -> list[Detection]:
    """Text in the style of a caption, while that is shown and just before and after; others: what else is masked."""
    masked = by_time([*(caption.line for caption in captions), *others], Detection.frames)
    runs = in_runs(_frame_by_frame(footage, captions, masked, search))
    return [joined(run) for run in runs if _belongs(run, masked, footage)]


def _frame_by_frame(
    footage: Footage, captions: list[Caption], masked: During, search: SingleFrames
) -> Iterator[Detection]:
    reach, goes_on = footage.frames_in(LONGEST), footage.frames_in(GOES_ON)
    near = by_time(captions, lambda caption: (caption.line.start - reach, caption.line.stop + reach))
    watches: dict[Caption, _Watch] = {}
    busy: list[Caption] = []
    cuts = {start for start, _ in footage.shots}

    def is_wanted(start: int, stop: int) -> bool:
        return bool(busy or near(start, stop))

    for frame, grey in wanted_frames(footage, footage.grey, is_wanted):
        covered = draw(masked(frame, frame + 1), frame, frame + 1, *grey.shape)[0]
        # New watches come last: what the others find in this frame is not taken for the scene.
        watched = sorted(dict.fromkeys([*busy, *near(frame, frame + 1)]), key=lambda caption: caption not in watches)
        watches = {caption: watches[caption] for caption in watched if caption in watches}
        for caption in watched:
            if caption not in watches:
                watches[caption] = _Watch(caption, grey, covered, caption.line.stop - caption.line.start < reach)
            elif frame in cuts:
                watches[caption].begin_shot(grey, covered)
            for found in watches[caption].uncovered(grey, covered, search):
                if part := search.masked(found, frame, grey):
                    covered[part.box.slices] |= part.mask
                    yield part
        going_on = [one for one in watched if frame < one.line.stop + goes_on and covered[one.box.slices].any()]
        busy = going_on[-1:]  # the latest one is watched on, as long as there is text in its place


class _Watch:
    """The surroundings of a caption. What they show in the first frame that is looked at belongs to the scene."""

    def __init__(self, caption: Caption, grey: np.ndarray, covered: np.ndarray, is_word: bool) -> None:
        """is_word: whether the next word may be a single letter, which the detector does not find."""
        self._is_word = is_word
        self._caption, self._seen = caption, around(caption.box, WATCHED, *grey.shape[::-1])
        self._scene = dilate(self._edges(grey, covered), SHAKE)
        self._beyond = np.ones_like(self._scene)
        self._beyond[around(caption.box, OWN, *grey.shape[::-1]).within(self._seen).slices] = False

    def begin_shot(self, grey: np.ndarray, covered: np.ndarray) -> None:
        """After a cut the surroundings are another scene; in the caption's own place, words may go on."""
        np.copyto(self._scene, dilate(self._edges(grey, covered), SHAKE), where=self._beyond)

    def uncovered(self, grey: np.ndarray, covered: np.ndarray, search: SingleFrames) -> list[Found]:
        """Text of its style in luma uint8 (H, W) that is not all covered, bool (H, W)."""
        seen, height = self._seen, self._caption.box.height
        edges, letter = self._edges(grey, covered) & ~self._scene, _middle_square(self._caption.box)
        if self._is_word and not covered[letter.slices].any() and stands_alone(edges, letter.within(seen)):
            return [Found(letter, self._caption.line.confidence)]
        if np.count_nonzero(edges) <= CALM * height:  # too few to be crowded anywhere, as in most frames
            return []
        values = crowding(edges, height)
        crowded = values > np.clip(CLEARLY * values.max(where=self._beyond, initial=0), CALM, CROWDED)
        if not crowded.any():
            return []
        lines = search.lines(grey, seen, self._caption.box)
        alike = [line for line in lines if SMALLER < line.box.height / height < LARGER]
        bare = [line for line in alike if not covered[core(line.box).slices].all()]  # or it is the caption, in its box
        return [line for line in bare if crowded[line.box.within(seen).slices].any()]

    def _edges(self, grey: np.ndarray, covered: np.ndarray) -> np.ndarray:
        return self._caption.edges.found(grey[self._seen.slices], covered[self._seen.slices])


def _middle_square(line: Box) -> Box:
    width = min(line.width, line.height)
    return Box(line.x + (line.width - width) // 2, line.y, width, line.height)


def _belongs(run: Run, masked: During, footage: Footage) -> bool:
    """Whether a run meets text that is masked, and is not for long elsewhere."""

    def met(part: Detection, frames: int) -> list[Box]:
        near = part.box.expanded(0, part.box.height // 2, footage.width, footage.height)
        return [line.box for line in masked(part.start - frames, part.stop + frames) if line.box.overlaps(near)]

    lines = {box for part in run for box in met(part, TURN)}
    elsewhere = sum(not (met(part, 0) or any(same_middle(part.box, box) for box in lines)) for part in run)
    return bool(lines) and elsewhere < footage.frames_in(LONGEST)

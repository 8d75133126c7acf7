"""Captions of short clips, which change with every word: each word is around the same middle.

Some words are so short that no sampled frame shows them, and in a whole frame the detector misses those of one or two
letters. So they are looked for midway between two sampled frames, and closely where the other words are.
"""

from collections import defaultdict
from collections.abc import Iterator

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.detection.text.samples import Track

BRIEF = 2  # sampled frames; words that are shown one at a time are seen in no more
CLOSE = 3.5, 1.0  # heights of a word beside its box, and above and below it, that are looked at closely
TURN = 2  # frames between the end of a word and the beginning of the next one, at most


def hiding_words(tracks: list[Track]) -> set[int]:
    """Frames in which there may be a word that no sampled frame shows: midway between two that show their own words."""
    brief = [track for track in tracks if len(track.found) <= BRIEF]
    following = defaultdict(list)
    for track in brief:
        following[track.after].append(track)
    return {
        (track.last + other.first) // 2
        for track in brief
        for other in following[track.last]
        if other.first > track.last + 2 and same_middle(track.box, other.box)
    }


def overlooked(tracks: list[Track]) -> Iterator[tuple[int, Box]]:
    """Sampled frames before and after a word of a caption that show no other one, and where it would be.

    -1 and the number of frames may be among them, for the first word and for the last one.
    """
    brief = [track for track in tracks if len(track.found) <= BRIEF]
    at = defaultdict(list)
    for track in brief:
        for frame in {track.after, track.before, *track.found}:
            at[frame].append(track)
    for track in brief:
        near = [other for frame in (track.after, track.before) for other in at[frame]]
        words = [other for other in near if other is not track and same_middle(track.box, other.box)]
        shown = {frame for other in words for frame in other.found}
        for frame in {track.after, track.before} - shown if words else ():
            yield frame, track.box


def closely(find: FindLines, picture: np.ndarray, word: Box) -> list[Found]:
    """The words around the same middle as another one, in a picture uint8 (H, W, 3) RGB."""
    near = around(word, CLOSE, *picture.shape[1::-1])
    found = [line.moved(near.x, near.y) for line in find(np.ascontiguousarray(picture[near.slices]))]
    return [line for line in found if same_middle(line.box, word)]


def around(line: Box, heights: tuple[float, float], width: int, height: int) -> Box:
    """A box with so many of its heights beside it, and above and below it, within a frame of this size."""
    return line.expanded(round(heights[0] * line.height), round(heights[1] * line.height), width, height)


def takes_turns(line: Detection, other: Detection) -> bool:
    """Whether one of two lines follows the other one at once, around the same middle."""
    apart = min(abs(line.start - other.stop), abs(other.start - line.stop))
    return apart <= TURN and same_middle(line.box, other.box)


def same_middle(first: Box, second: Box) -> bool:
    across = first.x + first.width / 2 - second.x - second.width / 2
    down = first.y + first.height / 2 - second.y - second.height / 2
    return max(abs(across), abs(down)) < min(first.height, second.height) / 2

"""`without_marks`: lines of text that are a mark which was found before are left to that mark.

A half-transparent word looks different before every background. Searched for as text, it seems to come and go, or to be
animated, and gets masks that change and take in parts of the picture: under these it could not be un-blended.
"""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.clocks import lasts
from vidinpaint.detection.text.samples import Track

GAP = 0.6  # heights of a line: if so much of its length is not masked, the mark lacks a letter
APART = 2.0  # the same for a repeated mark, several copies of which may be taken for one line
USUAL, FEWEST = 9, 3  # frames of which the median is the usual look of a mark; and of those that lack a line
ADDED, NOISE = 1.6, 2.0  # times as many new edges in a line as around it, and grey levels per pixel, of another text


def without_marks(tracks: list[Track], footage: Footage) -> list[Track]:
    """The tracks that are none of the lasting marks in `footage.known`."""
    for mark in _with_copies_joined(footage):
        if mark.kind == "mark" and lasts(mark, footage):
            own = _showing_only(mark, [track for track in tracks if _is_covered(track, mark)], footage)
            tracks = [track for track in tracks if track not in own]
    return tracks


def _with_copies_joined(footage: Footage) -> list[Detection]:
    """What is known, with the copies of a repeated mark as one."""
    copies, joined = [one for one in footage.known if one.repeated], []
    for one in {one.frames(): one for one in copies}.values():
        masks = draw(copies, one.middle, one.middle + 1, footage.height, footage.width)
        box, mask = trimmed(Box(0, 0, footage.width, footage.height), masks[0])
        joined.append(replace(one, box=box, mask=mask))
    return [one for one in footage.known if not one.repeated] + joined


def _is_covered(track: Track, mark: Detection) -> bool:
    """Whether the mask of a mark holds the line in most frames in which that was found."""
    if track.first < mark.start or mark.stop <= track.last or not track.box.overlaps(mark.box):
        return False
    boxes = list(track.boxes.values()) or [track.box]
    return 2 * sum(_holds(mark, box) for box in boxes) > len(boxes)


def _holds(mark: Detection, line: Box) -> bool:
    mask = mark.drawn(line)
    gaps = (np.diff(np.flatnonzero(np.r_[True, mask.any(axis), True])).max() - 1 for axis in (0, 1))
    return all(gap < most * line.height for gap, most in zip(gaps, (APART if mark.repeated else GAP, GAP / 2)))


def _showing_only(mark: Detection, tracks: list[Track], footage: Footage) -> set[Track]:
    """Those that add no edges to what is there at other times, as a caption in front of the mark would."""
    if not tracks:
        return set()
    wide = mark.box.expanded(mark.box.height, mark.box.height, footage.width, footage.height)

    def picture(frame: int) -> np.ndarray:
        return footage.grey(frame, frame + 1)[0][wide.slices].astype(np.float32)

    pictures = {frame: picture(frame) for frame in footage.spread(mark.start, mark.stop, USUAL)}
    own = set()
    for track in sorted(tracks, key=lambda one: one.in_the_middle()[0]):
        frame, box = track.in_the_middle()
        seen = box.intersection(wide)
        without = [one for number, one in pictures.items() if not track.first <= number <= track.last]
        usual = np.median(without if len(without) >= FEWEST else list(pictures.values()), axis=0)
        if seen and not _adds_edges(picture(frame) - usual, seen.within(wide)):
            own.add(track)
    return own


def _adds_edges(change: np.ndarray, line: Box) -> bool:
    """Whether a difference of pictures, float32 (h, w), has far more edges in a line than above and below it."""
    edges = cv2.morphologyEx(change, cv2.MORPH_GRADIENT, np.ones((2, 2), np.uint8))
    beside = np.zeros(change.shape, bool)
    beside[line.expanded(0, line.height // 2, *change.shape[::-1]).slices] = True
    beside[line.slices] = False
    return bool(edges[line.slices].mean() > ADDED * edges[beside].sum() / max(beside.sum(), 1) + NOISE)

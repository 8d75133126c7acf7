"""`own_panels`: the panels that belong to their lines, also while they come before these and go after them.

One that stays long without its line, such as the bar of a news channel or a wall, is left: its text alone goes.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, takewhile
from typing import NamedTuple

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.runs import joined
from vidinpaint.detection.text.captions import same_middle
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.panels.outline import panel_behind
from vidinpaint.detection.text.panels.presence import Presence
from vidinpaint.detection.text.panels.sides import colour_behind, is_black
from vidinpaint.detection.text.panels.trimmings import with_trimmings
from vidinpaint.marks.panels.panel import Panel
from vidinpaint.numerics.morphology import dilate

LONGEST = 1.5  # seconds that a panel comes before its line, or goes after it
SNUG = 1.0  # heights of a line, up to which a panel that is made for it is longer at either end
RESTS = 0.7  # of its length, in which a panel is seen in another frame of its line
SOFT = 3  # pixels around a panel that it tints
COLOURED = 30  # of 255, by which red, green and blue differ in a panel that tints them much
USUAL = 0.5  # share of the subtitles on boxes that have what their style has
AHEAD = 1.0  # heights of a panel by which it may reach beyond the columns in which it is seen while it moves

Columns = dict[int, list[int]]
"""For some frames: start and stop of a panel, as `Presence.columns` returns them."""


@dataclass(frozen=True, eq=False)
class OnPanel:
    """A caption on what seems to be a panel in the middle of its time.

    covered  its line with the panel in the mask
    """

    caption: Caption
    panel: Panel
    covered: Detection
    presence: Presence


class PanelMasks(NamedTuple):
    """A line with its panel, and the panel before and after the time of the line."""

    at_rest: Detection
    on_its_way: list[Detection]


def on_panel(caption: Caption, others: list[Box], picture: np.ndarray) -> OnPanel | None:
    """picture: uint8 (H, W, 3) RGB, the middle of its time; others: the lines that are shown with it there."""
    panel = panel_behind(caption.box, others, picture)
    if panel is None:
        return None
    colour, whole = colour_behind(caption.box, picture), with_trimmings(panel, picture).mask(*picture.shape[:2])
    if is_black(colour) and whole.all(1).any():  # black from side to side: probably a letterbox bar, which stays
        return None
    is_coloured = bool(np.ptp(colour) > COLOURED)
    is_plain = not is_coloured and np.array_equal(whole, panel.mask(*picture.shape[:2]))
    covered = caption.line if caption.shade and is_plain else _covered(caption.line, whole, is_coloured)
    return OnPanel(caption, panel, covered, Presence(panel, colour, picture))


def own_panels(footage: Footage, found: list[OnPanel], captions: list[Caption]) -> dict[Caption, PanelMasks]:
    """Of the captions whose panel is their own. captions: all, also those without one.

    The boxes of subtitles are alike: if few of them seem to have trimmings or to move, these are things of the scene.
    """
    panels = dict(_followed(footage, found, captions))
    boxed = [caption for caption in captions if caption.shade]
    larger = [one for one in boxed if one in panels and panels[one].at_rest.mask.sum() > one.line.mask.sum()]
    moving = [one for one in boxed if one in panels and any(map(_lasts, panels[one].on_its_way))]
    for one in panels.keys() & boxed:
        at_rest = panels[one].at_rest if len(larger) >= USUAL * len(boxed) else one.line
        panels[one] = PanelMasks(at_rest, panels[one].on_its_way if len(moving) >= USUAL * len(boxed) else [])
    return panels


def _lasts(end: Detection) -> bool:
    """Whether a panel was seen on its way; one frame is added even if it was not."""
    return end.stop - end.start > 1


def _followed(footage: Footage, found: list[OnPanel], captions: list[Caption]) -> Iterator[tuple[Caption, PanelMasks]]:
    """As `own_panels`, each judged by itself."""
    reach, during = footage.frames_in(LONGEST), by_time(captions, lambda caption: caption.line.frames())
    ways = [_ways(one.caption, reach, len(footage), during) for one in found]
    wanted = [sorted({*chain(*own), *_inside(one.covered), *map(_last_before, own)}) for one, own in zip(found, ways)]
    seen = gather(footage, wanted, lambda number, _, picture: found[number].presence.columns(picture), rgb=True)
    for number, spans in seen:
        one, columns = found[number], dict(zip(wanted[number], spans.tolist()))
        runs = {way: _shown(way, columns) for way in ways[number]}
        goes = any(_ends_in_shot(run, way, footage) for way, run in runs.items())
        rests = any(_rests(one.panel, *columns[frame]) for frame in _inside(one.covered))
        if rests and (goes or _is_snug(one.panel, one.caption.box)):
            gradual = [way for way, run in runs.items() if run or not _rests(one.panel, *columns[_last_before(way)])]
            ends = [way[: len(runs[way]) + 1] for way in gradual if way and len(runs[way]) < reach]
            yield one.caption, PanelMasks(one.covered, [_moving(one.covered, end, columns, footage) for end in ends])


def _covered(line: Detection, panel: np.ndarray, is_coloured: bool) -> Detection:
    """A line with its panel, bool (H, W). Parts of its mask far from the panel were found wrongly, and are dropped."""
    size = panel.shape[::-1]
    box, mask = trimmed(Box(0, 0, *size), panel)
    seen = box.expanded(box.height, box.height, *size)
    mask, panel = line.drawn(seen), panel[seen.slices]
    is_masked = not is_coloured and dilate(mask, 1, "square")[panel].all()  # as a shaded box, which is more exact
    box, mask = trimmed(seen, mask if is_masked else mask | dilate(panel, SOFT, "square"))
    return replace(line, box=box, mask=mask)


def _ways(caption: Caption, reach: int, frames: int, during: Callable[[int, int], list[Caption]]) -> list[range]:
    """The frames before a caption and those after it, the nearest first, until another one is in its place."""

    def is_free(frame: int) -> bool:
        return not any(same_middle(other.box, caption.box) for other in during(frame, frame + 1))

    ways = range(caption.line.start - 1, -1, -1), range(caption.line.stop, frames)
    return [way[: len(list(takewhile(is_free, way[:reach])))] for way in ways]


def _last_before(way: range) -> int:
    """The first frame of a line for the frames before it, its last one for those after it."""
    return way.start - way.step


def _inside(line: Detection) -> tuple[int, int]:
    return (line.start + line.middle) // 2, (line.middle + line.stop) // 2


def _shown(way: range, columns: Columns) -> range:
    """The first frames of a way, which show the panel; it may be missed in single ones."""
    missed = [not columns[frame][1] for frame in way]
    return way[: next((count for count in range(len(way)) if all(missed[count : count + 2])), len(way))]


def _ends_in_shot(run: range, way: range, footage: Footage) -> bool:
    """Whether a panel is gone after a run of frames, and not because of a cut."""
    if len(run) == len(way):
        return False
    first, last = sorted((way[len(run)] - way.step, way[len(run)]))
    return not footage.has_cut(first, last + 1)


def _rests(panel: Panel, start: int, stop: int) -> bool:
    left, right = panel.left.max(), panel.right.min()
    return bool(min(stop, right) - max(start, left) > RESTS * (right - left))


def _is_snug(panel: Panel, line: Box) -> bool:
    return bool(max(line.x - panel.left.max(), panel.right.min() - line.x - line.width) < SNUG * line.height)


def _moving(line: Detection, frames: range, columns: Columns, footage: Footage) -> Detection:
    """A panel from its place to where it is seen; in a frame that does not show it clearly, as in the one before."""
    parts, box = [], line.box
    for frame in frames:
        start, stop = columns[frame]
        if stop:
            seen = replace(line.box, x=start, width=stop - start)
            box = line.box.union(seen.expanded(round(AHEAD * seen.height), 0, footage.width, footage.height))
        parts.append(replace(line, start=frame, stop=frame + 1, box=box, mask=np.ones((box.height, box.width), bool)))
    return joined(parts[:: frames.step])

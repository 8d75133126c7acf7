"""EstimateMarks and MaskMarks: which parts of the masks are marks, how they blend, and which pixels they change."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import ClassVar

import numpy as np

from vidinpaint.core.graph import Phase
from vidinpaint.core.progress import Progress
from vidinpaint.core.settings import Settings, setting
from vidinpaint.detection.detection import Detections
from vidinpaint.detection.text.changing_mark import changing_pixels
from vidinpaint.marks.estimated_mark import EstimatedMark, estimate_mark
from vidinpaint.marks.estimation import nothing
from vidinpaint.marks.known_mark import place_mark
from vidinpaint.marks.phases import phases, without_dips
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.remaining_outline import missed_parts
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_file import read_template
from vidinpaint.marks.template_fit import is_opaque, is_whole, needs_synthesis, pixels_to_inpaint, template_fits
from vidinpaint.marks.tiles.shared_template import shared_templates
from vidinpaint.marks.unblending import OPAQUE
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.regions import Region, replaced, still_regions
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.planning.timeline import Timeline
from vidinpaint.stages.region_frames import RegionFrames
from vidinpaint.video.info import VideoInfo
from vidinpaint.video.readers import Reader

BOX_FILL = 0.9  # of the rectangle around a mask: one that fills more is a box, also with rounded corners

WHOLE_BOX = "no steady mark explains what a box holds, as where text changes: all of it was inpainted (try --mask text)"

MISSED = 0.4
"""Share of `missed_parts` in a mask that was found, at most: eight right estimates had up to .15, that of the digit on
a coloured disc .77."""


@dataclass(frozen=True)
class EstimateMarks(Settings):
    """Estimates the opacity and the colour of the marks under masks that stay at their place."""

    template: str = setting("", "An RGBA image of the mark, as `vidinpaint mark estimate` writes it; empty: none.")
    shortest: int = setting(
        12, "Masks that stay at their place for fewer frames are not taken to be marks.", low=2, unit="frames"
    )
    name: ClassVar[str] = "marks"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self, reader: Reader, given_masks: Masks, detections: Detections, timeline: Timeline, progress: Progress
    ) -> Marks:
        info, known = reader.info, None
        if self.template:
            known = read_template(Path(self.template)).template.turned(info.turn.inverse())
        shortest = min(self.shortest, len(given_masks))
        kinds = {region: _found_as(region, info, detections) for region in still_regions(given_masks, shortest)}
        kinds = {region: own for region, own in kinds.items() if own != {"text"}}
        progress.begin("estimate marks", len(kinds), "mark")
        placed: dict[RegionFrames, list[PlacedMark]] = {}
        with reader.reopen() as own_reader:
            for together in _at_the_same_time([RegionFrames(own_reader, timeline, region) for region in kinds]):
                kept = together[0].frames_to_share() if len(together) > 1 else None
                for frames in together:
                    sharing = replace(frames, kept=kept)
                    mark = _place(sharing, known) if known else None
                    placed[frames] = [mark] if mark else _estimate(sharing, bool(kinds[frames.region]))
                    progress.advance(1)
                if not known:
                    placed |= _copies(together, placed, replace(together[0], kept=kept), detections)
        return Marks(tuple(mark for marks in placed.values() for mark in marks))


def _at_the_same_time(regions: Iterable[RegionFrames]) -> list[list[RegionFrames]]:
    """The regions, in groups with the same beginning and end."""
    together = defaultdict(list)
    for frames in regions:
        together[frames.region.start, frames.region.stop].append(frames)
    return list(together.values())


def _copies(
    group: list[RegionFrames], placed: dict[RegionFrames, list[PlacedMark]], frames: RegionFrames, found: Detections
) -> dict[RegionFrames, list[PlacedMark]]:
    """Those regions of the same frames that show copies of one mark, with the template that they have in common."""
    marks, info = [_throughout(one, placed[one]) for one in group], frames.reader.info
    is_found = any(one.repeated and one.frames() == (frames.region.start, frames.region.stop) for one in found.all)
    shared = shared_templates(marks, frames.whole_means, info.height, info.width, is_found)
    return {group[k]: [mark] for k, mark in shared.items()}


def _throughout(frames: RegionFrames, marks: list[PlacedMark]) -> PlacedMark:
    """The mark of all frames of a region; where there is none, one of which only the mask is known."""
    if len(marks) == 1 and len(marks[0].strength) == len(frames.region):
        return marks[0]
    given = frames.given
    return _placed(frames, nothing(given.shape).template, given, np.ones(len(frames.region), np.float32), 0.0)


def _found_as(region: Region, info: VideoInfo, detections: Detections) -> set[str]:
    """What was found in a region: "text", "mark" or both; nothing in masks that were drawn.

    Text alone is opaque, and its masks are exact. Text that was also found as a mark, such as the name of a site, is a
    mark.
    """
    start, stop, box = region.start, region.stop, info.turn.box(region.box, info.width, info.height)
    return {one.kind for one in detections.all if one.start < stop and start < one.stop and one.box.overlaps(box)}


def _estimate(frames: RegionFrames, exact: bool) -> list[PlacedMark]:
    """The mark as its frames show it, for the times in which anything is known of it; exact: see `_plain_mark`."""
    found = estimate_mark(frames.read, frames.given, frames.shots, len(frames.region))
    if found.estimate.panel:
        return _panel_marks(frames, found)
    mark = _plain_mark(frames, found, exact)
    return _by_phases(mark) if mark else []


def _by_phases(mark: PlacedMark) -> list[PlacedMark]:
    """A mark in pieces; while it comes and goes, a template leaves traces, and its pixels are inpainted."""
    if not mark.confidence:
        return [mark]
    pieces = ((mark.during(run), is_steady) for run, is_steady in phases(mark.strength))
    return [piece if is_steady else replace(piece, confidence=0.0) for piece, is_steady in pieces]


def _panel_marks(frames: RegionFrames, found: EstimatedMark) -> list[PlacedMark]:
    """One for each time in which a panel is all there, or not at all; in between, the whole mask is inpainted."""
    if changing_pixels(found, frames.given, frames.reader.info.turn).any():
        return []
    opacity = without_dips(found.opacity)
    whole = _placed(frames, found.template, found.support, opacity, 1.0)
    whole = replace(whole, still=found.estimate.still, on_panel=True)
    marks = [whole.during(run) for run, is_steady in phases(opacity) if is_steady]
    if (found.template.alpha[found.support] >= OPAQUE).all():
        marks = [replace(mark, confidence=0.0) if mark.strength.any() else mark for mark in marks]
    return [mark for mark in marks if mark.confidence or not mark.is_all_given]


def _plain_mark(frames: RegionFrames, found: EstimatedMark, exact: bool) -> PlacedMark | None:
    """With a confidence of 0 if no template fits: then only the pixels are known that it changes; None if not these.

    exact  whether the mask holds the mark and little else: it stays, unless a half-transparent mark explains most of it
    """
    given = frames.given
    whole = found.box is not None and (exact or is_whole(found, given))
    fits = whole and template_fits(found)
    if exact and (not fits or is_opaque(found) or missed_parts(given, found.support).sum() > MISSED * given.sum()):
        return None
    changing = np.zeros_like(given) if exact else changing_pixels(found, given, frames.reader.info.turn)
    if fits and not changing.any() and not needs_synthesis(found):
        placed = _placed(frames, found.template, found.support, found.opacity, found.confidence)
        return replace(placed, still=found.estimate.still)
    support = pixels_to_inpaint(found, given, whole, fits) | changing
    return _placed(frames, found.template, support, found.opacity, 0.0) if support.any() else None


def _place(frames: RegionFrames, known: Template) -> PlacedMark | None:
    """A known mark, if it is there."""
    found = place_mark(frames.read, known, frames.shots, len(frames.region))
    if found is None:
        return None
    placed = _placed(frames, found.template, found.support & frames.given, found.opacity, 1.0)
    return replace(placed, known=True, still=found.still)


def _placed(
    frames: RegionFrames, template: Template, support: np.ndarray, strength: np.ndarray, confidence: float
) -> PlacedMark:
    region, box = frames.region, frames.box
    times = region.start, region.stop
    return PlacedMark(template, support, frames.given, box.x, box.y, *times, strength, confidence)


@dataclass(frozen=True)
class MaskMarks:
    """Masks that hold of a mark in a box only the pixels that it changes; masks drawn or found stay whole."""

    name: ClassVar[str] = "mask_marks"
    phase: ClassVar[Phase] = "plan"

    def __call__(self, given_masks: Masks, marks: Marks) -> Masks:
        boxed = [mark for mark in marks.placed if _is_box(mark.given)]
        pairs = [
            (
                Region(mark.box, mark.start, mark.stop, mark.given),
                Region(mark.box, mark.start, mark.stop, mark.support & mark.given),
            )
            for mark in boxed
        ]
        masks = replaced(given_masks, pairs)
        is_unexplained = any(not mark.confidence and mark.is_all_given for mark in boxed)
        return masks.with_note(WHOLE_BOX) if is_unexplained else masks


def _is_box(mask: np.ndarray) -> bool:
    """Whether a mask is a rough one: it fills the rectangle around it."""
    box = bounding_box(mask)
    return box is not None and bool(mask.sum() >= BOX_FILL * box.area)

"""EstimateMarks and MaskMarks: which parts of the masks are marks, how they blend, and which pixels they change."""

from dataclasses import dataclass, replace
from pathlib import Path
from typing import ClassVar

import numpy as np

from vidinpaint.core.graph import Phase
from vidinpaint.core.progress import Progress
from vidinpaint.core.settings import Settings, setting
from vidinpaint.detection.detection import Detections
from vidinpaint.marks.animation import is_animated
from vidinpaint.marks.estimated_mark import EstimatedMark, estimate_mark
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.known_mark import place_mark
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.remaining_outline import edges_beside, missed_parts, outline_left
from vidinpaint.marks.segmentation import differing_pixels
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_file import read_template
from vidinpaint.marks.unblending import opaque_part
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.regions import Region, replaced, still_regions
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.planning.timeline import Timeline
from vidinpaint.stages.region_frames import RegionFrames
from vidinpaint.video.info import VideoInfo
from vidinpaint.video.readers import Reader

BOX_FILL = 0.9  # of the rectangle around a mask: one that fills more is a box, also with rounded corners

MAX_OUTLINE = 1.5
"""Most of `outline_left`: 26 marks, imposed and real, had .2 to 1.4, and an animated icon 2."""
MAX_OUTLINE_STILL = 2.0
"""The same of templates of a still scene, whose own edges stay under the mark: eleven imposed marks had .4 to 1.8."""
MAX_BESIDE, MAX_BESIDE_STILL = 1.6, 2.5
"""Most of `edges_beside`: 48 marks had up to 1.4; of a still scene, sharp edges may be in the box by chance."""
MAX_OPAQUE = 0.03
"""Of a mark: if more is opaque, so are its coloured and its dark parts, which only look as if they were not."""
CERTAIN = 0.75
"""Confidence from which on all of a mark was found: seven opaque ones had .81 to .91, changing words up to .5."""
DOUBTFUL = 0.3
"""Confidence below which a template may be the trace of a mark that only a few frames show."""
MISSED = 0.4
"""Share of `missed_parts` in a mask that was found, at most: eight right estimates had up to .15, that of the digit on
a coloured disc .77."""
RUNS, LIKELY = 6, 0.5  # parts of the time that are searched one by one, and the confidence of what counts in them
OUTLINE_FRAMES = 12  # on which `outline_left` is measured, at most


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
        regions = [(region, _found_as(region, info, detections)) for region in still_regions(given_masks, shortest)]
        regions = [(region, kinds) for region, kinds in regions if kinds != {"text"}]
        progress.begin("estimate marks", len(regions), "mark")
        placed = []
        with reader.reopen() as own_reader:
            for region, kinds in regions:
                frames = RegionFrames(own_reader, timeline, region)
                mark = (_place(frames, known) if known else None) or _estimate(frames, bool(kinds))
                placed += [mark] if mark else []
                progress.advance(1)
        return Marks(tuple(placed))


def _found_as(region: Region, info: VideoInfo, detections: Detections) -> set[str]:
    """What was found in a region: "text", "mark" or both; nothing in masks that were drawn.

    Text alone is opaque, and its masks are exact. Text that was also found as a mark, such as the name of a site, is a
    mark.
    """
    start, stop, box = region.start, region.stop, info.turn.box(region.box, info.width, info.height)
    return {one.kind for one in detections.all if one.start < stop and start < one.stop and one.box.overlaps(box)}


def _estimate(frames: RegionFrames, exact: bool) -> PlacedMark | None:
    """The mark as its frames show it; None if nothing is known of it.

    With a confidence of 0 if no template fits: then only the pixels are known that it changes.

    exact  whether the mask holds the mark and little else: it stays, unless a template explains all that is broad
    """
    shots, length = frames.shots, len(frames.region)
    found = estimate_mark(frames.read, frames.given, shots, length)
    whole = found.box is not None and (exact or _is_whole(found, frames.given))
    fits = whole and _fits(found)
    if exact and (not fits or missed_parts(frames.given, found.support).sum() > MISSED * frames.given.sum()):
        return None
    if fits:
        placed = _placed(frames, found.template, found.support, found.opacity, found.confidence)
        return replace(placed, still=found.estimate.still)
    support = dilate(found.support, 1) & frames.given
    if not whole or found.confidence < CERTAIN:
        support |= differing_pixels(found.frames, frames.given) | _at_any_time(found.frames, frames.given)
    return _placed(frames, found.template, support, found.opacity, 0.0) if support.any() else None


def _at_any_time(frames: np.ndarray, box: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels of marks that only some frames show, such as a name that is faded in once."""
    found = (estimate(run, box) for run in np.array_split(frames, min(RUNS, len(frames))))
    return np.asarray(np.any([one.support & (one.confidence > LIKELY) for one in found], axis=0))


def _is_whole(found: EstimatedMark, box: np.ndarray) -> bool:
    """Whether no part of the mark is left in its rough box, such as the plate that its letters are on."""
    if found.confidence < DOUBTFUL and _at_any_time(found.frames, box).any():
        return False
    return edges_beside(found.frames, box, found.support) < (MAX_BESIDE_STILL if found.estimate.still else MAX_BESIDE)


def _fits(found: EstimatedMark) -> bool:
    """Whether un-blending by the template leaves no outline of the mark in the picture."""
    if opaque_part(found.template)[found.support].mean() > MAX_OPAQUE:
        return False
    full = found.frames[found.opacity[found.chosen] == 1]
    if not len(full) or is_animated(full, found.support, found.confidence < CERTAIN):
        return False
    some = slice(None, None, -(-len(found.chosen) // OUTLINE_FRAMES))
    opacity = found.opacity[found.chosen[some]]
    most = MAX_OUTLINE_STILL if found.estimate.still else MAX_OUTLINE
    return outline_left(found.frames[some], found.template, found.support, opacity) <= most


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
        pairs = [
            (
                Region(mark.box, mark.start, mark.stop, mark.given),
                Region(mark.box, mark.start, mark.stop, mark.support & mark.given),
            )
            for mark in marks.placed
            if _is_box(mark.given)
        ]
        return replaced(given_masks, pairs)


def _is_box(mask: np.ndarray) -> bool:
    """Whether a mask is a rough one: it fills the rectangle around it."""
    box = bounding_box(mask)
    return box is not None and bool(mask.sum() >= BOX_FILL * box.area)

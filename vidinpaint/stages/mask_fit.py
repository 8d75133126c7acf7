"""MeasureFit and FitMasks: masks that miss a part of the object are mended: its soft edge, or some frames."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import ClassVar

import numpy as np

from vidinpaint.core.graph import Phase
from vidinpaint.core.phrases import number_of
from vidinpaint.core.progress import Progress
from vidinpaint.core.ranges import merged
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.masks.carrying import ReadGrey, small
from vidinpaint.masks.contact_shadow import end_in_shadow
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.groups import Origin
from vidinpaint.masks.growing import grown
from vidinpaint.masks.held import held_ranges
from vidinpaint.masks.late import MOST_LATE, TimelyMasks, lateness
from vidinpaint.masks.line_rim import line_rim
from vidinpaint.masks.lost_parts import lost_ranges
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.missing import MissingMasks, ReadFrames, missing_ranges
from vidinpaint.masks.motion_blur import MotionBlur
from vidinpaint.masks.moving_object import hold_moving_object
from vidinpaint.masks.outline_fit import outline_fit
from vidinpaint.masks.thin_lines import are_thin_lines
from vidinpaint.masks.unsteady import SteadyMasks, is_unsteady
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.motion_choice import follows_object
from vidinpaint.video.interlacing.reader import deinterlacing
from vidinpaint.video.mask_video import ClipFrames
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import Reader

MEASURED = 8  # frames of the clip
RUN = 4  # frames in which a mask that moves changes, also where each picture is shown two or three times


@dataclass(frozen=True)
class MeasureFit(Settings):
    """Compares masks that were drawn with the picture around them: do they end inside what they mark, or close to it?

    Boxes and masks that search the clip are taken as they are. Masks that move are measured as they were drawn: that
    a user grows them does not hide that they outline an object. Each of the `mask_groups` has a fit of its own.
    """

    on: bool = setting(True, "Whether masks that end inside an object are widened.")
    complete: bool = setting(
        True,
        "Whether masks that are missing in a few frames, held, late or jumping are completed from those beside them.",
    )
    tracked: bool = setting(
        False, "Whether masks that move come from tracking: their object's shadow and missed parts are removed, too."
    )
    name: ClassVar[str] = "mask_fit"
    phase: ClassVar[Phase] = "plan"

    def __call__(self, reader: Reader, given_masks: Masks, timeline: Timeline, progress: Progress) -> MaskFit:
        for _, masks in given_masks.groups:
            masks.measure(progress, "read masks")
        reader = deinterlacing(reader, timeline.field_delays, given_masks.read)  # combs would pass for an outline
        return MaskFit.of([self._of_group(reader, timeline, *group) for group in given_masks.groups])

    def _of_group(self, reader: Reader, timeline: Timeline, origin: Origin, masks: Masks) -> MaskFit:
        if origin != "drawn":
            is_object = self.complete and origin == "tracked"
            return MaskFit(follows=is_object, tracked=is_object)
        fit = self._of_drawn(reader, timeline, masks)
        if self.tracked and (fit.held or _move(masks)):
            fit = replace(fit, follows=True, tracked=not fit.rim)
        if self.complete and fit.outlined and masks.are_sequence and not fit.held:
            lost = lost_ranges(masks, timeline.shots, ClipFrames(reader, timeline.pts).grey, Dis().between)
            fit = replace(fit, missing=merged([*fit.missing, *lost]))
        return fit

    def _of_drawn(self, reader: Reader, timeline: Timeline, masks: Masks) -> MaskFit:
        fit = MaskFit()
        if self.complete and masks.are_sequence:  # between several images, frames may be left out on purpose
            if held := _held(reader, timeline, masks):
                return held if self.on else replace(held, follows=False, rim=0, generous=False)
            fit = _faults(masks, timeline, ClipFrames(reader, timeline.pts).grey)
        if not self.on or (masks.grown and not _move(masks)):
            return fit
        if _are_thin_lines(masks):
            sample = _sample(reader, timeline, masks.as_drawn(), _chosen(masks, range(len(masks))))
            return replace(fit, unsteady=False, rim=line_rim(*sample, _move(masks)))
        outlines = replace(fit, missing=())  # masks that are made up are wider
        outline = _outline(reader, timeline, masks, _completed(reader, timeline, masks.as_drawn(), outlines))
        follows = outline.follows or fit.unsteady or bool(fit.late)
        return replace(fit, follows=follows, rim=outline.rim, generous=outline.generous, blurred=outline.blurred)


@dataclass(frozen=True)
class CoverAnything:
    """How masks fit that lie over the picture, as marks and text do: they outline nothing in it."""

    name: ClassVar[str] = "mask_fit"
    phase: ClassVar[Phase] = "plan"

    def __call__(self) -> MaskFit:
        return MaskFit()


def _held(reader: Reader, timeline: Timeline, masks: Masks) -> MaskFit | None:
    """The fit of masks that outline an object in the frames that they were made for, and are held in the others."""
    drawn = masks.as_drawn()
    held = held_ranges(masks, timeline.shots, ClipFrames(reader, timeline.pts).grey)
    if not held:
        return None
    fit = outline_fit(*_sample(reader, timeline, drawn, _chosen(masks, [start - 1 for start, _ in held])), moving=True)
    return replace(fit, held=held, missing=missing_ranges(masks, timeline.shots)) if fit.outlined else None


def _faults(masks: Masks, timeline: Timeline, grey: ReadGrey) -> MaskFit:
    """What is wrong with the masks over time."""

    def chosen(margin: int) -> list[int]:
        return _chosen(masks, [t for start, stop in timeline.shots for t in range(start + margin, stop - margin)])

    for_jumps, for_lateness = chosen(1), chosen(MOST_LATE)

    @cache
    def pictures() -> dict[int, np.ndarray]:
        """All in one pass: each step back would decode a whole group of pictures again."""
        wanted = {*for_lateness, *(frame + step for frame in for_jumps for step in (-1, 0, 1))}
        return {frame: small(grey(frame, frame + 1)[0]) for frame in sorted(wanted)}

    def read(start: int, stop: int) -> np.ndarray:
        return np.stack([pictures()[frame] for frame in range(start, stop)])

    return MaskFit(
        missing=missing_ranges(masks, timeline.shots),
        unsteady=is_unsteady(masks, for_jumps, read, Dis().between),
        late=lateness(masks.as_drawn(), for_lateness, read),
    )


def _outline(reader: Reader, timeline: Timeline, given: Masks, drawn: Masks) -> MaskFit:
    """As `outline_fit`; but an object's deep shadow in which the masks end goes with it, however rough they are."""
    chosen, moving = _chosen(given, range(len(given))), _move(given)  # of those given, or all would be completed
    sample = _sample(reader, timeline, drawn, chosen)
    fit = outline_fit(*sample, moving)
    if moving and fit.rim:
        frames = [np.ascontiguousarray(reader.info.turn.inverse()(frame)) for frame in sample[0]]
        return replace(fit, blurred=MotionBlur(drawn, timeline.shots, fit.rim).shows_in(chosen, frames))
    if fit.follows or not (moving and end_in_shadow(*sample)):
        return fit
    pairs, grey = _chosen(given, range(len(given) - 1)), ClipFrames(reader, timeline.pts).grey
    return MaskFit(follows=fit.generous or hold_moving_object(drawn, pairs, grey, Dis().between))


def _chosen(masks: Masks, frames: Sequence[int]) -> list[int]:
    """Up to `MEASURED` of the frames that are masked in part, evenly spread."""
    marked = [frame for frame in frames if 0 < masks.share(frame) < 1]
    return [marked[place] for place in np.linspace(0, len(marked) - 1, min(MEASURED, len(marked))).astype(int)]


def _move(masks: Masks) -> bool:
    """Whether the masks follow an object in most of some short runs of frames."""
    length = min(RUN, len(masks))
    runs = [masks.read(frame, frame + length) for frame in _chosen(masks, range(len(masks) - length + 1))]
    return 2 * sum(map(follows_object, runs)) > len(runs)


def _are_thin_lines(masks: Masks) -> bool:
    return are_thin_lines([masks.read(frame, frame + 1)[0] for frame in _chosen(masks, range(len(masks)))])


def _sample(
    reader: Reader, timeline: Timeline, masks: Masks, chosen: Sequence[int]
) -> tuple[list[np.ndarray], list[np.ndarray]]:
    """Some frames float32 (H, W, 3), and their masks bool (H, W), upright."""
    with reader.reopen() as own_reader:
        clips = [own_reader.read(timeline.pts, frame, frame + 1) for frame in chosen]
    frames = [rgb_from_planes(clip, Box(0, 0, clip.width, clip.height))[0] for clip in clips]

    def upright(pictures: list[np.ndarray]) -> list[np.ndarray]:
        return [np.ascontiguousarray(reader.info.turn(picture)) for picture in pictures]

    return upright(frames), upright([masks.read(frame, frame + 1)[0] for frame in chosen])


@dataclass(frozen=True)
class FitMasks:
    """Completes masks that are missing, held, late or unsteady, and widens those that end inside an object by its rim.

    Masks that a user has grown are as wide as they should be.
    """

    name: ClassVar[str] = "fitted_masks"
    phase: ClassVar[Phase] = "plan"

    def __call__(self, reader: Reader, timeline: Timeline, given_masks: Masks, mask_fit: MaskFit) -> Masks:
        fits = mask_fit.groups or (mask_fit,) * len(given_masks.groups)
        groups = [_fitted(reader, timeline, masks, fit) for (_, masks), fit in zip(given_masks.groups, fits)]
        objects = [masks for masks, fit in zip(groups, fits) if fit.outlined]
        return Masks.union(groups, Masks.union(objects) if 0 < len(objects) < len(groups) else None)


def _fitted(reader: Reader, timeline: Timeline, given: Masks, fit: MaskFit) -> Masks:
    masks = _completed(reader, timeline, given, fit)
    if not (fit.follows or fit.rim) or fit.tracked or given.grown:
        return masks
    if not fit.rim:
        return masks.with_note(
            "the masks outline an object: its shadow and small missed parts go, too (--no-shadows: not)"
        )
    note = f"the masks end inside what they mark: {fit.rim} pixels more were inpainted around (--grow 0: none)"
    wider = masks.edited((), lambda start, stop, drawn: grown(drawn, fit.rim), note)
    if not fit.blurred:
        return wider
    note = "where the object moves fast, its motion blur was inpainted, too (--grow 0: not)"
    return wider.completed(MotionBlur(masks, timeline.shots, fit.rim), note)


def _completed(reader: Reader, timeline: Timeline, masks: Masks, fit: MaskFit) -> Masks:
    frames, grey, motion = _stored(reader, timeline), ClipFrames(reader, timeline.pts).grey, Dis().between
    if fit.held:
        note = "each mask is held for some frames: where the object has moved on was inpainted, too (--grow 0: not)"
        masks = masks.completed(MissingMasks(masks, fit.held, timeline.shots, frames, motion), note)
    if fit.missing:
        count = sum(stop - start for start, stop in fit.missing)
        note = f"{count} masks that are missing between others were made from these (--grow 0: none)"
        masks = masks.completed(MissingMasks(masks, fit.missing, timeline.shots, frames, motion), note)
    if fit.late:
        when = f"{number_of(abs(fit.late), 'frame')} too {'late' if fit.late > 0 else 'early'}"
        note = f"the masks come {when}: what they mark at the right time was inpainted, too (--grow 0: not)"
        masks = masks.completed(TimelyMasks(masks, fit.late, grey, motion), note)
    if fit.unsteady:
        note = "the edges of the masks jump: what the masks beside them mark was inpainted, too (--grow 0: not)"
        masks = masks.completed(SteadyMasks(masks, timeline.shots, grey, motion), note)
    return masks


def _stored(reader: Reader, timeline: Timeline) -> ReadFrames:
    """Reads frames in the orientation in which they are stored, as masks have it."""
    frames, stored = ClipFrames(reader, timeline.pts), reader.info.turn.inverse()
    return lambda start, stop: np.ascontiguousarray(stored(frames(start, stop), rows=1))

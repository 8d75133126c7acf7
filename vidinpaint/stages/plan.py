"""MakePlan: divides the clip into windows, and the masks into crops."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.core.closed_groups import ClosedGroups
from vidinpaint.core.graph import Phase
from vidinpaint.core.machine_memory import free_memory, machine_memory
from vidinpaint.core.numbering import ranges_in_words, ranges_of
from vidinpaint.core.progress import WORTH_A_BAR, Progress, SilentProgress, forward_progress
from vidinpaint.core.ranges import between, divided
from vidinpaint.core.settings import Table, setting
from vidinpaint.core.window import Plan, Window
from vidinpaint.flow.downscaling import LONGEST, downscaling_steps
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.masks import Masks
from vidinpaint.planning.copied_frames import frames_without_masks
from vidinpaint.planning.split_screen import SplitScreen
from vidinpaint.planning.timeline import Timeline
from vidinpaint.planning.windows import MaskBoxes, WindowSettings, affordable_memory, make_windows, window_memory
from vidinpaint.propagation.thin_parts import are_strokes
from vidinpaint.stages.open_ends import OpenEnds
from vidinpaint.video.readers import Reader

_FIELDS_NOTE = "frames show the combs of interlacing: they were inpainted field by field (--set scan.fields=false: not)"


@dataclass(frozen=True)
class MakePlan(WindowSettings):
    """Divides the shots into windows, and the masked area of each window into crops."""

    automatic: bool = setting(False, "Whether `memory` may be lowered where less is free.", internal=True)
    name: ClassVar[str] = "plan"
    phase: ClassVar[Phase] = "plan"

    def resolved(self) -> Table:
        """See `Graph.resolved`: the same on one machine at all times, so that an interrupted run can be continued.

        What is free counts once, when the clip is planned: all workers and later runs follow the plan that is stored.
        """
        return {} if self.memory else {"memory": window_memory(machine_memory()), "automatic": True}

    def __call__(
        self,
        reader: Reader,
        masks: Masks,
        timeline: Timeline,
        progress: Progress,
        closed_groups: ClosedGroups | None = None,
        mask_boxes: MaskBoxes | None = None,
        open_ends: OpenEnds | None = None,
        mask_fit: MaskFit | None = None,
    ) -> Plan:
        """With the closed groups of the source: those in which nothing is masked are copied, and get no window.

        mask_boxes  of the masks with their shadows, which the crops must hold. Default: those of the masks
        open_ends   at which shots are divided. Default: none
        mask_fit    whether the masks outline objects, which cross no divider of a split screen. Default: they do not
        """
        masks.measure(progress, "measure masks")
        fitted = self.fitted()
        notes: tuple[str, ...] = () if fitted == self else (_note(fitted.memory, self.memory),)
        if open_ends and (cuts := open_ends.between(0, len(timeline))):
            timeline, notes = replace(timeline, shots=divided(timeline.shots, cuts)), (*notes, _open_note(cuts))
        if timeline.field_delays is not None:
            notes = (*notes, _FIELDS_NOTE)
        shown = progress if mask_boxes and len(timeline) >= WORTH_A_BAR else SilentProgress()  # only shadows take long
        shown.begin("plan", len(timeline))
        with forward_progress(shown, len(timeline)):
            windows = fitted.windows(reader, masks, mask_boxes, timeline, timeline.shots, mask_fit)
        if closed_groups is None or not np.array_equal(closed_groups.pts, timeline.pts):
            return Plan(timeline.pts, timeline.time_base, timeline.shots, windows, notes=notes)
        copied = frames_without_masks(closed_groups, masks)
        parts = [window.part(*encoded) for window in windows for encoded in between(copied, len(timeline))]
        numbered = (replace(part, index=index) for index, part in enumerate(filter(None, parts)))
        return Plan(timeline.pts, timeline.time_base, timeline.shots, tuple(numbered), copied, notes)

    def fitted(self) -> "MakePlan":
        """The same, but with a lower limit where little memory is free now and the user has given none."""
        return replace(self, memory=affordable_memory(self.memory, free_memory())) if self.automatic else self

    def windows(
        self,
        reader: Reader,
        masks: Masks,
        room: MaskBoxes | None,
        timeline: Timeline,
        shots: Sequence[tuple[int, int]],
        mask_fit: MaskFit | None = None,
    ) -> tuple[Window, ...]:
        """The windows of some shots, or of parts of them, given as half-open ranges; room: see `make_windows`."""
        info = reader.info
        frame_bytes = info.format.frame_bytes(info.height, info.width)
        if timeline.field_delays is not None:  # frames are held as they were decoded, too
            frame_bytes += frame_bytes // 2
        size = info.width, info.height
        frugal = self.automatic and downscaling_steps(*size, LONGEST) > 0
        thick = partial(self._are_thick, masks, info.height)
        screens = timeline.split_screens
        if mask_fit and mask_fit.outlined:
            screens = tuple(_not_crossed(screen, masks.objects or masks, *size) for screen in screens)
        return make_windows(
            shots, masks, *size, frame_bytes, self, timeline.motion, timeline.picture, frugal, thick, room, screens
        )

    def _are_thick(self, masks: Masks, height: int, index: int) -> bool:
        """Whether the masks of a frame may be inpainted in blocks."""
        return False


@dataclass(frozen=True)
class MakePlanWithBlocks(MakePlan):
    """Divides the shots into windows, and the masked area of each window into crops; large ones may get blocks."""

    blocks: bool = setting(
        True,
        "Whether thick masks in large frames are inpainted in blocks of 2 x 2 or 4 x 4 pixels, and get their detail"
        " afterwards, where windows would otherwise be short.",
    )

    def _are_thick(self, masks: Masks, height: int, index: int) -> bool:
        return self.blocks and not are_strokes(masks.read(index, index + 1), height)


def _not_crossed(screen: SplitScreen, objects: Masks, width: int, height: int) -> SplitScreen:
    boxes = [box for index in range(screen.start, screen.stop) for box in objects.boxes(index)]
    return screen.not_crossed(boxes, width, height)


def _open_note(cuts: Sequence[int]) -> str:
    frames = f"frame{'s' * (len(cuts) > 1)} {ranges_in_words(ranges_of(cuts))}"
    return (
        f"masks begin or end at {frames}, but what they cover goes on beyond: mask all of its time to remove it there"
    )


def _note(memory: float, usual: float) -> str:
    return (
        f"little memory was free: windows were limited to {memory:g} MB, not {usual:g} MB as usual on this machine, "
        "and the pixels can differ slightly from those of other runs"
    )

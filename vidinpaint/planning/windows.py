"""Divides a clip into windows: frames that are inpainted together, with the context that is read for them.

A window lies in one shot, so that no motion is followed across a cut. The number of its frames times the area of its
crops is limited, so that the memory of a run does not depend on the length of the clip.
"""

import logging
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from typing import Protocol

import numpy as np

from vidinpaint.core.errors import MaskCoverageError
from vidinpaint.core.progress import report_progress
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.downscaling import LARGE_CROPS, LONGEST, downscaling_steps, longest_side
from vidinpaint.planning.crops import find_crops
from vidinpaint.planning.passing import are_passing, divided_by_passing
from vidinpaint.planning.spans import Span, find_spans, split_at_gaps, split_into
from vidinpaint.planning.split_screen import SplitScreen, screen_at

log = logging.getLogger(__name__)

FRAME_COPIES = 4  # of a window's planes in memory: read ahead, being computed, inpainted, waiting for the encoder
CROP_BYTES = 40  # per crop pixel at the peak, with flow at half size: float RGB, flow, masks (measured)
FLOW_BYTES = 46  # more per crop pixel where flow is estimated at full size
MIN_LENGTH, MIN_CONTEXT = 8, 4  # frames
MEMORY_SHARE, MIN_MEMORY, MAX_MEMORY = 1 / 6, 1600.0, 4000.0  # of the machine's; in 1e6 bytes
FREE_SHARE, LEAST_MEMORY = 2 / 3, 400.0  # of what is free, below which windows become shorter; in 1e6 bytes
LARGE_MEMORY, LONG_ENOUGH = 2000.0, 24
"""Where no limit is given, windows of large frames take at most so many 1e6 bytes, as long as they keep so many frames:
other programs, and other workers, need memory, too."""
PASSING_CONTEXT = 6  # frames, where masks pass quickly; 10 and 14 measured no better
SMALL, WORTHWHILE = 400.0, 0.6
"""Windows of more than so many 1e6 bytes are shortened where masks pass quickly, if the largest one keeps at most this
share of its pixels: in smaller crops, motion is followed a little worse."""
SHORT = 64  # frames; rather than be shorter for want of memory, windows of large frames are inpainted in blocks
LONGEST_IN_BLOCKS = 1280  # longer side of a frame that is not halved any more: 720 lines only lost detail
LONGEST_WITH_SMALL_CROPS = 2560
"""The same where crops are smaller than `LARGE_CROPS`. Blocks then save time, but hardly any memory: boxes in
sharp frames of 1080 lines had a feature distance that was 3 % larger."""
MOST_HALVINGS = 2  # that the setting `longest` brings about
FULL_SIZE_BYTES = 5  # per crop pixel where blocks are inpainted: luma and masks
REACH = 16  # frames for which the background stays in view as the camera moves; 8 cost 3.7 dB on a fast pan


@dataclass(frozen=True)
class WindowSettings(Settings):
    """The sizes of windows and crops."""

    length: int = setting(120, "Largest number of frames that a window produces.", low=2, unit="frames")
    context: int = setting(16, "Frames before and after its own that a window reads at most.", low=0, unit="frames")
    margin: int = setting(
        64, "Surroundings of the mask in a crop, at least; more where the picture moves fast.", low=0, unit="pixels"
    )
    panes: bool = setting(True, "Whether the pictures of a split screen are inpainted apart from each other.")
    longest: int = setting(
        0, "Longer side of a frame above which thick masks always get `blocks`, to save time; 0: only to save memory.",
        low=0, unit="pixels",
    )  # fmt: skip
    memory: float = setting(
        0.0,
        "Limit for the frames and crops of a window, in 1e6 bytes; 0: a sixth of the machine's, 1600 to 4000, halved"
        " until it fits into two thirds of what is free when the clip is planned; for large frames at most 2000, unless"
        " windows would have fewer than 24 frames.",
        low=0, unit="megabytes",
    )  # fmt: skip


def window_memory(machine: int) -> float:
    """The limit in 1e6 bytes where none is given, for a machine with so many bytes of memory; 0: unknown.

    Longer windows see more of what passes behind an object, and share more work.
    """
    return min(MAX_MEMORY, max(MIN_MEMORY, round(MEMORY_SHARE * machine / 1e8) * 100.0))


def affordable_memory(limit: float, free: int) -> float:
    """The limit in 1e6 bytes, halved until it is at most `FREE_SHARE` of the free bytes; 0: unknown.

    Longer windows give other pixels, so nothing changes unless memory is short, and then in large steps only.
    """
    while free and limit * 1e6 > FREE_SHARE * free and limit / 2 >= LEAST_MEMORY:
        limit /= 2
    return limit


class MaskBoxes(Protocol):
    """The part of a clip's masks that `make_windows` needs."""

    def boxes(self, index: int) -> tuple[Box, ...]:
        """Boxes of the masks in one frame."""
        ...

    def share(self, index: int) -> float:
        """Share of one frame that is masked, 0 to 1."""
        ...


def make_windows(
    shots: Sequence[tuple[int, int]],
    masks: MaskBoxes,
    width: int,
    height: int,
    frame_bytes: int,
    settings: WindowSettings,
    motion: np.ndarray | None = None,
    picture: Box | None = None,
    frugal: bool = False,
    are_thick: Callable[[int], bool] | None = None,
    room: MaskBoxes | None = None,
    split_screens: Sequence[SplitScreen] = (),
) -> tuple[Window, ...]:
    """Windows, in order, such that each frame of the shots belongs to one of them.

    shots         half-open frame ranges, in order and without gaps
    width, height pixels of a frame
    frame_bytes   bytes of a frame as it is decoded
    motion        float32 (T,): shift of each frame from the previous one, relative to the height. Default: no motion
    picture       the part of the frames between black bars. Default: None, there are none
    frugal        whether to stay within `LARGE_MEMORY` where windows keep `LONG_ENOUGH` frames. Default: False
    are_thick     whether the masks of a frame may be inpainted in blocks, see `Window.block`. Default: None, none may
    room          larger boxes that crops must hold; not asked where a crop is all of the picture. Default: the masks
    split_screens the shots that are divided into panes. Default: none

    The crops of a window hold all masks of its own frames; a window without masks reads no context.
    Raises MaskCoverageError where masks cover a shot completely.
    """
    screens = split_screens if settings.panes else ()
    planner = _Planner(masks, width, height, frame_bytes, settings, motion, picture, frugal, are_thick, room, screens)
    windows: list[Window] = []
    for shot, (start, stop) in enumerate(shots):
        planner.check_known_pixels(start, stop)
        for window in planner.windows(shot, start, stop):
            windows.append(replace(window, index=len(windows)))
        report_progress(stop / shots[-1][1])
    return tuple(windows)


def window_bytes(window: Window, frame_bytes: int, width: int, height: int) -> int:
    """Bytes that the frames and crops of a window take at the peak; the parameters as for `make_windows`."""
    frames, block = frame_bytes * (window.read_stop - window.read_start), window.block
    longest = longest_side(LONGEST, block, max((crop.area for crop in window.crops), default=0) / (width * height))
    crop_bytes = CROP_BYTES + (0 if downscaling_steps(width // block, height // block, longest) else FLOW_BYTES)
    if block == 1:
        return FRAME_COPIES * frames + crop_bytes * window.crop_pixels
    return FRAME_COPIES // 2 * frames + (crop_bytes // block**2 + FULL_SIZE_BYTES) * window.crop_pixels


def _are_worthwhile(short: Sequence[Window], long: Sequence[Window]) -> bool:
    """Whether they need much less memory, and no more work."""
    few, many = ([window.crop_pixels for window in windows] for windows in (short, long))
    return max(few) <= WORTHWHILE * max(many) and sum(few) <= sum(many)


@dataclass(frozen=True)
class _Planner:
    masks: MaskBoxes
    width: int
    height: int
    frame_bytes: int
    settings: WindowSettings
    motion: np.ndarray | None
    picture: Box | None
    frugal: bool
    are_thick: Callable[[int], bool] | None
    room: MaskBoxes | None
    split_screens: Sequence[SplitScreen]

    @property
    def memory(self) -> float:
        return self.settings.memory or MIN_MEMORY

    def check_known_pixels(self, start: int, stop: int) -> None:
        if all(self.masks.share(index) >= 1 for index in range(start, stop)):
            raise MaskCoverageError(
                "known pixels in every shot",
                f"a mask that covers frames {start} to {stop - 1} completely",
                "Give a smaller mask, or limit it to other frames with @START-END.",
            )

    def windows(self, shot: int, start: int, stop: int) -> Iterator[Window]:
        """The windows of one shot, not numbered yet, each as long as `length` and `memory` allow."""
        for span in find_spans(self._masked(start, stop), start):
            yield from self._along_the_way(self._span_windows(shot, span, start, stop), start, stop)

    def _along_the_way(self, windows: list[Window], start: int, stop: int) -> list[Window]:
        """The large windows of a span or, if that is worthwhile, short ones wherever its masks pass quickly."""
        first, last, block = windows[0].start, windows[-1].stop, max(window.block for window in windows)
        if last - first < 2 * LONG_ENOUGH or not windows[0].crops or max(map(self._bytes, windows)) <= SMALL * 1e6:
            return windows
        pieces = divided_by_passing(split_into(first, last, (last - first) // LONG_ENOUGH), self._pass_in)
        if len(pieces) == 1:
            return windows
        brief = replace(self, settings=replace(self.settings, context=min(self.settings.context, PASSING_CONTEXT)))
        short: list[Window] = []
        for piece, passing in pieces:
            short += (brief if passing else self)._longest(windows[0].shot, (*piece, True), start, stop, block)[0]
        return short if _are_worthwhile(short, windows) else windows

    def _pass_in(self, first: int, last: int) -> bool:
        """Whether the masks do, and their shadows, which are only looked for then."""
        shifts = np.zeros(last - first) if self.motion is None else self.motion[first:last] * self.height
        kinds = (self.masks, self.room) if self.room else (self.masks,)
        return all(are_passing(list(map(masks.boxes, range(first, last))), shifts) for masks in kinds)

    def _masked(self, start: int, stop: int) -> list[bool]:
        return [bool(self.masks.boxes(index)) for index in range(start, stop)]

    def _span_windows(self, shot: int, span: Span, start: int, stop: int) -> list[Window]:
        """At full size, or else in the smallest blocks with which the windows need not be short."""
        for block in self._blocks(span):
            windows, length = self._longest(shot, span, start, stop, block)
            if length >= min(SHORT, self.settings.length) or not self._may_halve(windows):
                break
        if (needed := max(map(self._bytes, windows)) / 1e6) > self.memory:
            log.warning(
                "frames %d to %d: windows of %d frames need %.0f MB, more than plan.memory = %g MB",
                *(span[0], span[1] - 1, length, needed, self.memory),
            )
        return windows

    def _may_halve(self, windows: Sequence[Window]) -> bool:
        area = max(sum(crop.area for crop in window.crops) for window in windows)
        longest = max(self.width, self.height) // max(window.block for window in windows)
        return area >= LARGE_CROPS * self.width * self.height or longest > LONGEST_WITH_SMALL_CROPS

    def _blocks(self, span: Span) -> list[int]:
        """The sides that blocks may have, in pixels, from the smallest on."""
        size = self.width, self.height
        least = min(downscaling_steps(*size, self.settings.longest or max(size)), MOST_HALVINGS)
        most = max(least, downscaling_steps(*size, LONGEST_IN_BLOCKS))
        if most and self.are_thick and self.are_thick(max(range(*span[:2]), key=self.masks.share)):
            return [1 << step for step in range(least, most + 1)]
        return [1]

    def _longest(self, shot: int, span: Span, start: int, stop: int, block: int) -> tuple[list[Window], int]:
        """The longest windows within the limits, or else the shortest of all; and the most frames that they may own."""
        length, context = self.settings.length, self.settings.context
        allowed: tuple[list[Window], int] | None = None  # the shortest ones so far within `memory`
        while True:
            pieces = split_at_gaps(self._masked(*span[:2]), span[0], length, context)
            windows = [self._window(shot, piece, start, stop, context, block) for piece in pieces]
            needed, longest = max(map(self._bytes, windows)) / 1e6, max(map(len, windows))
            if allowed and longest < LONG_ENOUGH:
                return allowed
            if needed <= self.memory:
                allowed = windows, length
                if not self.frugal or needed <= LARGE_MEMORY or longest < LONG_ENOUGH:
                    return allowed
            elif length <= MIN_LENGTH and context <= MIN_CONTEXT:
                return windows, length
            length = min(length, max(MIN_LENGTH, length * 4 // 5))
            context = min(context, max(MIN_CONTEXT, context * 4 // 5))

    def _window(self, shot: int, piece: tuple[int, int], start: int, stop: int, context: int, block: int) -> Window:
        first, last = piece
        crops = self._crops(self.masks, first, last)
        if self.room and (self.picture or Box(0, 0, self.width, self.height)) not in crops:
            crops = self._crops(self.room, first, last)
        if not crops:
            return Window(0, shot, first, last, first, last)
        read_start = self._first_clear(first, max(start, first - context))
        read_stop = self._first_clear(last - 1, min(stop, last + context) - 1) + 1
        return Window(0, shot, first, last, read_start, read_stop, crops, block)

    def _crops(self, masks: MaskBoxes, first: int, last: int) -> tuple[Box, ...]:
        frames, reach = range(first, last), self._reach(first, last)
        filled = max(self._filled(masks, index) for index in frames)
        margin = max(self.settings.margin, reach // REACH)  # or no two frames would show the same
        boxes, screen = list(map(masks.boxes, frames)), screen_at(self.split_screens, first)
        panes = screen.panes(self.picture or Box(0, 0, self.width, self.height), {*chain(*boxes)}) if screen else []
        return find_crops(boxes, self.width, self.height, margin, reach, filled, self.picture, panes)

    def _first_clear(self, edge: int, limit: int) -> int:
        """From a window's first or last frame to the limit, the first frame without a mask, or else the limit.

        It shows all that was hidden: no pixel is followed beyond it.
        """
        frames = range(edge, limit, 1 if edge < limit else -1)
        return next((frame for frame in frames if not self.masks.boxes(frame)), limit)

    def _filled(self, masks: MaskBoxes, index: int) -> float:
        """Share of the boxes in one frame that is masked, 0 to 1."""
        area = sum(box.area for box in masks.boxes(index))
        return min(1.0, masks.share(index) * self.width * self.height / max(area, 1))

    def _reach(self, first: int, last: int) -> int:
        """Pixels that the camera moves in REACH frames at its highest speeds in the window (90 % quantile).

        At least twice its largest jump, such as that of a page that is scrolled now and then.
        """
        if self.motion is None or last - first < 2:
            return 0
        shifts = self.motion[first + 1 : last]
        return round(max(REACH * float(np.quantile(shifts, 0.9)), 2 * float(shifts.max())) * self.height)

    def _bytes(self, window: Window) -> int:
        return window_bytes(window, self.frame_bytes, self.width, self.height)

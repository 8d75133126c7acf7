"""FindOpenEnds: where masks begin too late or end too early for what they cover.

The frames beyond show it without a mask, and propagation would bring it back into all others. So the plan has a cut
there. These frames stay as they are: nobody has asked to change them.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.graph import Phase
from vidinpaint.core.ranges import Range
from vidinpaint.core.settings import Settings, setting
from vidinpaint.flow.dis import Dis
from vidinpaint.masks.ends import RUN, End, ends_in_motion, mask_ends, object_goes_on
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.moving_object import hold_moving_object
from vidinpaint.masks.outline_fit import outline_fit
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.overlays.beyond_masks import goes_on_beyond
from vidinpaint.planning.timeline import Timeline
from vidinpaint.stages.overlays import small_pictures
from vidinpaint.video.mask_video import ClipFrames
from vidinpaint.video.readers import Reader

AROUND = 25  # frames on each side of an end in which an overlay is looked for


@dataclass(frozen=True)
class OpenEnds:
    """Looks for them when it is asked, which a worker that receives the plan never does.

    given, masks  as they were given, and as they are inpainted
    always        whether the ends of time ranges count without a look at the frames
    """

    reader: Reader
    timeline: Timeline
    given: Masks
    masks: Masks
    fit: MaskFit
    always: bool

    def between(self, first: int, last: int) -> list[int]:
        """The frames from first to last before which there is one, in order."""
        frames, found = ClipFrames(self.reader, self.timeline.pts), set[int]()
        with one_opencv_thread():
            for shot in self.timeline.shots:
                cuts = range(max(shot[0] + 1, first), min(shot[1], last + 1))
                found.update(self._of_objects(frames, shot, cuts), self._of_time_ranges(frames, shot, cuts))
        return sorted(found)

    def _of_objects(self, frames: ClipFrames, shot: Range, cuts: range) -> Iterator[int]:
        masks, ways = self.masks.objects or self.masks, (frames.grey, Dis().between)
        for end in mask_ends(masks, shot, cuts):
            goes_on = ends_in_motion(masks, end) and object_goes_on(masks, end, *ways)
            if goes_on and (self.fit.outlined or hold_moving_object(masks, sorted(end.inside[:RUN])[:-1], *ways)):
                yield end.cut

    def _of_time_ranges(self, frames: ClipFrames, shot: Range, cuts: range) -> Iterator[int]:
        """Of masks that stay in place, only the times that a user has typed are doubted."""
        for end in mask_ends(self.given, shot, (edge for edge in self.given.edges if edge in cuts)):
            if self.always or self._is_outline(frames, end) or self._has_overlay(shot, end):
                yield end.cut

    def _is_outline(self, frames: ClipFrames, end: End) -> bool:
        """Whether the last mask still outlines something in the next frame."""
        if not self.fit.follows:
            return False
        frame = frames(end.outside[0], end.outside[0] + 1)[0] / np.float32(255)
        mask = self.reader.info.turn(end.mask(self.given, end.inside[0]))
        return outline_fit([np.ascontiguousarray(frame)], [np.ascontiguousarray(mask)], moving=False).follows

    def _has_overlay(self, shot: Range, end: End) -> bool:
        """See `goes_on_beyond`."""
        start, stop = max(shot[0], end.cut - AROUND), min(shot[1], end.cut + AROUND)
        way = end.outside.step
        greys, masks = (each[::way] for each in small_pictures(self.reader, self.given, self.timeline, start, stop))
        at = range(start, stop)[::way].index(end.outside[0])
        return goes_on_beyond(greys, masks[at - 1] & ~masks[at], at)


@dataclass(frozen=True)
class FindOpenEnds(Settings):
    """Finds where an object, a logo or a subtitle is still there before its masks begin, or after they end."""

    when: str = setting(
        "auto", "When the frames beyond the end of a mask are no sources, as after a cut: where what it covers is seen"
        " to go on; always, also beyond every time range; or never.",
        choices=("auto", "always", "never"),
    )  # fmt: skip
    name: ClassVar[str] = "open_ends"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self, reader: Reader, timeline: Timeline, given_masks: Masks, masks: Masks, mask_fit: MaskFit
    ) -> OpenEnds | None:
        if self.when == "never":
            return None
        return OpenEnds(reader, timeline, given_masks, masks, mask_fit, self.when == "always")

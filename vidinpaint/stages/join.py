"""KeepBeginning and JoinWindows: a window begins as the one before it has ended, and fades to its own result."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.neighbours import LastFrame, Neighbours
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.resampling import repeated
from vidinpaint.propagation.cross_fade import FRAMES, cross_fade
from vidinpaint.propagation.thin_parts import are_strokes, come_and_go
from vidinpaint.video.pixels.colour import composite_into_planes, rgb_from_planes

MIN_CHANGE = 0.5 / 255  # less is lost in rounding


class Beginning(NamedTuple):
    """The first T frames of a window in one crop: masks bool (T, h, w), and their flow from the frame before them."""

    masks: np.ndarray
    flow: FlowPair


@dataclass(frozen=True)
class KeepBeginning:
    """Keeps what is needed to join a crop to the window before; None under subtitles and strokes."""

    name: ClassVar[str] = "beginning"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, mask: np.ndarray, crop: Box, crop_mask: np.ndarray, flow: FlowPair, window: Window, finished: Canvas
    ) -> Beginning | None:
        first, count = window.owned.start, min(FRAMES + 1, len(window))
        if not first or count < 2 or come_and_go(crop_mask):
            return None
        if are_strokes(crop_mask[first - 1 : first], mask.shape[1] // window.block):  # or there is no mask at all
            return None
        is_seen = repeated(finished.source[:count] == Source.UNBLENDED.value, window.block, crop.height, crop.width)
        masks = mask[first : first + count, *crop.slices] & ~is_seen
        return Beginning(masks, flow.cut(slice(first - 1, first + count)).copy().scaled(window.block))


@dataclass(frozen=True)
class JoinWindows(Settings):
    """Spreads what would jump at the beginning of a window over its first frames; the last one stays as it is.

    It changes the planes that `Composite` has made, which nothing else reads.
    """

    on: bool = setting(True, "Whether the inpainted pixels fade from one window to the next, instead of jumping.")
    name: ClassVar[str] = "join"
    phase: ClassVar[Phase] = "merge"

    def __call__(
        self,
        composited: Clip,
        mask: np.ndarray,
        beginning: Sequence[Beginning | None],
        window: Window,
        neighbours: Neighbours,
    ) -> Clip:
        if self.on and neighbours.leave:
            neighbours.leave(_last_frame(composited, mask[window.owned][-1], window.crops))
        if self.on and neighbours.previous and any(beginning):
            previous = neighbours.previous()
            for crop, first in zip(window.crops, beginning):
                if first:
                    _fade(composited, crop, _picture(previous, crop), first)
        return composited


def _last_frame(clip: Clip, mask: np.ndarray, crops: Sequence[Box]) -> LastFrame:
    last, picture = clip.frame(len(clip) - 1), np.zeros((*mask.shape, 3), np.float16)
    for crop in crops:
        picture[crop.slices] = rgb_from_planes(last, crop)[0]
    rows, columns = np.nonzero(mask)
    return LastFrame(rows.astype(np.int32), columns.astype(np.int32), picture[rows, columns])


def _picture(frame: LastFrame, crop: Box) -> np.ndarray:
    """float32 (h, w, 3): a crop of it, NaN where it was not inpainted."""
    picture = np.full((crop.height, crop.width, 3), np.nan, np.float32)
    rows, columns = frame.rows - crop.y, frame.columns - crop.x
    inside = (rows >= 0) & (rows < crop.height) & (columns >= 0) & (columns < crop.width)
    picture[rows[inside], columns[inside]] = frame.colours[inside]
    return picture


def _fade(clip: Clip, crop: Box, previous: np.ndarray, beginning: Beginning) -> None:
    """Change the planes of the clip."""

    def pixels(t: int) -> np.ndarray:
        return np.asarray(rgb_from_planes(clip.frame(t), crop)[0])

    for t, added in enumerate(cross_fade(previous, pixels, *beginning)):
        faded, changed = np.clip(pixels(t) + added, 0, 1), channel_max(np.abs(added)) > MIN_CHANGE
        composite_into_planes(clip.frame(t).planes, clip.format, clip.colour, crop, faded[None], changed[None])

"""CompleteReferenceFrames: completes a few frames of every shot together, before its windows."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.ranges import Range
from vidinpaint.core.settings import setting
from vidinpaint.core.window import Box, Plan
from vidinpaint.inpainters.interface import ImageInpainter
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.fringe import fringe_width
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads
from vidinpaint.planning.timeline import Timeline
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.clean_plates import noise_of, parse_plates, plate_frame, plates_of_shot
from vidinpaint.reference_frames.frame_selection import select_frames, with_glimpses
from vidinpaint.reference_frames.passing_things import passing_in
from vidinpaint.reference_frames.reference_set import Arrays, ReferenceSet, Steps
from vidinpaint.stages.shadow_search import ShadowSearch
from vidinpaint.stages.uses_inpainters import (
    UsesInpainters,
    curation_setting,
    detail_setting,
    image_synthesis,
    inpainter_classes,
)
from vidinpaint.stages.wider_view import crops_in_view, frames_in_view, pieces
from vidinpaint.video.interlacing.reader import deinterlacing
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import Reader

MAX_BYTES = 300e6  # of the reference frames of one shot
PIXEL_BYTES = 12  # float32 RGB
MIN_FRAMES = 4
SEEN = 16  # frames before and after a reference frame in which its shadows are looked for
TOGETHER = 60  # frames within which reference frames outside of all windows share that search
AROUND, EVERY = 8, 4  # frames before and after a reference frame that tell what passes by, and steps between them


@dataclass(frozen=True)
class CompleteReferenceFrames(UsesInpainters):
    """Completes frames spread over a shot: first from each other, then with an inpainter where none shows anything.

    There are fewer than `count` in short shots, about one for every twelve frames, and of large frames: at most 12
    of 1920 x 1080 pixels, 4 of 3840 x 2160 or more. Nothing is read or computed unless a window needs pixels that its
    own frames do not show.
    """

    count: int = setting(16, "Maximum number of reference frames per shot.", low=1, high=64, unit="frames")
    method: str = setting("patchmatch", "Inpainter, for images, of what no reference frame shows.")
    curation: bool = curation_setting()
    detail: float = detail_setting()
    clean_plates: str = setting(
        "", "Pictures of the place without what is removed, a path a line; with @TIME for one shot only."
    )
    name: ClassVar[str] = "reference_frames"
    phase: ClassVar[Phase] = "shot"

    def __post_init__(self) -> None:
        super().__post_init__()
        self._synthesis()
        parse_plates(self.clean_plates)

    def method_classes(self) -> dict[str, type]:
        """See `UsesInpainters`; only inpainters for images."""
        return inpainter_classes(ImageInpainter)

    def __call__(
        self,
        reader: Reader,
        mask_fit: MaskFit,
        masks: Masks,
        timeline: Timeline,
        plan: Plan,
        shot: int,
        shadow_search: ShadowSearch | None = None,
    ) -> ReferenceSet:
        """With a search, shadows are hidden, too: a window that takes the ground under one would get it back."""
        start, stop = plan.shots[shot]
        reader = deinterlacing(reader, timeline.field_delays, masks.read)

        def read(steps: Steps) -> Sequence[ShotFrame]:
            selected = _selected(masks, range(start, stop), min(self.count, _max_frames(reader)))
            with reader.reopen() as own_reader:
                clips = [own_reader.read(plan.pts, index, index + 1) for index in selected]
                passing: list[np.ndarray | None] = [None] * len(selected)
                if mask_fit.follows and any(map((masks.objects or masks).share, range(start, stop))):
                    found = steps("passing", partial(_passing, own_reader, masks, plan, shot), selected)
                    passing = [one for (one,) in found]
            if shadow_search and shadow_search.is_on and stop - start > 1:
                hidden = _with_shadows(shadow_search, reader, masks, plan, shot, selected, steps)
            else:
                hidden = np.concatenate([masks.read(index, index + 1) for index in selected])
            if shadow_search:
                hidden = hidden | np.concatenate([shadow_search.overlays.covered(t, t + 1) for t in selected])
            frames = _shot_frames(clips, hidden, passing)
            return [*frames, *self._plate_frames(reader, timeline, plan, shot, frames[0])]

        return ReferenceSet(read, self._synthesis(), bool(self.clean_plates))

    def _synthesis(self) -> InpaintImage:
        """Inpaints what no reference frame shows."""
        return image_synthesis(self.method, self.options, self.detail, self.curation)

    def _plate_frames(
        self, reader: Reader, timeline: Timeline, plan: Plan, shot: int, frame: ShotFrame
    ) -> list[ShotFrame]:
        """The clean plates of a shot, numbered like frames before it; frame: any one of the shot."""
        info, zero, (start, _) = reader.info, reader.locate(plan.pts).zero, plan.shots[shot]
        begin, end = timeline.between_cuts(start)
        first, last = ((int(plan.pts[index]) - zero) * info.time_base for index in (begin, end - 1))
        plates = plates_of_shot(parse_plates(self.clean_plates), first, last + 1 / info.rate)
        noise = noise_of(frame.pixels) if plates else 0.0
        return [
            plate_frame(plate, start - 1 - number, info.width, info.height, info.turn, noise)
            for number, plate in enumerate(plates)
        ]


def _selected(masks: Masks, shot: range, max_count: int) -> list[int]:
    """The indices of the reference frames, sorted."""
    boxes = [*map(masks.boxes, shot)]
    spread = [shot[offset] for offset in select_frames(boxes, max_count)]
    if len(set(boxes)) == 1:
        return spread
    return with_glimpses(spread, shot, lambda index: masks.read(index, index + 1)[0], max_count)


def _with_shadows(
    search: ShadowSearch, reader: Reader, masks: Masks, plan: Plan, shot: int, selected: Sequence[int], steps: Steps
) -> np.ndarray:
    """bool (n, H, W): the masks of some frames of a shot, with what the search finds."""
    found = {index: masks.read(index, index + 1) for index in selected}
    with_objects = sorted(index for index in selected if search.objects_in(index, found[index]).any())
    searches = list(_searches(search.objects or masks, plan, shot, with_objects))

    def hidden_in(number: int) -> Arrays:
        group, seen = searches[number]
        shadows = search.recent.of(
            seen, lambda: search(pieces(reader, masks, plan.pts, *seen), crops_in_view(plan, seen))
        )
        return [shadows.beside(index, found[index]).hidden for index in group]

    for (group, _), hidden in zip(searches, steps("shadows", hidden_in, range(len(searches)))):
        found.update(zip(group, hidden))
    return np.concatenate([found[index] for index in selected])


def _searches(masks: Masks, plan: Plan, shot: int, indices: list[int]) -> Iterator[tuple[list[int], Range]]:
    """Groups of some frames of a shot, in order, and the frames that are searched for each.

    If they need half of it or more, the search is that of their window, which then need not search again.
    """
    start, stop = plan.shots[shot]
    while indices:
        owner = next((one for one in plan.windows if one.crops and one.start <= indices[0] < one.stop), None)
        group = [index for index in indices if index < (owner.stop if owner else indices[0] + TOGETHER)]
        needed = max(start, group[0] - SEEN), min(stop, group[-1] + SEEN + 1)
        view = frames_in_view(masks, plan, owner) if owner else needed
        yield group, view if len(range(*view)) <= 2 * len(range(*needed)) else needed
        indices = indices[len(group) :]


def _max_frames(reader: Reader) -> int:
    """How many frames fit into MAX_BYTES, at least MIN_FRAMES."""
    return max(MIN_FRAMES, int(MAX_BYTES / (PIXEL_BYTES * reader.info.width * reader.info.height)))


def _passing(reader: Reader, all_masks: Masks, plan: Plan, shot: int, index: int) -> Arrays:
    """One array bool (H, W): what passes by in a frame; nothing where there is no other frame to tell."""
    start, stop = plan.shots[shot]
    span = max(start, index - AROUND), min(index + AROUND + 1, stop)
    clip, masks, number = reader.read(plan.pts, *span), all_masks.read(*span), index - span[0]
    chosen = range(number % EVERY, len(clip), EVERY)
    if len(chosen) == 1:
        return [np.zeros_like(masks[0])]
    whole = Box(0, 0, clip.width, clip.height)
    frames = [rgb_from_planes(clip.frame(t), whole, masks[t : t + 1])[0] for t in chosen]
    return [passing_in(np.stack(frames), masks[chosen], number // EVERY)]


def _shot_frames(clips: Sequence[Clip], mask: np.ndarray, passing: Sequence[np.ndarray | None]) -> list[ShotFrame]:
    """Frames, one per clip, with their masks and the pixels around these that the object's colours have mixed with."""
    whole = Box(0, 0, clips[0].width, clips[0].height)
    mask = dilate(mask, fringe_width([rgb_from_planes(clip, whole)[0] for clip in clips], mask))

    def shot_frame(number: int) -> ShotFrame:
        pixels = rgb_from_planes(clips[number], whole, mask[number : number + 1])[0]
        return ShotFrame.of(clips[number].first, pixels, mask[number], passing[number])

    return in_threads(shot_frame, range(len(clips)))

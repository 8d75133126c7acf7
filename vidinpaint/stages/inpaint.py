"""Inpaint: takes what propagation left unfilled from the shot's reference frames, or synthesises it."""

from dataclasses import dataclass, field, replace
from typing import ClassVar

import numpy as np

from vidinpaint.checking.moving_texture import is_moving_texture
from vidinpaint.checking.verdict import MOSTLY
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import setting
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.disturbance import disturbed_shares
from vidinpaint.inpainters.interface import VideoInpainter, inpaint_frames
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.resampling import block_means, repeated
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.detail import with_detail
from vidinpaint.propagation.full_size_luma import luma_codes
from vidinpaint.propagation.remainder import InpaintImage
from vidinpaint.propagation.synthesise import synthesise_remaining
from vidinpaint.propagation.thin_parts import come_and_go
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.reference_set import ReferenceSet
from vidinpaint.stages.uses_inpainters import (
    UsesInpainters,
    build_inpainter,
    curation_setting,
    detail_setting,
    image_synthesis,
    is_thread_safe,
)
from vidinpaint.video.pixels.colour import luma_of, rgb_from_planes

MIN_UNFILLED, MIN_UNFILLED_THIN = 0.04, 0.15
"""Share of the inpainted pixels, and the same of letters and other thin masks, below which reference frames are not
worth their cost."""
HARDLY_FOUND = 0.9
"""Unfilled share of thin masks from which on a window that has its shot alone does better with reference frames."""
DISTURBED = 0.05  # share of a mask that something passes, at which a frame counts half as a key frame
PATCHES, MOVING_PATCHES, LINES = "patchmatch", "video_patchmatch", "coherence"
AT_ONCE, MAX_AT_ONCE = 4, 1_000_000  # key frames that are synthesised at the same time, and their pixels
MAX_MOVING = 1_000_000  # pixels of all frames of a crop whose motion is synthesised; a core takes two minutes


@dataclass(frozen=True)
class Inpaint(UsesInpainters):
    """Inpaints the unfilled pixels of a few key frames and propagates them along the flow, so that all frames agree.

    A key frame takes what the shot's reference frames show; only the rest is synthesised here. Text that comes and
    goes gets no further key frames (`spacing`): they took up to twice the time, and measured no better.
    """

    method: str = setting(PATCHES, "Inpainter for the key frames; one for videos gets all frames at once.")
    curation: bool = curation_setting()
    detail: float = detail_setting()
    moving_textures: bool = setting(
        True, f"Whether {MOVING_PATCHES} takes over from {PATCHES} where spray or restless water surround the mask."
    )
    spacing: int = setting(
        5, "Least distance of further key frames where flow leads nowhere; 0: none, which is faster.",
        low=0, unit="frames",
    )  # fmt: skip
    remainder_method: str = setting(LINES, "Inpainter for cracks that remain, if they are few; not under subtitles.")
    name: ClassVar[str] = "inpaint"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "propagated"

    def __post_init__(self) -> None:
        super().__post_init__()
        image_synthesis(self.remainder_method, self.options, 1.0)
        build_inpainter(self.method, self.options)

    def __call__(
        self,
        clip: Clip,
        mask: np.ndarray,
        crop: Box,
        plan: Plan,
        window: Window,
        propagated: Canvas,
        flow: FlowPair,
        reference_frames: ReferenceSet,
        timeline: Timeline,
    ) -> Canvas:
        if not propagated.unfilled.any():
            return self._with_motion(propagated, propagated, flow)
        inpainter = build_inpainter(self.method, self.options)
        if isinstance(inpainter, VideoInpainter):
            return propagated.synthesised(inpaint_frames(inpainter, propagated.pixels, propagated.unfilled))
        unknown = propagated.unfilled
        is_thin = propagated.thin is not None and propagated.thin[unknown].all()
        is_subtitle = is_thin and come_and_go(mask[:, *crop.slices])
        inpainted = np.count_nonzero(propagated.inpainted)
        many = np.count_nonzero(unknown) > (MIN_UNFILLED_THIN if is_thin else MIN_UNFILLED) * inpainted
        many &= not timeline.in_bar(crop)  # reference frames would bring the picture into it
        many &= not is_subtitle  # the frames beside it have shown what can be found
        owned = clip.cut(window.start, window.stop)
        synthesise = image_synthesis(self.method, self.options, self.detail, self.curation)
        references = reference_frames if many else None
        is_resting_text = is_thin and np.count_nonzero(unknown) >= HARDLY_FOUND * inpainted
        if many and _has_shot_alone(window, plan) and not is_resting_text:
            references, synthesise = reference_frames.only_plates(), reference_frames.synthesise
        key_frames = _KeyFrames(owned, mask[window.owned], crop, propagated.luma, references, synthesise)
        remainder = None if is_subtitle else image_synthesis(self.remainder_method, self.options, 1.0)
        pixels, own_flow = propagated.pixels, flow.cut(window.owned)
        origin = synthesise_remaining(
            pixels, unknown, own_flow, key_frames, remainder, propagated.doubted,
            key_frames.preference() * _calm(propagated, own_flow), propagated.strain, propagated.luma,
            0 if is_subtitle else self.spacing,
            1 if remainder and not is_thread_safe(remainder) else key_frames.at_once,
        )  # fmt: skip
        source = propagated.source_with(Source.SYNTHESISED, propagated.unfilled)
        for key, key_source in sorted(key_frames.sources.items()):
            source[(origin == key) & propagated.unfilled] = _prevailing(key_source)
            source[key] = np.where(key_source == Source.ORIGINAL, source[key], key_source)
        return self._with_motion(propagated, Canvas(pixels, source, luma=propagated.luma), flow)

    def _with_motion(self, propagated: Canvas, completed: Canvas, flow: FlowPair) -> Canvas:
        """The completed canvas; amid a moving texture, a mask that stays is synthesised again, in motion.

        Flow leads nowhere there, so that only what reference frames show is kept. Thin masks need no motion.
        """
        inpainted = completed.inpainted
        if self.method != PATCHES or not self.moving_textures or (inpainted != inpainted[0]).any():
            return completed
        again = inpainted & ~(propagated.unfilled & completed.is_from(Source.PROPAGATED))
        if propagated.thin is not None:
            again &= ~propagated.thin
        worthwhile = MOSTLY * np.count_nonzero(inpainted) < np.count_nonzero(again) <= MAX_MOVING
        if not (worthwhile and is_moving_texture(completed.pixels, inpainted, flow, Dis().between)):
            return completed
        inpainter = build_inpainter(MOVING_PATCHES, self.options)
        assert isinstance(inpainter, VideoInpainter)
        source = completed.source_with(Source.SYNTHESISED, again)
        return replace(completed, pixels=inpaint_frames(inpainter, completed.pixels, again), source=source)


@dataclass(frozen=True)
class _KeyFrames:
    """Inpaints key frames of a crop: takes what the shot's reference frames show, and synthesises the rest.

    luma      see `Canvas`; where there is any, key frames are inpainted at full size, and theirs is filled in
    sources   by the number of the key frame, where its pixels came from: uint8 (h, w), ORIGINAL where not inpainted
    """

    clip: Clip
    mask: np.ndarray
    crop: Box
    luma: np.ndarray | None
    reference_frames: ReferenceSet | None
    synthesise: InpaintImage
    sources: dict[int, np.ndarray] = field(default_factory=dict)

    def __call__(self, number: int, image: np.ndarray, unknown: np.ndarray) -> np.ndarray:
        if self.luma is None:
            return self._completed(number, image, unknown)
        luma, colour, height, width = self.luma[number], self.clip.colour, self.crop.height, self.crop.width
        block, whole = len(luma) // len(image), with_detail(image, luma_of(image, colour), luma)[:height, :width]
        whole = self._completed(number, np.ascontiguousarray(whole), repeated(unknown, block, height, width))
        np.copyto(luma, luma_codes(luma_of(whole, colour), block), where=repeated(unknown, block))
        self.sources[number] = self.sources[number][::block, ::block]
        return pixels_where(unknown, block_means(whole, block), image)

    def _completed(self, number: int, image: np.ndarray, unknown: np.ndarray) -> np.ndarray:
        source = np.where(unknown, np.uint8(Source.UNFILLED), np.uint8(Source.ORIGINAL))
        if self.reference_frames:
            image, source = self.reference_frames.lookup(self._shot_frame(number), unknown, self.crop, image)
        unfilled = source == Source.UNFILLED
        self.sources[number] = np.where(unfilled, np.uint8(Source.SYNTHESISED), source)
        return self.synthesise(image, unfilled) if unfilled.any() else image

    @property
    def at_once(self) -> int:
        """How many may be inpainted at the same time; looking up reference frames keeps all threads busy by itself."""
        if self.reference_frames or not is_thread_safe(self.synthesise):
            return 1
        return max(1, min(AT_ONCE, MAX_AT_ONCE // self.crop.area))

    def preference(self) -> np.ndarray | float:
        """float64 (T,): weights of the frames; a frame in which something passes by shows the background badly."""
        if not self.reference_frames:
            return 1.0
        return np.array([self.reference_frames.undisturbed(self.clip.first + t) for t in range(len(self.clip))])

    def _shot_frame(self, number: int) -> ShotFrame:
        index = self.clip.first + number
        frame = self.clip.cut(index, index + 1)
        whole = Box(0, 0, frame.width, frame.height)
        mask = self.mask[number : number + 1]
        return ShotFrame.of(index, rgb_from_planes(frame, whole, mask)[0], mask[0])


def _calm(canvas: Canvas, flow: FlowPair) -> np.ndarray | float:
    """float64 (T,): weights of the frames, low where something passes a mask that stays."""
    region = flow.passing_pixels(*canvas.source.shape[1:]) if flow.with_passing else None
    return 1.0 if region is None else 1 / (1 + disturbed_shares(region, canvas.inpainted) / DISTURBED)


def _has_shot_alone(window: Window, plan: Plan) -> bool:
    """Whether a window has read its whole shot, and no other one inpaints any of it, whose result has to agree."""
    inpainting = [other.index for other in plan.windows if other.shot == window.shot and other.crops]
    return inpainting == [window.index] and plan.shots[window.shot] == (window.read_start, window.read_stop)


def _prevailing(source: np.ndarray) -> Source:
    """The source of most inpainted pixels of a key frame, uint8 (h, w); pixels propagated from it count as the same."""
    propagated = int((source == Source.PROPAGATED).sum())
    return Source.PROPAGATED if 2 * propagated > int((source != Source.ORIGINAL).sum()) else Source.SYNTHESISED

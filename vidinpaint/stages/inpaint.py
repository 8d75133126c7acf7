"""Inpaint: takes what propagation left unfilled from the shot's reference frames, or synthesises it."""

from dataclasses import dataclass, field, replace
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.checking.moving_texture import is_moving_texture
from vidinpaint.checking.verdict import MOSTLY
from vidinpaint.core.canvas import Canvas, InpaintImage, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import setting
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.disturbance import disturbed_shares
from vidinpaint.inpainters.half_size import at_half_size
from vidinpaint.inpainters.interface import VideoInpainter, inpaint_frames
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.resampling import block_means, repeated
from vidinpaint.planning.split_screen import screen_at
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.blurriness import blurriness
from vidinpaint.propagation.detail import with_detail
from vidinpaint.propagation.full_size_luma import luma_codes
from vidinpaint.propagation.synthesise import synthesise_remaining
from vidinpaint.propagation.thin_parts import come_and_go
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.need import has_seen_all, lacks_much, nothing_lasts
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

DISTURBED = 0.05  # share of a mask that something passes, at which a frame counts half as a key frame
BLURRED = 0.9  # by which a blurred frame counts less
PATCHES, LED_PATCHES, MOVING_PATCHES, LINES = "patchmatch", "mae_patchmatch", "video_patchmatch", "coherence"
QUICK_LINES = {"rounds": 2, "tolerance": 1e-3}  # as good in cracks as the defaults, in 60 % of the time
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
    remainder_method: str = setting(LINES, "Inpainter for cracks that remain.")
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
        masks: Masks,
    ) -> Canvas:
        if not propagated.unfilled.any():
            return self._with_motion(propagated, propagated, flow)
        inpainter = build_inpainter(self.method, self.options)
        if isinstance(inpainter, VideoInpainter):
            return propagated.synthesised(inpaint_frames(inpainter, propagated.pixels, propagated.unfilled))
        own_flow = flow.cut(window.owned)
        is_thin = propagated.thin is not None and bool(propagated.thin[propagated.unfilled].all())
        is_subtitle = is_thin and come_and_go(mask[:, *crop.slices])
        synthesise = image_synthesis(self.method, self.options, self.detail, self.curation)
        references = None  # frames beside a subtitle have shown what can be found; a black bar must get no picture
        if lacks_much(propagated, is_thin) and not (is_subtitle or timeline.in_bar(crop)):
            references, screen = reference_frames, screen_at(timeline.split_screens, window.start)
            at_divider = screen and screen.is_reached(crop, propagated.inpainted)  # they would bring the other pane
            if has_seen_all(propagated, is_thin, window, plan):
                references, synthesise = reference_frames.only_plates(), reference_frames.synthesise
            elif at_divider or nothing_lasts(propagated, own_flow, masks, crop, plan.shots[window.shot]):
                references = reference_frames.only_plates()
        owned = clip.cut(window.start, window.stop)
        key_frames = _KeyFrames(owned, mask[window.owned], crop, propagated.luma, references, synthesise)
        completed = self._completed(propagated, own_flow, key_frames, is_thin, is_subtitle)
        return self._with_motion(propagated, completed, flow)

    def _completed(
        self, propagated: Canvas, flow: FlowPair, key_frames: "_KeyFrames", is_thin: bool, is_subtitle: bool
    ) -> Canvas:
        """Changes the pixels of the canvas, between whose frames the flow is."""
        is_rough = flow.step > 1 and not (is_thin or flow.background)
        several = key_frames if flow.background else key_frames.fleeting(is_rough)
        options = {**self.options, LINES: {**QUICK_LINES, **self.options.get(LINES, {})}}
        remainder = image_synthesis(self.remainder_method, options, 1.0)
        at_once = several.at_once if is_thread_safe(remainder) else 1
        if is_rough and propagated.block == 1:
            remainder = partial(at_half_size, remainder)
        preference = key_frames.preference() * _calm(propagated, flow) * _sharp(propagated, key_frames.clip)
        origin = synthesise_remaining(
            propagated.pixels, propagated.unfilled, flow, key_frames, remainder,
            propagated.doubted, preference, propagated.strain, propagated.luma,
            0 if is_subtitle else self.spacing, at_once, several, propagated.inpainted,
        )  # fmt: skip
        source = propagated.source_with(Source.SYNTHESISED, propagated.unfilled)
        for key, key_source in sorted(key_frames.sources.items()):
            source[(origin == key) & propagated.unfilled] = _prevailing(key_source)
            source[key] = np.where(key_source == Source.ORIGINAL, source[key], key_source)
        return Canvas(propagated.pixels, source, luma=propagated.luma)

    def _with_motion(self, propagated: Canvas, completed: Canvas, flow: FlowPair) -> Canvas:
        """The completed canvas; amid a moving texture, a mask that stays is synthesised again, in motion.

        Flow leads nowhere there, so that only what reference frames show is kept. Thin masks need no motion.
        """
        inpainted = completed.inpainted
        if self.method not in (PATCHES, LED_PATCHES) or not self.moving_textures or (inpainted != inpainted[0]).any():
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
    is_rough  whether they are synthesised at half size
    """

    clip: Clip
    mask: np.ndarray
    crop: Box
    luma: np.ndarray | None
    reference_frames: ReferenceSet | None
    synthesise: InpaintImage
    sources: dict[int, np.ndarray] = field(default_factory=dict)
    is_rough: bool = False

    def __call__(self, number: int, image: np.ndarray, unknown: np.ndarray) -> np.ndarray:
        if self.luma is None:
            return self._completed(number, image, unknown)
        luma, colour, height, width = self.luma[number], self.clip.colour, self.crop.height, self.crop.width
        clean = push_pull(image, ~unknown)  # enlarged, what is to be removed would reach into the known pixels
        block, whole = len(luma) // len(image), with_detail(clean, luma_of(clean, colour), luma)[:height, :width]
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
        if not unfilled.any():
            return image
        return at_half_size(self.synthesise, image, unfilled) if self.is_rough else self.synthesise(image, unfilled)

    def fleeting(self, is_rough: bool) -> "_KeyFrames":
        """Those that last a few frames, with the same `sources`: distant frames show other things, except plates."""
        references = self.reference_frames if self.reference_frames and self.reference_frames.has_plates else None
        return replace(self, reference_frames=references, is_rough=is_rough)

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


def _sharp(canvas: Canvas, clip: Clip) -> np.ndarray:
    """float32 (T,): weights of the frames, low where they are blurred: what is synthesised there stays blurred."""
    blurred = blurriness(canvas.pixels, canvas.inpainted, min(clip.width, clip.height) // canvas.block)
    return np.asarray(1 - BLURRED * blurred.mean(1))


def _prevailing(source: np.ndarray) -> Source:
    """The source of most inpainted pixels of a key frame, uint8 (h, w); pixels propagated from it count as the same."""
    propagated = int((source == Source.PROPAGATED).sum())
    return Source.PROPAGATED if 2 * propagated > int((source != Source.ORIGINAL).sum()) else Source.SYNTHESISED

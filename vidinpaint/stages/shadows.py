"""The stages by which an object's shadow is inpainted with it, or brightened."""

from dataclasses import dataclass, replace
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.channels import channel_mean, per_channel
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import block_any, repeated
from vidinpaint.numerics.threads import in_threads
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.planning.shadow_room import ShadowRoom
from vidinpaint.planning.timeline import Timeline
from vidinpaint.planning.windows import MaskBoxes
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.full_size_luma import luma_codes
from vidinpaint.propagation.shadows.lifting import lifted_share
from vidinpaint.propagation.shadows.upright_picture import UprightPicture
from vidinpaint.stages.exposure import MatchExposure
from vidinpaint.stages.found_shadows import Shadows
from vidinpaint.stages.recent_shadows import RecentShadows
from vidinpaint.stages.shadow_search import ShadowSearch
from vidinpaint.stages.wider_view import crops_in_view, frames_in_view, pieces, wider_view
from vidinpaint.video.interlacing.reader import deinterlacing
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import luma_from_planes, luma_of
from vidinpaint.video.readers import Reader

SIZE = 320  # longer side, in pixels, of the pictures that are compared: shadows are large and soft


@dataclass(frozen=True)
class ChooseShadows(Settings):
    """Finds the shadow and the reflection of an object, by a small network that compares each frame with others.

    They are then inpainted like the object itself; unless all are asked for, only those on the ground: beside the upper
    half of an object, something else is more often dark. Other frames also show the parts of an object that was
    tracked which its masks have missed.
    """

    when: str = setting(
        "auto", "Whether to remove the shadows of what is under the mask: always all of them, those on the ground, or "
        "never; auto: those on the ground where masks follow an object.",
        choices=("auto", "ground", "always", "never"),
    )  # fmt: skip
    reach: float = setting(
        1.5, "Distance from the masks up to which shadows are removed, relative to the height of the picture.",
        above=0, high=4,
    )  # fmt: skip
    name: ClassVar[str] = "shadows"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self,
        reader: Reader,
        timeline: Timeline,
        given_masks: Masks,
        masks: Masks,
        mask_fit: MaskFit,
        overlays: Overlays,
    ) -> ShadowSearch:
        has_shadow = mask_fit.follows if self.when == "auto" else self.when != "never"
        info = reader.info
        picture = UprightPicture.of(info.width, info.height, timeline.picture, info.turn, SIZE)
        objects = None if self.when == "always" else masks.objects
        return ShadowSearch(
            picture, self.reach, has_shadow, self.when != "always", mask_fit.tracked, overlays, given_masks, objects,
            RecentShadows(given_masks),
        )  # fmt: skip


@dataclass(frozen=True)
class MakeRoomForShadows:
    """The boxes that crops must hold: those of the masks, and of a shadow that is longer than their margin."""

    name: ClassVar[str] = "shadow_room"
    phase: ClassVar[Phase] = "plan"

    def __call__(
        self, reader: Reader, timeline: Timeline, masks: Masks, shadow_search: ShadowSearch
    ) -> MaskBoxes | None:
        objects = shadow_search.objects or masks

        def search(start: int, stop: int) -> list[Box | None]:
            found = replace(shadow_search, tracked=False)(pieces(reader, masks, timeline.pts, start, stop))
            found = found._replace(drawn=objects)
            return [bounding_box(found.beside(t, objects.read(t, t + 1)).mask[0]) for t in range(start, stop)]

        size = reader.info.width, reader.info.height
        return ShadowRoom(masks, objects, timeline.shots, size, search) if shadow_search.has_shadow else None


@dataclass(frozen=True)
class FindShadows:
    """Finds the shadows in the frames that a window reads."""

    name: ClassVar[str] = "find_shadows"
    phase: ClassVar[Phase] = "read"

    def __call__(
        self,
        reader: Reader,
        masks: Masks,
        plan: Plan,
        shadow_search: ShadowSearch,
        window: Window,
        clip: Clip,
        object_mask: np.ndarray,
        timeline: Timeline,
    ) -> Shadows:
        if not shadow_search.is_on or len(clip) < 2 or not shadow_search.objects_in(clip.first, object_mask).any():
            return Shadows(object_mask, object_mask)
        frames = frames_in_view(shadow_search.objects or masks, plan, window)
        reader = deinterlacing(reader, timeline.field_delays, masks.read)
        view = wider_view(reader, masks, plan.pts, frames, clip, object_mask)
        found = shadow_search.recent.of(frames, lambda: shadow_search(view, crops_in_view(plan, frames)))
        return found.beside(clip.first, object_mask)


@dataclass(frozen=True)
class IncludeShadows:
    """The mask of a window with the shadows that were found: bool (T, H, W), True = inpaint."""

    name: ClassVar[str] = "include_shadows"
    phase: ClassVar[Phase] = "read"

    def __call__(self, shadows: Shadows, object_mask: np.ndarray, window: Window, timeline: Timeline) -> np.ndarray:
        """In the second field of an interlaced frame, a shadow is on its way to where the next frame has it."""
        if timeline.field_delays is None or shadows.mask is object_mask:
            return shadows.mask
        mask = shadows.mask.copy()
        for t in np.flatnonzero(timeline.field_delays[window.read_start : window.read_stop - 1]):
            ahead = shadows.mask[t + 1] > object_mask[t + 1]
            mask[t] |= ahead if shadows.covered is None else ahead > shadows.covered[t]
        return mask


@dataclass(frozen=True)
class MatchExposureOnce(MatchExposure):
    """Measures how brightness and white balance change from frame to frame, unless the search for shadows has.

    That has measured the vignetting, too. Under other masks than those of objects, compensating it gained nothing.
    """

    def __call__(  # type: ignore[override]
        self, clip: Clip, mask: np.ndarray, crop: Box, crop_mask: np.ndarray, shadows: Shadows
    ) -> Levels:
        if self.on and shadows.exposure:
            return shadows.exposure.placed(crop, (clip.width, clip.height), crop_mask.shape[1:])
        return super().__call__(clip, mask, crop, crop_mask)


@dataclass(frozen=True)
class LiftShadow:
    """Brightens a shadow whose gain is known, where inpainting has not found the ground that shows through it."""

    name: ClassVar[str] = "lift_shadow"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, clip: Clip, shadows: Shadows, covered: np.ndarray, crop: Box, window: Window, with_grain: Canvas
    ) -> Canvas:
        if shadows.gain is None:
            return with_grain
        block, gains, owned = window.block, shadows.gain[window.owned], clip.cut(window.start, window.stop)
        objects = block_any(shadows.opaque[window.owned, *crop.slices] | covered[window.owned], block)
        pixels, source = rgb_in_blocks(owned, crop, block, objects), with_grain.source.copy()
        luma = None if with_grain.luma is None else with_grain.luma.copy()

        def lift(t: int) -> None:
            gain, inpainted = cv2.resize(gains[t], (clip.width, clip.height))[crop.slices], with_grain.pixels[t]
            in_blocks, scale = gain[::block, ::block], clip.width / block / gains.shape[2]
            lifted, ground = np.minimum(pixels[t] / in_blocks, 1), source[t].astype(bool) & ~objects[t]
            share = lifted_share(lifted, inpainted, channel_mean(in_blocks), ground, objects[t], scale)
            pixels[t] = inpainted + per_channel(share) * (lifted - inpainted)
            source[t][share > 0.5] = Source.UNBLENDED
            if luma is not None:
                shown = luma_from_planes(owned.frame(t), crop)[0]
                codes = luma_codes(np.minimum(shown / luma_of(gain, clip.colour), 1), block)
                np.copyto(luma[t], codes, where=repeated(share > 0.5, block))

        in_threads(lift, range(len(pixels)))
        return replace(with_grain, pixels=pixels, source=source, luma=luma)

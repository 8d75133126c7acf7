"""FindShadows, IncludeShadows and LiftShadow: the shadow that an object casts is inpainted with it, or brightened."""

from dataclasses import dataclass, replace
from typing import ClassVar, NamedTuple

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.estimate import background_flow, flow_around, passing_by
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.channels import channel_min, per_channel, pixels_where
from vidinpaint.numerics.morphology import dilate, without_pinholes
from vidinpaint.numerics.threads import frame_by_frame, in_threads, one_opencv_thread
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.propagate import STRICT, propagate_once
from vidinpaint.propagation.resting import propagate_at_rest
from vidinpaint.propagation.shadows.darkened import lying_under, mistaken_shadows, shadows, thinnest_shadows
from vidinpaint.propagation.shadows.gain import shadow_gain
from vidinpaint.propagation.shadows.lifting import lifted_share
from vidinpaint.propagation.shadows.same_colour import of_same_colour
from vidinpaint.propagation.shadows.stubs import shadow_stubs
from vidinpaint.propagation.shadows.upright_picture import UprightPicture
from vidinpaint.propagation.things_beside import ThingsBeside, apart
from vidinpaint.stages.exposure import MatchExposure, exposure_of
from vidinpaint.video.pixels.colour import downscaled_rgb, rgb_from_planes
from vidinpaint.video.readers import Reader

SIZE = 320  # longer side, in pixels, of the pictures that are compared: shadows are large and soft
FLOW = MaskedDis(stride=5, rounds=3, full_size=0)
"""Coarse, and blind to the masks: beside a large object, other flow contradicts itself, and no ground is found."""
ROUNDS = 2  # the second one follows long shadows, and no longer takes parts of them for background
FEW = 0.002  # of the masks; where no more is found near the limit of the reach, no shadow goes on beyond it
MAX_ISLAND = 0.0005  # of the frame; smaller known areas in a mask show hardly any background
ALL_KNOWN = 0.99  # known share from which on a small pixel holds nothing of the object
IN_SHADOW, MARGIN = 0.985, 2  # gain below which a shadow is removed, and small pixels around it
MISSED = 8  # small pixels beside tracked masks in which a shadow may hide a part that they have missed


class Shadows(NamedTuple):
    """Of the frames that a window reads.

    mask      bool (T, H, W): the object, and what is removed with it
    opaque    bool (T, H, W): the part of it through which no ground shows
    gain      float32 (T, h, w, 3) of its shadow in downscaled frames, see `shadow_gain`. Default: None, not known
    exposure  of the frames. Default: None, not measured
    """

    mask: np.ndarray
    opaque: np.ndarray
    gain: np.ndarray | None = None
    exposure: Levels | None = None


@dataclass(frozen=True)
class FindShadows(Settings):
    """Finds shadows beside the mask by comparing every frame with the background that other frames show.

    They are then inpainted like the object itself; unless all are asked for, only those on the ground: beside the upper
    half of an object, something else is more often dark. The same comparison shows the parts of an object that was
    tracked which its masks have missed.
    """

    when: str = setting(
        "auto", "Whether to remove the shadows of what is under the mask: always all of them, those on the ground, or "
        "never; auto: those on the ground where masks follow an object.",
        choices=("auto", "ground", "always", "never"),
    )  # fmt: skip
    reach: float = setting(
        0.12, "Distance up to which shadows are found in each of two rounds, relative to the height of the picture.",
        above=0, high=0.5,
    )  # fmt: skip
    name: ClassVar[str] = "shadows"
    phase: ClassVar[Phase] = "read"

    def __call__(
        self, reader: Reader, timeline: Timeline, clip: Clip, object_mask: np.ndarray, mask_fit: MaskFit
    ) -> Shadows:
        ground_only = self.when != "always"
        has_shadow = mask_fit.follows if self.when == "auto" else self.when != "never"
        if not (has_shadow or mask_fit.tracked) or len(clip) < 2 or not object_mask.any():
            return Shadows(object_mask, object_mask)
        whole = Box(0, 0, clip.width, clip.height)
        shown = timeline.picture or whole
        scale = min(1.0, SIZE / max(shown.width, shown.height))
        size = max(1, round(clip.width * scale)), max(1, round(clip.height * scale))
        picture = UprightPicture.of(size, whole, shown, reader.info.turn)
        with one_opencv_thread():
            small = in_threads(lambda t: downscaled_rgb(clip, t, object_mask[t], size), range(len(clip)))
            exposure = exposure_of(clip, object_mask)
            frames = np.stack([pixels for pixels, _ in small])
            exposure.level(frames)
            masks = np.stack([share < ALL_KNOWN for _, share in small])
            frames, reach = picture.seen(frames), round(self.reach * picture.height)
            found, gain = _found(frames, picture.seen(masks), reach, has_shadow, ground_only, mask_fit.tracked)
        found = picture.stored(found, False)
        if gain is None:
            opaque = _extended(object_mask, found)
            return Shadows(opaque, opaque, exposure=exposure)
        gain = picture.stored(gain, 1)
        shadow = dilate(channel_min(gain) < IN_SHADOW, MARGIN)
        opaque = _extended(object_mask, found | shadow & dilate(masks, MISSED) if mask_fit.tracked else found)
        return Shadows(_extended(opaque, shadow), opaque, gain, exposure)


@dataclass(frozen=True)
class IncludeShadows:
    """The mask of a window with the shadows that were found: bool (T, H, W), True = inpaint."""

    name: ClassVar[str] = "include_shadows"
    phase: ClassVar[Phase] = "read"

    def __call__(self, shadows: Shadows) -> np.ndarray:
        return shadows.mask


@dataclass(frozen=True)
class MatchExposureOnce(MatchExposure):
    """Measures how brightness and white balance change from frame to frame, unless the search for shadows has."""

    def __call__(self, clip: Clip, mask: np.ndarray, crop_mask: np.ndarray, shadows: Shadows) -> Levels:  # type: ignore[override]
        return shadows.exposure if self.on and shadows.exposure else super().__call__(clip, mask, crop_mask)


@dataclass(frozen=True)
class LiftShadow:
    """Brightens a shadow whose gain is known, where inpainting has not found the ground that shows through it."""

    name: ClassVar[str] = "lift_shadow"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, shadows: Shadows, crop: Box, window: Window, with_grain: Canvas) -> Canvas:
        if shadows.gain is None:
            return with_grain
        objects, gains = shadows.opaque[window.owned][:, *crop.slices], shadows.gain[window.owned]
        pixels, source = rgb_from_planes(clip.cut(window.start, window.stop), crop, objects), with_grain.source.copy()

        def lift(t: int) -> None:
            gain, inpainted = cv2.resize(gains[t], (clip.width, clip.height))[crop.slices], with_grain.pixels[t]
            lifted, ground = np.minimum(pixels[t] / gain, 1), source[t].astype(bool) & ~objects[t]
            share = lifted_share(lifted, inpainted, ground, objects[t], clip.width / gains.shape[2])
            pixels[t] = inpainted + per_channel(share) * (lifted - inpainted)
            source[t][share > 0.5] = Source.UNBLENDED

        in_threads(lift, range(len(pixels)))
        return replace(with_grain, pixels=pixels, source=source)


def _lower_parts(masks: np.ndarray) -> np.ndarray:
    """bool (T, H, W): in each frame, the rows from the middle of the mask downwards."""
    lower = np.zeros_like(masks)
    for part, mask in zip(lower, masks):
        rows = np.flatnonzero(mask.any(1))
        if len(rows):
            part[(rows[0] + rows[-1]) // 2 :] = True
    return lower


def _found(
    frames: np.ndarray, masks: np.ndarray, reach: int, has_shadow: bool, ground_only: bool, tracked: bool
) -> tuple[np.ndarray, np.ndarray | None]:
    """bool (T, h, w): what belongs to the masks, up to `reach` pixels from them, and in a second round from that.

    A shadow whose gain can be told is not among it; that gain is returned, too, or None.
    """
    found, compared, gain = np.zeros_like(masks), np.zeros_like(masks), None
    searched = _lower_parts(masks) if ground_only and not tracked else np.ones_like(masks)
    around = flow_around(FLOW, frames, masks)
    passing = passing_by(around, masks)
    others = apart(passing, masks)  # the rest is the object's own shadow
    others &= ~np.stack(in_threads(lambda one: lying_under(*one), zip(others, masks)))
    for number in range(ROUNDS):
        joined = masks | found
        near = dilate(joined, reach)
        hidden = near | others
        pixels, unknown = frame_by_frame(_blanked, frames, hidden)[0], hidden.copy()
        propagate_at_rest(pixels, unknown)
        missing = unknown & ~joined & searched  # what is under the masks is not compared
        if missing.any():
            flow = background_flow(around, unknown)  # in each round: what was estimated on a shadow moves with it
            propagate_once(pixels, missing, flow, STRICT, doubted=unknown)
            if has_shadow and not number:
                gain = shadow_gain(frames, masks, flow.forward, ROUNDS * reach)
        seen = near & searched & ~joined & ~others & ~missing
        compared |= seen
        things = ThingsBeside(frames, pixels, joined, seen)
        if has_shadow and gain is None:
            dark = shadows(frames, pixels, masks, seen, things.others(), found) & ~others
            dark |= of_same_colour(frames, pixels, masks, dark & seen)
            found |= dark & _lower_parts(joined) if ground_only else dark
        if tracked:
            found |= things.missed_parts() & ~passing & ~others
        far = found & ~dilate(joined, reach * 3 // 4)
        if np.count_nonzero(far) <= FEW * np.count_nonzero(masks):
            break
        searched &= dilate(far, reach, "square")
    if has_shadow and gain is None:
        found |= mistaken_shadows(frames, masks, found, others) | thinnest_shadows(masks, found)
        found |= shadow_stubs(frames, masks, compared | others, reach)
    return found, gain


def _blanked(frames: np.ndarray, hidden: np.ndarray) -> tuple[np.ndarray]:
    return (pixels_where(hidden, np.zeros_like(frames), frames),)


def _extended(masks: np.ndarray, small: np.ndarray) -> np.ndarray:
    """Masks bool (T, H, W), and what others bool (T, h, w) mark in the downscaled frames."""
    size = masks.shape[2], masks.shape[1]
    island = MAX_ISLAND * masks[0].size  # such as a bit of a wheel beside its shadow
    return np.stack(
        in_threads(lambda one: without_pinholes(one[0] | _enlarged(one[1], size), island), zip(masks, small))
    )


def _enlarged(shadow: np.ndarray, size: tuple[int, int]) -> np.ndarray:
    """A small mask bool (h, w) at size (W, H), with smooth borders."""
    return np.asarray(cv2.resize(shadow.astype(np.float32), size, interpolation=cv2.INTER_LINEAR) > 0.3)

"""`ShadowSearch`: finds what belongs to an object beside its masks, in windows and around reference frames alike."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from itertools import count, repeat
from threading import Lock
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.channels import channel_min
from vidinpaint.numerics.morphology import dilate, without_pinholes
from vidinpaint.numerics.threads import in_threads, one_opencv_thread, stacked
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.in_front.find import things_in_front
from vidinpaint.propagation.missed_parts import missed_parts
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.shadows.search import find_shadows, gain_of
from vidinpaint.propagation.shadows.upright_picture import UprightPicture
from vidinpaint.propagation.vignetting import vignetting_of
from vidinpaint.stages.exposure import exposure_of, thumbnails_of
from vidinpaint.video.pixels.colour import small_mask, small_rgb

MAX_ISLAND = 0.0005  # of the frame; smaller known areas in a mask show hardly any background
IN_SHADOW, MARGIN = 0.985, 2  # gain below which a shadow is removed, and small pixels around it
EDGE_IN_FRONT, MARGIN_IN_FRONT = 2, 5  # small pixels around a thing in front that are kept with it, and are no sources
OVERLAP = 8  # small pixels of the masks that go with what is found: they are wider than the large ones, or cracks stay
ACROSS = 7  # small pixels that a shadow is taken to go on under something that covers it
HELD = 16  # searches that are kept, of about 3 MB each
MISSED = 8  # small pixels beside tracked masks in which a shadow may hide a part that they have missed


class Shadows(NamedTuple):
    """Of some consecutive frames.

    mask      bool (T, H, W): the object, and what is removed with it
    opaque    bool (T, H, W): the part of it through which no ground shows
    gain      float32 (T, h, w, 3) of its shadow in downscaled frames, see `shadow_gain`. Default: None, not known
    exposure  of the frames. Default: None, not measured
    covered   bool (T, H, W): things in front of the object, with a margin. Default: None, there are none
    """

    mask: np.ndarray
    opaque: np.ndarray
    gain: np.ndarray | None = None
    exposure: Levels | None = None
    covered: np.ndarray | None = None

    @property
    def hidden(self) -> np.ndarray:
        """bool (T, H, W): all that is no background."""
        return self.mask if self.covered is None else self.mask | self.covered


class SmallShadows(NamedTuple):
    """The same in downscaled frames, from the frame `first` on.

    found, shade  bool (T, h, w): what is opaque beside the masks, and where the gain darkens the ground
    in_front      bool (T, h, w): see `things_in_front`; drawn: the masks as they were given
    """

    first: int
    found: np.ndarray
    shade: np.ndarray
    gain: np.ndarray | None
    exposure: Levels
    in_front: np.ndarray
    drawn: Masks

    def beside(self, first: int, masks: np.ndarray) -> Shadows:
        """Those of some of the frames, at the size of their masks bool (T, H, W); first: the index of the first."""
        own = slice(first - self.first, first - self.first + len(masks))
        mask = opaque = _extended(masks, self.found[own])
        gain = covered = None
        if self.gain is not None:
            mask, gain = _extended(opaque, self.shade[own]), self.gain[own].copy()
        if self.in_front[own].any():
            kept, covered = (
                _all_enlarged(dilate(self.in_front[own], by), masks) for by in (EDGE_IN_FRONT, MARGIN_IN_FRONT)
            )
            mask = mask & ~kept | self.drawn.read(first, first + len(masks))
        return Shadows(mask, opaque, gain, self.exposure.cut(own), covered)

    def with_regions(self, change: Callable[[np.ndarray], np.ndarray]) -> "SmallShadows":
        return self._replace(found=change(self.found), shade=change(self.shade), in_front=change(self.in_front))


class RecentShadows:
    """A window and the reference frames in it share one search, whichever of them comes first.

    Regions are kept with a bit for each pixel. A gain is too large for that: where there is one, both search.
    """

    def __init__(self) -> None:
        self._kept: dict[Range, SmallShadows] = {}
        self._lock, self._width = Lock(), 0

    def of(self, frames: Range, search: Callable[[], SmallShadows]) -> SmallShadows:
        """What the search of these frames returns; it is left out if that is known."""
        with self._lock:
            if kept := self._kept.get(frames):
                return kept.with_regions(lambda bits: np.unpackbits(bits, -1, self._width).view(bool))
            shadows = search()
            if shadows.gain is None:
                self._width = shadows.found.shape[-1]
                self._kept[frames] = shadows.with_regions(lambda region: np.packbits(region, -1))
                self._kept = dict([*self._kept.items()][-HELD:])
            return shadows


@dataclass(frozen=True)
class ShadowSearch:
    """How shadows are looked for in one clip.

    picture      how its frames are downscaled and turned
    reach        of shadows, relative to the height of the picture
    has_shadow   whether any are looked for; ground_only: whether only those that reach the lower half of the masks
    tracked      whether the masks may have missed parts of the object
    overlays     which are no shadows, and may hide a part of one
    drawn        the masks as they were given, into which what is in front of the object cuts gaps
    """

    picture: UprightPicture
    reach: float
    has_shadow: bool
    ground_only: bool
    tracked: bool
    overlays: Overlays
    drawn: Masks
    recent: RecentShadows = field(default_factory=RecentShadows, init=False, compare=False)

    @property
    def is_on(self) -> bool:
        """Whether anything is looked for."""
        return self.has_shadow or self.tracked

    def __call__(self, pieces: Iterable[tuple[Clip, np.ndarray]]) -> SmallShadows:
        """Of two or more consecutive frames, in pieces with their masks bool (T, H, W), True = the object."""
        picture = self.picture
        with one_opencv_thread():
            first, exposure, (whole, masks, drawn) = self._small(pieces)
            covered = picture.seen(self.overlays.covered(first, first + len(masks), picture.size))
            frames = whole.copy() if covered.any() else whole
            ground = Ground.of(frames, masks, covered)
            in_front = things_in_front(whole, drawn, ground.planes[0])
            if in_front.any():
                ground = Ground.of(frames, masks, covered | dilate(in_front, MARGIN_IN_FRONT))
            found, gain = self._beside(frames, masks, ground)
        shade = np.zeros_like(masks) if gain is None else dilate(channel_min(gain) < IN_SHADOW, MARGIN)
        if self.tracked:
            found |= shade & dilate(masks, MISSED)
        found, shade, in_front = (picture.stored(each, False) for each in (found, shade, in_front))
        gain = None if gain is None else picture.stored(gain, 1)
        return SmallShadows(first, found, shade, gain, exposure, in_front, self.drawn)

    def _beside(self, frames: np.ndarray, masks: np.ndarray, ground: Ground) -> tuple[np.ndarray, np.ndarray | None]:
        """What is removed with the masks; a shadow whose gain is known is not among it. And that gain, or None."""
        found, gain = missed_parts(frames, masks, ground) if self.tracked else np.zeros_like(masks), None
        if self.has_shadow and masks.any():
            shadows = find_shadows(frames, masks, ground, round(self.reach * self.picture.height), self.ground_only)
            gain = gain_of(shadows, frames, masks, ground)
            if gain is None:
                found |= shadows
        if ground.covered.any():  # what was interpolated is a shadow only where one goes on beside it
            found &= ~ground.covered | dilate(found & ~ground.covered | masks, ACROSS)
        return found | masks & dilate(found, OVERLAP, "square"), gain

    def _small(self, pieces: Iterable[tuple[Clip, np.ndarray]]) -> tuple[int, Levels, list[np.ndarray]]:
        """The index of the first frame, the exposure, and the `_small_frame` of all: upright, and in one exposure."""
        size, firsts, small, thumbnails = self.picture.size, [], [], []

        for clip, masks in pieces:
            firsts.append(clip.first)
            drawn = self.drawn.read(clip.first, clip.first + len(clip))
            small += in_threads(lambda one: _small_frame(*one, size), zip(repeat(clip), count(), masks, drawn))
            thumbnails += thumbnails_of(clip, masks)
        pictures = [stacked(np.asarray, each) for each in zip(*small)]
        exposure = replace(exposure_of(thumbnails), vignetting=vignetting_of(thumbnails, Dis().between))
        exposure.placed(Box(0, 0, *size), size, size[::-1]).level(pictures[0])
        return firsts[0], exposure, [*map(self.picture.seen, pictures)]


def _small_frame(clip: Clip, t: int, mask: np.ndarray, drawn: np.ndarray, size: tuple[int, int]) -> list[np.ndarray]:
    """Frame t at size (w, h), the pixels that hold anything of the object, and its mask as it was drawn."""
    return [small_rgb(clip, t, size), small_mask(clip, mask, size), _resized(drawn, size) > 0.5]


def _extended(masks: np.ndarray, small: np.ndarray) -> np.ndarray:
    """Masks bool (T, H, W), and what others bool (T, h, w) mark in the downscaled frames."""
    size = masks.shape[2], masks.shape[1]
    island = MAX_ISLAND * masks[0].size  # such as a bit of a wheel beside its shadow
    return stacked(lambda one: without_pinholes(one[0] | (_resized(one[1], size) > 0.3), island), zip(masks, small))


def _all_enlarged(small: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """Small masks bool (T, h, w) at the size of others, bool (T, H, W)."""
    return stacked(lambda one: _resized(one, masks.shape[:0:-1]) > 0.5, small)


def _resized(mask: np.ndarray, size: tuple[int, ...]) -> np.ndarray:
    """float32 (H, W), 0 to 1: a mask bool (h, w) at size (W, H), with smooth borders."""
    return cv2.resize(mask.astype(np.float32), size, interpolation=cv2.INTER_LINEAR)

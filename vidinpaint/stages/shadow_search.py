"""`ShadowSearch`: finds what belongs to an object beside its masks, in windows and around reference frames alike."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from itertools import count, repeat
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.channels import channel_min
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import dilate, without_pinholes
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.shadows.search import find_shadows
from vidinpaint.propagation.shadows.upright_picture import UprightPicture
from vidinpaint.propagation.vignetting import vignetting_of
from vidinpaint.stages.exposure import exposure_of, thumbnails_of
from vidinpaint.video.pixels.colour import downscaled_rgb

MAX_ISLAND = 0.0005  # of the frame; smaller known areas in a mask show hardly any background
ALL_KNOWN = 0.99  # known share from which on a small pixel holds nothing of the object
IN_SHADOW, MARGIN = 0.985, 2  # gain below which a shadow is removed, and small pixels around it
MISSED = 8  # small pixels beside tracked masks in which a shadow may hide a part that they have missed


class Shadows(NamedTuple):
    """Of some consecutive frames.

    mask      bool (T, H, W): the object, and what is removed with it
    opaque    bool (T, H, W): the part of it through which no ground shows
    gain      float32 (T, h, w, 3) of its shadow in downscaled frames, see `shadow_gain`. Default: None, not known
    exposure  of the frames. Default: None, not measured
    """

    mask: np.ndarray
    opaque: np.ndarray
    gain: np.ndarray | None = None
    exposure: Levels | None = None


class SmallShadows(NamedTuple):
    """The same in downscaled frames, from the frame `first` on.

    found, shade  bool (T, h, w): what is opaque beside the masks, and where the gain darkens the ground
    """

    first: int
    found: np.ndarray
    shade: np.ndarray
    gain: np.ndarray | None
    exposure: Levels

    def beside(self, first: int, masks: np.ndarray) -> Shadows:
        """Those of some of the frames, at the size of their masks bool (T, H, W); first: the index of the first."""
        own = slice(first - self.first, first - self.first + len(masks))
        opaque, exposure = _extended(masks, self.found[own]), self.exposure.cut(own)
        if self.gain is None:
            return Shadows(opaque, opaque, exposure=exposure)
        return Shadows(_extended(opaque, self.shade[own]), opaque, self.gain[own].copy(), exposure)


@dataclass(frozen=True)
class ShadowSearch:
    """How shadows are looked for in one clip.

    picture      how its frames are downscaled and turned
    reach        of one round, relative to the height of the picture
    has_shadow   whether any are looked for; ground_only: whether only beside the lower half of the masks
    tracked      whether the masks may have missed parts of the object
    overlays     which are no shadows, and may hide a part of one
    """

    picture: UprightPicture
    reach: float
    has_shadow: bool
    ground_only: bool
    tracked: bool
    overlays: Overlays

    @property
    def is_on(self) -> bool:
        """Whether anything is looked for."""
        return self.has_shadow or self.tracked

    def __call__(self, pieces: Iterable[tuple[Clip, np.ndarray]]) -> SmallShadows:
        """Of two or more consecutive frames, in pieces with their masks bool (T, H, W), True = the object."""
        picture, firsts, small, thumbnails = self.picture, [], [], []
        with one_opencv_thread():
            for clip, masks in pieces:
                firsts.append(clip.first)
                small += in_threads(lambda one: downscaled_rgb(*one, picture.size), zip(repeat(clip), count(), masks))
                thumbnails += thumbnails_of(clip, masks)
            frames, known = map(np.stack, zip(*small))
            exposure = replace(exposure_of(thumbnails), vignetting=vignetting_of(thumbnails, Dis().between))
            masks, reach = known < ALL_KNOWN, round(self.reach * picture.height)
            exposure.placed(Box(0, 0, *picture.size), picture.size, masks.shape[1:]).level(frames)
            covered = self.overlays.covered(firsts[0], firsts[0] + len(frames), picture.size)
            interpolate_in_place(frames, covered)
            upright = picture.seen(frames), picture.seen(masks), picture.seen(covered)
            found, gain = find_shadows(*upright, reach, self.has_shadow, self.ground_only, self.tracked)
        found = picture.stored(found, False)
        if gain is None:
            return SmallShadows(firsts[0], found, np.zeros_like(found), None, exposure)
        gain = picture.stored(gain, 1)
        shade = dilate(channel_min(gain) < IN_SHADOW, MARGIN)
        if self.tracked:
            found |= shade & dilate(masks, MISSED)
        return SmallShadows(firsts[0], found, shade, gain, exposure)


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

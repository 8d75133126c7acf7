"""What a `ShadowSearch` has found: `SmallShadows` in its downscaled frames, and `Shadows` at full size."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate, without_pinholes
from vidinpaint.numerics.threads import stacked
from vidinpaint.propagation.exposure import Levels

MAX_ISLAND = 0.0005  # of the frame; smaller known areas in a mask show hardly any background
EDGE_IN_FRONT, MARGIN_IN_FRONT = 2, 5  # small pixels around a thing in front that are kept with it, and are no sources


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


def _extended(masks: np.ndarray, small: np.ndarray) -> np.ndarray:
    """Masks bool (T, H, W), and what others bool (T, h, w) mark in the downscaled frames."""
    size = masks.shape[2], masks.shape[1]
    island = MAX_ISLAND * masks[0].size  # such as a bit of a wheel beside its shadow
    return stacked(lambda one: without_pinholes(one[0] | (resized_mask(one[1], size) > 0.3), island), zip(masks, small))


def _all_enlarged(small: np.ndarray, masks: np.ndarray) -> np.ndarray:
    """Small masks bool (T, h, w) at the size of others, bool (T, H, W)."""
    return stacked(lambda one: resized_mask(one, masks.shape[:0:-1]) > 0.5, small)


def resized_mask(mask: np.ndarray, size: tuple[int, ...]) -> np.ndarray:
    """float32 (H, W), 0 to 1: a mask bool (h, w) at size (W, H), with smooth borders."""
    return cv2.resize(mask.astype(np.float32), size, interpolation=cv2.INTER_LINEAR)

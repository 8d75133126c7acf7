"""`of_same_colour`: the rest of a shadow on plain ground, where no frame shows that ground without it.

Something that walks slowly along its own shadow keeps most of it on the same ground. Where that was found by comparing
frames, its colour is known, and that of the ground. What has the first colour, lies amid the second and touches the
object is more of it. Should it be a stone instead, other frames bring it back.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, channel_min, pixels_in
from vidinpaint.numerics.lower_parts import QUARTER, lower_parts
from vidinpaint.numerics.morphology import dilate, parts_at
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.shadows.along_masks import NEIGHBOURS
from vidinpaint.propagation.shadows.darkened import BLACK, CONTACT, PENUMBRA

MAX_GAIN = 0.8  # of the pixels from which the colours are taken; fainter shadows are too much like the ground
MIN_SAMPLES = 100  # pixels, in all frames
TINT = 1.5  # weight of a difference between the colours, where that of the brightness has 1
MIN_PLAIN = 0.7  # share of the samples that have these colours, and of the pixels around a shadow that are ground
TIP, FAINT = 10, 0.4  # pixels for which a shadow may thin out, and the least `_Colours.depth` there
BORDER = 2  # pixels around a shadow that have neither colour


class _Colours(NamedTuple):
    """Logarithms: shadow float32 (3,) of its colour, ground of the brightness; limit: halfway from one to the other."""

    shadow: np.ndarray
    ground: float
    limit: float

    @classmethod
    def of(cls, dark: np.ndarray, lit: np.ndarray) -> "_Colours":
        """From the same pixels float32 (N, 3) with the shadow and without it."""
        shadow, ground = np.median(_logarithm(dark), 0), float(np.median(channel_mean(_logarithm(lit))))
        return cls(shadow, ground, (ground - float(shadow.mean())) / 2)

    def is_shadow(self, pixels: np.ndarray) -> np.ndarray:
        difference = _logarithm(pixels) - self.shadow
        tint = channel_max(difference) - channel_min(difference)
        return np.asarray(np.abs(channel_mean(difference)) + TINT * tint < self.limit)

    def depth(self, pixels: np.ndarray) -> np.ndarray:
        """How much darker than the ground the pixels are; from 1 on, they are nearer to the shadow."""
        return np.asarray((self.ground - channel_mean(_logarithm(pixels))) / self.limit)


def of_same_colour(frames: np.ndarray, background: np.ndarray, masks: np.ndarray, found: np.ndarray) -> np.ndarray:
    """bool (T, H, W): shadows like those that were found, with their penumbra; none unless these are all alike.

    frames, background  float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks               bool (T, H, W), True = the object that is removed
    found               bool (T, H, W): shadows, where `background` is known
    """
    dark, lit = (pixels_in(each, found) for each in (frames, background))
    deep = channel_mean(dark) < MAX_GAIN * channel_mean(lit)
    if np.count_nonzero(deep) < MIN_SAMPLES:
        return np.zeros_like(masks)
    dark, lit = dark[deep], lit[deep]
    colours = _Colours.of(dark, lit)
    if np.mean(colours.is_shadow(dark) & (colours.depth(lit) < 1)) < MIN_PLAIN:
        return np.zeros_like(masks)
    cores = np.stack(in_threads(lambda one: _core(*one, colours), zip(frames, masks)))

    def whole(t: int) -> np.ndarray:
        """With what is dark where the frames around have their shadow, and with its faint tips."""
        depth = np.where(masks[t], 0, colours.depth(frames[t]))
        usual = np.asarray(cores[max(0, t - NEIGHBOURS) : t + NEIGHBOURS + 1].any(0))
        sure = cores[t] | dilate(usual, PENUMBRA) & dilate(masks[t], CONTACT) & (depth > 1)
        return dilate(parts_at(sure, dilate(sure, TIP) & (depth > FAINT)), PENUMBRA)

    return np.stack(in_threads(whole, range(len(masks))))


def _core(frame: np.ndarray, mask: np.ndarray, colours: _Colours) -> np.ndarray:
    """bool (H, W): what has the colour of the shadow, from the lowest quarter of the mask downwards."""
    core, low = np.zeros_like(mask), lower_parts(mask, QUARTER)
    if low.any():
        rows = slice(max(0, int(low.any(1).argmax()) - 1), None)
        core[rows] = _amid(colours.is_shadow(frame[rows]), colours.depth(frame[rows]) < 1, mask[rows], low[rows])
    return core


def _amid(dark: np.ndarray, ground: np.ndarray, mask: np.ndarray, low: np.ndarray) -> np.ndarray:
    """The parts of what is dark that touch the mask, stay low and have ground around them; all bool (H, W)."""
    dark = parts_at(dilate(mask, CONTACT), dark) & dark & ~mask
    dark &= ~parts_at(dark & ~low, dark)  # what goes on upwards is a wall
    near = dilate(dark, BORDER)
    count, label = cv2.connectedComponents(dilate(near, BORDER).view(np.uint8))
    around = (label > 0) & ~near & ~mask
    plain = np.bincount(label[around & ground], minlength=count) > MIN_PLAIN * np.bincount(label[around], None, count)
    return np.asarray(dark & plain[label])


def _logarithm(pixels: np.ndarray) -> np.ndarray:
    return np.asarray(np.log(np.maximum(pixels, 0) + np.float32(BLACK)))

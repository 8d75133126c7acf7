"""Thin parts of masks, such as letters and wires: what other frames show and what is beside them, weighed by evidence.

The picture beside a thin mask tells much of what is under it, and where people move it tells more than other frames do.
Both are tested on known pixels close by, in every frame:

- propagation, by how far the surroundings of a pixel differ from those of its source (`propagation/mismatch.py`),
- smooth interpolation, by its error on known pixels under a shifted copy of the mask.
"""

from math import ceil

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, per_channel, pixels_where
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.morphology import bounding_box, changed, dilate, distance_outside, parts_at
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.motion_choice import follows_object

MAX_DEPTH = 0.04  # of the frame's height: more than half of a line of text whose letters touch
STROKE_DEPTH = 0.013  # the same in the mean of a mask: most subtitles have .004 to .012, as a box of 32 rows in 720
NEIGHBOURHOOD = 23  # pixels, side of the square over which errors are averaged
UNTESTED_MISMATCH, UNTESTED_ERROR = 0.2**2, 0.05**2  # where no known pixel is close by
FEW = 2 / NEIGHBOURHOOD**2  # share of the pixels; where fewer are tested, they may be right by chance
PREFERENCE = 4.0  # for propagated pixels: they are sharp where interpolated ones are smooth
SHARPNESS = 2.0  # exponent of the ratio of squared errors; the larger, the more one of the two prevails


def thin_parts(masks: np.ndarray, height: int) -> np.ndarray:
    """bool (T, H, W): the connected parts of each mask in which no pixel is deep.

    masks bool (T, H, W), True = inpaint; height of the whole frame in pixels
    """

    def thin(mask: np.ndarray) -> np.ndarray:
        left = mask & ~parts_at(~dilate(~mask, ceil(MAX_DEPTH * height), "disc"), mask)  # quickly, what is clearly deep
        return np.asarray(left & ~parts_at(distance_outside(left) > MAX_DEPTH * height, left))

    new = changed(masks)
    return np.stack(in_threads(thin, masks[new]))[np.cumsum(new) - 1]


def are_strokes(masks: np.ndarray, height: int) -> bool:
    """Whether masks hold only letters and lines, and not even a low box; for the parameters see `thin_parts`."""
    depths = (distance_outside(mask)[mask] for mask in masks[changed(masks)] if mask.any())
    return all(depth.mean() < STROKE_DEPTH * height and depth.max() <= MAX_DEPTH * height for depth in depths)


def come_and_go(masks: np.ndarray) -> bool:
    """Whether masks, bool (T, H, W), are those of subtitles: they stay in place, and some frames have none."""
    return not masks.any((1, 2)).all() and not follows_object(masks)


def weigh_thin_parts(pixels: np.ndarray, masks: np.ndarray, mismatch: np.ndarray) -> np.ndarray:
    """Replace, in place, pixels of thin parts by a mean of themselves and a smooth interpolation.

    pixels    float32 (T, H, W, 3) in [0, 1]: the frames as inpainted so far
    masks     bool (T, H, W), True = inpaint
    mismatch  float32 (T, H, W): mean squared difference as in `vidinpaint.propagation.mismatch`, infinite where it was
              not measured, NaN outside of thin parts

    Returns bool (T, H, W): where the interpolation prevails.
    """
    thin, prevails = ~np.isnan(mismatch), np.zeros(mismatch.shape, bool)
    shift = 2 + max(int(distance_outside(mask).max()) for mask in thin[changed(thin)])  # the deepest pixel comes out
    margin = shift + NEIGHBOURHOOD

    def weigh(t: int) -> None:
        box = bounding_box(thin[t])
        if box is None:
            return
        region = (t, *box.expanded(margin, margin, *thin.shape[:0:-1]).slices)
        part, mask, frame = thin[region], masks[region], pixels[region]
        tested = np.zeros_like(part)
        tested[shift:, shift:] = part[:-shift, :-shift] & ~mask[shift:, shift:]
        smooth = smooth_interpolation(frame[None], mask[None], ROUGH)[0]
        restored = smooth_interpolation(frame[None], (mask | tested)[None], ROUGH)[0]
        error = _mean_around(channel_mean(np.square(restored - frame)), tested, UNTESTED_ERROR, FEW)
        differs = _mean_around(mismatch[region], np.isfinite(mismatch[region]), UNTESTED_MISMATCH)
        ratio = differs / np.maximum(PREFERENCE * error, np.float32(1e-9))
        weight = 1 / (1 + ratio**SHARPNESS)
        pixels[region] = pixels_where(part, smooth + per_channel(weight) * (frame - smooth), frame)
        prevails[region] = part & (weight < 0.5)

    in_threads(weigh, range(len(pixels)))
    return prevails


def _mean_around(values: np.ndarray, counted: np.ndarray, otherwise: float, few: float = 1e-5) -> np.ndarray:
    """float32 (H, W): the mean of the counted values around each pixel; near `otherwise` where they are few."""
    side = (NEIGHBOURHOOD, NEIGHBOURHOOD)
    total = np.maximum(cv2.blur(np.where(counted, values, np.float32(0)), side), 0)  # running sums can fall below zero
    share = np.maximum(cv2.blur(counted.astype(np.float32), side), 0)
    rest = np.float32(few**2) / (share + np.float32(few))
    return np.asarray((total + rest * np.float32(otherwise)) / (share + rest))

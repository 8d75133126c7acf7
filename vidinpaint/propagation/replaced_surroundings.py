"""`meet_surroundings`: inpainted pixels get the light of the pixels that viewers will see beside them.

Stains and passing things beside a mask are replaced while it is inpainted, so that they are no sources, but only the
mask is written. Where they were plain background after all, the mask would end in a faint, ragged step. Both pictures
are known there, so their difference is the step itself, and no edge of the scene can be mistaken for it.
"""

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels
from vidinpaint.numerics.channels import channel_max, channel_min, per_channel, pixels_in, pixels_where, put_pixels
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import bounding_box, dilate, distance_outside
from vidinpaint.numerics.threads import in_threads

BORDER = 2  # pixels beside a mask that are compared
MAX_STEP = 20 / 255  # a larger difference is that of a thing or a deep shadow, which must not spread
MAX_HAZE = 80 / 255  # the same where all colours are brighter: smoke, dust and spray have no edge of their own
MAX_SHADE = 40 / 255  # where all are darker: left as it is, a faint shadow would end in a hard edge at the mask
SAME = 1e-5  # a smaller difference is rounding
SIGMA = 1.4  # pixels that are averaged, so that grain does not spread either
REACH = 12.0  # pixels over which the correction falls by a factor of e


def meet_surroundings(
    pixels: np.ndarray, original: ReadPixels, masks: np.ndarray, passing: np.ndarray | None = None
) -> None:
    """Correct the masked pixels, in place, and those beside them: these then differ from the clip by what is left.

    pixels    float32 (T, H, W, 3) in [0, 1]: the result with all that was replaced
    original  reads the clip
    masks     bool (T, H, W), True = what is removed
    passing   bool (T, H, W): pixels to which the masked ones were not tied. Where no other frame has replaced them,
              the masked ones are continued in their place. Default: none
    """

    def meet(t: int) -> None:
        box = bounding_box(masks[t])
        if not box:
            return
        box = box.expanded(BORDER, BORDER, *masks.shape[:0:-1])
        region = (t, *box.slices)
        picture, shown, mask = pixels[region], original(t, box), masks[region]
        border = dilate(mask, BORDER, "square") & ~mask
        if passing is not None and passing[region].any():
            untied = border & passing[region] & (channel_max(np.abs(shown - picture)) < SAME)
            picture = pixels_where(untied, push_pull(picture, mask), picture)
        if cv2.norm(shown, picture, cv2.NORM_INF, border.view(np.uint8)) >= SAME:
            picture = picture + _correction(shown - picture, mask, border)
        np.clip(picture, 0, 1, out=pixels[region])

    in_threads(meet, range(len(pixels)))


def _correction(step: np.ndarray, mask: np.ndarray, border: np.ndarray) -> np.ndarray:
    """float32 (H, W, 3), 0 outside the mask and its border; step float32 (H, W, 3) counts only in the border."""
    steps, faint = pixels_in(step, border), np.zeros_like(step)
    lowest, highest = channel_min(steps), channel_max(steps)
    is_faint = np.maximum(-lowest, highest) < np.where(lowest > 0, MAX_HAZE, np.where(highest < 0, MAX_SHADE, MAX_STEP))
    put_pixels(faint, np.flatnonzero(border)[is_faint], steps[is_faint])
    mean = local_mean(faint, border, SIGMA)
    fading = mask * np.exp((1 - distance_outside(mask)) / REACH) + border
    return np.asarray(push_pull(mean, border) * per_channel(fading))

"""`estimate_shading`: the shadows and patches of light that pass over a mask.

One flow cannot follow both the ground and a shadow on it. Without this, the mask stays bright in the shadow, or bits of
the shadow stay in the mask. The light is measured around the mask, and its edges are continued through it.

It needs clear evidence: where a plain thing that moves is taken for light, the result flickers, and loses decibels.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.numerics.channels import channel_max, per_channel, pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import areas, dilate, parts_at
from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.propagation.shading.difference import DEEPEST, NOISE, Difference, difference, keeps_texture
from vidinpaint.propagation.shading.gains import BLACK
from vidinpaint.propagation.shading.ground import FINE, Ground, Logs

SAMPLES, EVERY = 15, 4  # frames of which the ground is the median; step between those that are searched
VISIBLE, DEEP = 0.08, 0.2  # logarithms of a change of the light; closing the seams does as well with one less deep
BESIDE, AROUND = 4, 12  # pixels from a mask
MIN_SHADED = 0.15  # of the pixels beside a mask, which lie so deep in a frame that counts
MIN_LIGHT = 0.4  # of all that has changed around the mask in such frames
MIN_GROUND = 0.5  # of the pixels around the mask, in most frames: else the camera moves, or all that it shows
MIN_RESTING = 0.7  # the same of all fine detail, which keeps its sign; a road and flames had .62 and .66
EDGE = np.ones((7, 7), np.uint8)  # a ratio between those of the ground so near is the sharp edge of a shadow


def estimate_shading(frames: np.ndarray, masks: np.ndarray, along_lines: InpaintImage) -> np.ndarray | None:
    """The gains of a `Shading`, float32 (T, h, w, 3); None if no shadow clearly passes the masks.

    frames       float32 (T, h, w, 3) RGB in [0, 1], of one exposure, and small: a whole frame has some 120 lines
    masks        bool (T, h, w), True = unknown
    along_lines  continues edges through a mask
    """

    def logs(t: int) -> Logs:
        return Logs(np.log1p(np.maximum(frames[t], 0) / BLACK), ~masks[t])

    def of_frame(t: int) -> Difference:
        frame = logs(t)
        return difference(frame, ground.under(frame))

    ground = Ground([logs(t) for t in np.unique(np.linspace(0, len(frames) - 1, SAMPLES).astype(int))])
    if not _light_passes(in_threads(of_frame, range(0, len(frames), EVERY)), masks[::EVERY]):
        return None
    light = stacked(lambda t: _light(of_frame(t), masks[t], along_lines), range(len(frames)))
    before, after = light[:-2], light[2:]  # the median of three frames: an edge passes, and an error comes and goes
    np.clip(light[1:-1], np.minimum(before, after), np.maximum(before, after), out=light[1:-1])
    return np.asarray(np.exp(-light))


def _light_passes(differences: Sequence[Difference], masks: np.ndarray) -> bool:
    """Whether in some frames much has changed beside the masks, bool (T, h, w), that is light, and the ground rests."""
    size, is_ground, textured, kept = map(np.stack, zip(*(one[1:] for one in differences)))
    beside, around = (dilate(masks, distance) & ~masks for distance in (BESIDE, AROUND))
    changed = around & (size > VISIBLE)
    changed[_shares(is_ground & (size > DEEP), beside) < MIN_SHADED] = False
    shaded = changed & is_ground
    return bool(
        keeps_texture(kept[shaded].sum(), textured[shaded].sum())
        and shaded.sum() >= MIN_LIGHT * changed.sum()
        and np.median(_shares(is_ground, around)[around.any((1, 2))]) >= MIN_GROUND
        and kept[textured & ~masks].mean() >= MIN_RESTING
    )


def _shares(some: np.ndarray, region: np.ndarray) -> np.ndarray:
    """float64 (T,): of some pixels in the region of each frame; both bool (T, h, w)."""
    return np.asarray(areas(some & region) / np.maximum(areas(region), 1))


def _light(of_frame: Difference, mask: np.ndarray, along_lines: InpaintImage) -> np.ndarray:
    """float32 (h, w, 3): the logarithm of the light relative to the usual one, also under the mask and under things."""
    ratio, is_ground = of_frame.ratio, of_frame.is_ground
    smooth = push_pull(local_mean(ratio.values, is_ground, FINE), is_ground)
    sharp = np.clip(ratio.values, cv2.erode(smooth, EDGE), cv2.dilate(smooth, EDGE))
    light = pixels_where(ratio.known, sharp, smooth)
    light *= per_channel(np.clip(2 * channel_max(np.abs(light)) / NOISE - 1, 0, 1))
    unknown = parts_at(mask, ~is_ground) & dilate(mask, BESIDE)
    if unknown.all() or not light[dilate(unknown, 1)].any():
        return light
    return np.asarray(2 * DEEPEST * (along_lines(np.clip(light / (2 * DEEPEST) + 0.5, 0, 1), unknown) - 0.5))

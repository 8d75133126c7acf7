"""`difference`: how a frame differs from the ground, and where that is a change of the light.

Light multiplies the colours, nearly alike in all channels and smoothly, so that the ground keeps its texture. A thing
has colours of its own, and an outline all round. Source: Sanin, Sanderson, Lovell 2012, Shadow Detection: A Survey and
Comparative Evaluation of Recent Methods, the methods by chromacity and by large regions of texture.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_max, channel_mean, per_channel
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shading.ground import FINE, Logs

NOISE = 0.03  # all of these are logarithms of ratios
ROUGH, PER_TEXTURE = 0.04, 0.3  # change of the fine detail, and more where there is much of it
TINT = 0.4  # of a change, by which a channel may differ: the shade under a clear sky is blue
DEEPEST = 1.3  # a quarter of the light is left
TEXTURE = 0.005  # fine detail that tells something
MIN_KEPT, DOUBT = 0.8, 5
"""Share of the fine detail that keeps its sign, with so many more pixels that do not. Under most shadows it was above
.85; where plain things or water moved, mostly under .7."""


class Difference(NamedTuple):
    """Of a frame from the ground.

    ratio      its logarithm, which may be negative
    size       float32 (h, w): of that, in the mean of the channels and of a few pixels
    is_ground  bool (h, w): where the frame shows the ground, in whatever light
    textured   bool (h, w): where the ground has fine detail; kept: where that of the frame has the same sign
    """

    ratio: Logs
    size: np.ndarray
    is_ground: np.ndarray
    textured: np.ndarray
    kept: np.ndarray


def difference(frame: Logs, ground: Logs) -> Difference:
    """That of a frame from the ground under it."""
    ratio = Logs(frame.values - ground.values, frame.known & ground.known)
    smooth = local_mean(ratio.values, ratio.known, FINE)
    grey = channel_mean(smooth)
    size, texture = np.abs(grey), local_mean(np.abs(ground.detail), ratio.known, 1.0)
    is_rough = np.abs(ratio.detail) > ROUGH + PER_TEXTURE * texture
    is_tinted = channel_max(np.abs(smooth - per_channel(grey))) > NOISE + TINT * size
    possible = ratio.known & ~dilate(ratio.known & (is_rough | is_tinted | (size > DEEPEST)), 1, "square")
    textured = np.abs(ground.detail) > TEXTURE
    kept = textured & (frame.detail * ground.detail > 0)
    count, part = cv2.connectedComponents(possible.view(np.uint8), connectivity=4)
    unchanged, *of_texture = (np.bincount(part[each], minlength=count) for each in (size < NOISE, kept, textured))
    is_ground = possible & ((unchanged > 0) | keeps_texture(*of_texture)).take(part)
    return Difference(ratio, size, is_ground, textured, kept)


def keeps_texture(kept: np.ndarray, textured: np.ndarray) -> np.ndarray:
    """Whether regions show the ground, by their numbers of such pixels; see `Difference`."""
    return np.asarray(kept >= MIN_KEPT * (textured + DOUBT))

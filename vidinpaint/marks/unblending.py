"""`unblend`: the background under a half-transparent mark, B = (J - a C) / (1 - a), and how far to trust it.

Most footage stores chroma at half the resolution (4:2:0), so that the chroma of a pixel at the mark's edge was mixed
with its neighbours'. Luma is un-blended with the alpha of the pixel, chroma with the alpha of its neighbourhood: on 15
clips with imposed marks this gains .1 to 1.2 dB with white ones and 3 dB with a yellow one.
"""

import cv2
import numpy as np

from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import Template
from vidinpaint.numerics.channels import channel_max, per_channel, pixels_where
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import frame_by_frame

NOISE = 3 / 255
"""Standard deviation of what compression adds: x264 at crf 18 to 23 made 1.7 to 5.4 levels on 23 clips, 3.4 mostly."""
OPAQUE = 0.97
"""Alpha from which on nothing can be said: noise and rounding grow more than thirtyfold."""
_LEAST = np.float32(1 - OPAQUE)
_TRACE = 1 / 255  # alpha that changes a picture of 8 bits by a level at most
_CHROMA_SPREAD = 1.0  # pixels: sigma of what a 2 x 2 block and its interpolation mix
_RINGING = 2  # pixels around what is opaque, which compression has spoilt
_BROAD = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (11, 11))  # pixels
_IMPOSSIBLE = 0.25  # beyond [0, 1]: the picture contradicts the template


def unblend(
    frames: np.ndarray,
    template: Template,
    opacity: np.ndarray | float = 1.0,
    noise: float = NOISE,
    subsampled: bool = True,
) -> tuple[np.ndarray, np.ndarray]:
    """Undo the blend in every frame.

    frames      float32 (T, h, w, 3): RGB in [0, 1], of the size of the template
    template    the mark
    opacity     float32 (T,), or one number: factor of the alpha in each frame, 0 where the mark is not there.
                Default: 1
    noise       standard deviation of the compression's noise. Default: `NOISE`
    subsampled  whether the clip stores chroma at half the resolution. Default: True

    Returns the background, float32 (T, h, w, 3) in [0, 1], and its standard deviation, float32 (T, h, w), the root
    mean square of the channels. The deviation holds noise and quantisation, and the template's own errors over this
    background, which all grow with 1 / (1 - alpha), and how far values lie beyond [0, 1]. It is infinite where alpha is
    near 1 or values far beyond are found; the background is what was observed there. Where the mark does not change the
    picture, that is returned with the deviation 0.
    """
    blend = _Blend(template, subsampled)
    means = template.means
    reach = template.alpha + template.deviation + (means.deviation > 0 if means else blend.wide_alpha)
    opaque = opaque_part(template)

    def undo(frames: np.ndarray, factor: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        alpha = np.clip(template.alpha * factor, 0, 1)
        rest = np.maximum(1 - alpha, _LEAST)
        background = blend.undone(frames, factor)
        changed = reach * factor > _TRACE
        clipped = np.clip(background, 0, 1)
        beyond = channel_max(np.abs(background - clipped))
        variance = (np.float32(noise**2) + template.variance(clipped) * factor**2) / rest**2 + beyond**2
        lost = changed & (opaque & (factor >= OPAQUE) | (alpha >= OPAQUE) | (beyond > _IMPOSSIBLE))
        deviation = np.where(lost, np.float32(np.inf), np.sqrt(variance * changed))
        return pixels_where(changed & ~lost, clipped, frames), deviation.astype(np.float32)

    factors = np.broadcast_to(np.asarray(opacity, np.float32), len(frames))[:, None, None]
    background, deviation = frame_by_frame(undo, frames, factors)
    return background, deviation


def opaque_part(template: Template) -> np.ndarray:
    """bool (h, w): where a mark at its full opacity hides so much that only inpainting helps; not its thin strokes."""
    broad = cv2.morphologyEx((template.alpha >= OPAQUE).view(np.uint8), cv2.MORPH_OPEN, _BROAD)
    return dilate(broad.view(bool), _RINGING)


class _Blend:
    """J = (1 - a) B + light, with the alpha of the pixel for luma, and that of its neighbourhood for chroma."""

    def __init__(self, template: Template, subsampled: bool) -> None:
        def wide(values: np.ndarray) -> np.ndarray:
            return cv2.GaussianBlur(values, (0, 0), _CHROMA_SPREAD) if subsampled else values

        self.alpha, self.wide_alpha = template.alpha, wide(template.alpha)
        if template.means:
            marked, clean, _ = template.means
            self._light = marked - _scaled(clean, 1 - self.alpha, 1 - self.wide_alpha)
        else:
            light = self.alpha[..., None] * template.colour
            self._light = wide(light) + ((light - wide(light)) @ LUMA)[..., None]

    def undone(self, frames: np.ndarray, factor: np.ndarray) -> np.ndarray:
        """B of frames float32 (T, h, w, 3), whose marks are stronger by a factor, float32 (T, 1, 1)."""
        gains = (1 / np.maximum(1 - factor * alpha, _LEAST) for alpha in (self.alpha, self.wide_alpha))
        return _scaled(frames - factor[..., None] * self._light, *gains)


def _scaled(pixels: np.ndarray, luma: np.ndarray, chroma: np.ndarray) -> np.ndarray:
    """Pixels (..., 3) whose luma and chroma are multiplied by two factors (...)."""
    return np.asarray(pixels * per_channel(chroma) + per_channel((pixels @ LUMA) * (luma - chroma)))

"""`measure_tint`: the opacity and the colour of a panel, by the pixels on both sides of its outline.

These show about the same background B, so that those inside are (1 - a) B + a C. Both sides are noisy alike: the error
of that line is measured as in a reduced major axis regression, which does not flatten it as least squares would. The
error that is tolerated grows with the picture's texture, measured at two distances outside the panel.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.marks.sides import both_sides
from vidinpaint.numerics.morphology import dilate, erode

RIM = 2  # pixels on each side of an outline that scaling and compression have mixed
SAMPLES = 2000  # pairs of pixels that are fitted, at most
KEPT = 0.8  # share of them that counts: the picture has edges, too, and letters may touch the outline
OPAQUE_BIAS = 0.03  # added to the slopes that errors are divided by, so that 0 can be chosen
DENSEST = 0.875  # opacity; at .85, un-blending still gained 2 dB
DENSEST_UNSEEN, SHOWN = 0.79, 0.8
"""The same where the line leaves more than this share of the error of one colour: a plain picture fits any opacity."""
THING, MIN_THINGS = 0.1, 0.02  # difference from the usual colour beside the outline; share of it that must have one
HIDDEN = 0.3  # of the contrast that the line predicts for a thing behind the panel
TOLERATED, TEXTURE = np.array([0.035, 0.055]), 1.2
"""Most `_errors` of un-blended pixels over a plain picture; and the factor of those between the rings that is added."""
MAX_SHADE = 0.045  # share of the light that is missing beside a panel: with a shadow over .05, else mostly under .03
BLACK, DARKEST = 0.05, 0.1  # brightness below which that share is noise; and the share beyond which it is an edge


class Tint(NamedTuple):
    """A panel's opacity, 0 to 1, and its colour, float32 (3,) RGB in [0, 1]."""

    opacity: float
    colour: np.ndarray


def measure_tint(frames: np.ndarray, panel: np.ndarray, covered: np.ndarray) -> Tint | None:
    """None if the panel hides too much, is uneven, is not in all frames, or lies between others.

    frames   float32 (T, h, w, 3), RGB in [0, 1]
    panel    bool (h, w), True = on it
    covered  bool (h, w), True = on it or on another one
    """
    marked, clean = both_sides(frames, erode(panel, RIM), ~dilate(covered, RIM), RIM + 1)
    near, far = _rings(frames, covered)
    if marked.shape[1] < panel.any(0).sum() or not near.size:  # fewer than the two rows along half of a side
        return None
    step = -(-marked[..., 0].size // SAMPLES)
    slope, light = _line(marked.reshape(-1, 3)[::step], clean.reshape(-1, 3)[::step])
    errors, of_opaque = _errors(marked - slope * clean - light), _errors(marked - np.median(marked, axis=(0, 1)))
    is_shown = errors[0] < SHOWN * of_opaque[0]
    is_dense = 1 - slope > DENSEST if is_shown else 1 - slope > DENSEST_UNSEEN or _hides_things(marked, clean, slope)
    if is_dense or (errors > slope * (TOLERATED + TEXTURE * _errors(near - far))).any():
        return None
    return Tint(1 - slope, light / np.float32(1 - slope))


def has_shadow(frames: np.ndarray, covered: np.ndarray) -> bool:
    """Whether the picture gets darker towards panels; the arguments are those of `measure_tint`."""
    near, far = (ring.mean((0, 2)) for ring in _rings(frames, covered))
    return bool(near.size and np.clip((far - near) / (far + BLACK), -DARKEST, DARKEST).mean() > MAX_SHADE)


def _rings(frames: np.ndarray, covered: np.ndarray) -> list[np.ndarray]:
    """As `both_sides`: the colours beside the panels, and a few pixels farther out."""
    near = dilate(covered, 2 * RIM) & ~dilate(covered, RIM)
    return both_sides(frames, near, ~dilate(covered, 4 * RIM), 2 * RIM)


def _line(marked: np.ndarray, clean: np.ndarray) -> tuple[float, np.ndarray]:
    """1 - a and a C, of colours (n, 3). On a plain picture: the least opacity that any colour allows."""
    slopes = np.arange(0, 0.9, 0.01, dtype=np.float32)[:, None, None]
    rests = marked - slopes * clean
    lights = np.clip(np.median(rests, axis=1, keepdims=True), 0, 1 - slopes)
    best = (_usual(rests - lights) / np.sqrt(slopes.ravel() + OPAQUE_BIAS)).argmin()
    return slopes[best].item(), lights[best, 0]


def _hides_things(marked: np.ndarray, clean: np.ndarray, slope: float) -> bool:
    """Whether what stands out of a plain picture ends at the outline; `_line` leaves so few pixels out of its fit."""
    inner, outer = (side - np.median(side, axis=(0, 1)) for side in (marked, clean))
    things = np.abs(outer).max(-1) > THING
    slopes = (inner * outer)[things].sum(1) / np.square(outer[things]).sum(1)
    return bool(things.mean() > MIN_THINGS and np.median(slopes) < HIDDEN * slope)


def _errors(differences: np.ndarray) -> np.ndarray:
    """(2,), of differences (t, n, 3): the usual one in a frame, and a large one of those that last."""
    return np.array([_usual(differences.reshape(-1, 3)), np.quantile(np.abs(differences.mean(0)).max(-1), KEPT)])


def _usual(differences: np.ndarray) -> np.ndarray:
    """(...), of differences (..., n, 3): their mean size, without the largest."""
    sizes = np.sort(np.sqrt(np.square(differences).mean(-1)))
    return np.asarray(sizes[..., : int(np.ceil(KEPT * sizes.shape[-1]))].mean(-1))

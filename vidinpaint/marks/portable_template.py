"""`portable_template`: an estimate made fit for other clips than its own.

In its own clip, an error of the opacity is made up for by one of the colour, and what compression has added is removed
with the mark. Over another background both would show. Most marks are white, grey and black, and were faded as a whole:
where that explains the frames, it tells their edges much better.
"""

import cv2
import numpy as np

from vidinpaint.marks.estimation import Estimate
from vidinpaint.marks.evidence import FindFlow
from vidinpaint.marks.restoration import restore
from vidinpaint.marks.statistics import LUMA
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import OPAQUE, unblend

TRACE = 0.02  # opacity below which there is no mark
CONTRAST = 0.2  # to the background, at which a pixel's brightness tells its opacity as well as the network does
FAINT = 0.03  # opacity at which it tells its colour as well
DEVIATION = 0.04  # of the opacity of a plain mark
MOST_UNEXPLAINED = 0.1  # of what a mark changes: plain ones left .02 to .06
MOST_UNEVEN = 0.15  # of the opacity, in the mean of the inner pixels
_CROSS = cv2.getStructuringElement(cv2.MORPH_CROSS, (3, 3))


def portable_template(found: Estimate, frames: np.ndarray, find_flow: FindFlow) -> Template:
    """The template of a mark that was found in frames float32 (T, h, w, 3), RGB in [0, 1], in their order."""
    template = found.template
    if template.alpha.max() >= OPAQUE:
        return template
    pixels, _ = restore(frames, *unblend(frames, template), template, None if found.still else find_flow)
    marked, clean = frames.mean(0), pixels.mean(0)
    plain = _plain(template, marked @ LUMA, clean @ LUMA)
    if plain is None:
        return template
    left = (unblend(marked[None], plain)[0][0] - clean) * (1 - plain.alpha[..., None])
    return plain if np.linalg.norm(left) < MOST_UNEXPLAINED * np.linalg.norm(marked - clean) else template


def _plain(template: Template, marked: np.ndarray, clean: np.ndarray) -> Template | None:
    """A mark of one opacity, all white or with a black edge, by the mean luma with and without it; None if uneven."""
    rough, effect = template.alpha, marked - clean
    opacity = np.median(rough[rough > 0.8 * np.quantile(rough[rough > 0.2 * rough.max()], 0.9)])
    inner = cv2.erode((rough > 0.6 * opacity).view(np.uint8), _CROSS) > 0
    if not inner.any() or np.abs(rough[inner] / opacity - 1).mean() > MOST_UNEVEN:
        return None
    grey = template.colour @ LUMA
    white = np.median(grey[(rough > 0.3 * opacity) & ~inner]) > 0.5
    contrast = white - clean
    edge = np.clip((rough * CONTRAST**2 + effect * contrast) / (CONTRAST**2 + contrast**2), 0, opacity)
    if not white:  # where a thin rim and its letter share a pixel, their effects cancel
        edge = np.where(rough > opacity / 2, np.maximum(edge, rough), edge)
    alpha = np.where(inner, opacity, edge) * (rough > TRACE)
    grey = np.clip((grey * FAINT**2 + (effect + alpha * clean) * alpha) / (FAINT**2 + alpha**2), white, 1)
    return Template(alpha, np.dstack([grey] * 3), np.float32(DEVIATION) * (alpha > 0))

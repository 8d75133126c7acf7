"""`panel_templates`: a mark that is written on panels. Their bare parts are un-blended; all else counts as opaque.

The network for mattes knows strokes. Of a panel it finds pieces, and takes the letters on it for the picture behind.
So panels are found by their outlines and measured across them, and the network is shown the letters without them.
"""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.matte import mean_matte
from vidinpaint.marks.panels.outline import find_panels
from vidinpaint.marks.panels.tint import RIM, Tint, has_shadow, measure_tint
from vidinpaint.marks.prediction import predict
from vidinpaint.marks.statistics import statistics
from vidinpaint.marks.template import Template
from vidinpaint.numerics.channels import channel_max, pixels_where
from vidinpaint.numerics.morphology import bounding_box, dilate, without_pinholes

LEAST_SHARE = 0.25  # of a mask that panels cover
INSIDE = 0.75  # of a panel that the mask covers: under a mask of letters, a rectangle is a thing of the scene
IMPOSSIBLE = 0.08  # by which a pixel is darker, or brighter, than any picture behind the panel would make it
SOLID, SEEN = 0.5, 0.05  # opacity of letters, or what they change, at least: what is fainter is mostly of the scene
HALO = 1  # pixels around letters; with 2, the gaps between them close, and over a decibel is lost
COLOURED = 0.1  # standard deviation between the channels of a panel's light; its chroma mixes twice as far
ENCLOSED = 400  # pixels of what lies inside of letters and badges, at most
SLOPPY = 8  # pixels by which the margins of a box may differ
DEVIATION = np.float32(0.01)  # of the opacity


class PanelTemplates(NamedTuple):
    """Of one mark.

    bare  the panels alone: their outlines tell when the mark is there
    safe  the same, but opaque wherever un-blending could leave a trace; in all of the box if it has a shadow
    """

    bare: Template
    safe: Template


def panel_templates(frames: np.ndarray, mask: np.ndarray, reach: Box) -> PanelTemplates | None:
    """The mark in a rough box; None if it has no panel.

    frames  float32 (T, h, w, 3): RGB in [0, 1], with some pixels of background around the mask
    mask    bool (h, w), True = may be changed by the mark; not empty
    reach   the box in which panels are looked for
    """
    mean = frames.mean(0)
    outlined = (one.mask(*mask.shape) for one in find_panels(mean, reach))
    panels = [panel for panel in outlined if mask[panel].mean() > INSIDE]
    covered = np.any([*panels, np.zeros_like(mask)], axis=0)
    if (covered & mask).sum() < LEAST_SHARE * mask.sum():
        return None
    alpha, colour, hidden = np.zeros(mask.shape, np.float32), mean.copy(), _unexplained(mask, panels)
    for panel in panels:
        alpha[panel], colour[panel] = measure_tint(frames, panel, covered) or Tint(1, mean[panel])
        hidden |= dilate(panel, RIM) & dilate(~panel, RIM)
    hidden |= dilate(alpha == 1, RIM + 1)
    opaque = mask if has_shadow(frames, covered) else hidden | _written(frames, alpha * ~hidden, colour, hidden, mask)
    safe = np.maximum(alpha, opaque) * mask
    return PanelTemplates(
        Template(alpha * mask, colour, DEVIATION * covered),
        Template(safe, pixels_where(opaque, mean, colour), DEVIATION * (safe > 0)),
    )


def _written(
    frames: np.ndarray, alpha: np.ndarray, colour: np.ndarray, hidden: np.ndarray, mask: np.ndarray
) -> np.ndarray:
    """bool (h, w): what is on the panels or beside them in a box, in any frame; hidden: where nothing can be seen."""
    unblended = (frames - alpha[..., None] * colour) / (1 - alpha[..., None])
    impossible = channel_max(np.abs(unblended - 0.5).max(0) - 0.5) * (1 - alpha) > IMPOSSIBLE
    without = predict(np.clip(unblended, 0, 1), hidden)
    matte = mean_matte(statistics(without), mask)
    effect = channel_max(np.abs(without.mean(0) - matte.background))
    letters = matte.marked & ((matte.alpha > SOLID) | (effect > SEEN))
    written = without_pinholes(impossible, ENCLOSED) | letters
    return dilate(written, HALO) | dilate(written & (alpha * colour.std(2) > COLOURED), 2 * HALO)


def _unexplained(mask: np.ndarray, panels: list[np.ndarray]) -> np.ndarray:
    """bool (h, w): where the box leaves more room than at most sides, as for an emblem or a panel that was missed."""
    boxes = np.any([np.outer(panel.any(1), panel.any(0)) for panel in panels], axis=0)
    outer, inner = bounding_box(mask), bounding_box(boxes)
    assert outer is not None
    assert inner is not None
    margins = np.abs([(one.start - own.start, one.stop - own.stop) for one, own in zip(outer.slices, inner.slices)])
    side = (int(np.median(margins)) + SLOPPY) | 1
    broad = cv2.erode((mask & ~boxes).view(np.uint8), np.ones((side, side), np.uint8))
    return dilate(broad.view(bool), side // 2 + RIM, "square")

"""`estimate`: opacity, colour and support of a mark from the frames themselves, and how far to trust them."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.marks.large_marks import matte_of_any_size
from vidinpaint.marks.matte import POSSIBLE, Matte
from vidinpaint.marks.panels.panel_template import panel_templates
from vidinpaint.marks.template import Means, Template
from vidinpaint.marks.variety import variety
from vidinpaint.numerics.morphology import bounding_box, dilate

_HALO, _COLOURED_HALO = 1, 2  # pixels around a mark that compression changes; chroma has half the resolution
_OPAQUE_HALO = 3  # the same around an opaque one, whose contrast makes specks
_COLOURED = 0.1  # standard deviation between the channels of what a mark changes
_SOLID = 0.88  # opacity from which on a mark is taken to be opaque; the network said .90 to .98 of such ones
_SEEN = 2 / 255  # by which a mark changes the picture at least: a white one could be anywhere over white
_NEAR = 16  # pixels around an opaque mark in which its doubtful parts count, such as a tiny "TM"
_ROOM = 4  # pixels around a mask, to which its mark may reach


@dataclass(frozen=True, eq=False)
class Estimate:
    """A mark as the frames show it.

    template    h x w pixels: alpha 0 outside the support
    support     bool (h, w): the pixels that the mark changes, with the edges that scaling and compression have widened;
                empty if no mark was found
    confidence  0 to 1: what the mark changes, over the sum of that and its standard deviation
    still       whether nothing moves behind it. Default: False
    panel       of a mark on a panel: `PanelTemplates.bare`, while the template is the safe one. Default: None
    """

    template: Template
    support: np.ndarray
    confidence: float
    still: bool = False
    panel: Template | None = None


def estimate(frames: np.ndarray, mask: np.ndarray) -> Estimate:
    """Estimate a mark in a rough box.

    frames  float32 (T, h, w, 3): RGB in [0, 1], with some pixels of background around the mask
    mask    bool (h, w), True = may be changed by the mark

    Frames whose backgrounds differ tell most, but one is enough. Nothing found, or no background around the mask: alpha
    is 0 and the support empty.
    """
    box = bounding_box(mask)
    if box is None or mask.all():
        return nothing(mask.shape)
    distinct, still = variety(frames, mask)
    reach = box.expanded(_ROOM, _ROOM, *mask.shape[::-1])
    if panel := panel_templates(frames, mask, reach):
        return Estimate(panel.safe, panel.safe.alpha > 0, 1.0, still, panel.bare)
    frames, allowed = frames[distinct], np.zeros_like(mask)
    allowed[reach.slices] = True
    matte = matte_of_any_size(frames, allowed)
    mean, marked = frames.mean(0), matte.marked & mask
    marked |= mask & (matte.changed > POSSIBLE) & dilate(marked & (matte.alpha > _SOLID), _NEAR)
    effect = (mean - matte.background)[marked]
    change = float(np.abs(effect).mean()) if marked.any() else 0.0
    if change < _SEEN:
        return nothing(mask.shape)
    halo = _COLOURED_HALO if np.quantile(effect.std(1), 0.9) > _COLOURED else _HALO
    support = (dilate(marked, halo) | dilate(marked & (matte.alpha > _SOLID), _OPAQUE_HALO)) & mask
    confidence = float(change / (change + matte.background_deviation[marked].mean()))
    return Estimate(_template(matte, mean, support), support, confidence, still)


def nothing(shape: tuple[int, ...]) -> Estimate:
    """No mark in h x w pixels."""
    zeros = np.zeros(shape, np.float32)
    return Estimate(Template(zeros, np.zeros((*shape, 3), np.float32), zeros), zeros > 0, 0.0)


def _template(matte: Matte, mean: np.ndarray, support: np.ndarray) -> Template:
    """With the colour that makes the mean of the frames of its background, where the mark covers enough to tell it."""
    alpha, background = matte.alpha * support, np.where(support[..., None], matte.background, mean)
    alpha[alpha > _SOLID] = 1
    cover = alpha[..., None]
    unexplained = mean - background - cover * (matte.colour - background)
    colour = np.clip(matte.colour + unexplained * cover / (cover**2 + np.float32(0.05**2)), 0, 1)
    means = Means(mean, background, matte.background_deviation * support)
    return Template(alpha, colour, matte.alpha_deviation * support, means)

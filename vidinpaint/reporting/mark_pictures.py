"""`mark_pictures`: the colour and the opacity of an estimated mark, and how well they are known."""

import numpy as np

from vidinpaint.core.orientation import Turn
from vidinpaint.marks.placed import PlacedMark
from vidinpaint.numerics.morphology import bounding_box

MAX_DEVIATION = 0.2  # of the opacity: as uncertain, or more, is black


def mark_pictures(mark: PlacedMark, turn: Turn) -> dict[str, np.ndarray]:
    """Upright pictures uint8 (h, w, 3) RGB of a mark by their names; none if it changes no pixel.

    "colour" is the mark over grey; in "opacity" white is opaque; in "confidence" white is an exactly known opacity.
    """
    seen = bounding_box(mark.support)
    if seen is None:
        return {}
    template = mark.template
    alpha, deviation = template.alpha[seen.slices][..., None], template.deviation[seen.slices][..., None]
    pictures = {
        "colour": alpha * template.colour[seen.slices] + 0.5 * (1 - alpha),
        "opacity": alpha.repeat(3, -1),
        "confidence": (1 - deviation / MAX_DEVIATION).repeat(3, -1),
    }
    return {
        name: np.ascontiguousarray(turn(np.rint(np.clip(picture, 0, 1) * 255).astype(np.uint8)))
        for name, picture in pictures.items()
    }

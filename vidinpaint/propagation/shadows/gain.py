"""`shadow_gain`: by how much a soft shadow darkens the ground, so that frames can be divided by it."""

import numpy as np

from vidinpaint.propagation.shadows.ground_changes import ground_changes
from vidinpaint.propagation.shadows.outline import outline_shadow
from vidinpaint.propagation.shadows.steady import steady_shadow

DARKEST, FAINTEST = 0.35, 0.88  # gain in the middle of a shadow; a darker one leaves too little of the ground


def shadow_gain(frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, reach: int) -> np.ndarray | None:
    """float32 (T, H, W, 3), 1 beside the shadow; None unless it keeps its shape, or has that of the masks.

    frames   float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks    bool (T, H, W), True = the object
    forward  float32 (T - 1, H, W, 2): the flow of the ground, in pixels
    reach    pixels from the masks within which the shadow ends
    """
    changes = ground_changes(frames, masks, forward, reach)
    if changes is None:
        return None
    models = steady_shadow(changes, masks), outline_shadow(changes, masks, reach)
    best = min(models, key=lambda model: float(changes.cost(model.expected).sum()))
    if not (DARKEST < np.exp(best.darkest) < FAINTEST and changes.follow(best.expected)):
        return None
    return np.stack(
        [np.exp(best.in_frame(t)) if mask.any() else np.ones_like(frames[t]) for t, mask in enumerate(masks)]
    )

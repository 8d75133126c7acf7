"""`shadow_gain`: by how much a soft shadow darkens the ground, so that frames can be divided by it."""

from functools import partial

import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.lower_parts import QUARTER, lower_parts
from vidinpaint.numerics.morphology import distance_outside
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.shadows.ground_changes import ground_changes
from vidinpaint.propagation.shadows.outline import outline_shadow
from vidinpaint.propagation.shadows.steady import steady_shadow

DARKEST, FAINTEST = 0.35, 0.88  # gain in the middle of a shadow; a darker one leaves too little of the ground
NEAR, FAR, MIN_CONTACT = (0, 3), (8, 14), 0.6
"""Pixels from the masks. Where it stays darker than this near them, as under a car, the shadow is more than a gain."""
BLACK, NOISE = 0.005, 0.03  # quantile of a frame that is its black, which haze and flat grading raise; added to both


def shadow_gain(
    frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, reach: int, covered: np.ndarray | bool = False
) -> np.ndarray | None:
    """float32 (T, H, W, 3), 1 beside the shadow; None unless it keeps its shape, or has that of the masks.

    frames   float32 (T, H, W, 3) RGB in [0, 1], of the same exposure
    masks    bool (T, H, W), True = the object
    forward  float32 (T - 1, H, W, 2): the flow of the ground, in pixels
    reach    pixels from the masks within which the shadow ends
    covered  bool (T, H, W): where the frames were made up. Default: nowhere
    """
    changes = ground_changes(frames, masks, forward, reach, covered)
    if changes is None:
        return None
    fits = partial(steady_shadow, changes, masks), partial(outline_shadow, changes, masks, reach)
    models = in_threads(lambda fit: fit(), fits)
    best = min(models, key=lambda model: float(changes.cost(model.expected).sum()))
    if not (DARKEST < np.exp(best.darkest) < FAINTEST and changes.follow(best.expected)):
        return None
    gain = np.ones_like(frames)

    def contact_in(t: int) -> float:
        gain[t] = np.exp(best.in_frame(t))
        return _contact(channel_mean(frames[t] / gain[t]), masks[t])

    contact = in_threads(contact_in, np.flatnonzero(masks.any((1, 2))).tolist())
    return gain if np.median(contact) > MIN_CONTACT else None


def _contact(brightness: np.ndarray, mask: np.ndarray) -> float:
    """The brightness (H, W) right beside the lowest quarter of a mask, relative to that farther away; over black."""
    distance = distance_outside(~mask) * lower_parts(mask, QUARTER)
    near, far = (brightness[(distance > least) & (distance <= most)] for least, most in (NEAR, FAR))
    if not (len(near) and len(far)):
        return 1.0
    black = np.quantile(brightness[~mask], BLACK) - NOISE
    return float((np.quantile(near, 0.25) - black) / max(np.quantile(far, 0.25) - black, NOISE))

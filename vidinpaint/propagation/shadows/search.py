"""`find_shadows`: the shadow and the reflection of an object in small frames, as regions or as a gain."""

import numpy as np

from vidinpaint.flow.estimate import background_flow
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import repeated
from vidinpaint.propagation.shadows.features import BLOCK, ShadowFeatures
from vidinpaint.propagation.shadows.gain import shadow_gain
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.shadows.network import shadow_probabilities
from vidinpaint.propagation.shadows.regions import shadow_regions
from vidinpaint.propagation.shadows.stubs import shadow_stubs

NEAR = 0.12  # of the picture's height: a stub ends within it, and within twice as much a shadow whose gain is measured
WITHIN = 0.9  # least share of a shadow within that distance, for its gain to be measured


def find_shadows(
    frames: np.ndarray, masks: np.ndarray, ground: Ground, height: int, reach: float, ground_only: bool
) -> np.ndarray:
    """bool (T, h, w): shadows and reflections up to `reach` times the height from the masks; see `shadow_regions`.

    frames  float32 (T, h, w, 3) RGB in [0, 1], upright and of the same exposure; two or more
    masks   bool (T, h, w), True = the object; not all empty
    height  pixels of the picture, of which the frames may be a part
    """
    features = ShadowFeatures(frames, masks, ground.in_blocks(masks, BLOCK), ground.covered)
    probabilities = shadow_probabilities(features)
    found = np.zeros_like(masks) if probabilities is None else shadow_regions(probabilities, masks, ground_only)
    decided = found | repeated(features.uncovered, BLOCK, *masks.shape[1:])
    found |= shadow_stubs(frames, masks, decided, round(NEAR * height))
    return np.asarray(found & dilate(masks, round(reach * height), "square"))


def gain_of(
    shadows: np.ndarray, frames: np.ndarray, masks: np.ndarray, ground: Ground, height: int
) -> np.ndarray | None:
    """The `shadow_gain` of what `find_shadows` has found, if it can be measured."""
    reach = round(NEAR * height)
    if np.count_nonzero(shadows & dilate(masks, 2 * reach, "square")) <= WITHIN * np.count_nonzero(shadows):
        return None
    flow = background_flow(ground.around, dilate(masks, reach) | shadows | ground.covered)
    return shadow_gain(frames, masks, flow.forward, 2 * reach, ground.covered)

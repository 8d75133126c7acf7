"""`Estimate`: a mark as the frames show it."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.marks.layers import Layer
from vidinpaint.marks.scene import Scene
from vidinpaint.marks.template import Template
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.morphology import dilate

MARGIN = 1
"""Pixels around the support that the mark may change, too."""
TRACE = 0.08
"""Total coverage that changes the picture visibly."""
_EDGE_SHIFT = 0.08  # pixels: an edge that is softer or a little elsewhere, after compression


@dataclass(frozen=True, eq=False)
class Estimate:
    """A mark as the frames show it.

    template    h x w pixels: alpha 0 outside the support
    support     bool (h, w): the pixels that the mark changes, with the edges that scaling and compression have widened
    confidence  0 to 1, near 0 where the frames say nothing of the opacity: the part that un-blending has in the mean
                of un-blended and interpolated values, weighted by their inverse variances; or c / (1 + c) of a mark
                that was separated from the picture with the certainty c, if that is more
    layers      what the mark is made of, the larger layer first; empty if no mark was found
    still       whether nothing moves behind it. Default: False
    """

    template: Template
    support: np.ndarray
    confidence: float
    layers: tuple[Layer, ...]
    still: bool = False


def conclude(
    scene: Scene,
    layers: tuple[Layer, ...],
    coverage: np.ndarray,
    covariance: np.ndarray,
    support: np.ndarray,
    certainty: float = 0.0,
) -> Estimate:
    """The estimate of a mark with K layers.

    coverage    float32 (h, w, K), how far each layer covers each pixel, 0 outside the support, and its covariance,
                float32 (h, w, K, K)
    support     bool (h, w)
    certainty   of `separation.Separation`. Default: 0, the mark was found otherwise
    """
    opacities = np.array([layer.opacity for layer in layers], np.float32)
    colours = np.stack([layer.colour for layer in layers])
    alpha = np.minimum(coverage @ opacities, 1)
    colour = np.clip((coverage * opacities) @ colours / np.maximum(alpha, 1e-6)[..., None], 0, 1)
    shared = np.array([layer.deviation for layer in layers], np.float32)
    errors = covariance * np.outer(opacities, opacities) + coverage[..., None] ** 2 * np.diag(shared**2)
    edge = (np.float32(_EDGE_SHIFT) * np.hypot(*np.gradient(alpha))) ** 2
    near = dilate(support, MARGIN)
    variance = (errors.sum(axis=(2, 3)) + edge) * near
    common = (errors.sum(axis=3) @ colours.mean(axis=1) + edge * colour.mean(axis=-1)) * near
    products = colours @ colours.T / colours.shape[1]
    own = ((errors * products).sum(axis=(2, 3)) + edge * (colour**2).mean(axis=-1)) * near
    light = np.stack([common, own], axis=-1)
    template = Template(*(part.astype(np.float32) for part in (alpha, colour, np.sqrt(variance), light)))
    changed = template.variance(scene.expected).mean(axis=0)
    unblended = (NOISE**2 + changed) / np.maximum(1 - alpha, 1e-3) ** 2
    share = scene.error / (scene.error + unblended)
    confidence = float(share[support].mean()) if support.any() else 0.0
    wide = dilate(support, MARGIN) & scene.unknown
    return Estimate(template, wide, max(confidence, certainty / (1 + certainty)), layers)


def nothing(shape: tuple[int, ...]) -> Estimate:
    """No mark in h x w pixels."""
    zeros = np.zeros(shape, np.float32)
    return Estimate(Template(zeros, np.zeros((*shape, 3), np.float32), zeros), zeros > 0, 0.0, ())

"""`estimate_segmented`: a mark from the pixels that differ from what their surroundings predict.

The steps: which pixels differ (`segmentation`), one or two layers of one opacity and colour from all their pixels
together (`layers`), how far they cover each pixel (`coverage`), and again, now that the background between the letters
is known. Dekel et al., "On the Effectiveness of Visible Watermarks" (CVPR 2017), alternate between matte, colour and
background, too; here the mark's layers are what makes a few frames enough. Any colour will do.
"""

import numpy as np

from vidinpaint.marks.coverage import SOLID, cover, near_letters
from vidinpaint.marks.estimate import MARGIN, TRACE, Estimate, conclude, nothing
from vidinpaint.marks.layers import Layer
from vidinpaint.marks.scene import Scene, look
from vidinpaint.marks.segmentation import block_means, eroded, inside, segment, without_specks
from vidinpaint.numerics.morphology import dilate, distance_outside

_ROUNDS = 3  # the second uses the background between the letters, the third is within .3 dB of a sixth
_CORE = 0.75  # of the strength of a layer: its first pixels
_STRENGTH = 0.85  # quantile that counts as the strength of a layer
_PARTLY = 0.3  # coverage that is not a trace
_FULL = 0.85  # of the strength of a coverage: the pixels of a layer in later rounds
_AS_NEAR = 0.5  # pixels: layers whose distances differ by less are equally near
_CAUTIOUS = 0.3  # standard deviation of coverages from 0, before anything is known of them
_FREE = 0.4  # the same of the layers that may cover a pixel: any in [0, 1]
_FAR = 0.1  # the same at an edge where another layer is nearer
_MOST_UNEXPLAINED = 0.15  # part of the differences that may be texture
_MIN_PIXELS = 30  # of a layer
_MIN_SHARE = 0.05  # of the larger layer: a smaller one is texture of the background
_MIN_OPACITY = 0.06  # a fainter mark is not seen
_MIN_RELATIVE = 0.4  # of the opacity of the first layer: a fainter second one is texture, too
_RELATED = 0.05  # standard deviation of the opacities of two layers of one mark, mostly drawn and then faded together
_LIGHT = 3.0  # weight of what is lighter than its surroundings: most marks are
_VISIBLE = 0.2  # of the strength of the first layer: what counts as a rim
_RIM = 4  # pixels: a rim or a shadow is this near
_RIM_SHARE = 0.4  # of the border: rims had .51 to .99 of it on 16 clips, texture at most .19 on 15 and .64 on one
_RIM_CONTRAST = 1.3  # along the border over beyond it: at least 1.5 with the rims, 1.03 with that texture
_MAX_MISFIT = 2.0  # standard deviations: a second layer that is neither white nor black is texture of the background


def estimate_segmented(frames: np.ndarray, mask: np.ndarray, shots: np.ndarray, still: float) -> Estimate:
    """The mark under a rough mask; for the parameters see `estimation.estimate`.

    still  frames that differ: if fewer do, nothing tells the mark from texture that looks like none of its layers, and
           the support holds that, too
    """
    support, difference = segment(block_means(frames, shots), mask)
    different = support
    cores = _first_cores(difference.mean(axis=-1), support)
    for _ in range(_ROUNDS):
        scene = look(frames, dilate(support, MARGIN) & mask)
        layers = _fit(scene, cores)
        if not layers:
            return nothing(mask.shape)
        coverage, covariance = _cover(scene, list(layers.values()))
        total = coverage.sum(axis=-1)
        support = without_specks((total > TRACE) & mask & near_letters(total))
        cores = {bright: _core(coverage[..., k]) for k, bright in enumerate(layers)}
    if scene.count < still and _unexplained(difference, different, support) > _MOST_UNEXPLAINED:
        support = support | without_specks(different)
    return conclude(scene, tuple(layers.values()), coverage * support[..., None], covariance, support)


def _first_cores(brightness: np.ndarray, support: np.ndarray) -> dict[bool, np.ndarray]:
    """bool (h, w): the pixels that are brighter than the background, or darker, by most of what such pixels are.

    Both where the weaker ones are along much of the border of the others, as rims and shadows are, and not beyond.
    """
    strengths = {True: brightness, False: -brightness}
    cores = {bright: _strongest(strength, support) for bright, strength in strengths.items()}
    weights = {bright: float(np.sum(brightness[eroded(core)] ** 2)) for bright, core in cores.items()}
    first = weights[True] * _LIGHT > weights[False]
    if not cores[first].any():
        return {first: cores[first]}
    distance, strength = distance_outside(~cores[first]), strengths[not first]
    seen = dilate(support & (strength > _VISIBLE * float(np.median(strengths[first][cores[first]]))), 1)
    bands = (distance > 1) & (distance <= _RIM), (distance > _RIM) & (distance <= 2 * _RIM - 1)
    along, beyond = (float(seen[band].mean()) if band.any() else 0.0 for band in bands)
    if along < max(_RIM_SHARE, _RIM_CONTRAST * beyond):
        return {first: cores[first]}
    return {first: cores[first], not first: _strongest(strength, support & (distance <= _RIM))}


def _strongest(strength: np.ndarray, support: np.ndarray) -> np.ndarray:
    side = support & (strength > 0)
    return side & (strength > _CORE * float(np.quantile(strength[side], _STRENGTH))) if side.any() else side


def _core(coverage: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels that a layer covers fully, or as far as it covers any: thin rims cover none fully."""
    core: np.ndarray = coverage > _FULL
    seen = coverage > _PARTLY
    if np.count_nonzero(core) < 2 * _MIN_PIXELS and seen.any():
        core = coverage > _FULL * float(np.quantile(coverage[seen], _STRENGTH))
    return core


def _unexplained(difference: np.ndarray, different: np.ndarray, support: np.ndarray) -> float:
    """The part of all differences from the interpolated background that lies outside of the support."""
    size = np.abs(difference).sum(axis=-1)
    return float(size[different & ~support].sum() / max(float(size[different].sum()), 1e-6))


def _fit(scene: Scene, cores: dict[bool, np.ndarray]) -> dict[bool, Layer]:
    """The layers of a mark, bright and dark, the one with more inner pixels first."""
    layers: dict[bool, Layer] = {}
    largest = max(np.count_nonzero(core) for core in cores.values())
    for bright, core in sorted(cores.items(), key=lambda item: -np.count_nonzero(eroded(item[1]))):
        if np.count_nonzero(core) < max(_MIN_PIXELS, _MIN_SHARE * largest):
            continue
        first = next(iter(layers.values()), None)
        related = (first.opacity, float(np.hypot(_RELATED, first.deviation))) if first else None
        layer = scene.fit(core, bright, related)
        if first is None:
            if layer.opacity > _MIN_OPACITY:
                layers[bright] = layer
        elif layer.misfit < _MAX_MISFIT and layer.opacity > _MIN_RELATIVE * first.opacity:
            layers[bright] = layer
    return layers


def _cover(scene: Scene, layers: list[Layer]) -> tuple[np.ndarray, np.ndarray]:
    """Coverage float32 (h, w, K) and its covariance float32 (h, w, K, K); zero where the background is known."""
    coverage = np.zeros((*scene.unknown.shape, len(layers)), np.float32)
    covariance = np.zeros((*coverage.shape, len(layers)), np.float32)
    observed, expected = scene.frames[:, scene.unknown], scene.expected[:, scene.unknown]
    error, nothing_known = scene.error[scene.unknown], np.zeros_like(coverage[scene.unknown])
    solid = np.zeros_like(scene.unknown)
    spread = np.full(coverage.shape, _CAUTIOUS, np.float32)
    for _ in range(2):  # the first time to see what is inside
        coverage[scene.unknown], covariance[scene.unknown] = cover(
            observed,
            expected,
            error,
            scene.count,
            solid[scene.unknown],
            nothing_known,
            spread[scene.unknown],
            layers,
        )
        solid = inside(coverage.sum(axis=-1) > SOLID)
        cores = [without_specks(layer > SOLID) for layer in np.moveaxis(coverage, -1, 0)]
        distance = np.stack([distance_outside(~core) for core in cores], axis=-1)
        near = solid[..., None] | (distance <= distance.min(axis=-1, keepdims=True) + _AS_NEAR)
        spread = np.where(near, np.float32(_FREE), np.float32(_FAR))
    return coverage, covariance

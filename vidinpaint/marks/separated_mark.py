"""`estimate_separated`: a white mark, with or without a black rim, as the mean of the frames shows it.

Where the picture moves, its mean is smooth, and the mark's edges stand out (`separation`); what the single frames say
of the opacity and of each pixel then counts, too. Where nothing moves, one picture is all there is.
"""

from dataclasses import replace

import numpy as np

from vidinpaint.marks.coverage import SOLID, cover, near_letters
from vidinpaint.marks.estimate import MARGIN, TRACE, Estimate, conclude, nothing
from vidinpaint.marks.layers import Layer
from vidinpaint.marks.scene import Scene, look
from vidinpaint.marks.segmentation import block_means, inside, segment, without_specks
from vidinpaint.marks.separation import Separation, separate
from vidinpaint.numerics.morphology import dilate

_WHITE_AND_BLACK = np.repeat(np.array([[1], [0]], np.float32), 3, axis=1)
_IS_WHITE = np.array([True, False])
_ROUNDS = 2  # the second knows the background between letters that the picture alone did not show
_OPACITY_DEVIATION = 0.02  # of a separated mark
_COVERAGE_DEVIATION = 0.05  # of its pixels where nothing moves,
_LOOSE_DEVIATION = 0.15  # and where the frames say more of them
_SETTLING = 12  # steps, with which the opacity settles,
_FARTHEST = 1.25  # at most by this factor
_MOST = 0.97  # opacity
_MOVING = 2.0  # frames that differ: others show a part of what is under the mark
_MAX_MISFIT = 2.0  # standard deviations: beyond, single frames contradict the opacity
_NOT_SEPARATED = 0.3  # standard deviation of coverages from 0 where the picture alone did not show the mark
_FULL = 0.85  # coverage of the pixels that say what the opacity is,
_MOSTLY = 0.4  # or of those that do if too few are covered fully
_MIN_PIXELS = 30


def estimate_separated(
    frames: np.ndarray, mask: np.ndarray, shots: np.ndarray, still: bool, least_certainty: float
) -> Estimate:
    """The mark under a rough mask; nothing if it is less certain. For the parameters see `estimation.estimate`."""
    mark = separate(frames.mean(axis=0), mask, still)
    if mark is None or mark.certainty < least_certainty:
        return nothing(mask.shape)
    return _of_still_scene(frames, mask, mark) if still else _refined(frames, mask, shots, mark)


def _of_still_scene(frames: np.ndarray, mask: np.ndarray, mark: Separation) -> Estimate:
    support = (mark.coverage.sum(axis=-1) > TRACE) & mask
    scene = look(frames, dilate(support, MARGIN) & mask)
    shown = mark.coverage.any(axis=(0, 1))
    opacity = _settled(mark, scene)
    layers = tuple(Layer(opacity, colour, _OPACITY_DEVIATION, 0.0) for colour in _WHITE_AND_BLACK[shown])
    each = np.eye(len(layers), dtype=np.float32) * np.float32(_COVERAGE_DEVIATION**2)
    covariance = np.broadcast_to(each, (*mask.shape, *each.shape))
    found = conclude(scene, layers, mark.coverage[..., shown], covariance, support, mark.certainty)
    return replace(found, still=scene.count < _MOVING)


def _settled(mark: Separation, scene: Scene) -> float:
    """The opacity near that of a mark with which un-blended pixels are as bright as expected from their surroundings.

    Fewest edges alone leave it a little too low: then the whole mark stays visible as a shade of its own. Solved by
    Gauss and Newton's method; a pixel counts the less, the worse the expectation is there, and the more it differs.
    """
    inside = mark.coverage.sum(axis=-1) > TRACE
    observed, expected = (frames.mean(axis=0)[inside] for frames in (scene.frames, scene.expected))
    error, white = scene.error[inside][:, None], mark.coverage[inside][:, :1]
    cover = mark.coverage[inside].sum(axis=-1, keepdims=True)
    opacity = mark.opacity
    for _ in range(_SETTLING):
        rest = 1 - np.minimum(cover * opacity, _MOST)
        background = (observed - white * opacity) / rest
        slope, left = (cover * background - white) / rest, expected - background
        weight = 1 / (error + left**2)
        step = (weight * slope * left).sum() / max((weight * slope**2).sum(), 1e-9)
        opacity = float(np.clip(opacity + step, mark.opacity / _FARTHEST, mark.opacity * _FARTHEST))
    return min(opacity, _MOST)


def _refined(frames: np.ndarray, mask: np.ndarray, shots: np.ndarray, mark: Separation) -> Estimate:
    """The mark with the opacity and the coverages that moving frames show, and parts that were not separated."""
    shown = np.array([_core(layer).any() for layer in np.moveaxis(mark.coverage, -1, 0)])
    if not shown.any():
        return nothing(mask.shape)
    prior = mark.coverage[..., shown]
    total = prior.sum(axis=-1)
    near = dilate((total > TRACE) & mask, MARGIN)
    cores = [_core(layer) for layer in np.moveaxis(prior, -1, 0)]
    support = near | segment(block_means(frames, shots), mask)[0]
    for _ in range(_ROUNDS):
        scene = look(frames, dilate(support, MARGIN) & mask)
        expected = mark.opacity, _OPACITY_DEVIATION / min(mark.certainty, 1)
        layers = tuple(scene.fit(core, white, expected) for core, white in zip(cores, _IS_WHITE[shown]))
        coverage, covariance = _cover(scene, prior, near, inside(total > SOLID), list(layers))
        total = coverage.sum(axis=-1)
        support = without_specks((total > TRACE) & mask & (near_letters(total) | near))
    agrees = max(layer.misfit for layer in layers) < _MAX_MISFIT
    certainty = mark.certainty if agrees else 0.0
    return conclude(scene, layers, coverage * support[..., None], covariance, support, certainty)


def _core(coverage: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels that a layer covers fully, or mostly if those are too few."""
    core: np.ndarray = coverage > _FULL
    return core if np.count_nonzero(core) >= _MIN_PIXELS else coverage > _MOSTLY


def _cover(
    scene: Scene, prior: np.ndarray, near: np.ndarray, solid: np.ndarray, layers: list[Layer]
) -> tuple[np.ndarray, np.ndarray]:
    """Coverage float32 (h, w, K) and its covariance float32 (h, w, K, K); zero where the background is known."""
    spread = np.where(near, np.float32(_LOOSE_DEVIATION), np.float32(_NOT_SEPARATED))
    spreads = np.repeat(spread[..., None], len(layers), axis=-1)
    coverage, covariance = np.zeros_like(prior), np.zeros((*prior.shape, len(layers)), np.float32)
    here = scene.unknown
    coverage[here], covariance[here] = cover(
        scene.frames[:, here],
        scene.expected[:, here],
        scene.error[here],
        scene.count,
        solid[here],
        prior[here],
        spreads[here],
        layers,
    )
    return coverage, covariance

"""`matte_of_any_size`: the network knows strokes of up to some 25 pixels, so that it is shown larger marks reduced."""

import cv2
import numpy as np

from vidinpaint.marks.flat_layer import as_flat_layer
from vidinpaint.marks.matte import POSSIBLE, Matte, find_matte, mean_matte
from vidinpaint.marks.statistics import LUMA, statistics
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import erode

SMALLEST = 1500  # pixels of a reduced box
LARGE = 20000  # pixels of a box from which on it is also tried reduced
STROKE = 4  # pixels from the edge: a reduced mark must have some that far inside,
INSIDE = 0.08  # this share of it
REMOVED = 0.6  # of `_edges_removed`, at least: broad marks had .66 to 1, hollow letters .4
REMOVED_FLAT = 0.25  # the same of a flat layer, which rightly keeps the picture's own edges: .33 to .94, and -.24
EDGE = 0.06  # by which the effect of a mark differs between neighbours where it has an edge


def matte_of_any_size(frames: np.ndarray, allowed: np.ndarray) -> Matte:
    """The matte of frames float32 (T, h, w, 3), seen at the size at which it is surest; see `matte.find_matte`."""
    if allowed.sum() < LARGE:
        return mean_matte(statistics(frames), allowed)
    views = {
        factor: (statistics(np.stack([_reduced(frame, factor) for frame in frames])), allowed[::factor, ::factor])
        for factor in (1, 2, 4, 8, 16)
        if allowed.sum() >= SMALLEST * factor**2
    }
    mattes = {factor: find_matte(*view) for factor, view in views.items()}
    factor, mean = min(mattes, key=lambda factor: _doubt(mattes[factor], factor)), frames.mean(0)
    matte = mean_matte(*views[factor])
    if factor > 1:
        matte = _enlarged(matte, mean, factor)
        if _edges_removed(matte, mattes[1], mean) < REMOVED:
            return mean_matte(*views[1])
    flat = as_flat_layer(matte, frames, factor)
    return flat if flat and _edges_removed(flat, mattes[1], mean) > REMOVED_FLAT else matte


def _edges_removed(matte: Matte, sharp: Matte, mean: np.ndarray) -> float:
    """Which part a matte removes of the edges found at full size: thin letters, reduced, look like a plate."""
    found, expected = (np.array(np.gradient((mean - one.background) @ LUMA)) * sharp.changed for one in (matte, sharp))
    return float((np.sum(found * expected) + 1e-6) / (np.sum(expected**2) + 1e-6))


def _doubt(matte: Matte, factor: int) -> float:
    """The deviation of the opacity over the opacity; infinite for no mark, and for one that was reduced too far."""
    marked = matte.marked
    if not marked.any() or (factor > 1 and erode(marked, STROKE)[marked].mean() < INSIDE):
        return np.inf
    return float(matte.alpha_deviation[matte.changed > POSSIBLE].sum() / (matte.alpha[marked].sum() + 1e-3))


def _reduced(picture: np.ndarray, factor: int) -> np.ndarray:
    return cv2.resize(picture, picture[::factor, ::factor].shape[1::-1], interpolation=cv2.INTER_AREA)


def _enlarged(matte: Matte, mean: np.ndarray, factor: int) -> Matte:
    """At the size of the mean of the frames, whose detail belongs to the background, except at the mark's edges."""
    large = Matte(*(cv2.resize(part, mean.shape[1::-1]) for part in matte))
    soft = cv2.resize(_reduced(mean, factor), mean.shape[1::-1])
    square = np.ones((factor + 1, factor + 1), np.uint8)
    steps, of_alpha = (
        cv2.morphologyEx(one, cv2.MORPH_GRADIENT, square) for one in (soft - large.background, large.alpha)
    )
    gain = np.exp(-((channel_max(steps) / EDGE) ** 2)) / np.maximum(1 - large.alpha, 0.25)
    background = np.clip(large.background + gain[..., None] * (mean - soft), 0, 1)
    return large._replace(background=background, alpha_deviation=np.hypot(large.alpha_deviation, of_alpha / 3))

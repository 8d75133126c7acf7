"""One colour out of the two directions, and the weights of the two.

A trace's uncertainty grows with its hops and with the flow's disagreement along it: v = 0.3 + 0.1 hops + 0.3 sum(e);
the directions are averaged with weights 1 / v^2.
"""

import numpy as np

from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.propagation.trace import Candidates


def candidate_weights(candidates: Candidates) -> np.ndarray:
    """float32 (N, 2): 1 / v^2, zero where nothing was found."""
    weights = np.empty_like(candidates.error)
    run_in_ranges(_weigh, len(weights), candidates.frame, candidates.hops, candidates.error, weights)
    return weights


@kernel
def _weigh(start, stop, frame, hops, error, weights):  # type: ignore[no-untyped-def]
    for k in range(np.uint64(start), np.uint64(stop)):
        for side in range(2):
            uncertainty = np.float32(0.3 + 0.1 * hops[k, side] + 0.3 * error[k, side])
            weights[k, side] = np.float32(frame[k, side] >= 0) / (uncertainty * uncertainty)


def fuse(candidates: Candidates, weights: np.ndarray) -> np.ndarray:
    """float32 (N, 3): weighted mean colour of the candidates; zero if there are none."""
    fused = np.empty((len(weights), 3), np.float32)
    run_in_ranges(_weighted_mean, len(fused), candidates.colour, weights, fused)
    return fused


@kernel
def _weighted_mean(start, stop, colour, weights, mean):  # type: ignore[no-untyped-def]
    for k in range(start, stop):
        ahead, behind = weights[k]
        total = max(ahead + behind, np.float32(1e-12))
        for c in range(3):
            mean[k, c] = (colour[k, 0, c] * ahead + colour[k, 1, c] * behind) / total


def has_any(weights: np.ndarray) -> np.ndarray:
    """bool (N,): where a direction found something."""
    return np.asarray((weights[:, 0] + weights[:, 1]) > 0)


def has_both(weights: np.ndarray) -> np.ndarray:
    """bool (N,): where both directions found something; much faster than `all` over two columns."""
    return np.asarray((weights[:, 0] > 0) & (weights[:, 1] > 0))

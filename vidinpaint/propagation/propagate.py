"""Propagation of known pixels into the masks along the flow: trace, fuse, close the seams."""

from itertools import pairwise

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.morphology import areas
from vidinpaint.propagation.agreement import local_difference
from vidinpaint.propagation.full_size_luma import propagate_luma
from vidinpaint.propagation.fuse import candidate_weights, fuse, has_any
from vidinpaint.propagation.lasting_sources import prefer_lasting
from vidinpaint.propagation.seams import close_seams
from vidinpaint.propagation.strained_traces import drop_strained
from vidinpaint.propagation.trace import find_candidates

ALL = slice(None)
CHUNK = 1_000_000  # mask pixels per round; each takes 200 bytes
FEW = 0.02  # of the mask pixels; if the first round finds fewer and the flow is consistent, there is no second
STRICT, LENIENT = 1.0, 40.0  # forward-backward error (1 = consistent) at which a trace ends


def propagate(
    pixels: np.ndarray,
    unknown: np.ndarray,
    flow: FlowPair,
    frames: slice = ALL,
    luma: np.ndarray | None = None,
) -> np.ndarray:
    """Propagate, in place, what any frame shows: first along consistent flow, then the rest along inconsistent flow.

    pixels float32 (T, H, W, 3), unknown bool (T, H, W): set to False where a pixel was found. Pixels found in the
    strict round are known to the lenient one. frames: those to complete; the others are only sources.
    luma: see `full_size_luma.py`; default: there is none.
    Only the lenient round drops misfits: in the strict one, parts of faces were lost with them.
    The second round is left out where it would find next to nothing, as before a camera at rest; see `FEW`.
    Returns the strain, see `drop_strained`.
    """
    strain, wanted = np.zeros(unknown.shape, np.uint8), np.count_nonzero(unknown[frames])
    propagate_once(pixels, unknown, flow, STRICT, frames, strain, luma=luma)
    if np.count_nonzero(unknown[frames]) < (1 - FEW) * wanted or _is_inconsistent(flow, unknown):
        propagate_once(pixels, unknown, flow, LENIENT, frames, strain, luma=luma, must_fit=True)
    return strain


def _is_inconsistent(flow: FlowPair, unknown: np.ndarray) -> bool:
    """Whether anywhere among the unknown pixels, bool (T, H, W), a strict trace ends that a lenient one may follow."""
    sampled = unknown[:, :: flow.step, :: flow.step]
    ways = (flow.forward_error, sampled[:-1]), (flow.backward_error, sampled[1:])
    return any((error[where] > STRICT).any() for error, where in ways)


def propagate_once(
    pixels: np.ndarray,
    unknown: np.ndarray,
    flow: FlowPair,
    threshold: float,
    frames: slice = ALL,
    strain: np.ndarray | None = None,
    doubted: np.ndarray | None = None,
    luma: np.ndarray | None = None,
    must_fit: bool = False,
    bleeds: bool = False,
) -> None:
    """One round of `propagate` at one threshold.

    strain: see `drop_strained`. Default: no trace is dropped.
    doubted bool (T, H, W): known pixels that are no sources. Default: none.
    must_fit, bleeds: see `close_seams`. Default: False.
    """
    parts = _parts(unknown, frames)
    hidden = unknown | doubted if doubted is not None else unknown.copy() if len(parts) > 1 else unknown
    for part in parts:
        mask_pixels = MaskPixels.of(unknown, part)
        if len(mask_pixels):
            _propagate_part(pixels, hidden, unknown, mask_pixels, flow, threshold, strain, luma, must_fit, bleeds)


def _parts(unknown: np.ndarray, frames: slice) -> list[slice]:
    """The frames in parts of `CHUNK` unknown pixels, or of one frame that has more."""
    start, stop, _ = frames.indices(len(unknown))
    before = np.cumsum(areas(unknown[frames])) // (CHUNK + 1)
    bounds = [start, *(start + 1 + np.flatnonzero(np.diff(before))).tolist(), stop]
    return [slice(first, last) for first, last in pairwise(bounds)]


def _propagate_part(
    pixels: np.ndarray,
    hidden: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    flow: FlowPair,
    threshold: float,
    strain: np.ndarray | None,
    luma: np.ndarray | None,
    must_fit: bool,
    bleeds: bool,
) -> None:
    """As `propagate_once`, for the given mask pixels; `hidden` bool (T, H, W): pixels that are no sources."""
    index = mask_pixels.index_map(unknown.shape)
    candidates = find_candidates(pixels, hidden, mask_pixels, index, flow, threshold)
    if flow.background:
        prefer_lasting(pixels, hidden, candidates, flow, LENIENT)  # beside objects, flow often disagrees
    weights = candidate_weights(candidates)
    if not weights.any():
        return
    difference = local_difference(index, mask_pixels, candidates, weights)
    if strain is not None:
        drop_strained(mask_pixels, candidates, difference, weights, strain)
    fused = fuse(candidates, weights)
    close_seams(pixels, hidden, mask_pixels, index, candidates, weights, fused, difference, flow, must_fit, bleeds)
    if luma is not None:
        propagate_luma(luma, hidden, mask_pixels, candidates, weights)
    mask_pixels.write(~has_any(weights), unknown)

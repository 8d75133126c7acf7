"""Closing the seams between sources, and between propagated and known pixels: screened Poisson.

Per frame, the inpainted pixels u minimise  sum w |u(q) - u(p) - g(p, q)|^2 + lambda |u(p) - c(p)|^2  over neighbours p
and q (Perez et al. 2003, Poisson image editing; the screening term of Bhat et al. 2008, Fourier analysis of the 2D
screened Poisson equation). c is the fused colour; the guidance g is the difference of the candidates where both
neighbours come from the same frame, else the source frame's own gradient. lambda is high where the two directions
agree: there is little to mend. Elsewhere it is low, so that a source with other light is corrected as a whole and not
only along its border: otherwise it stands out as a shard. The tie w is weak across edges: an edge takes up the error of
what is on one side, which would otherwise spread as a glow over the plain surface on the other (Tao, Johnson,
Paris 2010, Error-tolerant Image Compositing).
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.kernels import inner, kernel
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.simd import any_of, filled, load, prefetch, store
from vidinpaint.numerics.threads import in_threads
from vidinpaint.numerics.warping import AHEAD, all_known, sample_colour
from vidinpaint.propagation.chroma_bleed import without_bleed
from vidinpaint.propagation.fuse import has_any, has_both
from vidinpaint.propagation.local_light import light_change
from vidinpaint.propagation.misfits import drop_misfits
from vidinpaint.propagation.trace import Candidates

FLOOR = 0.0001  # lambda that every pixel has
PER_TIE = 0.00075  # added; a correction reaches about 1 / sqrt(4 times this) pixels
EDGE = np.float32(0.02)  # guidance across which a tie has a quarter of its strength
AGREED, AGREED_BESIDE_OBJECT = 0.05, 2.0
"""Added where both directions agree. Both may be wrong, so a seam still closes over a few pixels; but beside an object,
it is more often the known pixel that is wrong: a sliver that its mask has missed."""
AGREEMENT = 10 / 255  # colour difference over which that falls
WIDEST_CRACK, MAX_STEP = 6, np.float32(0.1)
"""Pixels without a colour across which two sides are still tied, unless they differ by more: that is an edge. Nothing
is found where two sources just fail to meet, and their difference in light would stay as a step."""
SWEEPS = 32  # at most
MAX_LAST_CHANGE = 0.3 / 255  # largest change of a sweep that is the last
RIGHT, DOWN, LEFT, UP = range(4)


class _Sources(NamedTuple):
    """Where colours come from: frame, position and colour as in `Candidates`, the rest as in `close_seams`."""

    pixels: np.ndarray
    unknown: np.ndarray
    frame: np.ndarray
    position: np.ndarray
    colour: np.ndarray
    weight: np.ndarray


class _Equations(NamedTuple):
    """For each mask pixel of a frame:  u(pixel) = (right + sum of tie * u over the neighbours) / diagonal.

    right      float32 (N, 4): all that is known: lambda c, minus the guidance, plus the colours of known neighbours;
               a fourth channel of zeros fills a vector
    diagonal   float32 (N,): lambda plus the ties to all neighbours
    neighbour  int32 (N, 4): entries of the mask pixels beside this one, see `_neighbour`; its own where there is none
    tie        float32 (N, 4): to each of them, 0 where there is none
    per_tie    lambda that comes with a tie of 1
    """

    right: np.ndarray
    diagonal: np.ndarray
    neighbour: np.ndarray
    tie: np.ndarray
    per_tie: np.float32

    @classmethod
    def empty(cls, count: int, per_tie: np.float32) -> "_Equations":
        right, diagonal, tie = (np.empty(shape, np.float32) for shape in ((count, 4), count, (count, 4)))
        return cls(right, diagonal, np.empty((count, 4), np.int32), tie, per_tie)


def close_seams(
    pixels: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    index: np.ndarray,
    candidates: Candidates,
    weights: np.ndarray,
    target: np.ndarray,
    difference: np.ndarray,
    flow: FlowPair,
    must_fit: bool,
    bleeds: bool,
) -> None:
    """Solve for the mask pixels that have a colour, in place; a second time under changed light, or without misfits.

    pixels float32 (T, H, W, 3): sources and known neighbours; what is written lies in [0, 1].
    unknown bool (T, H, W), index int32 (T, H, W): the entry of each pixel or -1, weights float32 (N, 2), target
    float32 (N, 3), difference float32 (N,): colour difference of the two directions.
    flow: if it is the background's, bits of an object may lie around the masks, and nothing counts as a misfit.
    must_fit: whether to `drop_misfits`, which changes the weights; bleeds: whether corrections are `without_bleed`
    """
    most = AGREED_BESIDE_OBJECT if flow.background else AGREED
    may_drop = must_fit and not flow.background

    def solve(t: int, own: slice, reach: float) -> np.ndarray:
        """Returns the corrections float32 (n,) of the frame's entries."""
        found = np.flatnonzero(has_any(weights[own])).astype(np.uint32)
        places = found, mask_pixels.y[own], mask_pixels.x[own]
        given = (each[own] for each in (candidates.frame, candidates.position, candidates.colour, weights))
        sources = _Sources(pixels, unknown, *given)
        screening, per_tie = _screening(weights[own], difference[own], most, reach), np.float32(PER_TIE / reach**2)
        equations, colour = _Equations.empty(len(screening), per_tie), np.zeros((len(screening), 4), np.float32)
        _hold(found, target[own], screening, colour, equations)
        _bridge(t, places, index[t], own.start, sources, colour, equations)
        _guide(t, places, index[t], own.start, sources, colour, equations)
        omega = _omega(screening + 4 * per_tie)
        _solve(found, colour, equations, omega, int(SWEEPS * reach), np.float32(MAX_LAST_CHANGE / reach))
        if bleeds and len(found):
            colour[:, :3] = target[own] + without_bleed(colour[:, :3] - target[own], found)
        correction = np.zeros_like(screening)
        _write(pixels[t], places, colour, target[own], correction)
        return correction

    def close(t: int) -> None:
        """Frame by frame, so that the equations stay in the processor's own memory."""
        own = slice(*mask_pixels.offsets[t : t + 2].tolist())
        if not weights[own].any():
            return
        correction = solve(t, own, 1.0)
        y, x = mask_pixels.y[own], mask_pixels.x[own]
        usual, reach = light_change(x, correction, flow)
        correction *= ~has_both(weights[own]) | (difference[own] > AGREEMENT)  # what both confirm is no misfit
        has_dropped = may_drop and drop_misfits(y, x, target[own], correction, usual, weights[own], flow.step)
        if reach > 1 or has_dropped:
            solve(t, own, reach)

    in_threads(close, np.flatnonzero(np.diff(mask_pixels.offsets)).tolist())


def _screening(weights: np.ndarray, difference: np.ndarray, most: float, reach: float) -> np.ndarray:
    """float32 (N,): lambda, without the part that comes with the ties."""
    agreed = most / reach**2 * np.exp(-((difference / AGREEMENT) ** 2))  # both may have had the same other light
    return np.asarray((FLOOR + agreed * has_both(weights)) / reach**2, np.float32)


def _omega(screening: np.ndarray) -> np.ndarray:
    """float32 (N,): the factor of successive over-relaxation that is best for each lambda (Young 1954)."""
    return np.asarray(2 / (1 + np.sqrt(1 - (4 / (4 + screening)) ** 2)), np.float32)


@inner
def _neighbour(direction, y, x):  # type: ignore[no-untyped-def]
    if direction == RIGHT:
        return y, x + 1
    if direction == DOWN:
        return y + 1, x
    if direction == LEFT:
        return y, x - 1
    return y - 1, x


@inner
def _guidance(sources, k, j, dx, dy):  # type: ignore[no-untyped-def]
    """From entry k to its neighbour, entry j or -1: the weighted sum of their sources' differences; its weight."""
    pixels, unknown, frame, position, colour, weight = sources
    (_, H, W), guidance, total = unknown.shape, filled(0.0, 3), np.float32(0)
    for side in range(2):
        both = min(weight[k, side], weight[np.uint32(j), side]) if j >= 0 else np.float32(0)
        if both > 0 and frame[k, side] == frame[np.uint32(j), side]:
            guidance += both * (load(colour, (j, side, 0), 3) - load(colour, (k, side, 0), 3))
            total += both
            continue
        for back in range(1 + (j >= 0)):  # from the pixel to its neighbour, and back
            entry, sign = np.uint32(j if back else k), np.float32(1 - 2 * back)
            if weight[entry, side] > 0:
                source = np.uint32(frame[entry, side])
                x, y = position[entry, side, 0] + sign * dx, position[entry, side, 1] + sign * dy
                if 0 <= x <= W - 1 and 0 <= y <= H - 1 and all_known(unknown[source], x, y):
                    step = sample_colour(pixels[source], unknown[source], x, y) - load(colour, (entry, side, 0), 3)
                    guidance += sign * weight[entry, side] * step
                    total += weight[entry, side]
    return guidance, total


@kernel
def _hold(found, target, screening, colour, equations):  # type: ignore[no-untyped-def]
    """Begin colour (N, 4) and equations of the entries that were found: held to the target, and tied to nothing."""
    for k in found:
        equations.diagonal[k], colour[k, 3], equations.right[k, 3] = screening[k], 0, 0
        store(colour, (k, 0), load(target, (k, 0), 3))
        store(equations.right, (k, 0), screening[k] * load(target, (k, 0), 3))
        store(equations.neighbour, (k, 0), filled(k, 4))
        store(equations.tie, (k, 0), filled(0.0, 4))


@kernel
def _bridge(t, places, index, first, sources, target, equations):  # type: ignore[no-untyped-def]
    """Tie each entry of frame t to what lies beyond a crack beside it; the other arguments are those of `_guide`."""
    found, ys, xs = places
    pixels, unknown, _, _, _, weight = sources
    right, diagonal, neighbour, ties, _ = equations
    H, W = index.shape
    for k in found:
        prefetch(index, (ys[k] + AHEAD, xs[k]))
        for direction in range(4):
            y, x = np.int64(ys[k]), np.int64(xs[k])
            for width in range(WIDEST_CRACK + 1):
                y, x = _neighbour(direction, y, x)
                if not (0 <= y < H and 0 <= x < W):
                    break
                j = index[y, x] - first
                is_crack = weight[j, 0] + weight[j, 1] <= 0 if j >= 0 else unknown[t, y, x]
                if is_crack:
                    continue
                if width:
                    beyond, own = target[j] if j >= 0 else pixels[t, y, x], target[k]
                    step = max(abs(beyond[0] - own[0]), abs(beyond[1] - own[1]), abs(beyond[2] - own[2]))
                    tie = max(np.float32(1) - step / MAX_STEP, np.float32(0)) / np.float32(width + 1)
                    diagonal[k] += tie
                    if j >= 0:
                        neighbour[k, direction], ties[k, direction] = j, tie
                    else:
                        for c in range(3):
                            right[k, c] += tie * beyond[c]
                break


@kernel
def _guide(t, places, index, first, sources, target, equations):  # type: ignore[no-untyped-def]
    """Complete those of frame t, whose entries `index` counts from `first`; each tie is found once, for both pixels."""
    (found, ys, xs), (H, W), weight = places, index.shape, sources.weight
    for k in found:
        for direction in range(4):
            y, x = _neighbour(direction, ys[k], xs[k])
            if not (0 <= y < H and 0 <= x < W):
                continue
            j = index[np.uint32(y), np.uint32(x)] - first
            other = np.uint32(j)
            if sources.unknown[t, y, x] if j < 0 else direction >= LEFT or weight[other, 0] + weight[other, 1] <= 0:
                continue
            guidance, total = _guidance(sources, k, j, np.float32(x - xs[k]), np.float32(y - ys[k]))
            if total <= 0:
                continue
            size = abs(guidance)
            tie = (EDGE * total / (EDGE * total + max(size[0], size[1], size[2]))) ** 2
            if j < 0:
                prefetch(sources.pixels, (t, y + AHEAD, x, 0))
                _tie(k, tie, load(sources.pixels, (t, y, x, 0), 3) - guidance / total, target, equations)
            else:
                _tie(k, tie, guidance / -total, target, equations)
                _tie(other, tie, guidance / total, target, equations)
                equations.neighbour[k, direction], equations.neighbour[other, direction + 2] = j, k
                equations.tie[k, direction] = equations.tie[other, direction + 2] = tie


@inner
def _tie(k, tie, known, target, equations):  # type: ignore[no-untyped-def]
    """Add a tie to the equation of entry k, with what is known of the colour that it draws to."""
    equations.diagonal[k] += tie + tie * equations.per_tie
    more = tie * (equations.per_tie * load(target, (k, 0), 3) + known)
    store(equations.right, (k, 0), load(equations.right, (k, 0), 3) + more)


@kernel
def _solve(found, colour, equations, best_omega, sweeps, max_last_change):  # type: ignore[no-untyped-def]
    """Relax colour (N, 4) until the largest change is small."""
    right, diagonal, neighbour, tie, _ = equations
    for k in found:
        store(right, (k, 0), load(right, (k, 0), 4) / diagonal[k])
        store(tie, (k, 0), load(tie, (k, 0), 4) / diagonal[k])
    for sweep in range(sweeps):
        largest = last = filled(0.0, 4)
        fading = np.float32(1 - (sweep / sweeps) ** 4)  # over-relaxation to the end would leave ripples
        for k in found:
            own, omega = load(colour, (k, 0), 4), np.float32(1) + fading * (best_omega[k] - np.float32(1))
            change = load(right, (k, 0), 4) - own
            for direction in RIGHT, DOWN, UP:
                change += tie[k, direction] * load(colour, (neighbour[k, direction], 0), 4)
            last = (own + omega * change) + (omega * tie[k, LEFT]) * last  # any left neighbour is the last one found
            store(colour, (k, 0), last)
            largest = max(largest, abs(last - own))
        if not any_of(largest >= max_last_change):
            break


@kernel
def _write(picture, places, colour, target, correction):  # type: ignore[no-untyped-def]
    """Write colour (N, 4) into the picture, and into correction (N,) its largest difference from the target."""
    found, ys, xs = places
    for k in found:
        for c in range(3):
            correction[k] = max(correction[k], abs(colour[k, c] - target[k, c]))
            picture[ys[k], xs[k], c] = min(max(colour[k, c], np.float32(0)), np.float32(1))

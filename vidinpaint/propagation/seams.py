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

from vidinpaint.numerics.kernels import inner, kernel
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.threads import shared_out
from vidinpaint.numerics.warping import all_known, sample_colour
from vidinpaint.propagation.fuse import has_any, has_both
from vidinpaint.propagation.trace import Candidates

FLOOR = 0.0001  # lambda that every pixel has
FLOOR_PER_TIE = np.float32(0.00075)  # added; a correction reaches about 1 / sqrt(4 times this) pixels
EDGE = np.float32(0.02)  # guidance across which a tie has a quarter of its strength
AGREED, AGREED_BESIDE_OBJECT = 0.05, 2.0
"""Added where both directions agree. Both may be wrong, so a seam still closes over a few pixels; but beside an object,
it is more often the known pixel that is wrong: a sliver that its mask has missed."""
AGREEMENT = 10 / 255  # colour difference over which that falls
WIDEST_CRACK, MAX_STEP = 6, np.float32(0.1)
"""Pixels without a colour across which two sides are still tied, unless they differ by more: that is an edge. Nothing
is found where two sources just fail to meet, and their difference in light would stay as a step."""
SWEEPS = 32  # at most
MAX_LAST_CHANGE = np.float32(0.3 / 255)  # largest change of a sweep that is the last


class _Sources(NamedTuple):
    """Where colours come from: frame, position and colour as in `Candidates`, the rest as in `close_seams`."""

    pixels: np.ndarray
    unknown: np.ndarray
    frame: np.ndarray
    position: np.ndarray
    colour: np.ndarray
    weight: np.ndarray


class _Equations(NamedTuple):
    """For each mask pixel of a frame:  u(pixel) = inverse * (right + sum of tie * u over the neighbours).

    right      float32 (N, 3): all that is known: lambda c, minus the guidance, plus the colours of known neighbours
    inverse    float32 (N,): of lambda plus the ties to all neighbours
    neighbour  uint32 (N, 4): entries of the mask pixels beside this one, see `_neighbour`; its own where there is none
    tie        float32 (N, 4): to each of them, 0 where there is none
    """

    right: np.ndarray
    inverse: np.ndarray
    neighbour: np.ndarray
    tie: np.ndarray

    @classmethod
    def empty(cls, count: int) -> "_Equations":
        right, inverse, tie = (np.empty(shape, np.float32) for shape in ((count, 3), count, (count, 4)))
        return cls(right, inverse, np.empty((count, 4), np.uint32), tie)


def close_seams(
    pixels: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    index: np.ndarray,
    candidates: Candidates,
    weights: np.ndarray,
    target: np.ndarray,
    difference: np.ndarray,
    beside_object: bool = False,
) -> None:
    """Solve for the mask pixels that have a colour, in place.

    pixels float32 (T, H, W, 3): sources and known neighbours; what is written lies in [0, 1].
    unknown bool (T, H, W), index int32 (T, H, W): the entry of each pixel or -1, weights float32 (N, 2), target
    float32 (N, 3), difference float32 (N,): colour difference of the two directions.
    beside_object: whether the masks hide an object, of which bits may lie around them. Default: False
    """
    most = AGREED_BESIDE_OBJECT if beside_object else AGREED

    def close(t: int) -> None:
        """Frame by frame, so that the equations stay in the processor's own memory."""
        own = slice(*mask_pixels.offsets[t : t + 2].tolist())
        found = np.flatnonzero(has_any(weights[own])).astype(np.uint32)
        if not len(found):
            return
        places = found, mask_pixels.y[own], mask_pixels.x[own]
        given = (each[own] for each in (candidates.frame, candidates.position, candidates.colour, weights))
        sources = _Sources(pixels, unknown, *given)
        colour, screening = target[own].copy(), _screening(weights[own], difference[own], most)
        equations, room = _Equations.empty(len(colour)), np.empty((2, 3), np.float32)
        _hold(found, colour, screening, equations)
        _bridge(t, places, index[t], own.start, sources, colour, equations)
        _guide(t, places, index[t], own.start, sources, colour, room, equations)
        _solve(pixels[t], places, colour, equations, _omega(screening))

    shared_out(close, np.flatnonzero(np.diff(mask_pixels.offsets)).tolist())


def _screening(weights: np.ndarray, difference: np.ndarray, most: float) -> np.ndarray:
    """float32 (N,): lambda."""
    agreed = most * np.exp(-((difference / AGREEMENT) ** 2))
    return np.asarray(FLOOR + agreed * has_both(weights), np.float32)


def _omega(screening: np.ndarray) -> np.ndarray:
    """float32 (N,): the factor of successive over-relaxation that is best for each lambda (Young 1954)."""
    return np.asarray(2 / (1 + np.sqrt(1 - (4 / (4 + 4 * FLOOR_PER_TIE + screening)) ** 2)), np.float32)


@inner
def _neighbour(direction, y, x):  # type: ignore[no-untyped-def]
    """Right, down, left, up."""
    if direction == 0:
        return y, x + 1
    if direction == 1:
        return y + 1, x
    if direction == 2:
        return y, x - 1
    return y - 1, x


@inner
def _source_step(sources, k, side, dx, dy, step):  # type: ignore[no-untyped-def]
    """Write the source frame's own difference from entry k towards (dx, dy) into step; False where it is not known."""
    pixels, unknown, frame, position, colour, _ = sources
    _, H, W, _ = pixels.shape
    x, y = position[k, side, 0] + np.float32(dx), position[k, side, 1] + np.float32(dy)
    known, source = unknown[frame[k, side]], pixels[frame[k, side]]
    if not (0 <= x <= W - 1 and 0 <= y <= H - 1) or not all_known(known, x, y):
        return False
    sample_colour(source, known, x, y, step)
    for c in range(3):
        step[c] -= colour[k, side, c]
    return True


@kernel
def _hold(found, target, screening, equations):  # type: ignore[no-untyped-def]
    """Begin the equations of the entries that were found: each is held to its colour, and tied to nothing."""
    right, inverse, neighbour, tie = equations
    for k in found:
        inverse[k] = screening[k]
        for c in range(3):
            right[k, c] = screening[k] * target[k, c]
        for direction in range(4):
            neighbour[k, direction], tie[k, direction] = k, 0


@kernel
def _bridge(t, places, index, first, sources, target, equations):  # type: ignore[no-untyped-def]
    """Tie each entry of frame t to what lies beyond a crack beside it; the other arguments are those of `_guide`."""
    found, ys, xs = places
    pixels, unknown, _, _, _, weight = sources
    right, inverse, neighbour, ties = equations
    H, W = index.shape
    for k in found:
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
                    inverse[k] += tie
                    if j >= 0:
                        neighbour[k, direction], ties[k, direction] = j, tie
                    else:
                        for c in range(3):
                            right[k, c] += tie * beyond[c]
                break


@kernel
def _guide(t, places, index, first, sources, target, room, equations):  # type: ignore[no-untyped-def]
    """Complete those of frame t, whose entries `index` counts from `first`; each tie is found once, for both pixels."""
    found, ys, xs = places
    pixels, unknown, frame, _, colour, weight = sources
    right, inverse, neighbour, ties = equations
    (H, W), (guidance, step) = index.shape, room
    for k in found:
        for direction in range(4):
            y, x = _neighbour(direction, ys[k], xs[k])
            if not (0 <= y < H and 0 <= x < W):
                continue
            j = index[y, x] - first
            if j < 0 and unknown[t, y, x]:
                continue
            if j >= 0 and (direction >= 2 or (weight[j, 0] <= 0 and weight[j, 1] <= 0)):
                continue
            total = np.float32(0)
            for c in range(3):
                guidance[c] = 0
            for side in range(2):
                own = weight[k, side]
                if j >= 0 and own > 0 and weight[j, side] > 0 and frame[k, side] == frame[j, side]:
                    w = min(own, weight[j, side])
                    for c in range(3):
                        guidance[c] += w * (colour[j, side, c] - colour[k, side, c])
                    total += w
                    continue
                for entry, sign in ((np.int64(k), 1), (np.int64(j), -1)):  # from the pixel to its neighbour, and back
                    if entry < 0 or weight[entry, side] <= 0:
                        continue
                    dx, dy = sign * (x - xs[k]), sign * (y - ys[k])
                    if _source_step(sources, entry, side, dx, dy, step):
                        w = weight[entry, side]
                        for c in range(3):
                            guidance[c] += np.float32(sign) * w * step[c]
                        total += w
            if total <= 0:
                continue
            root = EDGE / (EDGE + max(abs(guidance[0]), abs(guidance[1]), abs(guidance[2])) / total)
            tie = root * root
            inverse[k] += tie + tie * FLOOR_PER_TIE
            for c in range(3):
                guidance[c] /= total
                right[k, c] += tie * (FLOOR_PER_TIE * target[k, c] - guidance[c])
            if j < 0:
                for c in range(3):
                    right[k, c] += tie * pixels[t, y, x, c]
                continue
            inverse[j] += tie + tie * FLOOR_PER_TIE
            neighbour[k, direction], neighbour[j, direction + 2] = j, k
            ties[k, direction] = ties[j, direction + 2] = tie
            for c in range(3):
                right[j, c] += tie * (FLOOR_PER_TIE * target[j, c] + guidance[c])
    for k in found:
        inverse[k] = np.float32(1) / inverse[k]


@kernel
def _solve(picture, places, colour, equations, best_omega):  # type: ignore[no-untyped-def]
    """Relax colour (N, 3) until the largest change is small, and write it into the picture."""
    found, ys, xs = places
    right, inverse, neighbour, tie = equations
    for sweep in range(SWEEPS):
        largest = np.float32(0)
        fading = np.float32(1 - (sweep / SWEEPS) ** 4)  # over-relaxation to the end would leave ripples
        for k in found:
            red, green, blue = right[k, 0], right[k, 1], right[k, 2]
            for direction in (0, 1, 3, 2):  # the left one has just been written, and is waited for last
                j, strength = neighbour[k, direction], tie[k, direction]
                red += strength * colour[j, 0]
                green += strength * colour[j, 1]
                blue += strength * colour[j, 2]
            omega = np.float32(1) + fading * (best_omega[k] - np.float32(1))
            red = omega * (red * inverse[k] - colour[k, 0])
            green = omega * (green * inverse[k] - colour[k, 1])
            blue = omega * (blue * inverse[k] - colour[k, 2])
            colour[k, 0] += red
            colour[k, 1] += green
            colour[k, 2] += blue
            largest = max(largest, max(abs(red), abs(green), abs(blue)))
        if largest < MAX_LAST_CHANGE:
            break
    for k in found:
        for c in range(3):
            picture[ys[k], xs[k], c] = min(max(colour[k, c], np.float32(0)), np.float32(1))

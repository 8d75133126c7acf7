"""`prefer_lasting`: sources that show the background as most frames do.

The first frame that shows what is behind an object shows it right beside the object: perhaps in its contact shadow, or
through its soft edge, and then a row of specks is left behind. The frames after it show the same place farther from the
object. So every source is compared with these, and where it is an outlier, the most typical of them takes its place.
Many mask pixels have their source in one pixel, and few sources are outliers: so each pixel is tested once, and only
the sources in an outlier are looked at one by one.
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.lane_warping import cell_at, colour_at, is_known, lanes_from, motion_at, on_grid, value_at
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.simd import LANES, any_of, filled, gather, load, store, where
from vidinpaint.numerics.threads import shared_out
from vidinpaint.numerics.warping import sample_colour
from vidinpaint.propagation.trace import Candidates

FRAMES = 10  # further ones in which a place is looked up
FEWEST = 4  # sights of a place, the first included, from which on one can be an outlier
UNLIKE = 8 / 255  # mean difference to the most typical colour from which on the first is an outlier,
SPREAD = 1.0  # plus this times the mean difference of the others


def prefer_lasting(
    pixels: np.ndarray,
    unknown: np.ndarray,
    candidates: Candidates,
    flow: FlowPair,
    threshold: float,
) -> None:
    """Replace, in place, the candidates that are outliers among the frames that follow theirs in the same direction.

    pixels float32 (T, H, W, 3); unknown bool (T, H, W): pixels that are no sources. threshold: of the forward-backward
    error, above which a place is lost.
    """
    ways = (flow.forward, flow.forward_error), (flow.backward, flow.backward_error)

    def most_typical(side: int, offsets: np.ndarray, places: np.ndarray) -> np.ndarray:
        """See `_choose`."""
        way, chosen = (*ways[side], flow.step, np.float32(threshold), side), np.zeros(len(places), np.int32)
        sights = np.zeros((len(unknown), FRAMES + 1, 5, LANES), np.float32)
        run_in_ranges(_choose, len(unknown), pixels, unknown, way, offsets, places, sights, chosen)
        return chosen

    def one_way(side: int) -> None:
        nearest, marked = np.empty(len(candidates.frame), np.int64), np.zeros(unknown.shape, bool)
        _mark_sources(candidates, side, nearest, marked)
        tested = MaskPixels.of(marked)
        tested.write(
            most_typical(side, tested.offsets, np.stack([tested.x, tested.y], 1, dtype=np.float32)) > 0, marked
        )
        entries = np.flatnonzero(marked.take(nearest) & (nearest >= 0))
        entries = entries[np.argsort(candidates.frame[entries, side], kind="stable")]
        offsets = np.searchsorted(candidates.frame[entries, side], range(len(unknown) + 1))
        places = candidates.position[entries, side]
        _replace(pixels, unknown, entries, side, most_typical(side, offsets, places), places, candidates)

    shared_out(one_way, range(2))


@kernel
def _mark_sources(candidates, side, nearest, marked):  # type: ignore[no-untyped-def]
    """Mark the pixel nearest to each source in (T, H, W), and write its flat index into nearest (N,), or -1."""
    _, H, W = marked.shape
    for k in range(len(nearest)):
        frame, (x, y), nearest[k] = candidates.frame[k, side], candidates.position[k, side], -1
        if frame >= 0:
            row, column = int(y + 0.5), int(x + 0.5)
            nearest[k], marked[frame, row, column] = (frame * H + row) * W + column, True


@kernel
def _choose(start, stop, pixels, unknown, way, offsets, places, sights, chosen):  # type: ignore[no-untyped-def]
    """Move the outliers among places (N, 2) to their most typical sight; chosen (N,): how many frames on that is.

    offsets (T + 1,): where the places of each frame begin; sights (T, ...): room for `_look_up`.
    """
    for t in range(start, stop):
        seen, end = sights[t], offsets[t + 1]
        for first in range(offsets[t], end, LANES):
            x, y = gather(places, (0, 0), lanes_from(first, end), 2)
            best = _most_typical(seen, _look_up(pixels, unknown, way, t, x, y, seen))
            for lane in range(min(LANES, end - first) if any_of(best > 0) else 0):
                k, sight = first + lane, best[lane]
                chosen[k], places[k, 0], places[k, 1] = sight, seen[sight, 3, lane], seen[sight, 4, lane]


@inner
def _look_up(pixels, unknown, way, frame, x, y, seen):  # type: ignore[no-untyped-def]
    """Write colour and position into seen (n, 5, LANES), for a frame and the following ones; returns for how many."""
    motion, disagreement, step, threshold, side = way
    (T, H, W), (_, rows, columns) = unknown.shape, disagreement.shape
    going, count = filled(True, LANES), filled(0, LANES)
    for sight in range(len(seen)):
        red, green, blue = colour_at(pixels[frame], cell_at(x, y, H, W))
        for k, values in enumerate((red, green, blue, x, y)):
            store(seen, (sight, k, 0), values)
        count, pair = count + going, frame - side
        if not 0 <= pair < T - 1 or sight == FRAMES:
            break
        cell = cell_at(on_grid(x, columns, step), on_grid(y, rows, step), rows, columns)
        dx, dy = motion_at(motion[pair], cell)
        frame, x, y = frame + 1 - 2 * side, x + dx, y + dy
        going &= (value_at(disagreement[pair], cell) <= threshold) & is_known(unknown, filled(frame, LANES), x, y)
        if not any_of(going):
            break
    return count


@inner
def _most_typical(seen, count):  # type: ignore[no-untyped-def]
    """The sight of which the colour is most like all others (the medoid) if the first is an outlier, else 0."""
    best, least, best_to_first = filled(0, LANES), filled(np.inf, LANES), filled(0.0, LANES)
    for i in range(len(seen)):
        to_first, total = _apart(seen, i, np.int64(0)), filled(0.0, LANES)
        for j in range(len(seen)):
            total += where(count > j, _apart(seen, i, j), 0)
        better = (count > i) & (total < least)
        best, least = where(better, i, best), where(better, total, least)
        best_to_first = where(better, to_first, best_to_first)
    spread = (least - best_to_first) / (count - 2)
    return where((count >= FEWEST) & (best_to_first > 3 * UNLIKE + SPREAD * spread), best, 0)


@inner
def _apart(seen, i, j):  # type: ignore[no-untyped-def]
    apart = filled(0.0, LANES)
    for c in range(3):
        apart += abs(load(seen, (i, c, 0), LANES) - load(seen, (j, c, 0), LANES))
    return apart


@kernel
def _replace(pixels, unknown, entries, side, chosen, places, candidates):  # type: ignore[no-untyped-def]
    frame, position, _, hops, colour, _ = candidates
    for n, k in enumerate(entries):
        if chosen[n]:
            source, (x, y) = frame[k, side] + (1 - 2 * side) * chosen[n], places[n]
            frame[k, side], position[k, side, 0], position[k, side, 1] = source, x, y
            hops[k, side] += chosen[n]
            store(colour, (k, side, 0), sample_colour(pixels[source], unknown[source], x, y))

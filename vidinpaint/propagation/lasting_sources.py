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
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.warping import all_known, bilinear_colour, bilinear_hop, on_grid, sample_colour
from vidinpaint.propagation.trace import Candidates

FRAMES = 10  # further ones in which a place is looked up
FEWEST = 4  # sights of a place, the first included, from which on one can be an outlier
UNLIKE = 8 / 255  # mean difference to the most typical colour from which on the first is an outlier,
SPREAD = 1.0  # plus this times the mean difference of the others
UNTESTED, TYPICAL, OUTLIER = range(3)


def prefer_lasting(
    pixels: np.ndarray,
    unknown: np.ndarray,
    mask_pixels: MaskPixels,
    candidates: Candidates,
    flow: FlowPair,
    threshold: float,
) -> None:
    """Replace, in place, the candidates that are outliers among the frames that follow theirs in the same direction.

    pixels float32 (T, H, W, 3); unknown bool (T, H, W): pixels that are no sources. threshold: of the forward-backward
    error, above which a place is lost.
    """
    ways = (flow.forward, flow.backward), (flow.forward_error, flow.backward_error), np.float32(threshold)
    sights = np.empty((len(unknown), FRAMES + 1, 5), np.float32)
    room = sights, np.zeros((2, *unknown.shape), np.uint8)
    run_in_ranges(
        _replace_outliers, len(unknown), pixels, unknown, mask_pixels.offsets, ways, flow.step, candidates, room
    )


@inner
def _look_up(pixels, unknown, motion, disagreement, threshold, step, place, side, seen):  # type: ignore[no-untyped-def]
    """Write colour and position of a place into seen (n, 5), for its frame and the following ones; returns how many."""
    T, H, W = unknown.shape
    _, rows, columns = disagreement.shape
    frame, x, y = place
    for count in range(len(seen)):
        bilinear_colour(pixels[frame], x, y, seen[count])
        seen[count, 3], seen[count, 4] = x, y
        pair = frame - side
        if not 0 <= pair < T - 1:
            return count + 1
        u, v = on_grid(x, columns, step), on_grid(y, rows, step)
        dx, dy, disagrees = bilinear_hop(motion[pair], disagreement[pair], u, v)
        frame, x, y = frame + 1 - 2 * side, x + dx, y + dy
        if disagrees > threshold or not (0 <= x <= W - 1 and 0 <= y <= H - 1):
            return count + 1
        if not all_known(unknown[frame], x, y):
            return count + 1
    return len(seen)


@inner
def _any_unlike(seen, count):  # type: ignore[no-untyped-def]
    """Whether any sight is so unlike the first that this may be an outlier; for most places none is."""
    most = np.float32(0)
    for i in range(1, count):
        most = max(most, abs(seen[i, 0] - seen[0, 0]) + abs(seen[i, 1] - seen[0, 1]) + abs(seen[i, 2] - seen[0, 2]))
    return most > np.float32(3 * UNLIKE)


@inner
def _most_typical(seen, count):  # type: ignore[no-untyped-def]
    """The sight of which the colour is most like all others (the medoid) if the first is an outlier, else 0."""
    best, least, best_to_first = 0, np.float32(np.inf), np.float32(0)
    for i in range(count):
        total, to_first = np.float32(0), np.float32(0)
        for j in range(count):
            apart = np.float32(0)
            for c in range(3):
                apart += abs(seen[i, c] - seen[j, c])
            total += apart
            to_first = apart if j == 0 else to_first
        if total < least:
            best, least, best_to_first = i, total, to_first
    spread = (least - best_to_first) / np.float32(count - 2)
    return best if best_to_first > np.float32(3 * UNLIKE) + np.float32(SPREAD) * spread else 0


@kernel
def _replace_outliers(start, stop, pixels, unknown, offsets, ways, step, candidates, room):  # type: ignore[no-untyped-def]
    """For the mask pixels of the frames start to stop.

    room  sights (T, n, 5), for what `_look_up` writes; and verdicts uint8 (2, T, H, W) on the pixels in each direction,
          at first `UNTESTED`. Threads that test the same pixel come to the same verdict
    """
    frame, position, _, hops, colour, _ = candidates
    motion, disagreement, threshold = ways
    sights, verdicts = room
    for t in range(start, stop):
        seen = sights[t]
        for entry in range(2 * offsets[t], 2 * offsets[t + 1]):
            k, side = entry >> 1, entry & 1
            source, x, y = frame[k, side], position[k, side, 0], position[k, side, 1]
            if source < 0:
                continue
            verdict = verdicts[side, source, int(y + 0.5), int(x + 0.5) :]
            known = verdict[0]  # read once: another thread may write it
            while known != TYPICAL:
                is_tested = known == OUTLIER
                place = (source, x, y) if is_tested else (source, np.float32(int(x + 0.5)), np.float32(int(y + 0.5)))
                count = _look_up(pixels, unknown, motion[side], disagreement[side], threshold, step, place, side, seen)
                chosen = _most_typical(seen, count) if count >= FEWEST and _any_unlike(seen, count) else 0
                if not is_tested:
                    verdict[0] = known = OUTLIER if chosen else TYPICAL
                    continue
                if chosen:
                    source, x, y = np.int32(source + (1 - 2 * side) * chosen), seen[chosen, 3], seen[chosen, 4]
                    frame[k, side], position[k, side, 0], position[k, side, 1] = source, x, y
                    hops[k, side] += chosen
                    sample_colour(pixels[source], unknown[source], x, y, colour[k, side])
                break

"""`correct_drift`: flow under the masks is changed so that what goes under them arrives where it comes out.

Errors of a tenth of a pixel add up along a trace. Behind a large object, the pictures from before and after then lie
some pixels apart, and their mean is blurred. So the two are matched in some frames, at half size, and what lies between
them is spread evenly over the frames of each trace, as in closing a loop of poses (Sharp, Lee, Wehe 2004, Multiview
Registration of 3D Scenes by Minimizing Error between Coordinate Frames).
"""

import cv2
import numpy as np

from vidinpaint.core.flow_pair import FlowPair, sampled_flow
from vidinpaint.flow.downscaling import downscaled, halved_flow
from vidinpaint.flow.inertia import add_in_blocks
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import block_means, resized_flow, warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.propagate import LENIENT
from vidinpaint.propagation.trace import Candidates, find_candidates

EVERY = 6  # frames from one that is matched to the next; 3 gained no more
CELL, SIGMA = 8, 2.5  # pixels of the side of a cell, which has one drift; cells over which that is averaged
DAMPING = 0.1  # frames without drift that are added everywhere: far from any match, flow stays
MIN_PIXELS = 100  # at half size, that both pictures show
DETAIL, COMPARED = 1.5, 2.5  # sigmas at half size: of what does not count in a match, and of the area that does
NOISE = 2 / 255  # contrast below which nothing can be matched


def correct_drift(frames: np.ndarray, masks: np.ndarray, flow: FlowPair) -> None:
    """Change both directions of a flow whose step is 1, in place, and alike: its errors still hold. What rests stays.

    frames float32 (T, H, W, 3) RGB in [0, 1], masks bool (T, H, W), True = unknown.
    """
    small, hidden = downscaled(frames, masks, 1)
    matched = slice(EVERY // 2, None, EVERY)
    pixels = MaskPixels.of(hidden, matched)
    with halved_flow(flow) as halved:
        candidates = find_candidates(small, hidden, pixels, pixels.index_map(hidden.shape), halved, LENIENT)
    del halved  # large
    ahead, behind = (sampled_flow(each, CELL) / CELL for each in (flow.forward, flow.backward))

    def measure(t: int) -> tuple[int, np.ndarray]:
        return t, _gaps(hidden[t], Candidates(*(each[slice(*pixels.offsets[t : t + 2])] for each in candidates)))

    gaps = _carried(dict(in_threads(measure, range(len(masks))[matched])), ahead, behind)

    def correct(t: int) -> None:
        sums = cv2.GaussianBlur(gaps[t], (0, 0), SIGMA)
        start, end = (block_means(each.astype(np.float32), CELL // 2) for each in hidden[t : t + 2])
        share = np.maximum(start, warped(end, ahead[t])) * ahead[t].any(2)
        drift = sums[..., :2] * (share / (sums[..., 2] + DAMPING))[..., None]
        add_in_blocks(flow.forward[t], drift, CELL)
        add_in_blocks(flow.backward[t], -warped(drift, behind[t]), CELL)

    in_threads(correct, np.flatnonzero(gaps[:-1].any((1, 2, 3)) & ~flow.static).tolist())


def _gaps(mask: np.ndarray, candidates: Candidates) -> np.ndarray:
    """float32 (h, w, 3), in cells: pixels in x and y, and frames, from before to after; times the match's quality.

    mask  bool, of a frame at half size; candidates: those of its pixels
    """
    gaps, box = np.zeros((*mask.shape, 3), np.float32), bounding_box(mask)
    if box and np.count_nonzero((candidates.frame >= 0).all(1)) >= MIN_PIXELS:
        inside = mask[box.slices]
        pictures, unknown = np.zeros((2, *inside.shape, 3), np.float32), np.ones((2, *inside.shape), bool)
        pictures[::-1, inside], unknown[::-1, inside] = candidates.colour.swapaxes(0, 1), candidates.frame.T < 0
        offset = resized_flow(MaskedDis(finest=0).forward_only(pictures, unknown), inside.shape)
        quality = _match_quality(pictures, ~unknown, offset)
        gaps[mask] = np.column_stack([2 * offset[inside], candidates.hops.sum(1)]) * quality[inside, None]
    return block_means(gaps, CELL // 2)


def _match_quality(pictures: np.ndarray, known: np.ndarray, offset: np.ndarray) -> np.ndarray:
    """float32 (h, w): 1 where two pictures (2, h, w, 3) have the same detail along the offset; 0 for other, or none."""
    greys = (cv2.cvtColor(picture, cv2.COLOR_RGB2GRAY) for picture in pictures)
    before, after = ((grey - local_mean(grey, own, DETAIL)) * own for grey, own in zip(greys, known))
    after = warped(after, offset)
    common, total = (cv2.GaussianBlur(each, (0, 0), COMPARED) for each in (2 * before * after, before**2 + after**2))
    return np.asarray(known.all(0) * np.maximum(common / (total + NOISE**2), 0) ** 4)


def _carried(measured: dict[int, np.ndarray], ahead: np.ndarray, behind: np.ndarray) -> np.ndarray:
    """float32 (T, h, w, 3): the `_gaps` of some frames, interpolated along flow (T - 1, h, w, 2) in cells."""
    gaps = np.zeros((len(ahead) + 1, *ahead.shape[1:3], 3), np.float32)
    for t, own in measured.items():
        gaps[t] = own
        for others, ways in (gaps[t + 1 :], behind[t:]), (gaps[:t][::-1], ahead[:t][::-1]):
            moved = own
            for distance, other, way in zip(range(1, EVERY), others, ways):
                moved = warped(moved, way)
                other += moved * (1 - distance / EVERY)
    return gaps

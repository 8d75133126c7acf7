"""Dense inverse search that leaves out the masked pixels: the default, without weights.

Other methods see a mask as a smooth thing that moves with the mask, so that their flow is wrong for a dozen pixels
around it, and everywhere in a small crop. This one compares known pixels only (`inverse_search.py`), on every level of
a pyramid, and continues the flow under the masks as it goes (`masked_refinement.py`).
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import ClassVar, NamedTuple

import cv2
import numpy as np

from vidinpaint.core.settings import setting
from vidinpaint.flow.correction import MOTION
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.inverse_search import PATCH, planes_of, searched
from vidinpaint.flow.masked_refinement import refined_where_known
from vidinpaint.numerics.kernels import kernel, read_only
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import block_means, resized_flow
from vidinpaint.numerics.threads import in_threads
from vidinpaint.weights.catalogue import Learned, Weights

MIN_KNOWN = 0.3  # share of a downscaled pixel that must be known
COARSEST = 32  # pixels of the longer side, about
AROUND, FINE_STRIDE = 20, 5  # pixels around the masks that are matched at full size, and between the patches there
SMALL = 20_000
"""Pixels of a box up to which the full size gets dense patches and variational refinement like any level. That helps
across strokes and small masks; around larger ones it took more time than sparse patches alone, and gained nothing."""
LARGE, FEW_ROUNDS = 110_000, 3
"""Pixels of a level beyond which patches are as sparse, and its rounds at most. Coarse levels need all of them: that is
where fast motion is found. At half of 854 x 480, sparse patches smeared a far car."""
BLUR = 0.6  # pixels: sigma before each halving; what it leaves of finer texture would seem to move otherwise


class _Level(NamedTuple):
    """grey float32 (h, w) in 0..255, interpolated under the masks; known float32 (h, w), 1 or 0."""

    grey: np.ndarray
    known: np.ndarray


@dataclass(frozen=True)
class MaskedDis(FlowMethod, Learned):
    """Dense inverse search that leaves out the masked pixels: no weights needed, the default."""

    finest: int = setting(1, "Halvings of the frame for the finest estimate.", low=0, high=4)
    stride: int = setting(
        3,
        "Distance between the patches that are matched; 5 or more on large levels.",
        low=1,
        high=PATCH - 1,
        unit="pixels",
    )
    rounds: int = setting(5, "Rounds of variational refinement on each level; 3 at most on large ones.", low=0, high=50)
    full_size: int = setting(
        200_000,
        "Largest ring around the masks that is matched at twice the finest size too; in large frames, if they move.",
        low=0,
        unit="pixels",
    )
    completes: ClassVar[bool] = True
    known_weights: ClassVar[tuple[Weights, ...]] = (MOTION,)  # see `correct_flow`

    def for_downscaled(self, times: int) -> "MaskedDis":
        """See `FlowMethod`."""
        return replace(self, finest=max(0, self.finest - times))

    def for_thin_masks(self) -> "MaskedDis":
        """See `FlowMethod`."""
        return replace(self, stride=max(self.stride, FINE_STRIDE), rounds=min(self.rounds, FEW_ROUNDS), full_size=0)

    def estimate(self, frames: np.ndarray, wanted: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """See `FlowMethod`."""
        return self.estimate_around(frames, np.zeros(frames.shape[:3], bool), wanted)

    def estimate_around(
        self, frames: np.ndarray, masks: np.ndarray, wanted: np.ndarray
    ) -> tuple[np.ndarray, np.ndarray]:
        """See `FlowMethod`."""
        forward, backward = (np.zeros((len(wanted), *frames.shape[1:3], 2), np.float32) for _ in range(2))
        pairs = np.flatnonzero(wanted).tolist()
        used = sorted({t for pair in pairs for t in (pair, pair + 1)})
        pyramids = dict(zip(used, in_threads(lambda t: [*_levels(frames[t], masks[t], self.finest)][::-1], used)))

        def both_ways(pair: int) -> None:
            flows = self._between(pyramids[pair], pyramids[pair + 1])
            for flow, whole in zip(flows, (forward, backward)):
                resized_flow(flow, masks.shape[1:], whole[pair])
            if self.finest == 1 and self.full_size:
                self._refine_near(frames[pair : pair + 2], masks[pair : pair + 2], (forward[pair], backward[pair]))

        in_threads(both_ways, pairs)
        return forward, backward

    def improve(self, frames: np.ndarray, forward: np.ndarray, backward: np.ndarray, wanted: np.ndarray) -> None:
        """See `FlowMethod`. On the finest level alone; what is finer still in the guess stays."""
        nothing = np.zeros(frames.shape[1:3], bool)
        levels = in_threads(lambda frame: next(_levels(frame, nothing, self.finest)), frames)

        def both_ways(pair: int) -> None:
            flows = forward[pair], backward[pair]
            guesses = [resized_flow(flow, levels[0].grey.shape) for flow in flows]
            improved = _improved(levels[pair : pair + 2], guesses, self.stride, self.rounds)
            for flow, guess, better in zip(flows, guesses, improved):
                flow += resized_flow(better - guess, nothing.shape)

        in_threads(both_ways, np.flatnonzero(wanted).tolist())

    def match_finer(self, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> None:
        """See `FlowMethod`; as `estimate_around` does at full size."""
        if self.finest or not self.full_size:
            return
        flows, (height, width) = (forward, backward), masks.shape[1:]
        guesses = [cv2.resize(2 * flow, None, fx=2, fy=2)[:height, :width] for flow in flows]
        matched = [guess.copy() for guess in guesses]
        self._refine_near(frames, masks, matched)
        for flow, guess, better in zip(flows, guesses, matched):
            flow += block_means(better - guess, 2) / 2

    def forward_only(self, pair: np.ndarray, masks: np.ndarray) -> np.ndarray:
        """Flow float32 (h, w, 2) of the finest level from one frame to another, as `estimate_around` takes them."""
        first, second = ([*_levels(*each, self.finest)][::-1] for each in zip(pair, masks))
        return self._between(first, second, ways=1)[0]

    def _between(self, first: list[_Level], second: list[_Level], ways: int = 2) -> list[np.ndarray]:
        """Flow forward and backward, of the size of the finest level."""
        flows = [np.zeros((1, 1, 2), np.float32)] * ways
        for levels in zip(first, second):
            flows = _improved(
                levels, [resized_flow(flow, levels[0].grey.shape) for flow in flows], self.stride, self.rounds
            )
        return flows

    def _refine_near(self, frames: np.ndarray, masks: np.ndarray, flows: Sequence[np.ndarray]) -> None:
        """Improve both flows between two frames around their masks, at full size and in place.

        Under the masks only the change is interpolated: the edges of motion stay as the pyramid has continued them.
        """
        near = dilate(masks[0] | masks[1], AROUND)
        box = bounding_box(near)
        if not box or not 0 < np.count_nonzero(near & ~masks[0]) <= self.full_size:
            return
        fastest = int(max(cv2.norm(flow[box.slices], cv2.NORM_INF) for flow in flows))
        seen = box.expanded(fastest, fastest, *near.shape[::-1]).slices
        if min(near[seen].shape) < PATCH:
            return
        levels = [next(_levels(frame[seen], mask[seen], 0)) for frame, mask in zip(frames, masks)]
        pictures, is_small = [planes_of(*level) for level in levels], near[seen].size <= SMALL
        stride = self.stride if is_small else max(self.stride, FINE_STRIDE)
        for way, flow in enumerate(flows):
            flow[seen] += push_pull(*searched(pictures[way], pictures[1 - way], flow[seen], stride, near[seen]))
            if is_small:
                flow[seen] = _smoothed(levels[way], levels[1 - way], flow[seen], self.rounds)


def _improved(levels: Sequence[_Level], flows: list[np.ndarray], stride: int, rounds: int) -> list[np.ndarray]:
    """Flow forward and backward between one level of two frames, from guesses of it."""
    if levels[0].grey.size > LARGE:
        stride, rounds = max(stride, FINE_STRIDE), min(rounds, FEW_ROUNDS)
    pictures, everywhere = [planes_of(*level) for level in levels], np.ones(levels[0].grey.shape, bool)
    found = [searched(pictures[way], pictures[1 - way], flow, stride, everywhere) for way, flow in enumerate(flows)]
    flows = [push_pull(flow + change, known) if known.any() else flow for flow, (change, known) in zip(flows, found)]
    return [_smoothed(levels[way], levels[1 - way], flow, rounds) for way, flow in enumerate(flows)]


def _smoothed(one: _Level, other: _Level, flow: np.ndarray, rounds: int) -> np.ndarray:
    return refined_where_known(one.grey, other.grey, one.known, other.known, flow, rounds)


def _levels(frame: np.ndarray, mask: np.ndarray, finest: int) -> Iterator[_Level]:
    """The pyramid of a frame float32 (H, W, 3) in [0, 1], finest level first; masked pixels are left out."""
    height, width = mask.shape
    coarsest = min(round(np.log2(max(height, width) / COARSEST)), int(np.log2(min(height, width) / PATCH)))
    grey, share = np.empty((2, height, width), np.float32)
    _known_grey(read_only(frame).reshape(-1), read_only(mask).reshape(-1), grey.reshape(-1), share.reshape(-1))
    for halvings in range(finest, max(finest, coarsest) + 1):
        size = max(PATCH, width >> halvings), max(PATCH, height >> halvings)
        if size != grey.shape[::-1]:
            blurred = (cv2.GaussianBlur(each, (3, 3), BLUR) for each in (grey, share))
            grey, share = (cv2.resize(each, size, interpolation=cv2.INTER_AREA) for each in blurred)
        known = share > MIN_KNOWN
        mean = push_pull((grey / np.maximum(share, MIN_KNOWN))[..., None], known)[..., 0]
        yield _Level(mean, known.astype(np.float32))


@kernel
def _known_grey(frame, mask, grey, share):  # type: ignore[no-untyped-def]
    """All flat: grey levels by BT.601, and 1; both 0 under the mask."""
    red, green, blue = np.float32(0.299 * 255), np.float32(0.587 * 255), np.float32(0.114 * 255)
    for k in range(len(mask)):
        level = red * frame[3 * k] + green * frame[3 * k + 1] + blue * frame[3 * k + 2]
        grey[k], share[k] = np.float32(0) if mask[k] else level, not mask[k]

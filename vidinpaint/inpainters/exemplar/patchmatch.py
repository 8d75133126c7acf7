"""PatchMatch completion: patches of the same image, coarse to fine.

Each patch that touches the mask is matched with a clean one elsewhere (`matching`); the matches vote for colours and
for differences of neighbours; the mask is inpainted according to the votes (`voting`). This is repeated, as in
expectation maximisation, from a size at which the mask is shallow up to full size. Patches that touch the
mask are never copied. Six things are essential:

- Lines and edges are continued first (`straight_lines`, `coherence`), and that guess leads the first size.
- Plain patches and distant ones must fit better than others to be chosen (`handicap`).
- Guessed pixels count less in comparisons the deeper they lie in the mask.
- Differences are copied, so that patches adapt to the light at their destination. Where they fit badly, as between two
  surfaces, their colours are held as well: otherwise the one fades into the other, and there is fog.
- Structure is decided at the coarser sizes, and they cost little. There, patches are larger, so that they see where an
  edge or a row of windows leads, and matches are searched for longer.
- A channel of roughness keeps flat patches out of textured surfaces (`texture`). It counts less at coarser sizes,
  because edges are rough as well and structure is found by colour.

Last, periodic patterns are continued as a whole (`repeats`).

When to use: large and textured masks. If too little is known around the mask for any clean patch, smaller patches are
used, and as a last resort `harmonic`, with a note in the log. Cost: about 120 comparisons per mask pixel. Sources:
Barnes, Shechtman, Finkelstein, Goldman 2009, PatchMatch; Wexler, Shechtman, Irani 2007, Space-Time Completion of Video,
section 3; Darabi, Shechtman, Barnes, Goldman, Sen 2012, Image Melding, section 3.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import ClassVar

import cv2
import numba
import numpy as np

from vidinpaint.core.progress import report_progress
from vidinpaint.core.settings import setting
from vidinpaint.inpainters.curation import CURATION, curated
from vidinpaint.inpainters.exemplar.handicap import handicap
from vidinpaint.inpainters.exemplar.line_guide import line_guide
from vidinpaint.inpainters.exemplar.matching import (
    MAX_RADIUS,
    Search,
    finer_matches,
    improve,
    prepare,
    random_matches,
)
from vidinpaint.inpainters.exemplar.pyramid import MIN_PATCHES, build_pyramid, clean_centres, usable_radius
from vidinpaint.inpainters.exemplar.repeats import with_repeats
from vidinpaint.inpainters.exemplar.straight_lines import bridge_lines
from vidinpaint.inpainters.exemplar.texture import with_texture
from vidinpaint.inpainters.exemplar.voting import Votes, relax_up_to_edges, vote
from vidinpaint.inpainters.interface import ImageInpainter, inpaint_array
from vidinpaint.inpainters.network_sketch import SKETCH, network_sketch
from vidinpaint.inpainters.pde.harmonic import Harmonic
from vidinpaint.inpainters.scales import Layer, enlarged
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import distance_outside, parts_at
from vidinpaint.weights.catalogue import Learned, Weights

log = logging.getLogger(__name__)

TRUST = 0.5  # factor of the weight of guessed pixels in comparisons per pixel of depth
SPREAD = 8.0  # of the votes, in units of the 75th percentile of the distances; with less, plain patches outvote edges
LAST_SPREAD = 0.02  # of the last votes, for a sharp result
HOLD = 0.03  # weight of a voted colour at full size; four times as much per coarser one reaches equally far
MISFIT = 100.0  # distance of the matches below which it falls: a gradient in the sky would break into steps
LOCAL_WEIGHT, LOCAL_REACH = 0.6, 4.0  # of the distances nearby, beside those of the whole mask; pixels (sigma)
ROUGHNESS_DECAY = 0.5  # factor of the roughness per coarser size
EXTRA_ROUNDS = 2  # per coarser size
EXTRA_SCANS = 2  # of matching per round and coarser size
EXTRA_RADIUS = 1  # pixels, of the patches at all coarser sizes
SETTLED = 0.02  # share of the patches with a new match below which a coarser size needs no further round
NEARBY = 64  # pixels around a mask, besides its own size, in which patches are looked for
LINES_PULL, SKETCH_PULL = 0.25, 0.6  # see `inpaint_guided`; what a network draws deserves more trust than lines
THIN = 10.0  # pixels; depth of a mask up to which the bundled network draws better than patches
MIN_PARALLEL = 3000  # patches; with fewer, threads wait for each other longer than they work


@dataclass(frozen=True)
class PatchMatch(ImageInpainter, Learned):
    """PatchMatch completion: patches of the same image, for large and textured masks."""

    lines: bool = setting(True, "Whether lines and edges are continued first, and lead the patches.")
    repeats: bool = setting(True, "Whether periodic patterns, such as windows and tiles, are continued as a whole.")
    radius: int = setting(3, "Radius of the patches.", low=1, high=MAX_RADIUS, unit="pixels")
    rounds: int = setting(2, "Rounds of matching and voting at full size.", low=1, high=100)
    coarsest_rounds: int = setting(8, "Rounds of matching and voting at the coarsest size.", low=1, high=1000)
    scans: int = setting(2, "Scans of matching per round.", low=1, high=100)
    seed: int = setting(0, "Seed of the random search.", low=0, high=1_000_000)

    known_weights: ClassVar[tuple[Weights, ...]] = (SKETCH, CURATION)  # see `CuratedPatches`

    def margin(self, height: int, width: int) -> int:
        return NEARBY + max(height, width)

    def inpaint(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """See `ImageInpainter`."""
        inpaint = partial(self._without_repeats, image, mask)
        return with_repeats(inpaint, image, mask) if self.repeats else inpaint()

    def inpaint_curated(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """As `inpaint_array`, by `CuratedPatches`."""
        patches = partial(inpaint_array, CuratedPatches(self), image, mask)
        return with_repeats(patches, image, mask) if self.repeats and mask.any() else patches()

    def sketch(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """As `inpaint`, with little texture: what leads `CuratedPatches`."""
        return network_sketch(image, mask)

    def _without_repeats(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        result, rest = bridge_lines(image, mask) if self.lines else (image, mask)
        if not rest.any():
            return result
        return self.inpaint_guided(result, rest, line_guide(result, rest) if self.lines else None, EXTRA_RADIUS)

    def inpaint_guided(
        self,
        image: np.ndarray,
        mask: np.ndarray,
        guide: np.ndarray | None,
        extra_radius: int = 0,
        pull: float = LINES_PULL,
    ) -> np.ndarray:
        """As `inpaint`; guide (h, w, 3): a guess of the whole image at a smaller size, which determines the structure.

        The largest size not larger than the guide is the first one, and there the guide counts like known pixels.
        extra_radius: pixels by which patches are larger at coarser sizes, where they may then correct the guide.
        pull: share of the way back to the guide after each round at its size, 0 to 1; without it, that is forgotten.
        """
        radius = usable_radius(mask, self.radius)
        if radius == 0:
            log.warning("patchmatch: no clean patch around a mask of %d pixels, inpainted by harmonic", mask.sum())
            return Harmonic().inpaint(image, mask)
        if radius < self.radius:
            log.info("patchmatch: radius %d instead of %d, because little is known", radius, self.radius)
        layers = build_pyramid(with_texture(image, mask), mask, radius)
        layers = [Layer(layer.image * _channel_weights(depth), layer.mask) for depth, layer in enumerate(layers)]
        depth, trust = (len(layers) - 1, TRUST) if guide is None else (_depth_of(guide, layers), 1.0)
        larger = min(radius + extra_radius, MAX_RADIUS)
        layer, search = layers[depth], _search(layers[depth], larger if depth > 0 else radius, radius, trust)
        guess = push_pull(layer.image, ~layer.mask) if guide is None else _guess(guide, layer, depth)
        matches = random_matches(search, self._seed(depth))
        pull = 0.0 if guide is None else pull
        guess, matches = self._rounds(
            layer, search, guess, matches, depth, self.coarsest_rounds, max(layer.shape), pull
        )
        while depth > 0:
            depth -= 1
            layer, coarser = layers[depth], search
            search = _search(layer, larger if depth > 0 else radius, radius, TRUST)
            guess = enlarged(guess * _channel_weights(-1), layer)
            matches = finer_matches(coarser, matches, search, self._seed(depth))
            matches, distances = improve(search, guess, matches, 0, 1, 0)
            guess = _inpainted(layer, search, guess, matches, distances, depth, SPREAD)
            rounds = self.rounds + EXTRA_ROUNDS * depth
            guess, matches = self._rounds(layer, search, guess, matches, depth, rounds, max(layer.shape) // 4)
        return guess[..., :3]

    def _rounds(
        self,
        layer: Layer,
        search: Search,
        guess: np.ndarray,
        matches: np.ndarray,
        depth: int,
        rounds: int,
        reach: int,
        pull: float = 0.0,
    ) -> tuple[np.ndarray, np.ndarray]:
        """Rounds of matching and voting at one size: a better guess, and its matches. pull: towards the first guess."""
        first, scans = guess, self.scans + EXTRA_SCANS * depth
        with _useful_threads(search):
            for count in range(rounds):
                before = matches
                matches, distances = improve(search, guess, matches, scans, reach, self._seed(depth, 1 + count))
                last = depth == 0 and count == rounds - 1
                guess = _inpainted(layer, search, guess, matches, distances, depth, LAST_SPREAD if last else SPREAD)
                if pull and not last:
                    guess[layer.mask, :3] += pull * cv2.GaussianBlur(first - guess, (0, 0), 1)[layer.mask, :3]
                # a coarser size has a quarter of the pixels
                report_progress(0.25**depth * (0.25 + 0.75 * (1 + count) / rounds))
                if depth > 0 and (matches != before).any(1).mean() < SETTLED:
                    break
        return guess, matches

    def _seed(self, depth: int, count: int = 0) -> int:
        """A different seed for each random search."""
        return (self.seed * 64 + depth) * 2048 + count


@dataclass(frozen=True)
class CuratedPatches(ImageInpainter):
    """What a `PatchMatch` finds along its sketch, `curated`; without repeats, which that network has not seen.

    Parts of the mask that are at most `THIN` keep the sketch.
    """

    method: PatchMatch

    def margin(self, height: int, width: int) -> int:
        return NEARBY + min(height, width)

    def inpaint(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """See `ImageInpainter`."""
        if self.method.lines:
            image, mask = bridge_lines(image, mask)
        if not mask.any():
            return image
        lines = self.method.sketch(image, mask)
        mask = parts_at(distance_outside(mask) > THIN, mask)
        if not mask.any():
            return lines
        image = pixels_where(mask, image, lines)
        guide = line_guide(image, mask, lines) if self.method.lines else None
        patches = self.method.inpaint_guided(image, mask, guide, EXTRA_RADIUS, SKETCH_PULL)
        return curated(np.clip(patches, 0, 1), mask, lines)


def _search(layer: Layer, radius: int, smallest: int, trust: float) -> Search:
    """The search with patches of a radius if enough of them are clean, otherwise with those of the smallest radius."""
    radius = radius if clean_centres(layer.mask, radius).sum() >= MIN_PATCHES else smallest
    return prepare(layer.mask, radius, trust, handicap(layer.image[..., :3], layer.mask, radius))


def _depth_of(guide: np.ndarray, layers: list[Layer]) -> int:
    """The index of the first layer that is not larger than the guide, or of the last one."""
    fits = (depth for depth, layer in enumerate(layers) if max(layer.shape) <= max(guide.shape))
    return next(fits, len(layers) - 1)


def _guess(guide: np.ndarray, layer: Layer, depth: int) -> np.ndarray:
    """The layer's image (H, W, CHANNELS) with the colours of the guide under the mask.

    Roughness comes from the surroundings, since a guide is smooth and would call for blurred patches; only along the
    edges of the guide is it higher. depth: how often the layer was halved.
    """
    guess = push_pull(layer.image, ~layer.mask)
    guess[layer.mask, :3] = cv2.resize(guide, layer.shape[::-1], interpolation=cv2.INTER_AREA)[layer.mask]
    edges = with_texture(guess[..., :3], np.zeros_like(layer.mask))[..., 3] * (ROUGHNESS_DECAY / 2) ** depth
    guess[layer.mask, 3] = np.maximum(guess[..., 3], edges)[layer.mask]
    return guess


def _channel_weights(depth: int) -> np.ndarray:
    """float32 (4,): factors of the channels, 1 for colours, less for roughness `depth` sizes coarser, more if finer."""
    return np.array([1, 1, 1, ROUGHNESS_DECAY**depth], np.float32)


def _inpainted(
    layer: Layer,
    search: Search,
    guess: np.ndarray,
    matches: np.ndarray,
    distances: np.ndarray,
    depth: int,
    spread: float,
) -> np.ndarray:
    """The guess after a vote. Roughness is set as voted: unlike light, it does not continue across an edge."""
    scale = max(1.0, float(np.percentile(distances, 75)))  # at least one squared grey level
    result, near = guess.copy(), np.s_[search.y.min() : search.y.max() + 1, search.x.min() : search.x.max() + 1]
    centres = search.entry[near] >= 0
    misfit = np.maximum(scale, _local_misfit(distances, centres))
    # where all fit badly, the last weights would all be the least one, and their mean a blur
    relative = distances / (misfit[centres] if spread == LAST_SPREAD else scale)
    votes = vote(search, guess, layer.mask, matches, relative, spread)
    votes = Votes(*(np.ascontiguousarray(each[near]) for each in votes))
    hold = HOLD * 4**depth / (1 + np.square(np.square(MISFIT / misfit)))
    result[near] = relax_up_to_edges(guess[near], layer.mask[near], votes, hold)
    np.copyto(result[near][..., 3], votes.value[..., 3], where=layer.mask[near])
    return result


def _local_misfit(distances: np.ndarray, centres: np.ndarray) -> np.ndarray:
    """float32 (h, w): how badly patches fit around each pixel, by their distances (N,) at the centres bool (h, w).

    On plain ground most fit well; a thing at the mask's border would give off smoke unless colours are held beside it.
    """
    placed = np.zeros(centres.shape, np.float32)
    placed[centres] = LOCAL_WEIGHT * distances
    return local_mean(placed, centres, LOCAL_REACH)


@contextmanager
def _useful_threads(search: Search) -> Iterator[None]:
    """One thread for few patches, all for many; the result is the same."""
    threads = numba.get_num_threads()
    numba.set_num_threads(threads if len(search.y) >= MIN_PARALLEL else 1)
    try:
        yield
    finally:
        numba.set_num_threads(threads)

"""Computes colours under the mask from the patches that were found for it.

Each patch that covers a pixel votes for its colour (Wexler, Shechtman, Irani 2007, Space-Time Completion of Video,
section 3.2), and each patch that covers a pixel and the next one votes for the difference of the two. The weight of a
vote depends on the similarity of the patches and on the distance of the covering patch to the known pixels. The result
is the image whose differences are closest to the voted ones (`relax`): patches of different brightness join without a
seam, with each other and with the surroundings (Perez, Gangnet, Blake 2003, Poisson Image Editing, equation 3; votes
for differences: Darabi, Shechtman, Barnes, Goldman, Sen 2012, Image Melding, section 3.2). Cost: that of about 20
comparisons of patches per mask pixel.
"""

from typing import NamedTuple

import cv2
import numpy as np
from numpy.typing import ArrayLike

from vidinpaint.inpainters.exemplar.matching import CHANNELS, Search
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges
from vidinpaint.numerics.simd import filled, load, store

DECAY = 0.6  # factor of the weight of a vote per pixel of depth of the centre of the patch
DEEP = 32  # pixels of depth beyond which it no longer falls, or all votes would have MIN_WEIGHT
SCREEN = 0.01  # weight of a voted colour relative to a voted difference, which keeps colours from drifting
SWEEPS = 12  # of relaxation: few suffice, as the coarser size provides the right colours over long distances
MIN_WEIGHT = np.float32(1e-30)  # of a match and of a sum of weights: smaller numbers would underflow to zero
OMEGA = 1.6  # of successive over-relaxation
EDGE = 0.01  # voted difference across which two pixels are tied with a quarter of the strength
DETAIL_SCREEN, DETAIL_SWEEPS, DETAIL_OMEGA = 0.3, 4, 1.2  # reach a pixel or two


class Votes(NamedTuple):
    """The mean votes of the patches, float32 (H, W, C) each; zero where there was no vote.

    value   the colour of a pixel
    across  the colour of the pixel to the right minus that of this pixel
    down    the colour of the pixel below minus that of this pixel
    """

    value: np.ndarray
    across: np.ndarray
    down: np.ndarray


def vote(
    search: Search, image: np.ndarray, mask: np.ndarray, matches: np.ndarray, distances: np.ndarray, spread: float
) -> Votes:
    """The votes of all matches for the pixels under the mask bool (H, W), and for differences that involve them.

    image float32 (H, W, C) with a guess under the mask, which no match touches. Distances that differ by spread differ
    in weight by a factor of e: with a small spread the best patch decides, which is sharp; with a large one the mean.
    """
    involved = mask.copy()
    involved[:-1] |= mask[1:]
    involved[:, :-1] |= mask[:, 1:]
    y, x = (axis.astype(np.int32) for axis in np.nonzero(involved))
    votes = Votes(*(np.zeros(image.shape, np.float32) for _ in range(3)))
    weights = DECAY ** np.minimum(search.depth, DEEP) * np.exp(-(distances - distances.min()) / max(spread, 1e-6))
    weights = np.maximum(weights, MIN_WEIGHT).astype(np.float32)
    run_in_ranges(_vote, len(y), np.ascontiguousarray(image), votes, y, x, search, matches, weights)
    return votes


def relax(image: np.ndarray, mask: np.ndarray, votes: Votes) -> np.ndarray:
    """A new image (H, W, C) that follows the votes under the mask: the solution of a screened Poisson equation.

    It minimises the sum of squares of (differences - voted differences), plus SCREEN times that of (values - voted
    values), by successive over-relaxation, alternately forward and backward.
    """
    return _relaxed(image, mask, votes, np.ones((*mask.shape, 2), np.float32), SCREEN, SWEEPS, OMEGA)


def relax_up_to_edges(image: np.ndarray, mask: np.ndarray, votes: Votes, screen: np.ndarray) -> np.ndarray:
    """As `relax`, but where the votes do not fit together, edges take up the error instead of the surfaces beside them.

    So a bright thing gets no halo, and a dark surface no glow (Tao, Johnson, Paris 2010, Error-tolerant Image
    Compositing). Fine texture would lose contrast as edges do, and is put back in a second, short step.
    screen float32 (H, W): as SCREEN, times the weaker tie of a pixel.
    """
    sizes = np.dstack([channel_max(np.abs(differences[..., :3])) for differences in (votes.across, votes.down)])
    ties = np.square(EDGE / (EDGE + sizes))
    light = _relaxed(image, mask, votes, ties, screen, SWEEPS, OMEGA)
    held = votes._replace(value=light)
    return _relaxed(light, mask, held, np.ones_like(ties), DETAIL_SCREEN, DETAIL_SWEEPS, DETAIL_OMEGA)


def _relaxed(
    image: np.ndarray, mask: np.ndarray, votes: Votes, ties: np.ndarray, screen: ArrayLike, sweeps: int, omega: float
) -> np.ndarray:
    """ties float32 (H, W, 2): weights of the differences to the right and downwards."""
    if image.shape[2] < CHANNELS:  # a fourth channel fills a vector, and changes no other
        padded, *more = (cv2.cvtColor(each, cv2.COLOR_RGB2RGBA) for each in (image, *votes))
        return _relaxed(padded, mask, Votes(*more), ties, screen, sweeps, omega)[..., :3].copy()
    result, places = image.copy(), np.flatnonzero(mask)
    equations, screen = np.empty((len(places), 2, 4), np.float32), np.full(mask.shape, screen, np.float32)
    _write_equations(Votes(*map(np.ascontiguousarray, votes)), ties, places, screen, np.float32(omega), equations)
    _relax(result.reshape(-1, CHANNELS), mask.shape[1], places, equations, sweeps, np.float32(omega))
    return result


@kernel
def _vote(start, stop, image, votes, ys, xs, search, matches, weights):  # type: ignore[no-untyped-def]
    value, across, down = votes
    entry, radius = search.entry, search.radius
    height, width = entry.shape
    for k in range(start, stop):
        y, x = np.int64(ys[k]), np.int64(xs[k])
        total, total_across, total_down = np.float32(0), np.float32(0), np.float32(0)
        mean = mean_across = mean_down = filled(0.0, CHANNELS)
        for j in range(max(0, y - radius), min(height, y + radius + 1)):
            for i in range(max(0, x - radius), min(width, x + radius + 1)):
                n = entry[np.uint64(j), np.uint64(i)]
                if n < 0:
                    continue
                patch = np.uint32(n)
                v, u = matches[patch, 0] + (y - j), matches[patch, 1] + (x - i)
                w, own = weights[patch], _pixel(image, v, u)
                total, mean = total + w, mean + w * own
                if i > x - radius and x + 1 < width:  # the patch covers the next pixel too
                    total_across, mean_across = total_across + w, mean_across + w * (_pixel(image, v, u + 1) - own)
                if j > y - radius and y + 1 < height:
                    total_down, mean_down = total_down + w, mean_down + w * (_pixel(image, v + 1, u) - own)
        store(value, (y, x, 0), mean / max(total, MIN_WEIGHT))
        store(across, (y, x, 0), mean_across / max(total_across, MIN_WEIGHT))
        store(down, (y, x, 0), mean_down / max(total_down, MIN_WEIGHT))


@inner
def _pixel(image, y, x):  # type: ignore[no-untyped-def]
    return load(image, (y, x, 0), CHANNELS)


@kernel
def _write_equations(votes, ties, places, screen, omega, equations):  # type: ignore[no-untyped-def]
    """(N, 2, 4), times omega: what the votes give each pixel; the shares of those above, left, right and below."""
    (value, across, down), (height, width, _), none = votes, ties.shape, np.float32(0)
    for k, place in enumerate(places):
        y, x = divmod(place, width)
        up, left = ties[y - 1, x, 1] if y else none, ties[y, x - 1, 0] if x else none
        below, right = ties[y, x, 1] if y < height - 1 else none, ties[y, x, 0] if x < width - 1 else none
        held = screen[y, x] * min(ties[y, x, 0], ties[y, x, 1])
        voted = held * _pixel(value, y, x) - below * _pixel(down, y, x) - right * _pixel(across, y, x)
        voted += up * _pixel(down, max(y - 1, 0), x) + left * _pixel(across, y, max(x - 1, 0))
        factor = omega / (held + up + left + below + right)
        store(equations, (k, 0, 0), factor * voted)
        for side, tie in enumerate((up, left, right, below)):
            equations[k, 1, side] = factor * tie


@kernel
def _relax(pixels, width, places, equations, sweeps, omega):  # type: ignore[no-untyped-def]
    for sweep in range(sweeps):
        for n in range(len(places)):
            k = np.uint64(n if sweep % 2 == 0 else len(places) - 1 - n)
            new = load(equations, (k, 0, 0), CHANNELS) + (1 - omega) * load(pixels, (places[k], 0), CHANNELS)
            for side, step in (0, -width), (3, width), (1, np.int64(-1)), (2, np.int64(1)):
                new += equations[k, 1, side] * load(
                    pixels, (min(max(places[k] + step, 0), len(pixels) - 1), 0), CHANNELS
                )
            store(pixels, (places[k], 0), new)

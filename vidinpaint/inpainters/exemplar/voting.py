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

import numpy as np

from vidinpaint.inpainters.exemplar.matching import CHANNELS, Search
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.kernels import inner, kernel, run_in_ranges

DECAY = 0.6  # factor of the weight of a vote per pixel of depth of the centre of the patch
DEEP = 32  # pixels of depth beyond which it no longer falls, or all votes would have MIN_WEIGHT
SCREEN = 0.01  # weight of a voted colour relative to a voted difference, which keeps colours from drifting
SWEEPS = 12  # of relaxation: few suffice, as the coarser size provides the right colours over long distances
MIN_WEIGHT = np.float32(1e-30)  # of a match and of a sum of weights: smaller numbers would underflow to zero
OMEGA = 1.6  # of successive over-relaxation
EDGE = 0.01  # voted difference across which two pixels are tied with a quarter of the strength
NONE, ONE = (np.float32(0),) * CHANNELS, np.uint64(1)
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
    run_in_ranges(_vote, len(y), image, votes, y, x, search, matches, weights)
    return votes


def relax(image: np.ndarray, mask: np.ndarray, votes: Votes) -> np.ndarray:
    """A new image (H, W, C) that follows the votes under the mask: the solution of a screened Poisson equation.

    It minimises the sum of squares of (differences - voted differences), plus SCREEN times that of (values - voted
    values), by successive over-relaxation, alternately forward and backward.
    """
    return _relaxed(image, mask, votes, np.ones((*mask.shape, 2), np.float32), SCREEN, SWEEPS, OMEGA)


def relax_up_to_edges(image: np.ndarray, mask: np.ndarray, votes: Votes, screen: float) -> np.ndarray:
    """As `relax`, but where the votes do not fit together, edges take up the error instead of the surfaces beside them.

    So a bright thing gets no halo, and a dark surface no glow (Tao, Johnson, Paris 2010, Error-tolerant Image
    Compositing). Fine texture would lose contrast as edges do, and is put back in a second, short step.
    screen: as SCREEN, times the weaker tie of a pixel.
    """
    sizes = np.dstack([channel_max(np.abs(differences[..., :3])) for differences in (votes.across, votes.down)])
    ties = np.square(EDGE / (EDGE + sizes))
    light = _relaxed(image, mask, votes, ties, screen, SWEEPS, OMEGA)
    held = votes._replace(value=light)
    return _relaxed(light, mask, held, np.ones_like(ties), DETAIL_SCREEN, DETAIL_SWEEPS, DETAIL_OMEGA)


def _relaxed(
    image: np.ndarray, mask: np.ndarray, votes: Votes, ties: np.ndarray, screen: float, sweeps: int, omega: float
) -> np.ndarray:
    """ties float32 (H, W, 2): weights of the differences to the right and downwards."""
    y, x = (axis.astype(np.int32) for axis in np.nonzero(mask))
    result = image.copy()
    _relax(result, votes, ties, y, x, sweeps, np.float32(omega), np.float32(screen))
    return result


@kernel
def _vote(start, stop, image, votes, ys, xs, search, matches, weights):  # type: ignore[no-untyped-def]
    value, across, down = votes
    entry, radius = search.entry, search.radius
    height, width = entry.shape
    for k in range(start, stop):
        y, x = np.int64(ys[k]), np.int64(xs[k])
        total, total_across, total_down = np.float32(0), np.float32(0), np.float32(0)
        mean = mean_across = mean_down = NONE
        for j in range(max(0, y - radius), min(height, y + radius + 1)):
            for i in range(max(0, x - radius), min(width, x + radius + 1)):
                n = entry[np.uint64(j), np.uint64(i)]
                if n < 0:
                    continue
                v, u = np.uint64(matches[n, 0] + (y - j)), np.uint64(matches[n, 1] + (x - i))
                w, own = weights[n], _pixel(image, v, u)
                total, mean = total + w, _added(mean, w, own, NONE)
                if i > x - radius and x + 1 < width:  # the patch covers the next pixel too
                    total_across, mean_across = total_across + w, _added(mean_across, w, _pixel(image, v, u + ONE), own)
                if j > y - radius and y + 1 < height:
                    total_down, mean_down = total_down + w, _added(mean_down, w, _pixel(image, v + ONE, u), own)
        for c in range(CHANNELS):
            value[y, x, c] = mean[c] / max(total, MIN_WEIGHT)
            across[y, x, c] = mean_across[c] / max(total_across, MIN_WEIGHT)
            down[y, x, c] = mean_down[c] / max(total_down, MIN_WEIGHT)


@inner
def _pixel(image, y, x):  # type: ignore[no-untyped-def]
    """Its four channels as a tuple, which stays in the processor's registers."""
    return image[y, x, 0], image[y, x, 1], image[y, x, 2], image[y, x, 3]


@inner
def _added(sums, w, a, b):  # type: ignore[no-untyped-def]
    """sums + w (a - b), of four channels."""
    steps = a[0] - b[0], a[1] - b[1], a[2] - b[2], a[3] - b[3]
    return sums[0] + w * steps[0], sums[1] + w * steps[1], sums[2] + w * steps[2], sums[3] + w * steps[3]


@kernel
def _relax(image, votes, ties, ys, xs, sweeps, omega, screen):  # type: ignore[no-untyped-def]
    value, across, down = votes
    height, width, channels = image.shape
    none = np.float32(0)
    for sweep in range(sweeps):
        for n in range(len(ys)):
            k = n if sweep % 2 == 0 else len(ys) - 1 - n
            y, x = np.uint64(ys[k]), np.uint64(xs[k])  # unsigned: no test for negative indices
            top, bottom = y - np.uint64(y > 0), y + np.uint64(ys[k] < height - 1)
            first, last = x - np.uint64(x > 0), x + np.uint64(xs[k] < width - 1)
            up, left = ties[top, x, 1] if y > 0 else none, ties[y, first, 0] if x > 0 else none
            below, right = ties[y, x, 1] if bottom > y else none, ties[y, x, 0] if last > x else none
            held = screen * min(ties[y, x, 0], ties[y, x, 1])
            inverse = np.float32(1) / (held + up + left + below + right)
            for c in range(channels):
                total = held * value[y, x, c]
                total += up * (image[top, x, c] + down[top, x, c]) + left * (image[y, first, c] + across[y, first, c])
                total += below * (image[bottom, x, c] - down[y, x, c]) + right * (image[y, last, c] - across[y, x, c])
                image[y, x, c] += omega * (total * inverse - image[y, x, c])

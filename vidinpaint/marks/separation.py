"""`separate`: the opacity of a mark, and the pixels that it covers, from one picture.

Of all ways to see a picture as one layer over another, the one with the fewest edges is the most likely (Levin and
Weiss, "User Assisted Separation of Reflections from a Single Image Using a Sparsity Prior", PAMI 2007). Marks are
mostly white, some with a black rim or shadow, and of one opacity. So each pixel has one of a few labels: how much of
white, or of black, covers it; and a label says what the background is there. The best labels are found by
tree-reweighted message passing (Kolmogorov, "Convergent Tree-Reweighted Message Passing for Energy Minimization", PAMI
2006): plain belief propagation covered whole walls, at a higher cost than that of no mark.
"""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import cached_property, partial
from operator import attrgetter

import cv2
import numba
import numpy as np

from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.kernels import kernel
from vidinpaint.numerics.morphology import dilate, distance_outside

_OPACITIES = (0.15, 0.25, 0.4, 0.6, 0.8)  # that are compared first where the picture moves,
_NEAR = (0.8, 1.2)  # and then these times the best of them
_STILL_OPACITIES = (0.15, 0.25, 0.35, 0.45, 0.55, 0.65, 0.73, 0.81)  # where nothing moves: texture fits any that is off
_AROUND = 1  # pixels around what was found that may be covered, too
_RIM = 0.5  # of the pixels at a distance from the white: as far as that a rim reaches
_FINER = 1.08  # factor between opacities that are compared at last,
_FARTHEST = 1.15  # and between them and that found first, about: fine labels alone take texture for a mark
_LEAST_EDGE = 0.004  # differences of neighbours that compression alone makes
_TEXTURE = 8.0  # pixels: sigma of the neighbourhood whose edges are usual at a pixel
_USUAL = 0.6  # of their geometric mean
_LEAST_USUAL = 0.003
_COVERED = 0.05  # cost of a covered pixel: without evidence there is no mark
_RIM_GAIN = 0.2  # of the cost that a mark saves, and
_RIM_SHARE = 0.25  # of the white pixels, at least: eight of nine rims had both, and one of thirteen marks without
_CLEAR_RIM = 0.1  # product of the two from which on less of either is enough
_WIDEST_RIM = 5  # pixels
_MOST_OPAQUE = 0.95
_IMPOSSIBLE = 200.0  # cost of a background beyond [0, 1], per unit
_ROUNDING = 0.01  # by which it may be beyond
_NEVER = 1e6
_MIN_PART = 30  # pixels of a part that says how sure others must be:
_AS_SURE = 0.35  # of it; letters had more than .4, texture of the scene mostly up to .3
_DOUBTFUL = 1.6  # certainty of a white mark: coloured ones that were taken for white had up to 1.3
_BY_CHANCE = 12.0  # saved by a coloured mark: 21 to 106 with an orange one, 0 to 3 without
_AT_ONCE = 2  # opacities: each takes the memory below
_SWEEPS = 8  # of the messages, there and back
MOST_PIXELS = 2**17
"""Of the picture: a pixel takes up to two kilobytes of memory, and 2**14 of them take about a second."""


_WHITE = np.ones(3, np.float32)
_COLOURS = np.array(
    [(0.85, 0.1, 0.1), (0.9, 0.5, 0.1), (0.95, 0.85, 0.15), (0.2, 0.7, 0.25), (0.1, 0.4, 0.85), (0.8, 0.15, 0.6)],
    np.float32,
)


@dataclass(frozen=True, eq=False)
class Separation:
    """A mark over a picture.

    opacity    0 to 1, where it covers pixels fully
    coverage   float32 (h, w, 2): how far white, and black, covers each pixel, 0 to 1
    certainty  how much less likely the picture is without the mark, as a logarithm per pixel of the mark's border
    """

    opacity: float
    coverage: np.ndarray
    certainty: float


@dataclass(frozen=True, eq=False)
class _Picture:
    """What is separated.

    pixels      float32 (h, w, 3)
    white       bool (h, w), True = white may cover it
    black       bool (h, w), True = black may cover it
    usual_edge  float32 (h, w): how large edges usually are around each pixel, 0 to 1
    colour      float32 (3,): that of the mark where it is not black
    still       whether it is of a scene in which nothing moves, with all its texture; else, the mean of one that moves
    """

    pixels: np.ndarray
    white: np.ndarray
    black: np.ndarray
    usual_edge: np.ndarray
    colour: np.ndarray
    still: bool


@dataclass(frozen=True, eq=False)
class _Labels:
    """What may cover a pixel: float32 (L,), 0 first, then coverages by white, and by black, which are negative.

    step    cost of neighbours whose coverages differ by 1 or more, beside what is seen there
    partly  cost of a pixel that is covered in part: only edges are
    """

    coverages: np.ndarray
    step: float
    partly: float


_COARSE = _Labels(np.array([0, 0.35, 0.7, 1], np.float32), 1.5, 0.8)
_COARSE_RIM = replace(_COARSE, coverages=np.array([0, 0.35, 0.7, 1, -0.5, -1], np.float32))
_FINE = _Labels(np.arange(9, dtype=np.float32) / 8, 0.1, 0.5)
_FINE_RIM = replace(_FINE, coverages=np.append(_FINE.coverages, -_FINE.coverages[2::2]))


@dataclass(frozen=True, eq=False)
class _Found:
    """The best labels for one opacity: coverage float32 (h, w), and what each covered pixel saves, float32 (h, w)."""

    opacity: float
    coverage: np.ndarray
    savings: np.ndarray

    @cached_property
    def saved(self) -> float:
        """How much less the labels cost than no mark."""
        return float(self.savings.sum(dtype=np.float64))


_saved = attrgetter("saved")


def _clearly_saved(found: _Found) -> float:
    """What the sure parts of a mark save, times how much that is for each pixel of their border.

    Faint light over a whole texture may save more in all than a clear mark, but little at each of its many edges.
    """
    covered = _sure_parts(found)
    return float(found.savings[covered].sum(dtype=np.float64)) ** 2 / max(_border(covered), 1)


def separate(pixels: np.ndarray, mask: np.ndarray, still: bool = True) -> Separation | None:
    """The most likely mark over a picture, float32 (h, w, 3) RGB in [0, 1]; None if nothing looks like one.

    mask   bool (h, w), True = may be covered
    still  whether it shows a scene in which nothing moves. Default: True; False for the mean of one that moves
    """
    picture = _Picture(pixels, mask, mask, _usual_edge(pixels), _WHITE, still)
    plain = _search(picture, _COARSE)
    beside = replace(picture, black=mask & dilate(plain.coverage != 0, _WIDEST_RIM))
    rimmed = _search(beside, _COARSE_RIM)
    has_rim = _has_rim(rimmed.coverage, 1 - plain.saved / max(rimmed.saved, 1))
    first = rimmed if has_rim else plain
    covered = _sure_parts(first)
    if not covered.any():
        return None
    certainty = float(first.savings[covered].sum()) / _border(covered)
    if certainty < _DOUBTFUL and _is_coloured(picture):
        return None
    black = _rim(np.where(covered, first.coverage, 0))
    near = replace(picture, white=mask & dilate(covered, _AROUND), black=mask & black)
    best = _climb(near, _FINE_RIM if has_rim else _FINE, first.opacity)
    coverage = np.stack([np.maximum(best.coverage, 0), np.maximum(-best.coverage, 0)], axis=-1)
    return Separation(best.opacity, coverage, certainty)


def _is_coloured(picture: _Picture) -> bool:
    """Whether the mark has a strong colour: without one, nothing looks as if it were under a coloured mark."""
    return any(_search(replace(picture, colour=colour), _COARSE).saved > _BY_CHANCE for colour in _COLOURS)


def _sure_parts(found: _Found) -> np.ndarray:
    """bool (h, w): the connected parts of a mark that save about as much as the surest of them; texture saves less."""
    covered = (found.coverage != 0).view(np.uint8)
    count, parts, statistics, _ = cv2.connectedComponentsWithStats(covered, connectivity=4)
    savings = np.bincount(parts.ravel(), found.savings.ravel(), count)
    border = np.zeros(count)
    for first, second in ((parts[:, 1:], parts[:, :-1]), (parts[1:], parts[:-1])):
        border += np.bincount(np.maximum(first, second)[first != second], minlength=count)
    certainty = savings / np.maximum(border, 1)
    certainty[0] = -np.inf
    large = certainty[statistics[:, cv2.CC_STAT_AREA] >= _MIN_PART]
    return np.asarray((certainty > _AS_SURE * max(large.max(initial=0), 0))[parts])


def _has_rim(coverage: np.ndarray, gain: float) -> bool:
    """Whether black beside the white is a rim; gain: the share of what a mark saves that is due to it."""
    share = float((coverage < 0).sum() / ((coverage > 0).sum() + 1))
    return bool(gain > _RIM_GAIN and share > _RIM_SHARE) or gain * share > _CLEAR_RIM


def _rim(coverage: np.ndarray) -> np.ndarray:
    """bool (h, w): what a rim may cover, if this was found first: strips of it may be missing, or too wide.

    It reaches as far from the white as most pixels are black: a rim goes all around, texture does not.
    """
    white, black = coverage > 0, coverage < 0
    if not (white.any() and black.any()):
        return dilate(black, _AROUND)
    distance = np.ceil(distance_outside(~white)).astype(int)
    counts = np.bincount(distance.ravel())
    share = np.bincount(distance[black], minlength=len(counts)) / np.maximum(counts, 1)
    width = 1 + int(np.argmin(share[1:] >= _RIM))
    return distance <= width


def _usual_edge(pixels: np.ndarray) -> np.ndarray:
    """A part of the geometric mean of the differences of neighbours around each pixel, float32 (h, w).

    Few strong edges, such as those of the mark, hardly change it.
    """
    total, count = np.zeros((2, *pixels.shape[:2]), np.float32)
    for axis in (0, 1):
        steps = np.abs(np.diff(pixels, axis=axis)).mean(axis=-1)
        total[: steps.shape[0], : steps.shape[1]] += np.log(np.maximum(steps, _LEAST_EDGE))
        count[: steps.shape[0], : steps.shape[1]] += 1
    total, count = (cv2.GaussianBlur(part, (0, 0), _TEXTURE) for part in (total, count))
    return np.asarray(np.maximum(_USUAL * np.exp(total / count), _LEAST_USUAL), np.float32)


def _border(covered: np.ndarray) -> int:
    """Pairs of neighbours of which one is covered."""
    return int(sum(np.count_nonzero(np.diff(covered, axis=axis)) for axis in (0, 1)))


def _search(picture: _Picture, labels: _Labels) -> _Found:
    """The best of some opacities."""
    if picture.still:
        return max(_label_each(picture, labels, _STILL_OPACITIES), key=_clearly_saved)
    first = max(_label_each(picture, labels, _OPACITIES), key=_saved)
    return max(first, *_label_each(picture, labels, [first.opacity * factor for factor in _NEAR]), key=_saved)


def _climb(picture: _Picture, labels: _Labels, opacity: float) -> _Found:
    """The best opacity near one: the best of some, and then of the parabola through it and its neighbours."""
    less, best, more = _label_each(picture, labels, (opacity / _FINER, opacity, opacity * _FINER))
    nearest, farthest = opacity / _FARTHEST, opacity * _FARTHEST
    while max(less.saved, more.saved) > best.saved and nearest < best.opacity < farthest:
        if less.saved > more.saved:
            less, best, more = _label(picture, labels, less.opacity / _FINER), less, best
        else:
            less, best, more = best, more, _label(picture, labels, more.opacity * _FINER)
    curvature = 2 * best.saved - less.saved - more.saved
    step = (more.saved - less.saved) / (2 * curvature) if curvature else 0.0
    return max(best, _label(picture, labels, best.opacity * _FINER**step), key=_saved)


def _label_each(picture: _Picture, labels: _Labels, opacities: Sequence[float]) -> list[_Found]:
    """The best labels for each opacity, on a few threads."""
    with ThreadPoolExecutor(min(_AT_ONCE, numba.get_num_threads())) as pool:
        return list(pool.map(partial(_label, picture, labels), opacities))


def _label(picture: _Picture, labels: _Labels, opacity: float) -> _Found:
    """The best labels for one opacity."""
    opacity = min(opacity, _MOST_OPAQUE)
    alpha = np.abs(labels.coverages) * np.float32(opacity)
    white = np.maximum(labels.coverages, 0) * np.float32(opacity)
    backgrounds = (picture.pixels - white[:, None, None, None] * picture.colour) / (1 - alpha[:, None, None, None])
    beyond = np.maximum(channel_max(np.abs(backgrounds - np.float32(0.5))) - np.float32(0.5 + _ROUNDING), 0)
    own = np.moveaxis(beyond, 0, -1) * np.float32(_IMPOSSIBLE) + np.float32(_COVERED)
    own += np.where(np.abs(labels.coverages) < 1, np.float32(labels.partly), 0)
    own[~picture.white] += np.where(labels.coverages > 0, np.float32(_NEVER), 0)
    own[~picture.black] += np.where(labels.coverages < 0, np.float32(_NEVER), 0)
    own[..., 0] = 0
    enhanced = 1 / (1 - np.minimum(alpha[:, None], alpha))  # un-blending enhances edges
    steps = labels.step * np.minimum(np.abs(labels.coverages[:, None] - labels.coverages), 1)
    counts = np.where(picture.white | picture.black, len(alpha), 1)  # of labels: elsewhere only the first
    between = _edge_costs(backgrounds, picture.usual_edge, enhanced, steps, counts)
    messages, scratch = np.zeros((4, *own.shape), np.float32), np.empty(len(alpha), np.float32)
    for _ in range(_SWEEPS):
        _propagate(own, between, counts, messages, scratch, np.int64(1))
        _propagate(own, between, counts, messages, scratch, np.int64(-1))
    chosen = np.zeros(own.shape[:2], np.int64)
    _choose(own, between, counts, messages, scratch, chosen)
    return _Found(opacity, labels.coverages[chosen], _savings(own, between, chosen))


def _edge_costs(
    backgrounds: np.ndarray, usual: np.ndarray, enhanced: np.ndarray, steps: np.ndarray, counts: np.ndarray
) -> np.ndarray:
    """float32 (2, h, w, L, L): what a pixel's label and that of its right, or lower, neighbour cost together."""
    count, height, width, _ = backgrounds.shape
    costs = np.zeros((2, height, width, count, count), np.float32)
    _compare(np.ascontiguousarray(np.moveaxis(backgrounds, 0, 2)), 3 * usual**2, enhanced**2, steps, counts, costs)
    return costs


@kernel
def _compare(backgrounds, usual, enhanced, steps, counts, costs):  # type: ignore[no-untyped-def]
    """Fill in `_edge_costs`; backgrounds (h, w, L, 3), usual (h, w): three times the square of usual edges."""
    height, width, _, _ = backgrounds.shape
    for y in range(height):
        for x in range(width):
            for axis in range(2):
                y2, x2 = y + axis, x + 1 - axis
                if y2 == height or x2 == width:
                    continue
                for first in range(counts[y, x]):
                    for second in range(counts[y2, x2]):
                        square = np.float32(0)
                        for channel in range(3):
                            square += (backgrounds[y, x, first, channel] - backgrounds[y2, x2, second, channel]) ** 2
                        edge = np.log(np.float32(1) + square / (usual[y, x] * enhanced[first, second]))
                        costs[axis, y, x, first, second] = edge + steps[first, second]


def _savings(own: np.ndarray, between: np.ndarray, chosen: np.ndarray) -> np.ndarray:
    """float32 (h, w): how much less the labels int (h, w) cost than no mark, counted at covered pixels."""
    saved = -np.take_along_axis(own, chosen[..., None], axis=-1)[..., 0]
    for costs, here, beside in (
        (between[0][:, :-1], np.s_[:, :-1], np.s_[:, 1:]),
        (between[1][:-1], np.s_[:-1], np.s_[1:]),
    ):
        first, second = chosen[here], chosen[beside]
        rows, columns = np.arange(first.shape[0])[:, None], np.arange(first.shape[1])
        pairs = costs[..., 0, 0] - costs[rows, columns, first, second]
        saved[here] += np.where(first > 0, pairs, 0)
        saved[beside] += np.where(first > 0, 0, pairs)
    return np.asarray(saved)


@kernel
def _propagate(own, between, counts, messages, scratch, step):  # type: ignore[no-untyped-def]
    """Send messages to the right and down, step 1, or to the left and up, step -1.

    counts    int (h, w): of the labels that each pixel may have
    messages  (4, h, w, L): what each pixel got from its left, right, upper and lower neighbour
    scratch   (L,)
    """
    height, width, _ = own.shape
    forward = step == 1
    for place in range(height * width):
        y, x = divmod(place if forward else height * width - 1 - place, width)
        for axis in range(2):
            y2, x2 = y + step * axis, x + step * (1 - axis)
            if not (0 <= y2 < height and 0 <= x2 < width):
                continue
            back, to = (2 * axis + 1, 2 * axis) if forward else (2 * axis, 2 * axis + 1)
            for label in range(counts[y, x]):
                scratch[label] = own[y, x, label]
                for source in range(4):
                    scratch[label] += messages[source, y, x, label]
                scratch[label] = np.float32(0.5) * scratch[label] - messages[back, y, x, label]
            lowest = np.float32(np.inf)
            for other in range(counts[y2, x2]):
                least = np.float32(np.inf)
                for label in range(counts[y, x]):
                    first, second = (label, other) if forward else (other, label)
                    least = min(least, scratch[label] + between[axis, min(y, y2), min(x, x2), first, second])
                messages[to, y2, x2, other] = least
                lowest = min(lowest, least)
            for other in range(counts[y2, x2]):
                messages[to, y2, x2, other] -= lowest


@kernel
def _choose(own, between, counts, messages, scratch, chosen):  # type: ignore[no-untyped-def]
    """Fill in the labels int (h, w): each the best after those chosen before it, and what the pixels behind it say."""
    height, width, _ = own.shape
    for y in range(height):
        for x in range(width):
            best = 0
            for label in range(counts[y, x]):
                scratch[label] = own[y, x, label] + messages[1, y, x, label] + messages[3, y, x, label]
                if x:
                    scratch[label] += between[0, y, x - 1, chosen[y, x - 1], label]
                if y:
                    scratch[label] += between[1, y - 1, x, chosen[y - 1, x], label]
                if scratch[label] < scratch[best]:
                    best = label
            chosen[y, x] = best

"""`estimate_mark`: the mark in a rough box of a clip, from a few of its frames, and its opacity in all of them."""

from dataclasses import dataclass, replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.estimation import Estimate, estimate
from vidinpaint.marks.opacity_over_time import Read, follow_opacity, opacity_factors, settled, steadied
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import bounding_box, erode

MARGIN = 24
"""Pixels of background around the mask that help: at twice the distance its texture says little about the mark's."""
FRAMES = 64
"""Frames that are looked at, at most; more gain less than .2 dB."""
_VALUES = 2**24  # of all frames that are looked at: bounds the memory, at about eight times 64 MiB
_MIN_FRAMES = 8
_LEAST_FACTOR = 0.5  # of a template's edges: if frames show less, that is no error of the measurement
_BESIDE = 3  # frames beside those, in which a mark only seems to be all there
_FADED = 0.85  # of the usual opacity: such frames are left out


@dataclass(frozen=True, eq=False)
class EstimatedMark:
    """A mark of a clip.

    estimate  template, support and confidence, of the size of what is read
    opacity   float32 (frames of the clip,): factor of the template's alpha, 0 where the mark is not there
    chosen    int (n,): numbers of the frames that were looked at, increasing
    frames    float32 (n, h, w, 3): these frames, as they were read
    """

    estimate: Estimate
    opacity: np.ndarray
    chosen: np.ndarray
    frames: np.ndarray

    @property
    def template(self) -> Template:
        return self.estimate.template

    @property
    def support(self) -> np.ndarray:
        return self.estimate.support

    @property
    def confidence(self) -> float:
        return self.estimate.confidence

    @property
    def box(self) -> Box | None:
        """The smallest box around the support, in pixels of what is read; None if no mark was found."""
        return bounding_box(self.support)


def estimate_mark(read: Read, mask: np.ndarray, shots: tuple[tuple[int, int], ...], length: int) -> EstimatedMark:
    """Estimate the mark in a rough box.

    read    read(frame numbers, increasing): float32 (n, h, w, 3), RGB in [0, 1], of the box with about `MARGIN` pixels
            of background around it
    mask    bool (h, w), True = may be changed by the mark
    shots   frame ranges without a cut, in order and without gaps
    length  frames of the clip

    At most `FRAMES` frames are read for the estimate, fewer of a large box, evenly from all shots. Frames in which the
    mark is faded or absent are left out of it.
    """
    count = int(np.clip(_VALUES // (3 * mask.size), _MIN_FRAMES, FRAMES))
    most = np.array(choose_frames(shots, length, FRAMES))  # the same for all marks of a clip, which may keep them
    chosen = most[np.linspace(0, len(most) - 1, min(count, len(most))).round().astype(int)]
    frames = read(chosen.tolist())
    found, full = estimate(frames, mask), np.ones(len(frames), bool)
    if found.support.any():
        factors, deviations, usual = _measured(frames, found, full)
        full = _not_faded(settled(*steadied(chosen, factors, deviations)))
    if not full.all():
        found = estimate(frames[full], mask)
        factors, deviations, usual = _measured(frames, found, full)
    if not found.support.any():
        return EstimatedMark(found, np.zeros(length, np.float32), chosen, frames)
    known = dict(zip(chosen.tolist(), zip(factors.tolist(), deviations.tolist())))
    return EstimatedMark(found, follow_opacity(read, known, length, usual, found.support), chosen, frames)


def _measured(frames: np.ndarray, found: Estimate, used: np.ndarray) -> tuple[np.ndarray, np.ndarray, Template]:
    """`opacity_factors`, which are 1 for most frames that were used, bool (n,); and the template that gives them.

    Edges of a still scene under the mark make all factors too large or too small alike.
    """
    template = found.panel or found.template
    factors, deviations = opacity_factors(frames, template, found.support)
    usual = np.float32(max(np.median(factors[used & (factors >= factors[used].mean() / 2)]), _LEAST_FACTOR))
    return factors / usual, deviations / usual, replace(template, alpha=usual * template.alpha)


def _not_faded(factors: np.ndarray) -> np.ndarray:
    """bool (n,): the frames that show the mark as most do, if possible not beside others; all, if none does."""
    full = factors > _FADED
    inner = erode(full[None], _BESIDE, "square")[0]
    if inner.sum() >= _MIN_FRAMES:
        return inner
    return full if full.any() else np.ones_like(full)


def choose_frames(shots: tuple[tuple[int, int], ...], length: int, count: int) -> list[int]:
    """At most `count` frames, in order: one of each shot at least while that is possible, more of long shots."""
    if length <= count:
        return list(range(length))
    if len(shots) > count:  # every nth shot
        shots = tuple(shots[k] for k in np.linspace(0, len(shots) - 1, count).round().astype(int))
    left = count - len(shots)
    lengths = np.array([stop - start for start, stop in shots])
    numbers = np.minimum(1 + (left * lengths / lengths.sum()).astype(int), lengths)
    chosen: list[int] = []
    for (start, stop), number in zip(shots, numbers):
        ends = (start, stop - 1) if number > 1 else ((start + stop - 1) // 2,) * 2
        chosen += [int(frame) for frame in np.unique(np.linspace(*ends, number).round())]
    return chosen

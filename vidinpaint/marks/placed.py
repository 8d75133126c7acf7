"""`PlacedMark`: a mark at its place in the clip, and its opacity over time; `Marks`: all of a clip."""

from dataclasses import dataclass, replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.template import Template


@dataclass(frozen=True, eq=False)
class PlacedMark:
    """A mark in the frames start:stop, counted from the first one that is processed.

    template   its opacity and colour; opacity 0 outside the support
    support    bool (h, w): the pixels that the mark changes
    given      bool (h, w): the pixels that the user, or the search for marks, has masked
    x, y       upper left corner of the template in a frame as it is stored, in pixels
    confidence  0 to 1: see `estimation.Estimate`; 0 if no template fits: then its pixels are inpainted
    known      whether the template was given, and not estimated from these frames. Default: False
    still      whether nothing moves behind it. Default: False
    on_panel   whether its template is that of a panel: then all that is opaque is inpainted. Default: False
    strength   float32 (stop - start,): factor by which the template's opacity is multiplied in each frame, 0 or more
    """

    template: Template
    support: np.ndarray
    given: np.ndarray
    x: int
    y: int
    start: int
    stop: int
    strength: np.ndarray
    confidence: float
    known: bool = False
    still: bool = False
    on_panel: bool = False

    def __post_init__(self) -> None:
        if not 0 <= self.start < self.stop or self.strength.shape != (self.stop - self.start,):
            raise ValueError(f"expected a strength for each of the frames {self.start}:{self.stop}")

    @property
    def box(self) -> Box:
        """The rectangle that the template covers."""
        height, width = self.template.alpha.shape
        return Box(self.x, self.y, width, height)

    @property
    def opacity(self) -> float:
        """0 to 1: that of its inner pixels, where it is strongest."""
        alpha = self.template.alpha
        return min(1.0, float(np.quantile(alpha[alpha >= alpha.max() / 2], 0.75) * self.strength.max()))

    @property
    def is_all_given(self) -> bool:
        """Whether it changes every pixel that was masked."""
        return bool(self.support[self.given].all())

    def during(self, run: slice) -> "PlacedMark":
        """The same mark in some of its frames, counted from its first one."""
        return replace(self, start=self.start + run.start, stop=self.start + run.stop, strength=self.strength[run])


@dataclass(frozen=True, eq=False)
class Marks:
    """The half-transparent marks of a clip, in the order in which they appear; they do not overlap."""

    placed: tuple[PlacedMark, ...] = ()

    def in_frames(self, start: int, stop: int) -> list[PlacedMark]:
        """Those that some of the frames start:stop show."""
        return [mark for mark in self.placed if mark.start < stop and start < mark.stop]

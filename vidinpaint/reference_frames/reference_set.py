"""`ReferenceSet`: a few frames of a shot, completed together, that show every window what it cannot see itself.

First, the reference frames complete each other: what is masked in one may be visible in another, however far away in
time. Then the frame with most unknown pixels is synthesised, warped onto the others, and so on; so every part of the
background is synthesised once per shot.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Any, NamedTuple

import cv2
import numpy as np

from vidinpaint.core.canvas import InpaintImage, Source
from vidinpaint.core.unused_memory import return_unused_memory
from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads
from vidinpaint.reference_frames.alignment import IDENTITY, ShotFrame, align
from vidinpaint.reference_frames.coverage import covering, worth_of
from vidinpaint.reference_frames.other_things import comparison_step
from vidinpaint.reference_frames.passing_things import without_passing_things
from vidinpaint.reference_frames.source_selection import RING, select_sources
from vidinpaint.reference_frames.warp_source import WarpedSource, warp_source

TIME_PENALTY = 0.03  # cost of the source farthest away in time

Homographies = Mapping[tuple[int, int], np.ndarray | None]
"""float64 (3, 3) between two frames, by their indices in the clip; None where they do not match."""


class Filling(NamedTuple):
    """N pixels of a frame that became known: flat places int (N,), pixels float32 (N, 3), provenance uint8 (N,)."""

    places: np.ndarray
    pixels: np.ndarray
    provenance: np.ndarray


Arrays = Sequence[np.ndarray]
Steps = Callable[[str, Callable[[int], Arrays], Sequence[int]], list[Arrays]]
"""steps(name, compute, numbers): what compute(number) returns for each; name and number identify it within a shot."""


def in_turn(name: str, compute: Callable[[int], Arrays], numbers: Sequence[int]) -> list[Arrays]:
    """`Steps` that the caller's thread computes."""
    return list(map(compute, numbers))


@dataclass(frozen=True)
class ReferenceFrame:
    """A frame of the shot, and where each of its pixels came from: provenance uint8 (H, W), `Source`."""

    frame: ShotFrame
    provenance: np.ndarray

    @classmethod
    def of(cls, frame: ShotFrame) -> "ReferenceFrame":
        """A frame whose masked pixels are still unknown."""
        return cls(frame, np.where(frame.mask, Source.UNFILLED, Source.ORIGINAL).astype(np.uint8))

    def with_pixels(self, box: Box, pixels: np.ndarray, region: np.ndarray, provenance: np.ndarray) -> "ReferenceFrame":
        """A copy with the pixels of a crop where `region` bool (h, w) is True; its features stay as they were."""
        rows, columns = np.nonzero(region)
        places = (box.y + rows) * self.provenance.shape[1] + box.x + columns
        return self.filled(Filling(places, pixels[region], provenance[region]))

    def filled(self, filling: Filling) -> "ReferenceFrame":
        """A copy in which these pixels are known."""
        own_pixels, own_mask, own_provenance = self.frame.pixels.copy(), self.frame.mask.copy(), self.provenance.copy()
        at = np.unravel_index(filling.places, own_mask.shape)
        own_pixels[at], own_mask[at], own_provenance[at] = filling.pixels, False, filling.provenance
        return ReferenceFrame(replace(self.frame, pixels=own_pixels, mask=own_mask), own_provenance)

    def filling(self, earlier: "ReferenceFrame") -> Filling:
        """What is known here, and was not in an earlier state of the frame."""
        new = earlier.frame.mask & ~self.frame.mask
        return Filling(np.flatnonzero(new).astype(np.int32), self.frame.pixels[new], self.provenance[new])


class ReferenceSet:
    """The reference frames of one shot; nothing is read or completed before a window needs them.

    read        returns the frames to complete, given the `reading_steps`
    synthesise  (image float32 (h, w, 3), mask bool (h, w)) -> image, all of it known
    has_plates  whether clean plates may be among the frames. Default: False

    Its `steps` carry out the costly work, and its `reading_steps` that of `read`, one after the other; workers that
    share a shot replace both.
    """

    def __init__(
        self, read: Callable[[Steps], Sequence[ShotFrame]], synthesise: InpaintImage, has_plates: bool = False
    ) -> None:
        self._read = read
        self.synthesise, self.has_plates = synthesise, has_plates
        self.steps: Steps = lambda name, compute, numbers: in_threads(compute, numbers)
        self.reading_steps: Steps = in_turn
        self._alignments = _Alignments()
        self._undisturbed: dict[int, float] = {}

    @property
    def alignments(self) -> Homographies:
        """Those found between frames of the clip, to be used again; none as long as no window has needed them."""
        if "frames" not in vars(self):
            return {}
        plates = {reference.frame.index for reference in self.frames if reference.frame.is_plate}
        return {pair: found for pair, found in self._alignments.found.items() if plates.isdisjoint(pair)}

    def use_alignments(self, found: Homographies) -> None:
        """Start from the homographies that an earlier run has found, which takes half the time."""
        self._alignments = _Alignments(found)

    def only_plates(self) -> "ReferenceSet | None":
        """The clean plates alone, for a window that needs no other frames of the shot; None if there are none."""
        if not self.has_plates:
            return None
        return ReferenceSet(lambda steps: [one for one in self._read(steps) if one.is_plate], self.synthesise, True)

    @cached_property
    def frames(self) -> tuple[ReferenceFrame, ...]:
        """All reference frames, completed."""
        frames = [one for one in self._read(self.reading_steps) if not one.mask.all()]
        references = list(map(ReferenceFrame.of, self._judged(frames)))
        del frames  # large, and replaced one by one
        self._complete_all("seen", references, references)
        self._close_gaps(references)
        references = [replace(reference, frame=_half_precision(reference.frame)) for reference in references]
        return_unused_memory()
        return tuple(references)

    def _complete_all(self, name: str, references: list[ReferenceFrame], sources: Sequence[ReferenceFrame]) -> None:
        """Give them what the sources show; within the list, so that they do not all exist twice. name: see `Steps`."""

        def shown(number: int) -> Filling:
            return _complete(references[number], sources, self._alignments).filling(references[number])

        numbers = [number for number, one in enumerate(references) if one.frame.mask.any()]
        for number, filling in zip(numbers, self.steps(name, shown, numbers)):
            references[number] = references[number].filled(Filling(*filling))

    def _close_gaps(self, references: list[ReferenceFrame]) -> None:
        """What none of them shows is synthesised in one of them, and carried to the others; until nothing is left."""
        undisturbed = np.array([self._undisturbed[reference.frame.index] for reference in references])
        for _ in references:
            unknown = [int(reference.frame.mask.sum()) for reference in references]
            if not any(unknown):
                break
            largest = int(np.argmax(undisturbed * unknown))
            (filling,) = self.steps("synthesised", partial(self._synthesised, references), [largest])
            references[largest] = references[largest].filled(Filling(*filling))
            self._complete_all(f"from{largest}", references, (references[largest],))

    def _judged(self, frames: Sequence[ShotFrame]) -> list[ShotFrame]:
        """The frames without what passes by where others need the background; see `undisturbed`."""
        judged = []
        for number, frame in enumerate(frames):
            others = [*frames[:number], *frames[number + 1 :]]
            changed, share = without_passing_things(frame, others, self._alignments.between)
            judged.append(changed)
            self._undisturbed[frame.index] = 1 - share
        return judged

    def undisturbed(self, index: int) -> float:
        """How little passes by beside what is hidden in a frame, 0..1, as the nearest reference frame tells."""
        if not self.frames:
            return 1.0
        return self._undisturbed[min(self._undisturbed, key=lambda other: abs(other - index))]

    def lookup(
        self, frame: ShotFrame, unknown: np.ndarray, box: Box, pixels: np.ndarray
    ) -> tuple[np.ndarray, np.ndarray]:
        """What the reference frames show of a frame's crop `box`: pixels float32 (h, w, 3), provenance uint8 (h, w).

        pixels float32 (h, w, 3) and unknown bool (h, w) are the crop so far. Where no reference frame shows an unknown
        pixel, it is unchanged and its provenance UNFILLED; the provenance of known pixels is ORIGINAL.
        """
        result, provenance = pixels.copy(), np.where(unknown, Source.UNFILLED, Source.ORIGINAL).astype(np.uint8)
        if not unknown.any():
            return result, provenance
        x, y, width, height = cv2.boundingRect(unknown.astype(np.uint8))
        part = Box(x, y, width, height).expanded(2 * RING, 2 * RING, box.width, box.height)
        part_of_frame = Box(box.x + part.x, box.y + part.y, part.width, part.height)
        region = part.slices
        references, alignments = self.frames, self._alignments.copy()
        shown, index, warped = _inpaint_from(
            references, frame, alignments, part_of_frame, unknown[region], pixels[region]
        )
        result[region] = np.where((index >= 0)[..., None], shown, pixels[region])
        provenance[region] = np.where(index >= 0, _provenance(index, warped), provenance[region])
        return result, provenance

    def _synthesised(self, references: Sequence[ReferenceFrame], number: int) -> Filling:
        frame = references[number].frame
        pixels = self.synthesise(frame.pixels, frame.mask)[frame.mask]
        return Filling(np.flatnonzero(frame.mask), pixels, np.full(len(pixels), Source.SYNTHESISED, np.uint8))


def reference_sets(shot_values: Mapping[str, Any]) -> list[ReferenceSet]:
    """Those among the values of the shot phase, whatever a pipeline calls them."""
    return [value for value in shot_values.values() if isinstance(value, ReferenceSet)]


class _Alignments:
    """Homographies between frames, each estimated once."""

    def __init__(self, found: Mapping[tuple[int, int], np.ndarray | None] = {}) -> None:
        self._found = dict(found)

    @property
    def found(self) -> Homographies:
        return self._found

    def copy(self) -> "_Alignments":
        """The same homographies; others added to one of the two do not change what the other finds."""
        return _Alignments(self._found)

    def between(self, target: ShotFrame, source: ShotFrame) -> np.ndarray | None:
        """As `align` for the earlier frame as the target; otherwise, the inverse of that."""
        if target.index == source.index:
            return IDENTITY
        if target.index > source.index:
            forward = self.between(source, target)
            return forward if forward is None or forward is IDENTITY else np.linalg.inv(forward)
        key = (target.index, source.index)
        if key not in self._found:
            self._found[key] = align(target, source)
        return self._found[key]

    def through(self, target: ShotFrame, middle: ShotFrame, source: ShotFrame) -> np.ndarray | None:
        """The homography by way of a third frame, less exact; of the two directly where that is impossible."""
        first, second = self.between(target, middle), self.between(middle, source)
        if first is None or second is None:
            return self.between(target, source)
        return second if first is IDENTITY else first if second is IDENTITY else second @ first


def _complete(reference: ReferenceFrame, sources: Sequence[ReferenceFrame], alignments: _Alignments) -> ReferenceFrame:
    """The reference frame with those of its unknown pixels that other ones show."""
    others = [source for source in sources if source.frame.index != reference.frame.index]
    for box in _unknown_boxes(reference.frame.mask):
        pixels, unknown = reference.frame.pixels[box.slices], reference.frame.mask[box.slices]
        shown, index, warped = _inpaint_from(others, reference.frame, alignments, box, unknown, pixels)
        reference = reference.with_pixels(box, shown, index >= 0, _provenance(index, warped))
    return reference


def _inpaint_from(
    references: Sequence[ReferenceFrame],
    target: ShotFrame,
    alignments: _Alignments,
    box: Box,
    unknown: np.ndarray,
    pixels: np.ndarray,
) -> tuple[np.ndarray, np.ndarray, list[WarpedSource]]:
    """A crop as other frames show it: pixels, index of the warped source int16 (h, w) or -1, and the warped sources."""
    warped: list[WarpedSource] = []
    penalties: list[float] = []
    plates: list[bool] = []
    if unknown.any():
        farthest = max((abs(other.frame.index - target.index) for other in references), default=1) or 1
        best = list(_best_sources(references, target, alignments, box, unknown))
        sources = [(other.frame, other.provenance, homography) for other, homography in best]
        warped = in_threads(lambda source: warp_source(pixels, unknown, box, *source), sources)
        for other, _ in best:
            plates.append(other.frame.is_plate)
            penalties.append(TIME_PENALTY * abs(other.frame.index - target.index) / farthest)
    if not warped:
        return pixels, np.full(unknown.shape, -1, np.int16), []
    shown, index = select_sources(pixels, unknown, warped, penalties, plates, comparison_step(*target.mask.shape))
    return shown, index, warped


def _best_sources(
    references: Sequence[ReferenceFrame], target: ShotFrame, alignments: _Alignments, box: Box, unknown: np.ndarray
) -> Iterator[tuple[ReferenceFrame, np.ndarray]]:
    """The frames `covering` the unknown pixels, among equals those nearest in time, with their homographies."""
    nearest = sorted(references, key=lambda one: abs(one.frame.index - target.index))
    worths = {
        number: worth_of(one.provenance, rough, box, unknown)
        for number, one in enumerate(nearest)
        if (rough := alignments.through(target, nearest[0].frame, one.frame)) is not None
    }

    def exact(number: int) -> np.ndarray | None:
        return alignments.between(target, nearest[number].frame)

    for number in covering(worths, box.area, lambda number: exact(number) is not None):
        yield nearest[number], np.asarray(exact(number))


def _unknown_boxes(unknown: np.ndarray) -> list[Box]:
    """Boxes of the connected parts of a mask, each with its ring; parts whose rings overlap share a box."""
    height, width = unknown.shape
    joined = dilate(unknown, RING, "square").view(np.uint8)
    _, _, stats, _ = cv2.connectedComponentsWithStats(joined)
    return [
        Box(int(x), int(y), int(w), int(h)).expanded(RING, RING, width, height) for x, y, w, h, _ in stats[1:].tolist()
    ]


def _provenance(index: np.ndarray, warped: Sequence[WarpedSource]) -> np.ndarray:
    """uint8 (h, w), `Source` of pixels taken from other frames: PROPAGATED, unless they were synthesised there."""
    result = np.full(index.shape, Source.UNFILLED, np.uint8)
    for k, source in enumerate(warped):
        taken = np.where(source.provenance == Source.ORIGINAL, np.uint8(Source.PROPAGATED), source.provenance)
        result[index == k] = taken[index == k]
    return result


def _half_precision(frame: ShotFrame) -> ShotFrame:
    """The frame with float16 pixels: 11 bits each, half the memory."""
    return replace(frame, pixels=frame.pixels.astype(np.float16))

"""`find_marks`: the marks of a clip, with their masks and the frames that show them."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain, pairwise

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, covered_share, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.border import Border, film_edges, frame_border
from vidinpaint.detection.marks.candidates import (
    MAX_STAYS,
    MAX_STAYS_SHORTLY,
    MAX_STILL_MOVING,
    NEAR,
    SIGNIFICANCE,
    Candidate,
    follows,
    is_surrounded,
    moving_candidates,
    stands_still,
    still_candidates,
    without,
)
from vidinpaint.detection.marks.coloured import coloured_parts
from vidinpaint.detection.marks.confirmation import confirmed
from vidinpaint.detection.marks.lingering import lingering
from vidinpaint.detection.marks.next_shots import through_shots
from vidinpaint.detection.marks.outline import HALO, outline
from vidinpaint.detection.marks.passing import passing_candidates, what_passes, without_hidden
from vidinpaint.detection.marks.presence import ALIKE, Pattern, exact_frames, present_samples, shares_of
from vidinpaint.detection.marks.recognised import is_held, recognised_marks, tiled_marks
from vidinpaint.detection.marks.repeats import completed, elsewhere
from vidinpaint.detection.marks.sampling import Samples, take_samples
from vidinpaint.detection.marks.statistics import OUTLINING, BlockStatistics, Gradients
from vidinpaint.detection.marks.view import view_of
from vidinpaint.detection.marks.warmth import warmth_of
from vidinpaint.detection.marks.words import missed_letters
from vidinpaint.detection.marks.written import chroma_of, read_candidates, scene_of
from vidinpaint.detection.text.probability_map import FindLines
from vidinpaint.numerics.morphology import dilate

MIN_FRAMES = 12  # fewer say nothing about what stands still
MIN_BLOCKS = 4  # over which something can be seen to move
SHORT_SIGNIFICANCE = 9.0  # standard errors, in a part of the clip, where what moves slowly seems to stand still
SHORT_STILL_SIGNIFICANCE = 14.0  # standard errors, the same where part of the frame stands still
WHOLE = 0.9  # of the clip; a mark that is seen for less may be elsewhere in the rest of the time
MAX_REPEATED = 3  # marks that are looked for elsewhere
OF_COPIES = 0.9  # of a candidate's edges, in the masks of a repeated mark
CERTAIN = 20.0  # standard errors, of full confidence; what was found wrongly while tuning had mostly under 11
MARGIN = 12  # pixels of the clip around the edges that were found, for faint ones and for the halo
DETAIL = 40  # frames from which the mask is made at full size
PARTS = 8  # of these frames, for the error of their mean

InBlocks = tuple[np.ndarray, Candidate]
"""The blocks of samples in which a candidate was found, bool (B,), and the candidate."""


def find_marks(footage: Footage, find_lines: FindLines) -> list[Detection]:
    """Logos and watermarks in the order in which they appear; an empty list if there are none.

    find_lines  finds the lines of text in a picture, by which marks tell themselves where nothing moves
    """
    samples = take_samples(footage.for_step(0.2))
    view = view_of(footage, 0, len(footage), Box(0, 0, footage.width, footage.height))
    copies = tiled_marks(footage, samples, view)
    footage.progress(0.1 * len(footage))
    found = [mark for mark in _steady_marks(footage, samples, find_lines, copies) if not is_held(mark, copies)]
    found += [rest for mark in found for rest in lingering(footage, mark)]
    found += copies
    footage.progress(0.5 * len(footage))
    single, brief_copies = recognised_marks(footage, samples, view, found, find_lines)
    footage.progress(0.2 * len(footage))
    found = [mark for mark in found + _confirmed(footage, single) if not is_held(mark, brief_copies)]
    return sorted(through_shots(footage, found) + brief_copies, key=lambda one: (one.start, one.box))


def _confirmed(footage: Footage, marks: list[Detection]) -> list[Detection]:
    """Those that look like marks; parts of one word are completed to the same mark, which counts once."""
    found: list[Detection] = []
    for mark in sorted(marks, key=lambda one: one.start - one.stop):
        if not any(_holds(one, mark) for one in found) and (sure := confirmed(footage, mark)):
            found.append(sure)
    return found


def _holds(mark: Detection, other: Detection) -> bool:
    """Whether a mark covers most of another one, whenever that is seen."""
    return mark.start <= other.start and other.stop <= mark.stop and is_held(other, [mark])


def _steady_marks(
    footage: Footage, samples: Samples, find_lines: FindLines, copies: list[Detection]
) -> list[Detection]:
    """The marks that stay while the picture changes, or that can be read; beside the copies of a repeated one."""
    if len(footage) < MIN_FRAMES:
        return []
    blocks = BlockStatistics(samples)
    border = frame_border(samples.grey)
    passed, written = _of_still_shots(footage, samples, blocks, border, find_lines)

    def search(candidates: Iterator[InBlocks]) -> list[Detection]:
        new = (pair for pair in candidates if not _is_copy(footage, samples, pair[1], copies))
        return _confirmed(footage, _found(footage, samples, blocks, border, find_lines, new))

    found = search(chain(passed, _constant_candidates(blocks, border)))
    # Only what is confirmed takes the place of a line: else a still wall around it would, which is then rejected.
    found += search(pair for pair in written if not _is_among(pair[1], found, samples.factor))
    if found or copies or any(stands_still(blocks.over(stretch)) for stretch in _stretches(len(blocks))):
        return found
    scene = blocks.over(np.ones(len(blocks), bool))
    del blocks  # which take much memory
    warmth = warmth_of(footage)
    samples = take_samples(warmth)
    blocks = BlockStatistics(samples)
    candidates = _constant_candidates(blocks, border, scene)
    return _confirmed(footage, _found(warmth, samples, blocks, border, find_lines, candidates))


def _found(
    footage: Footage,
    samples: Samples,
    blocks: BlockStatistics,
    border: Border,
    find_lines: FindLines,
    candidates: Iterator[InBlocks],
) -> list[Detection]:
    """Those candidates that are marks, and the same marks at other places."""
    found: list[Detection] = []
    partly: list[tuple[Candidate, int]] = []
    for stretch, candidate in candidates:
        if not _is_among(candidate, found, samples.factor):
            detections = _detections(footage, samples, blocks, border, find_lines, stretch, candidate)
            partly += [(candidate, one.start) for one in detections if one.stop - one.start < WHOLE * len(footage)]
            found += detections
    for candidate, start in sorted(partly, key=lambda one: -one[0].edges.sum())[:MAX_REPEATED]:
        at_place = [one for one in found if _same_place(candidate.box, one.box, samples.factor)]
        original = next((one for one in at_place if one.start == start), None)
        if original is None:
            continue
        for stretch, other in elsewhere(candidate, blocks, _blocks_of(samples, original)):
            known = [one for one in found if _same_place(other.box, one.box, samples.factor)]
            new = [] if known else _detections(footage, samples, blocks, border, find_lines, stretch, other)
            shift = samples.factor * (other.box.x - candidate.box.x), samples.factor * (other.box.y - candidate.box.y)
            found = [one for one in found if not any(one is old for old in known)]
            found += [completed(one, original, shift, footage.height, footage.width) for one in known + new]
    return sorted(found, key=lambda one: (one.start, one.box))


def _is_among(candidate: Candidate, found: list[Detection], factor: int) -> bool:
    """Whether something was found at the place of a candidate, and in its frames if these are known."""
    start, stop = candidate.frames or (0, np.inf)
    return any(one.start < stop and start < one.stop and _same_place(candidate.box, one.box, factor) for one in found)


def _is_copy(footage: Footage, samples: Samples, candidate: Candidate, copies: list[Detection]) -> bool:
    """Whether the copies of a mark, as far as they are always there, cover nearly all edges of a candidate."""
    lasting = [one for one in copies if one.frames() == (0, len(footage))]
    return bool(lasting) and covered_share(*_at_full_size(footage, samples, candidate), lasting) > OF_COPIES


def _blocks_of(samples: Samples, mark: Detection) -> np.ndarray:
    """bool (B,): the blocks of samples in which a mark is seen."""
    shown = (samples.frames >= mark.start) & (samples.frames < mark.stop)
    return np.array([shown[start:stop].any() for start, stop in samples.blocks])


def _of_still_shots(
    footage: Footage, samples: Samples, blocks: BlockStatistics, border: Border, find_lines: FindLines
) -> tuple[list[InBlocks], list[InBlocks]]:
    """The candidates behind which something passes, and those that can be read."""
    passed: list[InBlocks] = []
    written: list[InBlocks] = []
    for first, last in pairwise((*sorted(samples.cuts | {0}), len(samples.frames))):
        shot = np.array([first <= start < last for start, _ in samples.blocks])
        if shot.sum() < MIN_BLOCKS:
            continue
        grey = samples.grey[first:last]
        read = _read_candidates(footage, samples, first, last, find_lines)
        still = stands_still(blocks.over(shot))
        if not still and not read:
            continue
        passing = what_passes(grey, border)
        passed += [(shot, one) for one in passing_candidates(passing)] if still else []
        written += [(shot, seen) for one in read if (seen := without_hidden(passing, one))]
    return passed, written


def _constant_candidates(blocks: BlockStatistics, border: Border, scene: Gradients | None = None) -> Iterator[InBlocks]:
    """Marks that stay while the picture moves or trembles, in the whole clip or in parts of it.

    scene  gradients that tell whether the picture moves, if those of the blocks do not: of colours, whose noise is soft
           and slow, only the whole clip tells enough. Default: None, the blocks tell
    """
    for stretch in _stretches(len(blocks)) if scene is None else [np.ones(len(blocks), bool)]:
        gradients = blocks.over(stretch)
        picture = scene or gradients
        short = SHORT_STILL_SIGNIFICANCE if stands_still(picture, limit=MAX_STILL_MOVING) else SHORT_SIGNIFICANCE
        least = SIGNIFICANCE if stretch.all() else short
        for candidate in moving_candidates(gradients, picture, border, least):
            if stretch.all() or is_surrounded(candidate.box, *border.near.shape):
                yield stretch, candidate
        if stands_still(picture):
            most = MAX_STAYS if stretch.all() else MAX_STAYS_SHORTLY
            tremor_least = SIGNIFICANCE if stretch.all() else SHORT_SIGNIFICANCE
            for candidate in still_candidates(gradients, blocks.tremor(stretch), border, tremor_least, most):
                yield stretch, candidate


def _read_candidates(
    footage: Footage, samples: Samples, first: int, last: int, find_lines: FindLines
) -> list[Candidate]:
    """Marks that are text, in the samples first:last of one shot: by their brightness, then by their colour."""
    shot = next(shot for shot in footage.shots if shot[0] <= samples.frames[first] < shot[1])
    scene = scene_of(samples.grey[first:last])
    bright, coloured = read_candidates(scene, lambda: chroma_of(footage, *shot, samples.factor), find_lines)
    return bright + [replace(one, frames=shot) for one in coloured]


def _stretches(count: int) -> Iterator[np.ndarray]:
    """The whole clip, then halves and quarters of it that overlap by half: a mark may be there for a while only."""
    yield np.ones(count, bool)
    for parts in (2, 4):
        length = -(-count // parts)
        if length >= MIN_BLOCKS:
            for start in np.linspace(0, count - length, 2 * parts - 1).round().astype(int).tolist():
                stretch = np.zeros(count, bool)
                stretch[start : start + length] = True
                yield stretch


def _same_place(box: Box, other: Box, factor: int) -> bool:
    """Whether a box of the samples and one of the clip have most of the smaller one in common."""
    x, y, right, bottom = (n * factor for n in (box.x, box.y, box.x + box.width, box.y + box.height))
    width = min(right, other.x + other.width) - max(x, other.x)
    height = min(bottom, other.y + other.height) - max(y, other.y)
    return width > 0 and height > 0 and 2 * width * height > min((right - x) * (bottom - y), other.area)


def _detections(
    footage: Footage,
    samples: Samples,
    blocks: BlockStatistics,
    border: Border,
    find_lines: FindLines,
    stretch: np.ndarray,
    candidate: Candidate,
) -> list[Detection]:
    confidence = float(np.clip(candidate.certainty / CERTAIN, 0.5, 1))
    if candidate.frames:
        return [Detection("mark", *candidate.frames, *_solid_mask(footage, samples, candidate), confidence)]
    shown = stretch
    for _ in range(2):
        pattern = Pattern(candidate.box, blocks.over(shown), candidate.edges, _hiding(samples, shown, candidate))
        shares = shares_of(samples, pattern, candidate.edges)
        shown = np.array([np.mean(shares[start:stop]) > 0.5 for start, stop in samples.blocks])
        trembles = candidate.still and not candidate.passed and follows(blocks.tremor(shown), candidate)
        if shown.sum() < 2 or trembles:
            return []
    times = [exact_frames(footage, samples, pattern, shares, found) for found in present_samples(shares)]
    if not times:
        return []
    scene = without(candidate, border.near.shape, 0 if candidate.still else NEAR)
    if not candidate.still:
        scene &= border.near
    if candidate.solid:
        box, mask = _solid_mask(footage, samples, candidate)
    else:
        box, mask = _mask(footage, samples, candidate, times, scene, border, find_lines)
    return [Detection("mark", start, stop, box, mask, confidence) for start, stop in times]


def _hiding(samples: Samples, shown: np.ndarray, candidate: Candidate) -> float:
    """Grey level that hides a bright candidate, in the blocks bool (B,) that show it; infinite if it is dark."""
    starts = [start for (start, _), here in zip(samples.blocks, shown) if here]
    dark, middle, bright = np.percentile(samples.grey[starts][:, *candidate.box.slices].mean(0), (5, 50, 95))
    return float(bright - min(ALIKE, (bright - middle) / 2)) if bright - middle > middle - dark else np.inf


def _at_full_size(footage: Footage, samples: Samples, candidate: Candidate) -> tuple[Box, np.ndarray]:
    """The edges of a candidate, bool, in pixels of the clip, and their box, which has a margin."""
    factor, box = samples.factor, candidate.box
    full = Box(box.x * factor, box.y * factor, box.width * factor, box.height * factor)
    edges = candidate.edges.repeat(factor, 0).repeat(factor, 1)
    margin = max(MARGIN, min(full.width, full.height))
    wide = full.expanded(margin, margin, footage.width, footage.height)
    certain = np.zeros((wide.height, wide.width), bool)
    certain[full.y - wide.y :, full.x - wide.x :][: edges.shape[0], : edges.shape[1]] = edges
    return wide, certain


def _solid_mask(footage: Footage, samples: Samples, candidate: Candidate) -> tuple[Box, np.ndarray]:
    """The box and the mask of a mark all of whose pixels are known."""
    wide, certain = _at_full_size(footage, samples, candidate)
    return trimmed(wide, dilate(certain, samples.factor + HALO))


def _mask(
    footage: Footage,
    samples: Samples,
    candidate: Candidate,
    times: list[tuple[int, int]],
    scene: np.ndarray,
    border: Border,
    find_lines: FindLines,
) -> tuple[Box, np.ndarray]:
    """The box and the mask of a mark at full size, from frames that show it.

    scene  bool (h, w), of the size of the samples: edges that do not belong to it
    """
    wide, certain = _at_full_size(footage, samples, candidate)
    shown = [samples.frames[(samples.frames >= start) & (samples.frames < stop)] for start, stop in times]
    frames = np.concatenate(shown)
    frames = frames[np.unique(np.linspace(0, len(frames) - 1, DETAIL).round().astype(int))]
    grey = np.stack([footage.grey(int(frame), int(frame) + 1)[0][wide.slices] for frame in frames])
    parts = tuple((int(p[0]), int(p[-1]) + 1) for p in np.array_split(np.arange(len(frames)), PARTS) if p.size)
    gradients = BlockStatistics(Samples(frames, grey, parts, 1), OUTLINING).over(np.ones(len(parts), bool))
    size = footage.width, footage.height
    scene, near = (
        cv2.resize(part.view(np.uint8), size, interpolation=cv2.INTER_NEAREST)[wide.slices] > 0
        for part in (scene, border.near)
    )
    film = film_edges(gradients.strength, certain, near)
    certain, scene = certain & ~film, scene | film
    mask = outline(gradients, certain, scene)
    if not candidate.still:  # where the scene stands still, its own words are read, too
        mask |= dilate(missed_letters(gradients, mask, scene, find_lines), 2 * HALO)  # of soft edges, too
    whole = np.zeros((footage.height, footage.width), bool)
    whole[wide.slices] = mask
    whole |= coloured_parts(chroma_of(footage, *times[0], 1), whole)
    return trimmed(Box(0, 0, footage.width, footage.height), whole)

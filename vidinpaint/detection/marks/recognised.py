"""Marks by their looks: what the network for mattes is certain of, in whole frames.

It finds emblems and tilted words where nothing moves, faint marks whose edges tell too little, and marks that stay only
for a second. Of its `sightings` only those count that lie over a picture that moves, or come and go while the picture
stays, or are always at a place where marks are, or are repeated all over the frame.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.detection.detection import Detection, covered_share, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.placement import Sighting, sightings, transparent_sightings
from vidinpaint.detection.marks.presence import Pattern, exact_frames, present_samples, shares_of
from vidinpaint.detection.marks.sampling import Samples
from vidinpaint.detection.marks.statistics import Gradients, compressed, gradient
from vidinpaint.detection.marks.tiled import HALO, tiled_pixels
from vidinpaint.detection.marks.view import CERTAIN, GAP, View, view_in
from vidinpaint.detection.text.overlay import is_placed as is_subtitle
from vidinpaint.detection.text.probability_map import FindLines
from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import bounding_box, dilate, groups_of

MOVES, NOISE = 3.0, 0.005  # times that a picture varies more in time than its mean has detail, and the least detail
CONFIDENCE = 0.5  # the least that any mark has
KNOWN = 0.75  # of the certain pixels of a sighting: with fewer in the masks of known marks, these lack a word
RUN, RUNS = 12, 8  # samples that are looked at together, at least; and such runs in a clip, at most
LONG = 300  # frames of a clip, from which the time that these take hardly counts
ALONE = 3.0  # times that a mark's pixels change more than those around it, when it comes or goes
FADE = 3  # samples after which enough of a mark is seen that fades in


def recognised_marks(
    footage: Footage, samples: Samples, view: View, known: Sequence[Detection], find_lines: FindLines
) -> tuple[list[Detection], list[Detection]]:
    """Single marks beside those that are known, and the copies of those that are repeated for a part of the clip.

    Such parts are looked at where no mark is seen all the time; in a long clip, where no repeated one is.

    view  of whole frames, and of the whole clip
    """
    found: list[Detection] = list(known)
    copies: list[Detection] = []
    for seen in sightings(view, find_lines):
        found += _timed(footage, samples, view, seen, found, whole=True)
    count = min(RUNS, len(samples.frames) // RUN)
    for run in np.array_split(np.arange(len(samples.frames)), count) if count > 1 else ():
        first, last = samples.frames[run[[1, -2]]]
        shown = [mark for mark in found + copies if mark.start <= first and last < mark.stop]
        if not shown or (len(footage) > LONG and not any(mark.repeated for mark in shown)):
            part = view_in(np.repeat(samples.grey[run, ..., None], 3, 3), view.box, samples.factor)
            copies += [one for one in tiled_marks(footage, samples, part) if not is_held(one, copies)]
            for seen in transparent_sightings(part):
                found += _timed(footage, samples, part, seen, found + copies, whole=False)
    return found[len(known) :], copies


def tiled_marks(footage: Footage, samples: Samples, view: View) -> list[Detection]:
    """The copies of a mark that is repeated all over the frame; view: of whole frames."""
    if (pixels := tiled_pixels(view)) is None:
        return []
    copies = [trimmed(view.box, dilate(view.enlarged(one), HALO)) for one in groups_of(pixels, GAP)]
    times = _times(footage, samples, view, pixels)
    return [Detection("mark", *frames, *copy, 1.0, repeated=True) for _, frames in times for copy in copies]


def is_held(mark: Detection, others: list[Detection]) -> bool:
    """Whether other marks cover most of a mark, in the middle of its time."""
    then = [one for one in others if one.start <= mark.middle < one.stop]
    return covered_share(mark.box, mark.mask, then) > 0.5


def _timed(
    footage: Footage, samples: Samples, view: View, seen: Sighting, known: list[Detection], whole: bool
) -> list[Detection]:
    """A sighting in a view, of the whole clip or of a run of samples, for each time in which it is a new mark."""
    part, found = seen.pixels, []
    box, mask = trimmed(view.box, dilate(view.enlarged(part), 1))
    certain = view.enlarged(part & (view.matte.changed > CERTAIN))[box.slices]
    for (first, last), (start, stop) in _times(footage, samples, view, part):
        is_shot = (start, stop) in footage.shots and len(footage.shots) > 1  # a cut in the view is no motion
        moves = _moves(view, dilate(part, GAP), samples.grey[first:last].std(0) / 255 if is_shot else view.deviation)
        there = [one for one in known if one.box.overlaps(box) and one.start < stop and start < one.stop]
        if stop - start == len(footage):
            is_new = not there or (seen.is_placed and covered_share(box, certain, there) < KNOWN)
            counts = whole and is_new and (moves or seen.is_placed)
        else:
            counts = not there and (moves or _comes_alone(samples, part, first, last)) and not is_subtitle(box, footage)
        found += [Detection("mark", start, stop, box, mask, CONFIDENCE)] if counts else []
    return found


def _times(
    footage: Footage, samples: Samples, view: View, part: np.ndarray
) -> list[tuple[tuple[int, int], tuple[int, int]]]:
    """The ranges of samples, and of frames, that show a mark; all, if its brightness does not tell."""
    edges, effect = dilate(part, 1), compressed(gradient(255 * (view.mean - view.matte.background) @ LUMA))
    box = bounding_box(edges)
    assert box is not None
    energy = np.square(effect).sum(0)
    pattern = Pattern(box, Gradients(effect, energy, energy), edges[box.slices], np.inf)
    shares = shares_of(samples, pattern, edges[box.slices])
    shares /= max(float(np.quantile(shares, 0.9)), 0.3)  # edges of the picture weaken those of the mark
    times = [(shown, exact_frames(footage, samples, pattern, shares, shown)) for shown in present_samples(shares)]
    return times or [((0, len(shares)), (0, len(footage)))]


def _comes_alone(samples: Samples, part: np.ndarray, first: int, last: int) -> bool:
    """Whether the picture around some pixels, bool (h, w), stays when they come or go: at the samples first:last."""
    around = dilate(part, 2 * GAP) & ~dilate(part, 2)
    pairs = [pair for pair in ((first - FADE, first + FADE), (last - FADE, last + FADE)) if min(pair) >= 0]
    changes = (cv2.absdiff(samples.grey[one], samples.grey[other]) for one, other in pairs if other < len(samples.grey))
    return any(change[part].mean() > ALONE * (change[around].mean() + 1) for change in changes)


def _moves(view: View, where: np.ndarray, deviation: np.ndarray) -> bool:
    """Whether the picture moves behind most of some pixels, bool (h, w): that blurs its mean, as flicker does not.

    deviation  (h, w), of its luma over time, 0 to 1
    """
    background = view.matte.background @ LUMA
    detail = np.abs(background - cv2.GaussianBlur(background, (0, 0), 3))[where].mean()
    return bool(np.median(deviation[where]) > MOVES * (detail + NOISE))

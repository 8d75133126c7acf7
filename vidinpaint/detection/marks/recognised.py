"""Marks by their looks: what the network for mattes is certain of, in whole frames.

It finds emblems and tilted words where nothing moves, faint marks whose edges tell too little, and marks that stay only
for a second. Window frames and road markings may look like marks, too, so that only those count that are
half-transparent, and either lie over a picture that moves, or come and go while the picture stays, or are always in a
corner or exactly in the middle.
"""

from collections.abc import Iterator, Sequence

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.presence import Pattern, exact_frames, present_samples, shares_of
from vidinpaint.detection.marks.sampling import Samples
from vidinpaint.detection.marks.statistics import Gradients, compressed, gradient
from vidinpaint.detection.marks.view import CERTAIN, GAP, LIKELY, View, view_in, view_of
from vidinpaint.detection.marks.written import is_in_corner
from vidinpaint.detection.text.overlay import is_placed as is_subtitle
from vidinpaint.marks.statistics import LUMA
from vidinpaint.numerics.morphology import bounding_box, dilate, parts_at

CRISP = 0.25  # of the likely pixels of a mark are certain, at least
CRISP_EMBLEM = 0.6  # the same of one that is not as long as a word: a piece of litter had .31, an icon .87
LONG = 1.7  # the width of a word over its height, at least; it may be tilted
SMALLEST = 120  # pixels of a mark
MOST_OPAQUE = 0.85
TALLEST = 0.2  # of the frame's height, in a corner
OFF_CENTRE, NARROWEST = 0.03, 0.2  # of the frame's sides, in the middle
MOVES, NOISE = 3.0, 0.005  # times that a picture varies more in time than its mean has detail, and the least detail
CONFIDENCE = 0.5  # the least that any mark has
RUN, RUNS = 12, 8  # samples that are looked at together, at least; and such runs in a clip, at most
ALONE = 3.0  # times that a mark's pixels change more than those around it, when it comes or goes
FADE = 3  # samples after which enough of a mark is seen that fades in


def recognised_marks(footage: Footage, samples: Samples, known: Sequence[Detection]) -> list[Detection]:
    """The marks beside those that are known. Parts of the clip are looked at where no mark is seen all the time."""
    frame, found = Box(0, 0, footage.width, footage.height), list(known)
    found += _timed(footage, samples, view_of(footage, 0, len(footage), frame), found, whole=True)
    count = min(RUNS, len(samples.frames) // RUN)
    for run in np.array_split(np.arange(len(samples.frames)), count) if count > 1 else ():
        first, last = samples.frames[run[[1, -2]]]
        if not any(mark.start <= first and last < mark.stop for mark in found):
            view = view_in(np.repeat(samples.grey[run, ..., None], 3, 3), frame, samples.factor)
            found += _timed(footage, samples, view, found, whole=False)
    return found[len(known) :]


def _timed(footage: Footage, samples: Samples, view: View, known: list[Detection], whole: bool) -> list[Detection]:
    """The new marks in a view, of the whole clip or of a run of samples, each with the frames that show it."""
    found = []
    for part in _marks_in(view):
        box, mask = trimmed(view.box, dilate(view.enlarged(part), 1))
        moves = _moves(view, dilate(part, GAP))
        for (first, last), (start, stop) in _times(footage, samples, view, part):
            if any(one.box.overlaps(box) and one.start < stop and start < one.stop for one in known):
                continue
            if stop - start == len(footage):
                counts = whole and (moves or _is_placed(box, footage.height, footage.width))
            else:
                counts = (moves or _comes_alone(samples, part, first, last)) and not is_subtitle(box, footage)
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


def _marks_in(view: View) -> Iterator[np.ndarray]:
    """bool (h, w) each."""
    matte = view.matte
    certain = matte.changed > CERTAIN
    likely = parts_at(certain, matte.changed > LIKELY)
    count, labels = cv2.connectedComponents(dilate(likely, GAP).view(np.uint8))
    for label in range(1, count):
        part = likely & (labels == label)
        box = bounding_box(part)
        assert box is not None
        least = CRISP if box.width > LONG * box.height else CRISP_EMBLEM
        if (
            part.sum() >= SMALLEST
            and certain[part].mean() > least
            and np.quantile(matte.alpha[part], 0.9) < MOST_OPAQUE
        ):
            yield part


def _is_placed(box: Box, height: int, width: int) -> bool:
    off = max(abs((box.x + box.width / 2) / width - 0.5), abs((box.y + box.height / 2) / height - 0.5))
    centred = off < OFF_CENTRE and box.width > NARROWEST * width
    return centred or (is_in_corner(box, height, width) and box.height < TALLEST * height)


def _moves(view: View, where: np.ndarray) -> bool:
    """Whether the picture moves behind most of some pixels, bool (h, w): that blurs its mean, as flicker does not."""
    background = view.matte.background @ LUMA
    detail = np.abs(background - cv2.GaussianBlur(background, (0, 0), 3))[where].mean()
    return bool(np.median(view.deviation[where]) > MOVES * (detail + NOISE))

"""`find_overlays`: what stays in its place, and is no part of the scene.

Three things tell so: the picture moves around it; it comes and goes at once; the object passes under it.
"""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import dilate, erode, parts_at
from vidinpaint.numerics.threads import in_threads
from vidinpaint.overlays.amid_motion import amid_motion
from vidinpaint.overlays.overlay import Overlay, covered_by
from vidinpaint.overlays.sighting import Sighting
from vidinpaint.overlays.steady_corners import GAP, SteadyCorners, common_gradient, steady_corners

LAGS = 5, 24  # frames between three pictures that are compared: for short subtitles, and for slow cameras
LAG_AT_ENDS = 2  # for a subtitle that a cut interrupts
KNOWN = 0.9  # share of a group of corners that lies in overlays, from which on it is nothing new
PLAIN, SCENE = (0.2, 0.1, 0.05), 2.0
"""Shares of the picture's usual variation over time that are tried as a limit for the inside of a panel, which
compression makes vary; what is beside it varies so many times as much as the limit."""
LARGEST = 3.0  # area of a panel relative to that of its letters; a plain road has more
ON_IT = 0.75  # share of a mask that lies on an overlay, from which on it is meant for that
CLOSE, CLINGING = 12, 0.9  # pixels from the masks; share of a thing that is always so close, if it is the object's
MARGIN = 2  # pixels around an overlay


def find_overlays(pictures: np.ndarray, masks: np.ndarray) -> list[Overlay]:
    """The overlays in consecutive pictures uint8 (T, h, w), of about 240 rows; masks bool (T, h, w), True = object."""
    found: list[Overlay] = []
    compared = [*_compared(len(pictures))]
    for three, steady in zip(compared, in_threads(lambda three: steady_corners(pictures[three]), compared)):
        if steady.groups or steady.lines:
            found += [*_seen_in(pictures, masks, three, steady, found)]
    return found


def _compared(count: int) -> Iterator[slice]:
    """Three at a time of so many pictures."""
    firsts = [(first, lag) for lag in LAGS for first in range(0, count - 2 * lag, lag)]
    firsts += [(first, LAG_AT_ENDS) for first in (0, count - 1 - 2 * LAG_AT_ENDS) if count > 2 * LAG_AT_ENDS]
    return (slice(first, first + 2 * lag + 1, lag) for first, lag in firsts)


def _seen_in(
    pictures: np.ndarray, masks: np.ndarray, three: slice, steady: SteadyCorners, found: list[Overlay]
) -> Iterator[Overlay]:
    """The overlays that show in three pictures, except those that were found."""
    middle = three.start + three.step
    known = covered_by(found, middle, middle + 1, Box(0, 0, *pictures.shape[:0:-1]))[0]
    groups, lines = ([corners for corners in each if known[corners].mean() < KNOWN] for each in steady)
    amid = amid_motion(groups, pictures[three], np.asarray(masks[three].any(0)))
    for corners in amid or lines:
        seen = Sighting(common_gradient(pictures[three]) * corners, pictures, masks, middle)
        is_one = seen.frames.start <= three.start and three.stop <= seen.frames.stop  # else they are of two subtitles
        stays = is_one and not seen.is_hidden() and not seen.is_meant_to_go()
        if stays and ((amid and seen.lasts()) or seen.comes_at_once() or seen.is_in_front()):
            letters = erode(dilate(corners, GAP, "square"), GAP, "square")
            covered = dilate(_with_panel(letters, pictures[seen.frames]) if amid else letters, MARGIN)
            if not (_is_masked_for_itself(covered, masks[middle]) or _clings(covered, masks[seen.frames])):
                yield Overlay.of(seen.frames.start, seen.frames.stop, covered)


def _with_panel(letters: np.ndarray, pictures: np.ndarray) -> np.ndarray:
    """bool (h, w): the letters, and what is plain beside them, if the scene begins at once beyond it."""
    variation = pictures.std(0, dtype=np.float32)
    for plain in np.multiply(PLAIN, np.median(variation)):
        panel = parts_at(letters, variation <= plain)
        beyond = dilate(panel, MARGIN + 1) & ~dilate(panel, MARGIN) & ~dilate(letters, GAP)
        is_small = np.count_nonzero(panel) <= LARGEST * np.count_nonzero(letters)
        if is_small and beyond.any() and np.quantile(variation[beyond], 0.25) > SCENE * plain:
            return panel
    return letters


def _is_masked_for_itself(covered: np.ndarray, mask: np.ndarray) -> bool:
    """Whether most of a mask's parts that touch an overlay lie on it, as those for a line of it do; bool (h, w)."""
    return bool(np.count_nonzero(covered & mask) > ON_IT * np.count_nonzero(parts_at(covered & mask, mask)))


def _clings(covered: np.ndarray, masks: np.ndarray) -> bool:
    """Whether a thing bool (h, w) never gets clear of the masks (T, h, w).

    Where the camera follows an object, above all in slow motion, its outline and its shadow stay in place, too.
    """
    return all(dilate(mask, CLOSE)[covered].mean() > CLINGING for mask in masks)

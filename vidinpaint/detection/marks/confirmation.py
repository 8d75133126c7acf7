"""`confirmed`: a second opinion on a mark, and its exact mask, by the network for mattes.

Edges that stand still tell where and when there may be a mark, but a lamp or the edge of a table stand still, too. The
network knows what marks look like, also their faint, thin and coloured parts. Of broad plates it sees only the corners
and the letters.
"""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.view import CERTAIN, GAP, LIKELY, SURE, View, view_of
from vidinpaint.numerics.morphology import dilate, parts_at, without_pinholes

AROUND = 24  # pixels of background around a mark
CONCEIVABLE = 0.1  # probability from which a pixel that was found stays in the mask
LEAST = 0.1  # of a mask or a plate, that the network must recognise: of lamps and facades 0, of marks .23 and more
LESS_CERTAIN = 0.2  # share of certain pixels in a part of a mark, over that in its best part, at least
BROAD = np.ones((17, 17), np.uint8)  # pixels of a plate
CONVEX = 0.9  # of its convex hull, that it fills
MOST_BESIDE = 0.0042  # of the frame: small marks get one more pixel around them, which takes the faintest traces
PINHOLE = 12  # pixels of a hole that is more likely a fault of the mask than the middle of a letter
SOLID = 0.9  # of its box: a mask that fills so much is that of a panel, which has no holes
OPAQUE, COLOURED = 0.85, 0.1  # opacity, and standard deviation between the channels of what a mark changes
HALO, OPAQUE_HALO = 2, 3  # pixels around coloured and opaque parts that compression spoils; around others, 1


def confirmed(footage: Footage, mark: Detection) -> Detection | None:
    """The same mark with its own pixels alone, and with letters in one line with it; None if it looks like none."""
    reach = min(mark.box.width, mark.box.height)
    is_cut = footage.has_cut(*mark.frames())  # nothing of the scene stays then
    near = mark.box.expanded(3 * reach, 2 * reach if is_cut else reach // 2, footage.width, footage.height)
    wide = near.expanded(AROUND, AROUND, footage.width, footage.height)
    found, inside = np.zeros((2, wide.height, wide.width), bool)
    found[mark.box.within(wide).slices], inside[near.within(wide).slices] = mark.mask, True
    view = view_of(footage, mark.start, mark.stop, wide)
    changed = view.matte.changed
    likely = view.enlarged(parts_at(changed > SURE, changed > LIKELY))
    likely &= ~parts_at(likely & ~inside, likely) | dilate(found, GAP // 2)  # what goes on and on belongs to the scene
    likely &= parts_at(found & likely, dilate(likely, max(GAP, reach // 4)))
    likely = _crisp(likely, view.enlarged(changed > CERTAIN))
    if likely[found].mean() < LEAST:
        return None
    doubtful = found & view.enlarged(changed > CONCEIVABLE) & dilate(likely, 2 * GAP)
    own = without_pinholes(_with_halo(view, likely) | doubtful | _plates(found, likely), PINHOLE)
    wider = dilate(own, 1)
    box, mask = trimmed(wide, wider if (wider & ~likely).sum() < MOST_BESIDE * footage.width * footage.height else own)
    return replace(mark, box=box, mask=without_pinholes(mask, mask.size) if mask.mean() > SOLID else mask)


def _crisp(likely: np.ndarray, certain: np.ndarray) -> np.ndarray:
    """Without the groups of pixels that the network is far less certain of than of others; all bool (h, w)."""
    count, labels = cv2.connectedComponents(dilate(likely, GAP).view(np.uint8))
    pixels, sure = (np.bincount(labels[where], minlength=count) for where in (likely, likely & certain))
    shares = sure / np.maximum(pixels, 1)
    return np.asarray(likely & (shares >= LESS_CERTAIN * shares.max())[labels])


def _with_halo(view: View, pixels: np.ndarray) -> np.ndarray:
    coloured = view.enlarged((view.mean - view.matte.background).std(2) > COLOURED)
    opaque = view.enlarged(view.matte.alpha > OPAQUE)
    return np.asarray(dilate(pixels, 1) | dilate(pixels & coloured, HALO) | dilate(pixels & opaque, OPAQUE_HALO))


def _plates(found: np.ndarray, likely: np.ndarray) -> np.ndarray:
    """The broad and convex parts of what was found, where the network recognises some of them; all bool (h, w)."""
    broad, plates = cv2.morphologyEx(found.view(np.uint8), cv2.MORPH_OPEN, BROAD), np.zeros_like(found)
    for line in cv2.findContours(broad, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]:
        part = cv2.drawContours(np.zeros_like(broad), [line], 0, 1, cv2.FILLED) > 0
        if cv2.contourArea(line) > CONVEX * cv2.contourArea(cv2.convexHull(line)) and likely[part].mean() > LEAST:
            plates |= found & dilate(part, HALO)
    return plates

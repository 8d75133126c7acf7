"""`outline_miss`: by how much masks miss the outline of their object, where the whole of it is found close to them.

A mask that is a little out of place, ragged, or on a compressed picture has no fringe all around. But its outline, as a
template, matches the edges of the frame better where it is than anywhere around: edges count by their direction, strong
and faint ones alike (Steger 2002, Occlusion, clutter, and illumination invariant object recognition).
"""

import cv2
import numpy as np

from vidinpaint.masks.border import Frames
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.threads import in_threads

SIDE = 240  # pixels of the shorter side at which frames are compared, at most; the distances below are in such pixels
NEAR, FAR = 3, 16  # shifts by which masks may be out of place, and up to which they are compared with wrong places
WIDER = 0, 2, 4  # by which they may be too small
FAINT, FAINT_MASK = 4 / 255, 0.25  # change per pixel below which an edge counts less
MIN_PEAK = 1.2
"""The best match close by, relative to the best one farther away: 1.2 to 3.8 for seven objects whose masks were shifted
or shrunk, or whose frames were compressed; at most 1.0 for 513 imposed masks."""


def outline_miss(frames: Frames, masks: Frames, side: int = SIDE) -> int | None:
    """Pixels, 0 or more; None if no outline is found.

    frames float32 (H, W, 3) in [0, 1], and their masks bool (H, W), True = inpaint
    side   at which they are compared; a soft edge needs a smaller one. Default: 240 pixels
    """
    scale = min(1.0, side / min(masks[0].shape))

    def small(image: np.ndarray) -> np.ndarray:
        return cv2.resize(np.asarray(image, np.float32), None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)

    found = in_threads(lambda one: _best_match(small(one[0]), small(one[1]) > 0.4), zip(frames, masks))
    peak, miss = np.median(found, axis=0)
    return round(miss / scale) if peak > MIN_PEAK else None


def _best_match(frame: np.ndarray, mask: np.ndarray) -> tuple[float, float]:
    """The peak, see `MIN_PEAK`, and by how many pixels the mask misses the outline there."""
    box = bounding_box(mask)
    if not box:
        return 0.0, 0.0
    box = box.expanded(max(WIDER) + 2, max(WIDER) + 2, *mask.shape[::-1])
    padded = np.pad(_directions(frame, FAINT), ((FAR, FAR), (FAR, FAR), (0, 0)))
    edges = padded[box.y : box.y + box.height + 2 * FAR, box.x : box.x + box.width + 2 * FAR]
    shifts = np.hypot(*np.ogrid[-FAR : FAR + 1, -FAR : FAR + 1])

    def match(wider: int) -> tuple[float, float]:
        outline = cv2.GaussianBlur(dilate(mask[box.slices], wider).astype(np.float32), (0, 0), 0.8)
        scores = cv2.matchTemplate(edges, _directions(outline, FAINT_MASK), cv2.TM_CCORR)
        near, far = scores[shifts <= NEAR], scores[shifts > 2 * NEAR]
        peak = (near.max() - far.mean()) / max(far.max() - far.mean(), 1e-6)
        return float(peak), wider + float(shifts[shifts <= NEAR][near.argmax()])

    return max(map(match, WIDER))


def _directions(image: np.ndarray, faint: float) -> np.ndarray:
    """float32 (h, w, 2): the edges of an image at twice their angle, which has no sign; of a length from 0 to 1."""
    x, y = (np.atleast_3d(cv2.Sobel(image, cv2.CV_32F, dx, 1 - dx, scale=0.125)) for dx in (1, 0))
    xx, xy, yy = (product.mean(-1) for product in (x * x, x * y, y * y))
    return np.asarray(np.dstack([xx - yy, 2 * xy]) / (xx + yy + np.float32(faint**2))[..., None])

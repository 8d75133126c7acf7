"""`things_in_front`: all of a trunk or a pole of which a part was followed.

A pixel belongs to it if the frames around show the same along its motion, but neither along that of the background nor
along that of the object. That is averaged over some frames, in a strip that moves with it: in a single one, a dark
trunk may stand before a dark car.
"""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import closed, dilate, parts_at
from vidinpaint.numerics.resampling import shifted
from vidinpaint.propagation.in_front.scene import Scene
from vidinpaint.propagation.in_front.tracks import LAG, Track, follow, gaps_in

EVERY = 2  # frames between those in which gaps are looked for
BESIDE = 40  # pixels of a strip on each side of the part; it is as high as the frames
APART, FARTHEST = 24.0, 8  # pixels by which a thing has moved in the frames that tell it from others; frames, at most
NOISE, BETTER = 3 / 255, 0.5  # added to its own error; share of that of the other motions that this may be
SOFT, SOFTLY_BETTER = 4, 0.9  # pixels of its blurred edge, and that share there
AVERAGED, ROUNDING = 11, 1e-5  # frames; what their running sums leave of zero
HOLES, SPECKS = np.ones((21, 5), np.uint8), np.ones((7, 3), np.uint8)  # what is closed in it, and removed beside it
MIN_BEYOND, BEYOND = 100, 10  # pixels of it that lie farther than so many from the masks; else it is a limb


def things_in_front(frames: np.ndarray, masks: np.ndarray, background: np.ndarray) -> np.ndarray:
    """bool (T, H, W), of upright frames that are about 320 pixels wide; for the parameters see `Scene`."""
    found, scene = np.zeros_like(masks), Scene(frames, masks, background)
    for t in range(LAG, len(masks) - LAG, EVERY):
        for box, part in gaps_in(scene, t, found[t]):
            if not found[t, *box.slices][part].any() and (track := follow(scene, t, box, part)):
                pixels = _pixels_of(scene, track)
                if np.count_nonzero(pixels[t - track.first] & ~dilate(masks[t], BEYOND)) >= MIN_BEYOND:
                    found[track.first : track.first + len(pixels)] |= pixels
    return found


def _pixels_of(scene: Scene, track: Track) -> np.ndarray:
    """bool (n, H, W) in the frames of the track."""
    (height, width), rows = scene.masks.shape[1:], track.corners[:, 1]
    margin = np.array([BESIDE, np.ceil(rows.max())])
    corners, size = track.corners - margin, (track.part.shape[1] + 2 * BESIDE, height + int(np.ptp(rows)) + 1)
    errors = np.array([_errors(scene, track, corners, size, number) for number in range(len(corners))])
    own, others = cv2.blur(errors.reshape(len(errors), -1), (1, AVERAGED)).reshape(errors.shape).swapaxes(0, 1)
    part = shifted(track.part, -margin, size)
    parts = (parts_at(part, _moving(*one)) for one in zip(own, others))
    return np.stack([shifted(one, -corner, (width, height)) for one, corner in zip(parts, corners)])


def _moving(own: np.ndarray, others: np.ndarray) -> np.ndarray:
    """bool (h, w): what moves with a strip, by its `_errors`; upright, since a shadow may seem to move along itself."""
    sure = cv2.morphologyEx((own < BETTER * others - ROUNDING).view(np.uint8), cv2.MORPH_OPEN, SPECKS) > 0
    whole = sure | dilate(sure, SOFT) & (own < SOFTLY_BETTER * others - ROUNDING)
    return closed(whole, HOLES)


def _errors(scene: Scene, track: Track, corners: np.ndarray, size: tuple[int, int], number: int) -> np.ndarray:
    """float32 (2, h, w) in one frame of the strip: along the thing's motion, and along the best other one.

    Both are 0 outside of the picture, so that the frames around decide there.
    """
    t, corner = track.first + number, corners[number]
    lags = [lag for lag in (-2, 2) if 0 <= number + lag < len(corners)]
    seen = [scene.in_view(corner, size) & scene.in_view(corners[number + lag], size) for lag in lags]
    errors = [scene.error(t, corner, size, lag, corners[number + lag] - corner) for lag in lags]
    own = np.max(np.multiply(errors, seen), axis=0) + NOISE
    motion, others = (corners[number + lags[0]] - corner) / lags[0], []
    for other in scene.known_motions(t, track.corners[number] + np.divide(track.part.shape[::-1], 2)):
        far = round(APART / max(float(np.linalg.norm(other - motion)), APART / FARTHEST))
        lags = [lag for lag in (-min(far, t), min(far, len(scene) - 1 - t)) if 2 * abs(lag) >= far]
        others += [scene.error(t, corner, size, lag, lag * other) for lag in lags]
    return np.asarray(np.array([own, np.min(others, axis=0) if others else own]) * np.any(seen, axis=0))

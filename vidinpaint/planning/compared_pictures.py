"""`compared_pictures`: the part of some thumbnails that can tell whether they show one scene, at one scale.

The edges of bars, and titles in them, are the same on both sides of a cut, and outweigh the picture. `BlackBars` knows
them only when the scan has ended; and they may come and go in a clip. So they are cut off for each comparison.
"""

from collections.abc import Sequence

import cv2
import numpy as np

PIXELS = 36 * 64  # at most, whatever the shape: with fewer blocks, an upright clip had cuts wherever something moved
PLAIN, FILLED = 3, 0.9  # grey levels by which a bar varies; share of a row that has its colour: it may hold a logo
LEAST = 0.25  # of the width and the height; an upright picture in a wide frame has .32


def compared_pictures(thumbnails: Sequence[np.ndarray]) -> list[np.ndarray]:
    """float32 pictures of one size from uint8 (h, w), without the bars that all have in common."""
    pictures = np.stack(thumbnails)
    pictures = pictures[:, _between_bars(pictures)]
    pictures = pictures[:, :, _between_bars(pictures.swapaxes(1, 2))]
    height, width = pictures.shape[1:]
    scale = min(1, (PIXELS / (height * width)) ** 0.5)
    size = max(1, round(scale * width)), max(1, round(scale * height))
    return [cv2.resize(picture.astype(np.float32), size, interpolation=cv2.INTER_AREA) for picture in pictures]


def _between_bars(pictures: np.ndarray) -> slice:
    """The longest run of rows of uint8 (N, h, w) that are not plain; all of them unless the first or the last is."""
    height = pictures.shape[1]
    if not _are_plain(pictures[:, [0, -1]]).any():
        return slice(None)
    runs = np.flatnonzero(np.diff([True, *_are_plain(pictures), True])).reshape(-1, 2).tolist()
    start, stop = max(runs, key=lambda run: run[1] - run[0], default=(0, 0))
    start, stop = start + (start > 0), stop - (stop < height)  # these rows are mixed with the bar
    return slice(start, stop) if stop - start >= LEAST * height else slice(None)


def _are_plain(pictures: np.ndarray) -> np.ndarray:
    """bool (h,): whether a row has one colour, the same in all pictures."""
    colours = np.sort(pictures[0], kind="stable")[:, [pictures.shape[2] // 2]].astype(np.int16)
    return np.asarray((np.abs(pictures - colours) <= PLAIN).all(0).mean(1) >= FILLED)

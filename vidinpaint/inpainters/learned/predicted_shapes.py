"""`with_predicted_shapes`: a masked autoencoder says what lies in the deep parts of a mask.

It predicts whole patches of a coarse grid, softly. So it gets a draft, whose pixels complete the patches that the mask
only touches, and several views, whose grids lie differently.
"""

from collections.abc import Callable, Iterator

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import per_channel, pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate, distance_outside
from vidinpaint.numerics.resampling import repeated

Predict = Callable[[np.ndarray, np.ndarray], np.ndarray]
"""See `MaskedAutoencoder.forward`; arrays are float32 and bool."""

GRID, PATCH = 14, 16  # as in the network, which cannot be imported without torch
THIN, DEEP = 6, 10  # pixels: parts of a mask that are no deeper stay as they are; a region is at least so deep
CONTEXT = 1.8  # times the size of a region, that a view shows
COARSEST = 1.5  # times the depth of a region, that a side of a patch may be; a long, narrow one gets no view
TOUCHED = 0.3  # of a patch that is shown, at most, is draft
FAR_SHOWN = 0.4  # share of the patches that are shown, apart from those beside hidden ones: it was trained with few


def with_predicted_shapes(draft: np.ndarray, mask: np.ndarray, predict: Predict, views: int, seed: int) -> np.ndarray:
    """A copy of a picture float32 (H, W, 3) RGB in [0, 1], whose mask, bool (H, W), another method has inpainted."""
    result = draft.copy()
    for box, region in _regions(mask):
        random = np.random.default_rng(seed)
        change, count = np.zeros_like(draft), np.zeros(mask.shape, np.float32)
        for number, (view, grid) in enumerate(_views(box, mask.shape, views)):
            part, mirrored = view.slices, np.s_[:, :: -1 if number % 2 else 1]
            change[part][mirrored] += _change(draft[part][mirrored], mask[part][mirrored], grid, predict, random)
            count[part] += 1
        change /= per_channel(np.maximum(count, 1))
        result = pixels_where(region, np.clip(draft + change - push_pull(change, ~region), 0, 1), result)
    return result


def _regions(mask: np.ndarray) -> Iterator[tuple[Box, np.ndarray]]:
    """The deep parts of a mask, each with its box; bool (H, W)."""
    depth = distance_outside(mask)
    count, labels = cv2.connectedComponents((depth > THIN).view(np.uint8))
    for label in range(1, count):
        deepest = depth[labels == label].max()
        if deepest >= DEEP:
            region = mask & dilate(labels == label, THIN + 1, "square")
            box = Box(*cv2.boundingRect(region.view(np.uint8)))
            if np.sqrt(_patch_size(box).prod()) <= COARSEST * deepest:
                yield box, region


def _patch_size(box: Box) -> np.ndarray:
    """Width and height in pixels. Views are half as oblong as the box: the network bears some stretching."""
    size = np.array([box.width, box.height])
    return np.asarray(CONTEXT * np.sqrt(size * size.max()) / GRID)


def _views(box: Box, shape: tuple[int, ...], count: int) -> Iterator[tuple[Box, tuple[int, int]]]:
    """Parts of a picture (H, W) around a box, less than a patch apart; each with its columns and rows of patches."""
    picture, patch = np.array(shape[::-1]), _patch_size(box)
    grid = np.clip(picture / patch, 1, GRID).round().astype(int)
    size = np.minimum(np.rint(grid * patch), picture).astype(int)
    centred = np.array([box.x + box.width / 2, box.y + box.height / 2]) - size / 2
    for number in range(count):
        shift = np.array([0.618 * number % 1, (number + 0.5) / count]) - 0.5  # the golden ratio spreads them evenly
        corner = np.clip(np.rint(centred + shift * patch), 0, picture - size).astype(int)
        yield Box(*corner.tolist(), *size.tolist()), tuple(grid.tolist())


def _change(
    draft: np.ndarray, mask: np.ndarray, grid: tuple[int, int], predict: Predict, random: np.random.Generator
) -> np.ndarray:
    """float32 (h, w, 3): what the network adds to the draft in one view."""
    picture = _resized(draft, (PATCH * grid[0], PATCH * grid[1]))
    hidden = cv2.resize(mask.astype(np.float32), grid, interpolation=cv2.INTER_AREA) > TOUCHED
    if hidden.all():  # it would predict the mean of all photos
        return np.zeros_like(draft)
    shown = ~hidden & (dilate(hidden, 1, "square") | (random.random(hidden.shape) < FAR_SHOWN))
    predicted = pixels_where(repeated(hidden, PATCH), predict(picture, shown), picture)
    return _resized(predicted, mask.shape[::-1]) - draft


def _resized(picture: np.ndarray, size: tuple[int, ...]) -> np.ndarray:
    shrinks = size[0] * size[1] < picture[..., 0].size
    return cv2.resize(picture, size, interpolation=cv2.INTER_AREA if shrinks else cv2.INTER_CUBIC)

"""`LetterEdges`: the upright edges of a line's letters. Edges like them are a cheap sign of more text in its style."""

from dataclasses import dataclass

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.captions import around
from vidinpaint.numerics.morphology import bounding_box, dilate, distance_outside, erode

ACROSS = np.ones((1, 3), np.uint8)  # pixels within which an edge goes from dark to bright; the scene's are softer
RIGHT_LESS_LEFT = np.array([[-1, -1, -1, 0, 1, 1, 1]])  # tells on which side of a pixel the mask lies
STRONG = 0.97  # quantile of the steps in a line's mask that stands for its letters: bold ones are mostly plain
WEAKER = 0.7  # of their contrast, from which an edge may be of the same style: smaller letters have less
OFF = 0.15  # of their contrast, by which the dark and the bright side of such an edge may differ anyway
FEW = 0.1  # of its edges, that may be unlike the others
SHIFT, DEEPEST = 2, 8  # pixels: by which an edge may be less deep than theirs; and the widest outline
WINDOW = 2.0, 0.7  # width and height of a few letters, in heights of a line's box
BUSIER = 1.5  # times the edges above and below, that the scene may have where the letters would be
LETTER = 0.25  # of the height of a line's box, that a capital has at least, as it pops up
ALONE = 1.0, 0.5  # heights beside a single letter, and above and below it
OWN = 0.85  # of the edges there, that are its own


@dataclass(frozen=True)
class LetterEdges:
    """What they are like.

    contrast      grey levels from one side of an edge to the other
    dark, bright  the lowest and the highest value of that side; far apart where it is the picture behind the letters
    depth         pixels by which they lie inside the line's mask, at least: an edge that is less deep lacks its outline
    light         whether the letters are the bright side, and their outline the dark one
    """

    contrast: float
    dark: tuple[float, float]
    bright: tuple[float, float]
    depth: int
    light: bool

    @classmethod
    def of(cls, level: np.ndarray, mask: np.ndarray) -> "LetterEdges":
        """level: float32 (h, w), luma; mask: bool (h, w), True = the line."""
        dark, bright = (side[mask] for side in _sides(level))
        contrast = float(np.quantile(bright - dark, STRONG))
        letters = bright - dark >= WEAKER * contrast
        depths = distance_outside(mask)
        depth = int(np.clip(np.quantile(depths[mask][letters], FEW) - SHIFT, 0, DEEPEST))
        light = bool(np.sign(_slope(level) * _slope(depths))[mask][letters].sum() > 0)  # brighter towards the inside
        return cls(contrast, _bounds(dark[letters], contrast), _bounds(bright[letters], contrast), depth, light)

    def found(self, grey: np.ndarray, covered: np.ndarray) -> np.ndarray:
        """bool (h, w): such edges in luma uint8 (h, w), apart from what is covered, bool (h, w)."""
        dark, bright = _sides(grey)
        alike = cv2.inRange(dark, *self.dark) & cv2.inRange(bright, *self.bright) > 0
        edges = alike & (bright - dark > int(WEAKER * self.contrast))
        if box := bounding_box(edges & covered):
            near = box.expanded(DEEPEST, DEEPEST, *grey.shape[::-1]).slices
            edges[near] &= ~self._explained(edges[near], grey[near], covered[near])
        return edges

    def _explained(self, edges: np.ndarray, grey: np.ndarray, covered: np.ndarray) -> np.ndarray:
        """bool (h, w): where an edge is that of covered letters, or of their outline against the ground.

        Where the letters' colour lies on the outer side of an edge, it is ground; unless a letter juts out beside it.
        """
        inwards = cv2.filter2D(covered.view(np.uint8), cv2.CV_16S, RIGHT_LESS_LEFT)
        brighter_inside = _slope(grey) * inwards
        is_outline = covered & (brighter_inside < 0 if self.light else brighter_inside > 0)
        return np.asarray(erode(covered, self.depth) | (is_outline & ~dilate(edges & ~covered, DEEPEST, "square")))


def crowding(edges: np.ndarray, height: int) -> np.ndarray:
    """float32 (h, w): how many more edges are around each pixel than above and below it, for each pixel of the height.

    Legs, poles and leaves go on above and below a line, and count for little.

    edges   bool (h, w)
    height  of a line's box, in pixels
    """
    window = [max(1, round(heights * height)) for heights in WINDOW]
    counts = cv2.boxFilter(edges.view(np.uint8), cv2.CV_32F, window, normalize=False, borderType=cv2.BORDER_CONSTANT)
    padded = np.pad(counts, ((height, height), (0, 0)))
    return (counts - BUSIER / 2 * (padded[: -2 * height] + padded[2 * height :])) / height


def stands_alone(edges: np.ndarray, place: Box) -> bool:
    """Whether edges bool (h, w) in a box are those of one letter, such as I: as tall as one, with hardly any around."""
    own, near = edges[place.slices], edges[around(place, ALONE, *edges.shape[::-1]).slices]
    return bool(own.any(1).mean() >= LETTER and own.sum() >= OWN * near.sum())


def _sides(grey: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return cv2.erode(grey, ACROSS), cv2.dilate(grey, ACROSS)


def _slope(values: np.ndarray) -> np.ndarray:
    return cv2.Sobel(values.astype(np.float32), cv2.CV_32F, 1, 0, ksize=1)


def _bounds(values: np.ndarray, contrast: float) -> tuple[float, float]:
    low, high = np.quantile(values, (FEW, 1 - FEW)).tolist()
    return low - OFF * contrast, high + OFF * contrast

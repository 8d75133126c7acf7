"""`sightings`: the places of each frame that show much of a mark's edges."""

import cv2
import numpy as np

from vidinpaint.detection.floating.edges import edges_of
from vidinpaint.detection.floating.pattern import Pattern
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.gathering import CHUNK
from vidinpaint.numerics.threads import in_threads

MOST = 12  # places in a frame; the last of them is taken to fit by chance
APART = 0.6  # of the mark's sides: nearer to a better place, only some strokes fit on others
BY_CHANCE = 0.35  # clearness of that last place: over a busy ground a mark shows less, but so does all else
FULL = 0.25, 1.2  # the least and the highest share of the edges that gives a clearness of 1


def sightings(footage: Footage, edges: np.ndarray, frames: range) -> dict[int, np.ndarray]:
    """For each of the frames (`MOST`, 3): x and y of the corner of some edges, and their clearness; the best first."""
    half = edges.shape[1] // 2 + 1, edges.shape[0] // 2 + 1
    pattern, found = Pattern(edges, (footage.height, footage.width), half), []
    for start in frames[::CHUNK]:
        pictures = footage.rgb(start, min(start + CHUNK, frames.stop))
        found += in_threads(lambda picture: _in_frame(picture, pattern), pictures)
        footage.progress(len(pictures))
    return dict(zip(frames, found))


def _in_frame(picture: np.ndarray, pattern: Pattern) -> np.ndarray:
    places = best_places(pattern.shares(edges_of(picture)), MOST, [round(APART * side) for side in pattern.size])
    places[:, :2] -= pattern.margin
    places[:, 2] /= np.clip(places[-1, 2] / BY_CHANCE, *FULL)
    return places


def best_places(values: np.ndarray, count: int, apart: list[int]) -> np.ndarray:
    """(count, 3): x, y and value of the highest peaks of float32 (h, w), more than (x, y) apart; between pixels."""
    padded, left, found = np.pad(values, 1, "reflect"), values.copy(), []
    for _ in range(count):
        _, top, _, (x, y) = cv2.minMaxLoc(left)
        found.append((x + _vertex(*padded[y + 1, x : x + 3]), y + _vertex(*padded[y : y + 3, x + 1]), top))
        left[max(0, y - apart[1]) : y + apart[1] + 1, max(0, x - apart[0]) : x + apart[0] + 1] = 0
    return np.array(found)


def _vertex(before: float, middle: float, after: float) -> float:
    """-0.5 to 0.5: where the parabola through three values is highest; 0 unless the middle one is."""
    return (after - before) / (2 * (2 * middle - before - after)) if middle > max(before, after) else 0.0

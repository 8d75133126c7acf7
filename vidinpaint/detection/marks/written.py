"""Marks on a scene that stands still, read as text.

Where neither the scene nor the mark moves, motion tells nothing. What is left is how channels and agencies sign their
clips: by a line of text in a corner, a little away from the edges of the frame, and exactly level. Text of the scene is
rarely there, and a camera rarely holds it level: of the lines that were found so in 1,283 photos, most were marks.
Letters of a colour that is as bright as the scene are seen in its chroma alone.
"""

from collections.abc import Callable, Iterator

import cv2
import numpy as np
from numpy.typing import ArrayLike

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.border import touches_edge
from vidinpaint.detection.marks.candidates import Candidate, bridged
from vidinpaint.detection.marks.sampling import reduced
from vidinpaint.detection.marks.statistics import gradient
from vidinpaint.detection.text.probability_map import FindLines, Found
from vidinpaint.numerics.median import median
from vidinpaint.numerics.morphology import dilate

OF_SCENE = 25  # samples of which the median is the scene
OF_CHROMA = 9  # frames of which the median is its chroma, which take more time to read
SCORE = 0.9  # of the network, at least
ASIDE = 0.15  # of the frame's longer side, between a mark and the left or right edge at most
ABOVE = 0.12  # of the frame's height, between a mark and the upper or lower edge at most
TALLEST = 0.14  # of the frame's height
WIDEST = 0.5  # of the frame's width; longer lines are subtitles
SHORTEST = 8  # pixels of the samples; smaller letters show no angle
LONG = 1.4  # the width of a line over its height, at least: three letters have that; most things taken for text do not
PAGE = 0.06  # of the frame; where more is text, as in a recording of a screen, text in a corner is no mark
STEEPEST = 4.0  # degrees that are tried
LEVEL = 0.5  # degrees; the letters of short lines tell no more
LEAST_CONTRAST = 24.0  # grey levels of a corner, for less of which it is plain
ALIKE = 0.97  # of the change of rows at the best angle; edges of the scene behind letters change it
SMOOTH = 0.8  # pixels over which rows are smoothed, so that turning them by parts of a pixel makes no difference
STROKE = 0.2  # half the width of the boldest strokes over the height of a line
FAINT = 0.4  # of the contrast of a line, for its faintest strokes
BESIDE = 3  # heights of a line beside it, in which an emblem is
HIGHEST = 1.7  # heights of a line, of an emblem
PLAIN = 10.0  # grey levels by which a plate differs from its median, at most
PLATE = 4  # heights of a line, of a plate with several lines at most
STRAIGHT = 0.8  # share of the first and last row and column of a plate that is plain
BEYOND = 0.3  # the same, 2 pixels beyond them, at most: a plate ends there on all sides
CERTAINTY = 12.0  # standard errors, which other marks of this confidence have


def scene_of(grey: np.ndarray) -> np.ndarray:
    """uint8 (h, w): what stands still in the samples uint8 (N, h, w) of one shot."""
    some = np.unique(np.linspace(0, len(grey) - 1, min(len(grey), OF_SCENE)).round().astype(int))
    return _typical(grey[some])


def chroma_of(footage: Footage, start: int, stop: int, factor: int) -> list[np.ndarray]:
    """Both chroma channels uint8 (h, w) of what stands still in the frames start:stop, `factor` times smaller."""
    frames = footage.spread(start, stop, OF_CHROMA)
    pictures = [cv2.cvtColor(footage.rgb(frame, frame + 1)[0], cv2.COLOR_RGB2YCrCb) for frame in frames]
    return [_typical([reduced(cv2.extractChannel(one, channel), factor) for one in pictures]) for channel in (1, 2)]


def _typical(pictures: ArrayLike) -> np.ndarray:
    return median(np.asarray(pictures, np.float32)).astype(np.uint8)


def read_candidates(
    scene: np.ndarray, chroma: Callable[[], list[np.ndarray]], find: FindLines
) -> tuple[list[Candidate], list[Candidate]]:
    """Marks that are text in a corner: those that the brightness of a scene shows, and those that its colour shows.

    scene   uint8 (h, w): what stands still in a shot
    chroma  gives its chroma channels, see `chroma_of`
    """
    lines = _lines(scene, find)
    if sum(line.box.area for line in lines if line.score > SCORE) > PAGE * scene.size:
        return [], []
    coloured = [one for part in chroma() for one in _written(part, _lines(part, find), solid=True)]
    bright = list(_written(scene, lines)) or list(_written(scene, list(_faint_lines(scene, find))))
    return bright, coloured


def _lines(scene: np.ndarray, find: FindLines) -> list[Found]:
    return find(np.repeat(scene[..., None], 3, 2))


def _faint_lines(scene: np.ndarray, find: FindLines) -> Iterator[Found]:
    """The lines of text in each corner of a scene, whose own darkest and brightest parts are made black and white."""
    height, width = scene.shape
    rows, columns = -(-height // 4), -(-width // 2)
    for corner in (Box(x, y, columns, rows) for y in (0, height - rows) for x in (0, width - columns)):
        dark, bright = np.percentile(scene[corner.slices], (1, 99))
        levels = 255 * (scene[corner.slices] - dark) / max(bright - dark, LEAST_CONTRAST)
        found = _lines(np.clip(levels, 0, 255).astype(np.uint8), find)
        yield from (line.moved(corner.x, corner.y) for line in found)


def _written(scene: np.ndarray, lines: list[Found], solid: bool = False) -> Iterator[Candidate]:
    """The lines that are marks; solid: with all of their pixels, as chroma does not tell exact outlines."""
    for line in lines:
        if line.score > SCORE and is_placed(line.box, *scene.shape):
            strokes = strokes_near(scene, line.box)
            if is_level(strokes, line.box):
                plate = None if solid else plate_of(scene, strokes, line.box)
                if plate is None:
                    yield _candidate(scene, strokes, line.box, solid)
                else:
                    whole = np.ones((plate.height, plate.width), bool)
                    yield Candidate(plate, whole, CERTAINTY, still=True, solid=True)


def is_placed(box: Box, height: int, width: int) -> bool:
    """Whether a box is of the size and at the place of a mark, in a frame of height x width pixels."""
    is_small = SHORTEST <= box.height < TALLEST * height and box.width < WIDEST * width
    return is_in_corner(box, height, width) and is_small and box.width > LONG * box.height


def is_in_corner(box: Box, height: int, width: int) -> bool:
    """Whether a box is in a corner of a frame of height x width pixels, a little away from its edges."""
    aside = min(box.x, width - box.x - box.width)
    above = min(box.y, height - box.y - box.height)
    return aside < ASIDE * max(height, width) and above < ABOVE * height and not touches_edge(box, height, width)


def strokes_near(scene: np.ndarray, line: Box) -> np.ndarray:
    """float32 (h, w): contrast of strokes as bold as letters of a line, 1 for its own; they are bright, or all dark."""
    radius = max(2, round(STROKE * line.height))
    disc = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (2 * radius + 1, 2 * radius + 1))
    smooth = cv2.GaussianBlur(scene.astype(np.float32), (0, 0), 0.6)
    found = [cv2.morphologyEx(smooth, kind, disc) for kind in (cv2.MORPH_TOPHAT, cv2.MORPH_BLACKHAT)]
    contrasts = [float(np.percentile(one[line.slices], 92)) for one in found]
    best = int(np.argmax(contrasts))
    return np.asarray(np.minimum(found[best] / max(contrasts[best], 1), 1))


def is_level(strokes: np.ndarray, line: Box, alike: float = ALIKE) -> bool:
    """Whether the letters of a line stand on a level row, and end at one: there the rows change most."""
    steps = np.diff(strokes[line.slices], axis=0)
    waves = np.fft.rfftfreq(len(steps))[:, None]
    spectrum = np.fft.rfft(steps, axis=0) * np.exp(-2 * (np.pi * SMOOTH * waves) ** 2)
    across = np.arange(line.width) - line.width / 2
    angles = np.linspace(-STEEPEST, STEEPEST, 33)
    changes = []
    for slope in np.tan(np.radians(angles)):
        turned = (spectrum * np.exp(2j * np.pi * waves * slope * across)).sum(1)
        changes.append(np.ptp(np.fft.irfft(turned, len(steps))))
    return bool(max(np.array(changes)[np.abs(angles) <= LEVEL]) > alike * max(changes))


def plate_of(scene: np.ndarray, strokes: np.ndarray, line: Box) -> Box | None:
    """The plain rectangle that a line is written on, such as a score box; None if the line is on the scene itself."""
    ground = float(np.median(scene[line.slices][strokes[line.slices] < FAINT]))
    plain = (np.abs(scene - ground) < PLAIN).view(np.uint8)
    _, labels = cv2.connectedComponents(plain, connectivity=4)
    around = np.bincount(labels[line.slices].ravel())
    around[0] = 0
    part = labels == np.argmax(around)
    rows = np.flatnonzero(part[:, line.slices[1]].mean(1) > STRAIGHT)
    columns = np.flatnonzero(part[rows[0] : rows[-1] + 1].mean(0) > STRAIGHT) if rows.size else rows
    if not columns.size:
        return None
    plate = Box(int(columns[0]), int(rows[0]), int(np.ptp(columns)) + 1, int(np.ptp(rows)) + 1)
    if plate.area < line.area / 2 or plate.height > PLATE * line.height:
        return None
    beyond = part[plate.expanded(2, 2, scene.shape[1], scene.shape[0]).slices]
    sides = [float(side.mean()) for side in (beyond[0], beyond[-1], beyond[:, 0], beyond[:, -1])]
    return plate if max(sides) < BEYOND else None


def _candidate(scene: np.ndarray, strokes: np.ndarray, line: Box, solid: bool) -> Candidate:
    """The letters of a line, and an emblem on one line with them: their outlines or, if solid, all of their pixels."""
    height, width = scene.shape
    strength = np.hypot(*gradient(scene))
    letters = strokes > FAINT
    typical = float(np.percentile(strength[line.slices][letters[line.slices]], 75))
    marked = np.zeros(scene.shape, bool)
    marked[line.slices] = letters[line.slices]
    wide = line.expanded(BESIDE * line.height, line.height, width, height)
    inner = Box(line.x - wide.x, line.y - wide.y, line.width, line.height)
    for strokes_or_edges in (letters, strength > FAINT * typical):
        parts = bridged(strokes_or_edges[wide.slices], 1).view(np.uint8)
        parts[inner.slices] = 0
        count, labels, boxes, _ = cv2.connectedComponentsWithStats(parts)
        for index in range(1, count):
            if _is_beside(Box(*(int(n) for n in boxes[index][:4])), inner, wide, not solid):
                marked[wide.slices] |= labels == index
    pixels = dilate(marked, 1)
    if not solid:
        pixels &= strength > FAINT * typical
    return Candidate(*trimmed(Box(0, 0, width, height), pixels), CERTAINTY, still=True, solid=solid)


def _is_beside(part: Box, line: Box, wide: Box, rests: bool) -> bool:
    """Whether a part ends within `wide`, and is an emblem level with a line or, if wanted, the rest of a letter."""
    off = abs(2 * part.y + part.height - 2 * line.y - line.height) / 2
    apart = part.x > 0 and part.y > 0 and part.x + part.width < wide.width and part.y + part.height < wide.height
    gap = max(part.x - line.x - line.width, line.x - part.x - part.width)
    emblem = max(4 * off, gap) < line.height and line.height / 2 < part.height < HIGHEST * line.height
    joined = part.union(line)
    rest = max(part.width, part.height) < line.height / 2 and (
        joined.width <= line.width + part.width and joined.height <= line.height + part.height
    )
    return apart and (emblem or (rests and rest))

"""`with_glow`: the mask of a line with the coloured glow around its letters, which hardly shows in the luma."""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.text.animated.runs import joined
from vidinpaint.numerics.morphology import distance_outside

FARTHEST = 0.7  # heights of the line
BLEEDS = 2  # pixels beside a mask into which compression smears the colours of any letters
GLOWS = 8.0  # of 255, by which the chroma just beyond these differs from that far away, where there is a glow
HALFWAY = 0.25  # of that, which is left of a glow at half the distance; the scene's colours change more evenly
EVERYWHERE = 0.5  # of that, which a glow has in each quarter of a line
FADED = 2.0  # of 255, where it has faded


def with_glow(line: Detection, picture: np.ndarray) -> Detection:
    """The same line if nothing glows in a picture uint8 (H, W, 3) RGB that shows it in the middle of its time."""
    reach = _reach(line.at(line.middle), picture)
    if not reach:
        return line

    def widened(part: Detection) -> Detection:
        seen = part.box.expanded(reach, reach, *picture.shape[1::-1])
        box, mask = trimmed(seen, distance_outside(~part.drawn(seen)) <= reach)
        return replace(part, box=box, mask=mask)

    return joined([widened(line.at(frame)) for frame in range(*line.frames())]) if line.shapes else widened(line)


def _reach(line: Detection, picture: np.ndarray) -> int:
    """Pixels beyond its mask, 0 without a glow.

    The scene has many colours along a line, but the same at each distance from its letters; a glow fades with that.
    """
    (height, width), farthest = picture.shape[:2], max(2 * BLEEDS, round(FARTHEST * line.box.height))
    seen = line.box.expanded(farthest, farthest, width, height)
    distance = np.ceil(distance_outside(~line.drawn(seen)))
    chroma = cv2.cvtColor(picture[seen.slices], cv2.COLOR_RGB2YCrCb)[..., 1:]
    rings = range(BLEEDS + 1, farthest + 1)
    tint = _tint(chroma, distance, rings)
    if np.hypot(*tint[0]) < GLOWS or np.hypot(*tint[len(tint) // 2]) > HALFWAY * np.hypot(*tint[0]):
        return 0
    for quarter in zip(_quarters(chroma), _quarters(distance)):
        if _tint(*quarter, rings)[0] @ tint[0] < EVERYWHERE * tint[0] @ tint[0]:
            return 0
    return rings[np.argmax(np.hypot(*tint.T) <= FADED)]


def _tint(chroma: np.ndarray, distance: np.ndarray, rings: range) -> np.ndarray:
    """float64 (n, 2): the mean chroma at each distance, less that at the last one; zero where the frame has no room."""
    if not (distance == rings[-1]).any():
        return np.zeros((len(rings), 2))
    means = np.array([cv2.mean(chroma, (distance == ring).view(np.uint8))[:2] for ring in rings])
    return means - means[-1]


def _quarters(image: np.ndarray) -> list[np.ndarray]:
    return [quarter for half in np.array_split(image, 2) for quarter in np.array_split(half, 2, 1)]

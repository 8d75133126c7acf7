"""`moving_lines`: the detections of lines that move, with the place of the mask in each frame."""

from collections.abc import Iterator

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.glyphs import glyphs_of
from vidinpaint.detection.text.linking import covered
from vidinpaint.detection.text.looks import INSIDE, SURROUNDINGS, Look
from vidinpaint.detection.text.moving import Chain, part_inside, passage
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.timing import visible

SHOWN = 0.4  # visibility from which a frame tells the mask of a line
FAINT = 0.1  # visibility from which a line goes on: white letters pass a bright ground with a sixth of their contrast
GLIMPSE = 0.7  # of the box of a line in one frame, which that of a moving one covers if they are the same
WHOLE = 0.95  # part of a line inside the frame, from which its visibility says whether it is shown


def moving_lines(footage: Footage, chains: list[Chain], network: GlyphNetwork) -> list[Detection]:
    """One detection for each line that is shown; the clip is read once, in order."""
    found = []
    for chain, look in _looks_along(footage, chains) if chains else ():
        visibility = visible(look)
        start, stop = _shown(chain, look, visibility, footage)
        glyphs = glyphs_of(look, _where_whole(chain, look, visibility, footage), start, stop, [], network)
        if glyphs is None or (chain.guessed and not glyphs.recognised):
            continue
        box, mask = trimmed(look.box, glyphs.mask)
        left, top = box.x - chain.places[0][1].x, box.y - chain.places[0][1].y
        path = tuple((x + left, y + top) for x, y in map(chain.box_at, range(start, stop)))
        box = Box(*path[0], box.width, box.height)
        found.append(Detection("text", start, stop, box, mask, chain.confidence, path=path))
    return found


def without_moving(tracks: list[Track], chains: list[Chain], footage: Footage) -> list[Track]:
    """Those that are more than glimpses of lines that move, of which one may be where another one was before.

    A line that moves by itself does not count: it may be a caption that grows by even steps, or a title that zooms.
    """
    during = by_time([chain for chain in chains if chain.shared], lambda chain: passage(chain, footage))

    def is_glimpse(frame: int, box: Box) -> bool:
        return any(covered(box, chain.box_in(frame)) >= GLIMPSE for chain in during(frame, frame + 1))

    return [track for track in tracks if not all(is_glimpse(*found) for found in track.boxes.items())]


def _looks_along(footage: Footage, chains: list[Chain]) -> Iterator[tuple[Chain, Look]]:
    """Looks that move with the lines; where they leave the frame, its edge is repeated."""
    wanted = [_wanted(chain, footage) for chain in chains]
    for line, grey in gather(footage, wanted, lambda line, frame, grey: _seen(grey, chains[line], frame)):
        yield chains[line], _look(chains[line], wanted[line], grey)


def _wanted(chain: Chain, footage: Footage) -> list[int]:
    """Every frame in which the line would be inside the frame at least partly, thinned where it was seen."""
    first, last = chain.places[0][0], chain.places[-1][0]
    start, stop = passage(chain, footage)
    inside = np.linspace(first, last, min(INSIDE, last - first + 1)).round().astype(int)
    return sorted({*range(start, first), *map(int, inside), *range(last + 1, stop)})


def _seen(grey: np.ndarray, chain: Chain, frame: int) -> np.ndarray:
    box, (x, y) = chain.places[0][1], chain.box_at(frame)
    margin = round(SURROUNDINGS * box.height)
    rows = np.clip(np.arange(y - margin, y + box.height + margin), 0, grey.shape[0] - 1)
    columns = np.clip(np.arange(x - margin, x + box.width + margin), 0, grey.shape[1] - 1)
    return grey[np.ix_(rows, columns)]


def _look(chain: Chain, frames: list[int], grey: np.ndarray) -> Look:
    """A look whose boxes are those of the first place; they may lie outside the frame."""
    (first, box), (last, _) = chain.places[0], chain.places[-1]
    margin = round(SURROUNDINGS * box.height)
    seen = Box(box.x - margin, box.y - margin, box.width + 2 * margin, box.height + 2 * margin)
    return Look(Track(box, first, last, chain.confidence, -1, -1, ()), seen, np.array(frames), grey)


def _where_whole(chain: Chain, look: Look, visibility: np.ndarray, footage: Footage) -> np.ndarray:
    """The visibility in the frames that show most of a line, else 0: the end that leaves first needs a mask, too."""
    inside = np.array([part_inside(chain, frame, footage) for frame in look.frames.tolist()])
    seen = visibility * (inside >= inside.max())
    return np.asarray(seen / max(min(1.0, seen.max()), SHOWN), np.float32)


def _shown(chain: Chain, look: Look, visibility: np.ndarray, footage: Footage) -> tuple[int, int]:
    """start, stop: from where it is seen outwards, until it is not visible although it is inside the frame."""
    first, last = chain.places[0][0], chain.places[-1][0]
    seen = dict(zip(map(int, look.frames), map(float, visibility)))

    def there(frame: int) -> bool:
        return frame in seen and (seen[frame] > FAINT or part_inside(chain, frame, footage) < WHOLE)

    while there(first - 1):
        first -= 1
    while there(last + 1):
        last += 1
    return first, last + 1

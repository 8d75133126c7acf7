"""`views_of`: one view for each block of slanted lines."""

from collections.abc import Iterator

from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.known_marks import without_marks
from vidinpaint.detection.text.slanted.stays import PARALLEL, Stay
from vidinpaint.detection.text.slanted.view import View

BEYOND = 2.0  # seconds before and after the lines: they may have been overlooked there, and frames without them tell
NEXT = 2.5  # heights, up to which the middles of two lines of one block are apart


def views_of(footage: Footage, stays: list[Stay]) -> Iterator[View]:
    """In the order of their first frames; marks that are known already get none."""
    tracks = {stay.track(): stay for stay in stays}
    beyond = footage.frames_in(BEYOND)
    for block in _blocks([tracks[track] for track in without_marks(list(tracks), footage)], beyond):
        start, stop = min(stay.frames()[0] for stay in block), max(stay.frames()[1] for stay in block)
        slants = [slant for stay in block for _, _, slant in stay.found]
        yield View.of(slants, max(0, start - beyond), min(len(footage), stop + beyond))


def _blocks(stays: list[Stay], pause: int) -> list[list[Stay]]:
    """Lines that are shown beside one another, or one after the other with a pause of at most so many frames."""
    blocks: list[list[Stay]] = []
    for stay in stays:
        block = next((block for block in blocks if any(_belong(other, stay, pause) for other in block)), None)
        if block is None:
            blocks.append(block := [])
        block.append(stay)
    return blocks


def _belong(earlier: Stay, later: Stay, pause: int) -> bool:
    if later.frames()[0] > earlier.frames()[1] + pause:
        return False
    first, second = earlier.slant, later.slant
    along, across = first.offset(second)
    near = along < (first.length + second.length) / 2 and across < NEXT * max(first.height, second.height)
    return near and abs(first.degrees - second.degrees) < PARALLEL

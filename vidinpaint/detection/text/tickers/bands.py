"""`band_of`: the band on which a ticker runs, with the labels and clocks on it, for as long as it is there."""

from collections.abc import Callable
from dataclasses import replace

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.gathering import CHUNK
from vidinpaint.detection.text.panels.outline import panel_behind
from vidinpaint.detection.text.panels.presence import Presence
from vidinpaint.detection.text.panels.sides import colour_behind, is_black
from vidinpaint.detection.text.panels.trimmings import with_trimmings
from vidinpaint.detection.text.tickers.ticker import Ticker
from vidinpaint.numerics.morphology import dilate

FRAMES = 9  # whose median shows the band, and little of the letters or of a scene that moves
SOFT = 2  # pixels around a band that it tints
SEEN = 0.5  # of its length, from which a frame without the ticker shows its band
KEPT = 3  # rows of a black bar beside the picture, which are not masked


def band_of(footage: Footage, ticker: Ticker) -> Detection | None:
    """With its ticker; None if there is none. The black bar below a film stays: only the row of the letters goes."""
    (start, stop), row, picture = ticker.frames(), ticker.row(), _usual_picture(footage, ticker)
    middle = replace(row, x=row.x + row.width // 4, width=row.width // 2)  # its ends may be labels
    panel, colour = panel_behind(middle, [], picture, at_edge=True), colour_behind(middle, picture)
    if panel is None:
        return None
    mask = np.zeros(picture.shape[:2], bool)
    if is_black(colour) and (panel.top == 0 or panel.bottom == footage.height):
        mask[max(row.y, panel.top + KEPT) : min(row.y + row.height, panel.bottom - KEPT)] = True
    else:
        mask[panel.top : panel.bottom, row.slices[1]] = True
        mask |= with_trimmings(panel, picture, longest=np.inf).mask(footage.height, footage.width)
        mask = dilate(mask, SOFT, "square")
    presence, least = Presence(panel, colour, picture), SEEN * (panel.right.min() - panel.left.max())

    def shows(frame: np.ndarray) -> bool:
        return bool(np.ptp(presence.columns(frame)) >= least)

    start -= _leading(footage, range(start - 1, -1, -1), shows)
    stop += _leading(footage, range(stop, len(footage)), shows)
    whole = Box(0, 0, footage.width, footage.height)
    return Detection("text", start, stop, *trimmed(whole, mask), ticker.chains[0].confidence)


def _usual_picture(footage: Footage, ticker: Ticker) -> np.ndarray:
    """uint8 (H, W, 3) RGB."""
    start, stop = ticker.frames()
    frames = np.unique(np.linspace(start, stop - 1, FRAMES).astype(int)).tolist()
    return np.asarray(np.median([footage.rgb(frame, frame + 1)[0] for frame in frames], axis=0), np.uint8)


def _leading(footage: Footage, frames: range, shows: Callable[[np.ndarray], bool]) -> int:
    """How many of some consecutive frames, from the first one on, show something in their RGB."""
    for done in range(0, len(frames), CHUNK):
        part = frames[done : done + CHUNK]
        for count, picture in enumerate(footage.rgb(min(part), max(part) + 1)[:: frames.step], done):
            if not shows(picture):
                return count
    return len(frames)

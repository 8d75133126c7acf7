"""`glyphs_of`: the mask of a line of text, glyph by glyph, with outline and shadow."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.fill import fill_of
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.planes import core
from vidinpaint.detection.text.reach import surrounded
from vidinpaint.detection.text.shade import Shade
from vidinpaint.detection.text.statistics import LineStatistics, line_statistics
from vidinpaint.numerics.morphology import closed, dilate, parts_at, without_pinholes

GROWTH, LARGE = 1, 30
"""Pixels that the edge of text spreads beyond what the averages show: anti-aliasing, chroma of half the resolution, and
compression. Without the network one more for lines of at least `LARGE` pixels, whose shadows end in a long tail."""
SURE, POSSIBLE = 0.8, 0.3  # probability from which a pixel holds text, and from which it may join one that does
MOST = 0.5
"""Part of the strokes that the network must find; text of the scene is not what it was trained for. Without it, what is
around the strokes tells the outline."""
AGREE = 0.8  # of what the network for mattes finds, that the other one finds, too
SHADED = 0.47
"""Mean probability between the strokes of a shaded box, from which it is one. Measured: 0.50 and more in real ones, up
to 0.45 where edges of the scene look like one."""
SHADED_AS_MARK, SHADED_IF_CERTAIN = 0.7, 0.25
"""The same beyond the outline: by the network for mattes; and by either, if the box has come and gone with the line."""
PINHOLE = 0.12  # heights of a line: strokes in a smaller hole of its mask belong to it; their colour would spread
SLIT = np.ones((3, 3), np.uint8)  # narrower gaps have no chroma of their own, and would stay as coloured specks
OUTLINE = 3  # pixels
AS_MARK = 0.25  # weight of the network for mattes, which rejects what only looks like a part of the line
BESIDE = 1 / 8  # heights of a line: the least margin around the letters of a sign
SMEARED = 16.0  # grey levels of deviation in strokes; measured: below 2 in captions, 26 and more in a passing banner
SLACK = 0.15  # by which a line may exceed its box, in heights of the box


@dataclass(frozen=True, eq=False)
class Glyphs:
    """The pixels of a line.

    mask        bool (h, w), True = inpaint: strokes, outline and shadow
    strokes     bool (h, w): the strokes alone
    background  bool (h, w): what is around and between them, without other lines
    statistics  of each pixel
    recognised  whether the network has taken the strokes for text
    shade       the shaded box that the mask holds, in pixels of the frame; None without one
    """

    mask: np.ndarray
    strokes: np.ndarray
    background: np.ndarray
    statistics: LineStatistics
    recognised: bool
    shade: Box | None

    @property
    def is_smear(self) -> bool:
        """Whether the strokes are only what the median has left of letters that pass by."""
        deviation = self.statistics.deviation
        return not self.recognised and deviation is not None and bool(np.median(deviation[self.strokes]) > SMEARED)

    def beside(self, height: int) -> np.ndarray:
        """bool (h, w): the background that even a small sign would hold; height: of the line's box, in pixels."""
        return np.asarray(dilate(self.mask, max(2, round(BESIDE * height))) & self.background)


def glyphs_of(
    look: Look,
    visibility: np.ndarray,
    start: int,
    stop: int,
    others: list[Box],
    network: GlyphNetwork,
    shade: Shade | None = None,
) -> Glyphs | None:
    """The pixels of a line, of the size of look.box; None if there are no strokes.

    start, stop, visibility  as `timed` returns them
    others                   boxes of lines that are shown at the same time
    shade                    the shaded box behind it, if there may be one. Default: None
    """
    shape = look.grey.shape[1:]
    own, height = look.track.box, look.track.box.height
    inside = _covered(shape, look.box, [own], round(SLACK * height))
    usable = ~(_covered(shape, look.box, others, 0) & ~_covered(shape, look.box, [own], 0))
    statistics = line_statistics(look, visibility, start, stop)
    strokes = fill_of(statistics, inside & usable, usable & ~inside)
    if not strokes.any():
        return None
    own_opinion = usable * network.probability(statistics, inside, usable, height)
    as_mark = usable * network.as_mark(statistics.frames, inside, height)
    agreed = _likely(own_opinion ** (1 - AS_MARK) * as_mark**AS_MARK)
    text, growth = _likely(own_opinion) & dilate(agreed, 1, "square"), GROWTH  # a narrower edge left specks
    text |= dilate(text, OUTLINE) & ~dilate(as_mark < SURE, 1, "square")  # a gap in the outline, as at the tail of a j
    text |= _overlooked(text, as_mark, _covered(shape, look.box, [core(own)], 0))
    shaded = np.zeros(shape, bool) if shade is None else _covered(shape, look.box, [shade.box], 0)
    recognised = bool(text[strokes].mean() >= MOST)
    box = shade.box if shade and _is_box(shade, shaded & usable, strokes, own_opinion, as_mark) else None
    if box:
        text = strokes | shaded
    elif not recognised:
        text = surrounded(strokes, statistics, usable, height) | (inside & usable & statistics.appeared)
        growth += height >= LARGE
    mask = dilate(text, growth, "disc")
    mask |= strokes & without_pinholes(mask, (PINHOLE * height) ** 2)
    mask = closed(mask, SLIT)
    return Glyphs(mask, strokes, usable & ~mask, statistics, recognised, box)


def _likely(probability: np.ndarray) -> np.ndarray:
    return parts_at(probability > SURE, probability > POSSIBLE)


def _overlooked(text: np.ndarray, as_mark: np.ndarray, inner: np.ndarray) -> np.ndarray:
    """What the network for mattes finds in the core of a line's box, if the rest of the line shows it to be right."""
    sure = inner & (as_mark > SURE)
    return sure & (np.count_nonzero(sure & text) > AGREE * np.count_nonzero(sure))


def _is_box(shade: Shade, part: np.ndarray, strokes: np.ndarray, own: np.ndarray, as_mark: np.ndarray) -> bool:
    """Whether a shaded box is evident, or the probabilities of both networks agree with it where they saw it."""
    if shade.evident:  # the networks overlook faint boxes, most of all behind letters with an outline
        return True
    between = part & ~strokes & (own > 0)
    ground = between & ~dilate(strokes, OUTLINE)
    if not ground.any():
        return shade.certain
    if shade.certain:
        return bool(max(own[ground].mean(), as_mark[ground].mean()) > SHADED_IF_CERTAIN)
    return bool(own[between].mean() > SHADED or as_mark[ground].mean() > SHADED_AS_MARK)


def _covered(shape: tuple[int, ...], seen: Box, boxes: list[Box], margin: int) -> np.ndarray:
    """bool (h, w): what the boxes, enlarged by a margin, cover of the part of the frame that is seen."""
    covered = np.zeros(shape, bool)
    for box in boxes:
        top, left = box.y - margin - seen.y, box.x - margin - seen.x
        bottom, right = top + box.height + 2 * margin, left + box.width + 2 * margin
        covered[max(0, top) : max(0, bottom), max(0, left) : max(0, right)] = True
    return covered

"""`ornaments`: the emblems, portraits and rules beside a name, and the emoji of a caption, which come and go with it.

They have any shape and colour. But they do not change while the name is shown, and are gone before and after.
"""

from dataclasses import replace

import cv2
import numpy as np

from vidinpaint.core.ranges import Range, by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, draw, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.overlay import is_plain_subtitle
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.morphology import closed, dilate, parts_at, without_pinholes

SHORTEST = 0.8  # seconds of a line: in less, too much of the scene stays the same
AWAY = 0.15  # seconds before and after it, at which nothing of it is left
WHILE = 0.25, 0.37, 0.5, 0.63, 0.75  # of its time, at which it is looked at
STEADY, DIFFERENT = 14, 28  # of 255, by which an ornament changes at most, and differs at least from what it hides
REACH = 5.0, 2.5  # heights of a line beside its mask, and above and below it, within which an ornament ends
GAP = 0.4  # heights of a line between its mask and an ornament, and between two
SCENE = 0.15  # of the border of that reach: if more of it comes and goes with the line, the whole picture does
LEAST = 0.02  # squares of that height, of what is not masked yet
SHARP = 0.5  # of its outline; plain parts of a scene that are the same by chance have none
SOFT = 3  # pixels around an ornament that it tints


def ornaments(footage: Footage, captions: list[Caption], ends: list[Detection]) -> list[Detection]:
    """Of the captions that are no plain subtitles. ends: where captions are before and after their time."""
    near, masked = by_time(ends, Detection.frames), by_time([one.line for one in captions], Detection.frames)
    away = max(1, footage.frames_in(AWAY))
    timed = [(one, _whole_time(one.line, near(one.line.start - 1, one.line.stop + 1))) for one in captions]
    names = [(one, time) for one, time in timed if _may_have_some(one, time, away, footage)]
    wanted = [[start - away, *_while_shown(one.line), stop - 1 + away] for one, (start, stop) in names]
    seen = [_around(one, footage) for one, _ in names]
    found = []
    for number, parts in gather(footage, wanted, lambda number, _, rgb: rgb[seen[number].slices].copy(), rgb=True):
        (caption, time), middle = names[number], names[number][0].line.middle
        known = draw(masked(middle, middle + 1), middle, middle + 1, footage.height, footage.width)[0]
        mask = _beside(parts, known[seen[number].slices], caption.box.height)
        if mask.any():
            box, mask = trimmed(seen[number], mask)
            found.append(replace(caption.line, start=time[0], stop=time[1], box=box, mask=mask))
    return found


def _whole_time(line: Detection, ends: list[Detection]) -> Range:
    own = [line, *(end for end in ends if end.box.overlaps(line.box))]
    return min(one.start for one in own), max(one.stop for one in own)


def _may_have_some(caption: Caption, time: Range, away: int, footage: Footage) -> bool:
    """Not a subtitle, a brief line, or one that lasts from cut to cut: all of a still scene comes and goes then."""
    line, before, after = caption.line, time[0] - away, time[1] + away
    is_shot = footage.has_cut(before, line.start + 1) and footage.has_cut(line.stop - 1, after)
    tells = before >= 0 and after <= len(footage) and not is_shot
    is_long = line.stop - line.start >= max(footage.frames_in(SHORTEST), 2 * len(WHILE))
    return tells and is_long and not is_plain_subtitle(caption.box, footage)


def _while_shown(line: Detection) -> list[int]:
    return [line.start + int(share * (line.stop - line.start)) for share in WHILE]


def _around(caption: Caption, footage: Footage) -> Box:
    beside, above = (round(heights * caption.box.height) for heights in REACH)
    return caption.line.box.expanded(beside, above, footage.width, footage.height)


def _beside(parts: np.ndarray, known: np.ndarray, height: int) -> np.ndarray:
    """bool (h, w): the ornaments of what is masked already, bool (h, w); height: of the line, in pixels.

    parts  uint8 (n, h, w, 3): a frame before the line, some that show it, and one after it
    """
    own, gap = _comes_and_goes(parts) & ~known, round(GAP * height)
    if np.concatenate([own[0], own[-1], own[:, 0], own[:, -1]]).mean() > SCENE:
        return np.zeros_like(own)
    own = _with_outlines(own, parts[len(parts) // 2], LEAST * height**2)
    own &= parts_at(own & dilate(known, gap), dilate(own, gap // 2))
    whole = without_pinholes(closed(own | known, np.ones((gap | 1, gap | 1), np.uint8)), height**2)
    return dilate(parts_at(own, whole & ~known), SOFT)


def _comes_and_goes(parts: np.ndarray) -> np.ndarray:
    """bool (h, w): the pixels that stay the same while a line is shown, and are others before and after."""
    steady = channel_max(np.ptp(parts[1:-1], axis=0)) < STEADY
    before, after = (channel_max(cv2.absdiff(parts[len(parts) // 2], other)) > DIFFERENT for other in parts[[0, -1]])
    return np.asarray(steady & before & after)


def _with_outlines(pixels: np.ndarray, picture: np.ndarray, least: float) -> np.ndarray:
    """Those parts of some pixels, bool (h, w), that are larger than `least`, and end at edges within a picture."""
    count, labels = cv2.connectedComponents(pixels.view(np.uint8))
    is_edge = channel_max(cv2.morphologyEx(picture, cv2.MORPH_GRADIENT, np.ones((5, 5), np.uint8))) > DIFFERENT
    outline, rim = pixels & dilate(~pixels, 1), np.pad(np.zeros_like(pixels[2:, 2:]), 1, constant_values=True)
    area, length, sharp, cut = (
        np.bincount(labels[where], minlength=count) for where in (pixels, outline, outline & is_edge, pixels & rim)
    )
    return np.asarray(((area > least) & (sharp > SHARP * length) & (cut == 0))[labels])

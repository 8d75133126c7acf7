"""`with_comments`: lines that move, with those that fly sideways at the same time, each at a speed of its own.

From one sampled frame to the next, such a line is lost where its ground changes or it leaves the picture. But many
frames together tell at which speed it is found again in all of them.
"""

import cv2
import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.gathering import gather
from vidinpaint.detection.text.linking import covered
from vidinpaint.detection.text.moving import COVERED, Chain, passage
from vidinpaint.detection.text.planes import clearest_plane, core, high_frequencies, plane_of

STEPS = np.array([-48, -32, -20, -12, -6, -3, 0, 3, 6, 12, 20, 32, 48])  # frames from the one in which a line was found
FASTER = np.geomspace(1 / 1.7, 1.7, 801)  # speeds that are tried, relative to those of the other lines
ALIKE = 0.4  # mean correlation along its way, from which a line flies
SEEN = 1.5  # other frames that show it, at least; one that shows a part counts in part


def with_comments(footage: Footage, chains: list[Chain], found: list[Chain]) -> list[Chain]:
    """chains: those that are laid over the footage; found: all, with lines that were seen once or do not move."""
    sure = [chain for chain in chains if chain.is_overlay and chain.is_sideways]
    flying = by_time(sure, lambda chain: passage(chain, footage))
    doubtful = {
        chain: float(np.median([other.velocity[0] for other in others]))
        for chain in found
        if _are_comments(others := flying(*chain.frames())) and _may_fly(chain, others)
    }
    measured = _measured(footage, doubtful) if doubtful else {}
    return [*(chain for chain in chains if chain not in measured), *_distinct(list(measured.values()), footage)]


def _are_comments(chains: list[Chain]) -> bool:
    """Whether they are in several rows. Beside a ticker, what moves as fast is a sign that the camera passes."""
    boxes = [chain.places[0][1] for chain in chains]
    return any(box.y >= core(other).y + core(other).height for box in boxes for other in boxes)


def _may_fly(chain: Chain, followed: list[Chain]) -> bool:
    """Also a line that was followed: from a few places, its speed is so rough that it would drift out of its mask."""
    box = chain.places[0][1]
    is_new = box.width >= box.height and not chain.moves_with_scene and not _is_among(chain, followed)
    return is_new or chain in followed


def _is_among(chain: Chain, others: list[Chain]) -> bool:
    frame, box = chain.places[0]
    return any(covered(core(box), other.box_in(frame)) >= COVERED for other in others)


def _measured(footage: Footage, usual: dict[Chain, float]) -> dict[Chain, Chain]:
    """Those that fly, with their speeds. usual: for each line the speed of the others, in pixels per frame."""
    chains, measured = list(usual), {}
    places = [chain.places[-1] for chain in chains]  # earlier ones may have been widened beyond the frame
    wanted = [[at for at in (frame + STEPS).tolist() if 0 <= at < len(footage)] for frame, _ in places]
    for line, rows in gather(footage, wanted, lambda line, _, rgb: rgb[places[line][1].slices[0]].copy(), rgb=True):
        chain, (frame, box) = chains[line], places[line]
        speed = _speed_of(rows, np.array(wanted[line]) - frame, box.moved(0, -box.y), usual[chain] * FASTER)
        if speed is not None:
            measured[chain] = Chain(
                chain.places if chain.is_overlay else [(frame, box)], chain.confidence, shared=(speed, 0.0)
            )
    return measured


def _speed_of(rows: np.ndarray, steps: np.ndarray, box: Box, speeds: np.ndarray) -> float | None:
    """The one of some speeds, in pixels per frame, at which a line moves; None if it is not found again at any.

    rows   uint8 (n, h, W, 3) RGB: its rows in some frames
    steps  (n,): their distances in frames from the one, with 0, that shows it in the box
    """
    plane, whole = clearest_plane(rows[steps == 0][0], box), Box(0, 0, rows.shape[2], rows.shape[1])
    high = np.stack([high_frequencies(plane_of(picture, plane, whole), box.height) for picture in rows])
    high -= np.median(high, axis=2, keepdims=True)  # level edges look the same at every speed
    look, lefts = high[steps == 0][0][box.slices], np.arange(-box.width, whole.width + 1)
    inside = np.clip(np.minimum(lefts + box.width, whole.width - lefts) / box.width, 0, 1)
    alike, seen = np.zeros((2, len(speeds)))
    for step, picture in zip(steps[steps != 0], high[steps != 0]):
        scores = cv2.matchTemplate(np.pad(picture, ((0, 0), (box.width,) * 2)), look, cv2.TM_CCORR_NORMED)[0]
        alike += np.interp(box.x + speeds * step, lefts, scores * np.sqrt(inside))
        seen += np.interp(box.x + speeds * step, lefts, inside)
    alike /= np.maximum(seen, SEEN)
    return float(speeds[alike.argmax()]) if alike.max() >= ALIKE else None


def _distinct(chains: list[Chain], footage: Footage) -> list[Chain]:
    """One for each line, which has been found in several frames: what was followed longest, or else the widest."""
    during = by_time(chains, lambda chain: passage(chain, footage))
    kept: dict[Chain, None] = {}  # a set in order
    for chain in sorted(chains, key=lambda chain: (-len(chain.places), -chain.places[0][1].width)):
        if not _is_among(chain, [other for other in during(*chain.frames()) if other in kept]):
            kept[chain] = None
    return list(kept)

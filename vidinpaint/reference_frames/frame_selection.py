"""Which frames of a shot become reference frames: far apart in time, and with their masks in different places."""

from collections.abc import Callable, Sequence

import numpy as np

from vidinpaint.core.window import Box

FRAMES_PER_REFERENCE = 12  # in a short shot
MIN_DISTANCE = 0.15  # as in `select_frames`: a frame that is nearer to a selected one shows hardly more
MAX_CANDIDATES = 400  # frames that are considered; in longer shots every second, third ...
MAX_GLIMPSES, LOOKED_AT = 4, 100  # frames that are added for what they uncover, and those that are considered for it
MIN_UNCOVERED = 0.02  # of the usual area of the masks


def select_frames(boxes: Sequence[tuple[Box, ...]], max_count: int) -> list[int]:
    """Sorted indices into `boxes` (the mask boxes of every frame of a shot), at least one, at most `max_count`.

    The middle frame is selected first, then always the frame farthest from those selected: distance is the time between
    two frames as a fraction of the shot, plus the fraction of their masks that do not overlap. Where masks stay in one
    place, few frames are therefore enough.
    """
    count = max(1, min(max_count, round(len(boxes) / FRAMES_PER_REFERENCE)))
    step = -(-len(boxes) // MAX_CANDIDATES)
    candidates = list(range(0, len(boxes), step))
    selected = [candidates[len(candidates) // 2]]
    distances = [_distance(boxes, index, selected[0]) for index in candidates]
    while len(selected) < min(count, len(candidates)):
        farthest = max(range(len(candidates)), key=distances.__getitem__)
        if distances[farthest] < MIN_DISTANCE:
            break
        selected.append(candidates[farthest])
        distances = [min(old, _distance(boxes, index, selected[-1])) for old, index in zip(distances, candidates)]
    return sorted(selected)


def with_glimpses(selected: list[int], shot: range, mask_of: Callable[[int], np.ndarray], max_count: int) -> list[int]:
    """The selected frames of a shot and, up to `max_count`, those that uncover most of what all of these hide; sorted.

    Somebody who stays in one place lifts an arm or leans aside now and then, which the boxes of the masks hardly tell.
    mask_of  returns the mask of a frame, bool (H, W), True = hidden
    """
    masks = np.stack([*map(mask_of, selected)])
    hidden, least = np.flatnonzero(masks.all(0)), MIN_UNCOVERED * np.count_nonzero(masks) / len(masks)
    if len(hidden) <= least or len(selected) >= max_count:
        return selected
    candidates, added = shot[:: -(-len(shot) // LOOKED_AT)], []
    shown = np.stack([~mask_of(index).take(hidden) for index in candidates])
    for _ in range(min(MAX_GLIMPSES, max_count - len(selected))):
        best = int(shown.sum(1).argmax())
        if shown[best].sum() <= least:
            break
        added.append(candidates[best])
        shown = shown[:, ~shown[best]]
    return sorted([*selected, *added])


def _distance(boxes: Sequence[tuple[Box, ...]], first: int, second: int) -> float:
    if first == second:
        return -1.0
    return abs(first - second) / len(boxes) + _mask_distance(boxes[first], boxes[second])


def _mask_distance(first: tuple[Box, ...], second: tuple[Box, ...]) -> float:
    """0 for masks in the same place, 1 for masks without overlap; the boxes of one frame hardly overlap."""
    if first == second:
        return 0.0
    total = sum(box.area for box in (*first, *second))
    shared = sum(_overlap(a, b) for a in first for b in second)
    return 1 - 2 * shared / total


def _overlap(first: Box, second: Box) -> int:
    width = min(first.x + first.width, second.x + second.width) - max(first.x, second.x)
    height = min(first.y + first.height, second.y + second.height) - max(first.y, second.y)
    return max(0, width) * max(0, height)

"""`follow`: a thing from frame to frame. While it is hidden it is expected to go on as before, and is looked for."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from vidinpaint.numerics.affine import mapped, translation, values_at
from vidinpaint.propagation.layers.scene import Scene
from vidinpaint.propagation.layers.sightings import AHEAD, Sighting
from vidinpaint.propagation.layers.template import Match, Template

RADIUS, PER_SPEED, PER_FRAME, MAX_RADIUS = 4, 0.35, 1.5, 18  # of the search, in pixels; it grows while a thing is lost
MIN_SEEN, MAX_ERROR = 0.1, 0.66  # of a match
MIN_SEEN_AGAIN, MAX_ERROR_AGAIN = 0.35, 0.76  # of the first after a gap: the thing has changed, and may be another
IN_SIGHT, MOST_MISSES = 0.6, 4  # visible share at which it should be found, and how often it may not be
LONGEST_GAP = 30  # frames
DAMPING = 0.9  # of growing and turning, per frame


class Track(NamedTuple):
    """points float64 (N, 2) of a thing, around (0, 0); matches: by the frames in which it was found."""

    points: np.ndarray
    matches: dict[int, Match]

    def share_in(self, mask: np.ndarray, pose: np.ndarray) -> float:
        """Of its points, in a mask bool (H, W)."""
        return float(values_at(mask, mapped(pose, self.points)).mean())


def follow(scene: Scene, sighting: Sighting) -> Track:
    """Forward and backward from a sighting, as long as the thing is found, and has lately touched a mask."""
    centre = sighting.points.mean(0)
    track = Track(sighting.points - centre, {sighting.frame: Match(translation(*centre), 1, 0)})
    for direction in (1, -1):
        touched = sighting.frame
        for t, match in _matches(scene, sighting, direction):
            track.matches[t] = match
            if t - direction not in track.matches or track.share_in(scene.masks[t], match.pose):
                touched = t
            if abs(t - touched) > AHEAD:
                break
    return track


def _matches(scene: Scene, sighting: Sighting, direction: int) -> Iterator[tuple[int, Match]]:
    centre, last, misses = sighting.points.mean(0), sighting.frame, 0
    template = Template(sighting.points - centre, values_at(scene.frame(last), sighting.points))
    pose, rate = translation(*centre), translation(*direction * sighting.velocity) - np.eye(3)
    for t in range(last + direction, len(scene) if direction > 0 else -1, direction):
        pose, gap = pose + rate, abs(t - last) - 1
        rate[:, :2] *= DAMPING
        radius = min(RADIUS + PER_SPEED * np.hypot(*rate[:2, 2]) + PER_FRAME * gap, MAX_RADIUS)
        match = template.find(scene.frame(t), scene.visible[t], pose, int(radius), gap)
        if _is_found(match, gap):
            rate += _gains(match, gap) * (match.pose - pose) / (gap + 1)
            template.learn(scene.frame(t), scene.visible[t], match.pose, gap + 1)
            pose, last, misses = match.pose, t, 0
            yield t, match
        else:
            misses += match.seen > IN_SIGHT
            has_left = not (0 <= pose[0, 2] < scene.masks.shape[2] and 0 <= pose[1, 2] < scene.masks.shape[1])
            if has_left or misses >= MOST_MISSES or gap >= LONGEST_GAP:
                return


def _is_found(match: Match, gap: int) -> bool:
    return match.seen > (MIN_SEEN_AGAIN if gap > 1 else MIN_SEEN) and match.error < (
        MAX_ERROR_AGAIN if gap else MAX_ERROR
    )


def _gains(match: Match, gap: int) -> np.ndarray:
    """(3,): how far the columns of a pose's rate follow a match; little where little is seen."""
    return np.array([0.3 * match.seen, 0.3 * match.seen, min(1, 0.05 + 0.4 * match.seen**2 + 0.2 * gap)])

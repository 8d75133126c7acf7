"""`ShadowFeatures`: the input of the network for each frame, in blocks of 2 x 2 pixels.

A shadow is darker than its ground at other times (`along_ground`), stays beside its object while the ground passes
(`along_object`), and begins at its feet. Differences are those of logarithms, so a shadow is as deep on any ground.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean, lengths
from vidinpaint.numerics.lower_parts import HALF, QUARTER, lower_parts
from vidinpaint.numerics.resampling import block_any, block_means
from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.propagation.shadows.along_ground import BRIGHTER, COLOUR, DARKER, NEXT, SOON, WEIGHT, along_ground
from vidinpaint.propagation.shadows.along_object import along_object, centres_of

BLOCK, CHANNELS = 2, 32
CONTRAST, OBJECT = 3, 28  # two of the channels
BLACK = np.float32(0.04)  # added to all values, so that the noise of the darkest ones has no large logarithm
FARTHEST, HIDDEN = 200, -1000  # distances to the object: where there is none, and of blocks that show no ground
DECAY = 0.87  # see `along_object`
ELSEWHERE = 0.1  # weight of such frames, see `along_ground`
TINY = np.float32(1e-6)


class ShadowFeatures:
    """Of two or more consecutive frames, of which one at least has a mask.

    frames  float32 (T, H, W, 3) RGB in [0, 1], upright and of the same exposure; not read under the masks
    masks   bool (T, H, W), True = the object
    flows   float32 (T - 1, h, w, 2) of the ground, in blocks: forward and backward, as in `FlowPair`
    covered bool (T, H, W): where the frames were made up, and are not compared with others. Default: nowhere
    """

    def __init__(
        self, frames: np.ndarray, masks: np.ndarray, flows: Sequence[np.ndarray], covered: np.ndarray | None = None
    ) -> None:
        self.centres, self._forward = centres_of(masks) / BLOCK, flows[0]
        self._pictures = pictures = stacked(lambda one: _picture(*one), zip(frames, masks))
        if covered is not None and covered.any():
            pictures = pictures.copy()
            pictures[..., 3][block_any(covered, BLOCK)] = HIDDEN
        self._ways = in_threads(
            lambda way: along_ground(pictures[::way], flows[way < 0][::way], self.centres[::way])[::way], (1, -1)
        )
        self._lasting = along_object(stacked(self._to_average, range(len(masks))), self.centres, DECAY)

    @property
    def uncovered(self) -> np.ndarray:
        """bool (T, h, w): the ground that other frames show with the object elsewhere."""
        return np.asarray(sum(way[:, WEIGHT] for way in self._ways) > ELSEWHERE)

    def of_frame(self, t: int) -> np.ndarray:
        """float32 (CHANNELS, h, w), from -1 to 1."""
        later, earlier = (way[t] for way in self._ways)
        colour, distance = np.moveaxis(self._pictures[t, ..., :3], 2, 0), self._pictures[t, ..., 3]
        shown, trust, *sums = self._lasting[t] + TINY
        pair = min(t, len(self._forward) - 1)
        speed = lengths(self._forward[pair] - (self.centres[pair + 1] - self.centres[pair]))
        planes = [
            (colour.mean(0) + 1) / 2 * (distance > 0), *_tints(colour), _contrast(self._pictures[t]),
            *_differences(later), *_differences(earlier), *_tints(_mean_difference(later + earlier)),
            shown, trust, *(one / (trust + 0.01) for one in sums[:2]), *(one / (shown + 0.01) for one in sums[2:]),
            _squashed(speed), _squashed(np.maximum(distance, 0) / 12), *_places(distance < 0),
        ]  # fmt: skip
        return np.array(planes, np.float32)

    def _to_average(self, t: int) -> np.ndarray:
        """Two weights, two planes that are multiplied by the second, and more that are by the first."""
        later, earlier = (way[t] for way in self._ways)
        both, contrast = later + earlier, _contrast(self._pictures[t])
        trust, difference = _trust(both), _squashed(4 * _mean_difference(both).mean(0))
        darker, brighter = np.minimum(later[DARKER], earlier[DARKER]), np.maximum(later[BRIGHTER], earlier[BRIGHTER])
        changes = map(_squashed, (4 * darker, 4 * brighter, 12 * (later[NEXT] - earlier[NEXT])))
        shown = self._pictures[t, ..., 3] > 0
        return np.array([shown, trust, trust * difference, trust * np.abs(difference), contrast, *changes], np.float32)


def _picture(frame: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """See `along_ground`."""
    known = (~mask).view(np.uint8)
    means = block_means(cv2.copyTo(cv2.cvtColor(frame, cv2.COLOR_RGB2RGBA), known), BLOCK)
    shown = means[..., 3] > 0
    picture = np.log(np.maximum(means, 0) / np.maximum(means[..., 3:], TINY) + BLACK)
    distance = cv2.distanceTransform(shown.view(np.uint8), cv2.DIST_L2, cv2.DIST_MASK_5)
    picture[..., 3] = np.where(shown, np.minimum(distance, FARTHEST), HIDDEN)
    return np.asarray(picture)


def _contrast(picture: np.ndarray) -> np.ndarray:
    """The brightness against that of the surroundings."""
    shown = (picture[..., 3] > 0).astype(np.float32)
    brightness = shown * channel_mean(picture[..., :3])
    total, count = (cv2.blur(each, (31, 15)) for each in (brightness, shown))
    return _squashed(4 * shown * (brightness - total / (count + TINY)))


def _differences(sums: np.ndarray) -> list[np.ndarray]:
    mean = _mean_difference(sums).mean(0)
    return [
        _trust(sums),
        *map(_squashed, (4 * mean, 4 * sums[DARKER], 4 * sums[BRIGHTER], 12 * sums[NEXT], 6 * sums[SOON])),
    ]


def _mean_difference(sums: np.ndarray) -> np.ndarray:
    return np.asarray(sums[COLOUR] / (sums[WEIGHT] + TINY))


def _trust(sums: np.ndarray) -> np.ndarray:
    return _squashed(4 * np.sqrt(sums[WEIGHT]))


def _tints(colour: np.ndarray) -> np.ndarray:
    """Red and blue against green, of logarithms (3, h, w)."""
    return _squashed(4 * (colour[::2] - colour[1]))


def _places(mask: np.ndarray) -> list[np.ndarray]:
    """The object, what is beside its lower half and its feet, and its mirror image under them."""
    lowest = len(mask) - 1 - mask[::-1].argmax(0)
    ground = cv2.dilate((lowest * mask.any(0)).astype(np.uint16)[None], np.ones((1, 21), np.uint8)).astype(int)
    rows = 2 * ground - np.arange(len(mask))[:, None]
    mirrored = np.take_along_axis(mask, rows.clip(0, len(mask) - 1), 0) & (rows >= 0) & (rows < ground)
    return [mask, lower_parts(mask, HALF), lower_parts(mask, QUARTER), mirrored]


def _squashed(values: np.ndarray) -> np.ndarray:
    """From -1 to 1; small values stay as they are."""
    return np.asarray(values / (1 + np.abs(values)))

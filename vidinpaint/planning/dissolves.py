"""Finds dissolves: one scene changes gradually into another over 8 to 40 frames. Their middle separates two shots.

During a dissolve, each frame is a mixture of a frame before and a frame after it, whose share rises from 0 to 1, and
these two show different scenes. Frames of a moving camera are not such mixtures; without motion, both ends are alike.
On five real clips (1029 frames), mixtures explain at most 59 % of any range whose ends differ by 0.55 or more. Of 180
dissolves that were made from these clips, with content in motion, three quarters are found, nearly all within a quarter
of their length of the true middle; long dissolves with much motion are missed most often.
"""

from collections import deque
from dataclasses import dataclass

import numpy as np

from vidinpaint.planning.common_part import have_common_part
from vidinpaint.planning.compared_pictures import compared_pictures
from vidinpaint.planning.difference import far_difference, picture_difference

SPANS = (10, 16, 26, 42)  # frames between the two ends that are compared
INTERVAL = 2  # frames between two ends that are tried
POSITIONS = (0, 0.25, 0.5, 0.75, 1)  # in a span: its ends, and where mixtures of them are tested
MIN_DIFFERENCE = 0.6  # picture difference of the two ends
MIN_HALF_DIFFERENCE = 0.4  # of the middle and one end; less is a camera that pans over something soft
MAX_UNEXPLAINED = 0.3  # share of a frame's contrast that the mixture does not explain
MIN_WEIGHT = 0.15  # of each end in the middle
MAX_SUM_ERROR = 0.3  # distance of the sum of both weights from 1; in a fade through black the sum is small
MAX_CORRELATION = 0.75  # of the two ends; above, they show the same
MIN_CONTRAST = 6.0  # grey levels of the ends; below, they do not determine a mixture
NOISE = 4.0  # grey levels squared that any frame has


@dataclass(frozen=True, order=True)
class Dissolve:
    """Between the frames start and stop, which are no mixtures; `middle` is the first with more of the second scene."""

    unexplained: float
    start: int
    stop: int
    middle: int


class DissolveDetector:
    """Takes small grey frames in order, uint8 (h, w), and holds those of the longest span."""

    def __init__(self) -> None:
        self._recent: deque[np.ndarray] = deque(maxlen=SPANS[-1] + 1)
        self._count = 0
        self._found: list[Dissolve] = []

    def feed(self, picture: np.ndarray) -> None:
        self._recent.append(picture)
        self._count += 1
        if self._count % INTERVAL:
            return
        for span in SPANS:
            if len(self._recent) > span:
                self._test_span(span)

    def dissolves(self) -> list[Dissolve]:
        """The dissolves so far, without overlap, the best explained first."""
        best: list[Dissolve] = []
        for dissolve in sorted(self._found):
            if all(dissolve.stop <= other.start or dissolve.start >= other.stop for other in best):
                best.append(dissolve)
        return best

    def _test_span(self, span: int) -> None:
        """Add a dissolve if the last `span` frames are one, from the first to the last of them."""
        frames = list(self._recent)[-1 - span :]
        tested = compared_pictures([frames[round(position * span)] for position in POSITIONS])
        unexplained = _unexplained(tested)
        if unexplained <= MAX_UNEXPLAINED and _scene_changes(*tested[::2]):
            (one, other), _ = _mixtures(_covariances(compared_pictures(frames)))
            start = self._count - 1 - span
            self._found.append(Dissolve(unexplained, start, start + span, start + int(np.argmax(other > one))))


def _unexplained(pictures: list[np.ndarray]) -> float:
    """The largest share of a picture's contrast that is no mixture of the first and the last; 1 if there is none."""
    covariances = _covariances(pictures)
    first, last = covariances[0, 0], covariances[-1, -1]
    if min(first, last) < MIN_CONTRAST**2 or covariances[0, -1] > MAX_CORRELATION * (first * last) ** 0.5:
        return 1.0
    weights, unexplained = _mixtures(covariances)
    are_mixed = weights.min() >= -MIN_WEIGHT and weights[:, len(pictures) // 2].min() >= MIN_WEIGHT
    return float(unexplained.max()) if are_mixed and np.abs(weights.sum(0) - 1).max() <= MAX_SUM_ERROR else 1.0


def _scene_changes(first: np.ndarray, middle: np.ndarray, last: np.ndarray) -> bool:
    return (
        _difference(first, last) >= MIN_DIFFERENCE
        and max(_difference(first, middle), _difference(middle, last)) >= MIN_HALF_DIFFERENCE
        and not have_common_part(first, last)
    )


def _difference(one: np.ndarray, other: np.ndarray) -> float:
    """How much of one frame does not occur in the other, allowing for motion and another exposure."""
    return min(measure(one, other) for measure in (picture_difference, far_difference))


def _covariances(pictures: list[np.ndarray]) -> np.ndarray:
    """float64 (N, N)."""
    return np.cov([picture.ravel() for picture in pictures], bias=True)


def _mixtures(covariances: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """The weights (2, N) of the first and the last picture that explain each best; the share (N,) that they do not."""
    with_ends, powers = covariances[[0, -1]], covariances.diagonal()
    weights = np.linalg.lstsq(with_ends[:, [0, -1]], with_ends, rcond=None)[0]
    return weights, (powers - (weights * with_ends).sum(0)) / (powers + NOISE)

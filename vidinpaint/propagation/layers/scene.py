"""`Scene`: small frames and their motion, each made when it is first needed; most clips need only a few."""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.affine import displacements, from_blocks
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.resampling import block_any, block_means
from vidinpaint.numerics.threads import in_threads

LINES = 240  # of its frames, about; all pixels in this folder are theirs
SIGMA = 0.8  # pixels of blur, so that a thing is recognised a little out of place
STEP = 2  # pixels between the samples of flow
TO_PIXELS = from_blocks(STEP)
TO_SAMPLES = np.linalg.inv(TO_PIXELS)
EVERY = 5  # frames between those in which things are looked for
GRID, MIN_SAMPLES = 6, 12  # samples between those that give the ground's motion, and how many it takes
FLOW = MaskedDis(finest=0, stride=4, rounds=3)


class Scene:
    """T frames of H x W pixels.

    read    gives frame t, float32 (H, W, 3) RGB in [0, 1]
    masks   bool (T, H, W), True = inpaint
    unseen  the same, and all else that does not show the scene; these pixels are never used
    """

    def __init__(self, read: Callable[[int], np.ndarray], masks: np.ndarray, unseen: np.ndarray) -> None:
        self.masks, self.visible, self._read = masks, ~dilate(unseen, 1, "square"), read
        self._frames: dict[int, np.ndarray] = {}
        self._motions: dict[int, tuple[np.ndarray, np.ndarray]] = {}

    def __len__(self) -> int:
        return len(self.masks)

    @property
    def searched(self) -> range:
        """The frames in which things are looked for."""
        return range(1, len(self) - 1, EVERY)

    def frame(self, t: int) -> np.ndarray:
        """uint8 (H, W, 3), blurred a little."""
        if t not in self._frames:
            picture, box = self._read(t).copy(), bounding_box(~self.visible[t])
            if box:
                region = box.expanded(1, 1, *picture.shape[1::-1]).slices
                picture[region] = push_pull(picture[region], self.visible[t][region])
            self._frames[t] = cv2.GaussianBlur(cv2.convertScaleAbs(picture, alpha=255), (5, 5), SIGMA)
        return self._frames[t]

    def motion(self, t: int) -> tuple[np.ndarray, np.ndarray]:
        """To the next frame: flow float32 (h, w, 2), in samples; and the affine map of the ground, in pixels."""
        if t not in self._motions:
            pair = np.stack([block_means(self.frame(each), STEP) for each in (t, t + 1)]) / np.float32(255)
            unseen = block_any(~self.visible[t : t + 2], STEP)
            flow = FLOW.forward_only(pair, unseen)
            self._motions[t] = flow, TO_PIXELS @ _most_common(flow, ~unseen[0]) @ TO_SAMPLES
        return self._motions[t]

    def ground_error(self, t: int) -> float:
        """Pixels by which the flow to the next frame differs from the ground's map, in the median."""
        flow, ground = self.motion(t)
        return STEP * float(np.median(lengths(flow - ground_flow(ground, flow.shape[:2]))))

    def ground(self, frames: range, rough: bool = False) -> np.ndarray:
        """float64 (N, 3, 3): the maps of the ground from the first of some consecutive frames to each.

        rough  whether each frame moves like the nearest `searched` one, whose flow is known. Default: False
        """
        measured = [min(self.searched, key=lambda other: abs(other - t)) if rough else t for t in frames[:-1]]
        maps = [np.eye(3)]
        for _, step in in_threads(self.motion, measured):
            maps.append(step @ maps[-1])
        return np.array(maps)


def ground_flow(ground: np.ndarray, shape: tuple[int, ...]) -> np.ndarray:
    """(h, w, 2), in samples: that of an affine map in pixels; see `Scene.motion`."""
    return displacements(TO_SAMPLES @ ground @ TO_PIXELS, shape)


def _most_common(flow: np.ndarray, known: np.ndarray) -> np.ndarray:
    """The affine map that most of the known flow follows; no motion if there is none."""
    rows, columns = (GRID * each for each in np.nonzero(known[::GRID, ::GRID]))
    if len(rows) < MIN_SAMPLES:
        return np.eye(3)
    points = np.stack([columns, rows], 1).astype(np.float32)
    affine, _ = cv2.estimateAffine2D(points, points + flow[rows, columns], method=cv2.LMEDS)
    return np.eye(3) if affine is None or np.linalg.det(affine[:, :2]) < 0.5 else np.vstack([affine, (0, 0, 1)])

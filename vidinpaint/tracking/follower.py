"""`Follower`: carries the mask of an object from frame to frame, in one direction, and finds it when it was lost."""

from collections.abc import Callable, Iterator

import cv2
import numpy as np

from vidinpaint.tracking.mask_network import MaskNetwork
from vidinpaint.tracking.object_memory import ObjectMemory
from vidinpaint.tracking.pictures import Pictures
from vidinpaint.tracking.recogniser import Recogniser
from vidinpaint.tracking.view import View, area, reduced_mask, regions, surroundings

LEAST_AREA = 12  # pixels of an object that is still followed
UNLIKE, PATIENCE = 0.25, 3  # similarity of what is no longer the object, and in how many frames until it is lost
WAITING = 4  # frames for which an object that is not seen is expected where it was last
FOUND_AREA = 0.2  # of what may be the lost object, relative to that of its last masks
EVERYWHERE = 4  # frames after which a lost object is looked for in the whole picture, not only where it was last
IsAnother = Callable[[np.ndarray], bool]
"""is_another(mask): whether what turns up in place of the lost object is not it."""


class Follower:
    """Starts from a frame in which the object is known, and takes the frames after or before it one by one.

    Pictures are uint8 (H, W, 3) RGB, masks float32 (H, W), 0 to 1.
    """

    def __init__(self, recogniser: Recogniser, network: MaskNetwork, picture: np.ndarray, mask: np.ndarray) -> None:
        self._recogniser, self._network = recogniser.copy(), network
        self._memory = ObjectMemory(recogniser.network, picture, mask)
        self._unlike = self._lost = 0  # frames in a row

    def step(self, picture: np.ndarray, is_another: IsAnother) -> np.ndarray:
        """The object in the next frame; zero while it is lost."""
        mask = self._followed(picture, is_another) if self._lost < WAITING else None
        if mask is None:
            self._lost += 1
            mask = self._searched(picture, is_another)
        return mask

    def way(self, pictures: Pictures, frames: range) -> Iterator[tuple[int, np.ndarray]]:
        """(frame, mask) of the next frames that show the object, until it is lost; it is not searched for."""
        for frame in frames:
            if (mask := self._followed(pictures[frame], lambda _: False)) is not None:
                yield frame, mask
                continue
            self._lost += 1
            if self._lost == WAITING:
                return

    def _followed(self, picture: np.ndarray, is_another: IsAnother) -> np.ndarray | None:
        look = self._memory.look(picture)
        mask, features = self._network(look), look.described.features
        found = look.on_grid(mask)
        self._unlike = self._unlike + 1 if self._recogniser.similarity(features, found) < UNLIKE else 0
        if area(mask) < LEAST_AREA or self._unlike >= PATIENCE or (self._lost and is_another(mask)):
            return None
        self._memory.learn(look, mask)
        self._recogniser.learn(features, found)
        self._lost = 0
        return mask

    def _searched(self, picture: np.ndarray, is_another: IsAnother) -> np.ndarray:
        """Look for the lost object where it was last, and from time to time everywhere."""
        view = View(picture)
        last = reduced_mask(self._memory.lately, view.grey.shape)
        region = surroundings(last > 0.5)
        assert region is not None
        places = regions(view, region) if self._lost % EVERYWHERE == 0 else [region]
        _, found = self._recogniser.search(view, places, max(LEAST_AREA, FOUND_AREA * area(last)))
        mask = np.asarray(cv2.resize(found, picture.shape[1::-1]))
        if not area(mask) or is_another(mask):
            return np.zeros_like(mask)
        self._memory.jump_to(picture, mask)
        self._unlike = self._lost = 0
        return mask

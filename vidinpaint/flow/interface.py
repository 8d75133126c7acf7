"""Base classes of flow methods and of learned flow completion."""

from abc import ABC, abstractmethod
from typing import ClassVar

import numpy as np

from vidinpaint.core.settings import Settings
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.threads import stacked


class FlowMethod(Settings, ABC):
    """Estimates optical flow. A frozen dataclass whose fields are its settings, in a file of the same name."""

    completes: ClassVar[bool] = False
    """Whether `estimate_around` continues the flow under the masks."""

    @abstractmethod
    def estimate(self, frames: np.ndarray, wanted: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """Flow forward and backward, each float32 (T - 1, H, W, 2) as (dx, dy) in pixels.

        frames float32 (T, H, W, 3) RGB in [0, 1]; wanted bool (T - 1,): pairs to estimate, the flow of the others stays
        zero. The flow of a pair must not depend on the other pairs.
        """

    def estimate_around(
        self, frames: np.ndarray, masks: np.ndarray, wanted: np.ndarray
    ) -> tuple[np.ndarray, np.ndarray]:
        """As `estimate`, for frames of which the masked pixels, bool (T, H, W), are unknown and must not count.

        The flow is right only beside the masks. By default it is estimated with the masks inpainted roughly.
        """
        return self.estimate(stacked(lambda t: push_pull(frames[t], ~masks[t]), range(len(masks))), wanted)

    def improve(self, frames: np.ndarray, forward: np.ndarray, backward: np.ndarray, wanted: np.ndarray) -> None:
        """As `estimate`, from a guess of both flows, which is changed in place. By default the guess is not used."""
        forward[:], backward[:] = self.estimate(frames, wanted)

    def match_finer(self, frames: np.ndarray, masks: np.ndarray, forward: np.ndarray, backward: np.ndarray) -> None:
        """Improve the flow (h, w, 2) of one pair around the masks, in place, by its two frames at twice the size.

        frames float32 (2, H, W, 3), masks bool (2, H, W); h and w are half of H and W, rounded up. By default it stays.
        """
        return

    def for_downscaled(self, times: int) -> "FlowMethod":
        """The method for frames halved `times` times, with settings that keep its flow as exact as possible there."""
        return self

    def for_thin_masks(self) -> "FlowMethod":
        """The method for letters and other thin masks in large frames, where less exact flow does as well."""
        return self


class FlowCompletion(ABC):
    """Completes flow under masks with the help of a network."""

    @abstractmethod
    def __call__(self, leaving: np.ndarray, coming: np.ndarray, unknown: np.ndarray, masks: np.ndarray) -> np.ndarray:
        """Complete velocities under the masks; see `LearnedCompletion` for the arrays and their units."""

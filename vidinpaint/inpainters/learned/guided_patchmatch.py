"""PatchMatch led by a network: `structure` says what shapes go on, patches of the image give them texture.

The network inpaints the image at a small size; PatchMatch starts from that guess, at that size, and compares it like
known pixels. At larger sizes it goes on as `patchmatch` does, so what is copied are always patches of the image.

When to use: large masks across edges and horizons. Cost: that of `patchmatch`, and one run of a small network. Source:
Zhang 2022, Inpainting at Modern Camera Resolution by Guided PatchMatch with Auto-Curation, section 3.
"""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.settings import setting
from vidinpaint.inpainters.exemplar.patchmatch import PatchMatch
from vidinpaint.inpainters.learned.structure import Structure
from vidinpaint.numerics.resampling import shrunk
from vidinpaint.weights.catalogue import Weights


@dataclass(frozen=True)
class GuidedPatchMatch(PatchMatch):
    """Learned: PatchMatch that starts from the shapes of `structure`, for large masks across edges."""

    coarsest_rounds: int = setting(6, "Rounds at the coarsest size; more lead away from the guide.", low=1, high=1000)
    guide_size: int = setting(128, "Longest side at which the network guides.", low=32, high=512, unit="pixels")
    weights: str = setting("", "Weights of `structure`: a name that `vidinpaint models` lists, or a file.")
    device: str = setting("auto", "Device of the network: auto, cpu, cuda, cuda:1 ...")

    known_weights: ClassVar[tuple[Weights, ...]] = ()  # those of `structure`; it is not curated

    def check_available(self) -> None:
        """See `Inpainter`."""
        self._structure().check_available()

    def inpaint(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """See `ImageInpainter`."""
        whole = np.where(mask[..., None], self._structure().inpaint(image, mask), image)
        return self.inpaint_guided(image, mask, shrunk(whole, self.guide_size), pull=0)  # it tints plain surfaces

    def _structure(self) -> Structure:
        return Structure(weights=self.weights, device=self.device)

"""PatchMatch led by a masked autoencoder, which has learned from a million photos how things go on.

It begins with `network_sketch`. In deep parts of the mask the autoencoder then draws the shapes anew, and patches of
the image give them texture. Thin masks keep the sketch.

When to use: large masks that no frame looks behind, across people, vehicles or buildings. Cost: that of `patchmatch`,
one or two seconds for each region, and 1 GB of memory. Sources: He 2022, Masked Autoencoders Are Scalable Vision
Learners; Zhang 2022, Inpainting at Modern Camera Resolution by Guided PatchMatch with Auto-Curation, section 3.
"""

from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar

import numpy as np

from vidinpaint.core.settings import setting
from vidinpaint.inpainters.exemplar.patchmatch import PatchMatch
from vidinpaint.inpainters.exemplar.plain_bars import continue_bars
from vidinpaint.inpainters.learned.predicted_shapes import with_predicted_shapes
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.running import (
    deterministic,
    device_named,
    loaded_network,
    one_torch_thread,
    require_torch,
)

VIT_MAE_BASE = Weights(
    "vit-mae-base",
    "mae_patchmatch",
    "vit-mae-base/model.safetensors",
    "the masked autoencoder of Meta AI, ViT-B: ImageNet",
    "https://huggingface.co/facebook/vit-mae-base",
    "Apache-2.0 on that page, but CC BY-NC 4.0 in the authors' repository",
)


@dataclass(frozen=True)
class MaePatchMatch(PatchMatch):
    """Learned: PatchMatch along the shapes that a masked autoencoder predicts, for large masks."""

    views: int = setting(4, "Runs of the network for each region, whose mean is taken.", low=1, high=32)
    weights: str = setting("", "A name that `vidinpaint models` lists, or a file; empty: the first installed.")
    device: str = setting("auto", "Device of the network: auto, cpu, cuda, cuda:1 ...")

    known_weights: ClassVar[tuple[Weights, ...]] = (VIT_MAE_BASE,)

    def check_available(self) -> None:
        """See `Inpainter`."""
        require_torch()
        self._path()

    def inpaint(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """See `ImageInpainter`."""
        self.check_available()
        if self.lines:
            image, mask = continue_bars(image, mask)
        return self.inpaint_curated(image, mask)

    def sketch(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        """See `PatchMatch`."""
        return with_predicted_shapes(super().sketch(image, mask), mask, self._predicted, self.views, self.seed)

    def _predicted(self, picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
        import torch

        device = device_named(self.device)
        network = loaded_network(self._path(), ("masked_autoencoder",), device)
        with deterministic(), one_torch_thread():
            return np.asarray(network(*(torch.from_numpy(one).to(device) for one in (picture, shown))).cpu().numpy())

    def _path(self) -> Path:
        return find(self._name, self.weights, self.known_weights)

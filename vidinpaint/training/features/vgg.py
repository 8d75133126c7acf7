"""VGG16's features, from a local file of weights; nothing is downloaded, and no weights are random.

Source: Simonyan 2015, Very Deep Convolutional Networks; the layers pool1 to pool3 as in Liu 2018, section 3.3.
"""

from pathlib import Path
from typing import Any

import torch
from torch import Tensor, nn

from vidinpaint.core.errors import SettingError
from vidinpaint.numerics.imagenet import DEVIATION, MEAN
from vidinpaint.weights.loading import load_network

FILE = "vgg16-397923af.pth"
POOLS = (4, 9, 16)
"""Indices of pool1, pool2 and pool3 in `features`."""


class Vgg16(nn.Module):
    """Images (N, 3, H, W) in [-1, 1] to VGG16's maps after its first three pooling layers; without gradients.

    path   torchvision's ImageNet weights (IMAGENET1K_V1), also as safetensors. Default: "", the file in torch's
           download folder
    Raises SettingError if there is no such file, WeightsError if it is damaged or of another network.
    """

    def __init__(self, path: str = "") -> None:
        super().__init__()
        file = Path(path) if path else Path(torch.hub.get_dir()) / "checkpoints" / FILE
        if not file.is_file():
            remedy = f"Get torchvision's {FILE} and give its path, or set features = 'derivatives', which needs none."
            raise SettingError("VGG16's weights for the perceptual and style losses", f"no file '{file}'", remedy)
        network: Any = load_network(file, "vgg16")
        self.layers = network.features[: POOLS[-1] + 1]
        self.register_buffer("mean", torch.tensor(MEAN).reshape(1, 3, 1, 1), persistent=False)
        self.register_buffer("spread", torch.tensor(DEVIATION).reshape(1, 3, 1, 1), persistent=False)

    def forward(self, image: Tensor) -> list[Tensor]:
        value = ((image + 1) / 2 - self.get_buffer("mean")) / self.get_buffer("spread")
        maps = []
        for index, layer in enumerate(self.layers):
            value = layer(value)
            if index in POOLS:
                maps.append(value)
        return maps

"""A masked autoencoder: a transformer that predicts the hidden patches of a picture from those that it is shown.

Source: He 2022, Masked Autoencoders Are Scalable Vision Learners, section 3.
"""

import torch
from torch import Tensor, nn
from torch.nn import functional as F

from vidinpaint.numerics.imagenet import DEVIATION, MEAN

GRID, PATCH = 14, 16  # patches of a side of the picture, and pixels of a side of a patch
ENCODER_HEAD, DECODER_HEAD = 64, 32  # channels of a head of attention
EPSILON = 1e-6


class Layer(nn.Module):
    """Attention and a perceptron, each after a normalisation; tokens are (n, width)."""

    def __init__(self, width: int, head: int) -> None:
        super().__init__()
        self.head = head
        self.before, self.after = nn.LayerNorm(width, EPSILON), nn.LayerNorm(width, EPSILON)
        self.query, self.key, self.value, self.mixed = (nn.Linear(width, width) for _ in range(4))
        self.widened, self.narrowed = nn.Linear(width, 4 * width), nn.Linear(4 * width, width)

    def forward(self, tokens: Tensor) -> Tensor:
        normal, parts = self.before(tokens), (self.query, self.key, self.value)
        query, key, value = (part(normal).view(1, len(tokens), -1, self.head).transpose(1, 2) for part in parts)
        tokens = tokens + self.mixed(F.scaled_dot_product_attention(query, key, value)[0].transpose(0, 1).flatten(1))
        return tokens + self.narrowed(F.gelu(self.widened(self.after(tokens))))


class MaskedAutoencoder(nn.Module):
    """The defaults are those of ViT-B. Token 0 stands for the whole picture; patches follow row by row."""

    def __init__(self, width: int = 768, depth: int = 12, decoder_width: int = 512, decoder_depth: int = 8) -> None:
        super().__init__()
        self.embedding = nn.Conv2d(3, width, PATCH, PATCH)
        self.whole, self.hidden = (nn.Parameter(torch.zeros(1, 1, each)) for each in (width, decoder_width))
        self.places, self.decoder_places = (
            nn.Parameter(torch.zeros(1, 1 + GRID**2, each)) for each in (width, decoder_width)
        )
        self.encoder = nn.Sequential(*(Layer(width, ENCODER_HEAD) for _ in range(depth)))
        self.decoder = nn.Sequential(*(Layer(decoder_width, DECODER_HEAD) for _ in range(decoder_depth)))
        self.encoded, self.decoded = nn.LayerNorm(width, EPSILON), nn.LayerNorm(decoder_width, EPSILON)
        self.bridge, self.pixels = nn.Linear(width, decoder_width), nn.Linear(decoder_width, 3 * PATCH**2)

    def forward(self, picture: Tensor, shown: Tensor) -> Tensor:
        """Its prediction of a picture float (PATCH * rows, PATCH * columns, 3), RGB in [0, 1].

        shown  bool (rows, columns), True = it sees the patch; with fewer than `GRID`, they lie amid hidden ones
        """
        (rows, columns), mean, deviation = shown.shape, picture.new_tensor(MEAN), picture.new_tensor(DEVIATION)
        numbers = torch.arange(1, 1 + GRID**2, device=shown.device).view(GRID, GRID)
        numbers = numbers[(GRID - rows) // 2 :, (GRID - columns) // 2 :][:rows, :columns]
        given = F.pad(numbers[shown], (1, 0))
        patches = self.embedding(((picture - mean) / deviation).permute(2, 0, 1)).permute(1, 2, 0)
        encoded = self.encoded(self.encoder(torch.cat([self.whole[0], patches[shown]]) + self.places[0, given]))
        tokens = self.hidden[0].repeat(1 + GRID**2, 1).index_copy(0, given, self.bridge(encoded))
        found = self.pixels(self.decoded(self.decoder(tokens + self.decoder_places[0])))[numbers]
        return found.view(rows, columns, PATCH, PATCH, 3).transpose(1, 2).reshape(picture.shape) * deviation + mean

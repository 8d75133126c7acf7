"""`RestorationNetwork`: the network that `vidinpaint.marks.restoration` runs, for `train_restoration.py`.

A small U-Net tells for each pixel how much each estimate counts, for brightness and for colour, and what is left to
correct. It runs on every frame, so that most of it works at a half and a quarter of the size.
"""

from itertools import pairwise

import torch
from matte_network import Block
from torch import Tensor, nn
from torch.nn import functional as F

from vidinpaint.marks.evidence import CHANNELS, ESTIMATES

WIDTHS = 16, 24, 40, 48  # channels of the levels
OPPONENT = torch.tensor([[0.299, 0.587, 0.114], [-0.34, -0.66, 1], [1, -0.84, -0.16]])  # luma, and twice the chroma
COLOURS = 3 * ESTIMATES
SMALL = 0.03  # a difference that is seen at half of its full strength


def _fixed(matrix: Tensor) -> nn.Conv2d:
    mixing = nn.Conv2d(matrix.shape[1], len(matrix), 1, bias=False).requires_grad_(False)
    mixing.weight.copy_(matrix[..., None, None])
    return mixing


class RestorationNetwork(nn.Module):
    """Takes (N, 31, H, W), `Evidence.of_frame`; sides are multiples of 8.

    Returns (N, 4, H, W): what to add to the un-blended frame, and the logarithm of the standard deviation of the sum.
    """

    def __init__(self) -> None:
        super().__init__()
        planes = torch.diag(torch.tensor([1, 1, 30, 1, 1, 8, 30]))
        self.scaled = _fixed(torch.block_diag(0 * OPPONENT, *[OPPONENT / SMALL] * ESTIMATES, planes)[3:])
        self.summed = _fixed(F.pad(SMALL * OPPONENT.inverse().repeat(1, ESTIMATES), (0, 0, 0, 1)))
        fine, half, quarter, eighth = WIDTHS
        self.picture, self.pixel = nn.Conv2d(3, fine, 3, padding=1), nn.Conv2d(CHANNELS - 3, fine, 1)
        self.broad = nn.Conv2d(CHANNELS - 3, half, 2, 2)
        self.down = nn.ModuleList(nn.Conv2d(narrow, wide, 2, 2) for narrow, wide in pairwise(WIDTHS))
        self.up = nn.ModuleList(nn.Conv2d(wide, narrow, 1) for narrow, wide in pairwise(WIDTHS))
        self.blocks = nn.ModuleList(Block(width, False) for width in (half, quarter, eighth, half))
        self.last = nn.Conv2d(fine, fine, 3, padding=1)
        self.weights, self.added = nn.Conv2d(fine, COLOURS, 1), nn.Conv2d(fine, 4, 1)
        for values in (*self.weights.parameters(), *self.added.parameters()):
            nn.init.zeros_(values)

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.picture, self.pixel, self.broad, self.down, self.up, self.blocks, self.last

    def forward(self, values: Tensor) -> Tensor:
        scaled = self.scaled(values)
        seen = scaled / (0.5 + 0.25 * scaled.abs())
        edges = self.picture.weight - 0.95 * self.picture.weight.mean((2, 3), keepdim=True)
        fine = F.relu(self.pixel(seen) + F.conv2d(values[:, :3], 16 * edges, self.picture.bias, padding=1))
        half = self.blocks[0](F.relu(self.broad(seen)) + self.down[0](fine))
        quarter = self.blocks[1](self.down[1](half))
        quarter = quarter + self._enlarged(2, self.blocks[2](self.down[2](quarter)))
        half = self.blocks[3](half + self._enlarged(1, quarter))
        fine = F.relu(self.last(F.relu(fine + self._enlarged(0, half))))
        added = F.conv2d(fine, self.added.weight * _UNITS.view(4, 1, 1, 1), self.added.bias * _UNITS + _USUAL)
        weights = F.conv2d(fine, 0.3 * self.weights.weight, self.weights.bias)
        return self.summed(weights * scaled[:, :COLOURS]) + added

    def _enlarged(self, level: int, values: Tensor) -> Tensor:
        return F.interpolate(self.up[level](values), scale_factor=2.0)


_UNITS, _USUAL = torch.tensor([0.01, 0.01, 0.01, 1]), torch.tensor([0, 0, 0, -3.5])

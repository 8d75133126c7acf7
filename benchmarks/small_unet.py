"""`SmallUnet`: the network for motion, shadows, tracking and companions, all of which have many input channels."""

import torch
from correction_network import BRANCH, blocks, doubling
from torch import Tensor, nn


class SmallUnet(nn.Module):
    """(B, channels, H, W) -> (B, results, H, W); sides are multiples of 8.

    widths  channels at the full size, at half of it, at a quarter, and at an eighth
    depths  blocks at a half, a quarter, an eighth, and again at a quarter and a half
    """

    def __init__(self, channels: int, results: int, widths: tuple[int, ...], depths: tuple[int, ...]) -> None:
        super().__init__()
        full, fine, middle, coarse = widths
        levels = map(blocks, (fine, middle, coarse, middle, fine), depths)
        self.first = nn.Sequential(nn.Conv2d(channels, full, 1), nn.BatchNorm2d(full), nn.ReLU())
        self.to_half = nn.Sequential(nn.Conv2d(full, fine, 2, 2), *next(levels))
        self.to_quarter = nn.Sequential(nn.Conv2d(fine, middle, 2, 2), *next(levels))
        self.at_eighth = nn.Sequential(nn.Conv2d(middle, coarse, 2, 2), *next(levels), *doubling(coarse, middle))
        self.from_quarter = nn.Sequential(*next(levels), *doubling(middle, fine))
        self.from_half = nn.Sequential(*next(levels), *doubling(fine, full))
        self.last = nn.Conv2d(full, results, 1, bias=False)
        nn.init.zeros_(self.last.weight)

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.first, self.to_half, self.to_quarter, self.at_eighth, self.from_quarter, self.from_half

    def forward(self, given: Tensor, more: Tensor | None = None) -> Tensor:
        """more: is added at a quarter of the size."""
        full = self.first(given)
        half = self.to_half(full)
        quarter = self.to_quarter(half) if more is None else self.to_quarter(half) + more
        found = self.from_half(half + self.from_quarter(quarter + self.at_eighth(quarter)))
        return BRANCH * self.last(torch.relu(full + found))

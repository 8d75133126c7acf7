"""`CorrectionNetwork`: the network behind `curation.onnx`.

A U-Net of dense 3 x 3 convolutions, most of them at a quarter and an eighth of the size: that is
what a processor trains fastest, and its speed limits what the network learns.
"""

from torch import Tensor, nn

from vidinpaint.inpainters.correction import CHANNELS

WIDTHS = 32, 64, 96  # channels at a half, a quarter and an eighth of the size
BRANCH = 0.3  # factor of what a block adds; it keeps early steps small


class Block(nn.Sequential):
    """A residual block that begins as the identity."""

    def __init__(self, width: int) -> None:
        first, second = (nn.Conv2d(width, width, 3, padding=1, bias=False) for _ in range(2))
        super().__init__(first, nn.BatchNorm2d(width), nn.ReLU(), second)
        nn.init.zeros_(second.weight)

    def forward(self, features: Tensor) -> Tensor:
        return features + BRANCH * super().forward(features)


def blocks(width: int, count: int) -> list[Block]:
    return [Block(width) for _ in range(count)]


def doubling(inputs: int, outputs: int, side: int = 1) -> list[nn.Module]:
    return [nn.Conv2d(inputs, 4 * outputs, side, padding=side // 2), nn.PixelShuffle(2)]


class CorrectionNetwork(nn.Module):
    """(B, CHANNELS, H, W) -> (B, 3, H, W), see `vidinpaint.inpainters.correction`; sides are multiples of 8."""

    def __init__(self) -> None:
        super().__init__()
        fine, middle, coarse = WIDTHS
        self.to_half = nn.Sequential(nn.Conv2d(CHANNELS, fine, 4, 2, 1), Block(fine))
        self.to_quarter = nn.Sequential(nn.Conv2d(fine, middle, 4, 2, 1), *blocks(middle, 2))
        self.at_eighth = nn.Sequential(nn.Conv2d(middle, coarse, 2, 2), *blocks(coarse, 4), *doubling(coarse, middle))
        self.from_quarter = nn.Sequential(*blocks(middle, 4), *doubling(middle, fine))
        self.from_half = nn.Sequential(*blocks(fine, 2), *doubling(fine, 3, 3))

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.to_half[1:], self.to_quarter, self.at_eighth, self.from_quarter, self.from_half[:-2]

    def forward(self, given: Tensor) -> Tensor:
        half = self.to_half(given)
        quarter = self.to_quarter(half)
        return BRANCH * self.from_half(half + self.from_quarter(quarter + self.at_eighth(quarter)))

"""`SketchNetwork`: a U-Net of dense 3 x 3 convolutions, with most of its weights at a sixteenth of the size."""

from correction_network import BRANCH, blocks, doubling
from torch import Tensor, nn

from vidinpaint.inpainters.correction import CHANNELS

LEVELS = (32, 1, 2), (64, 2, 3), (128, 2, 3), (192, 2, 2)  # channels, and blocks before and after the coarser levels


class Level(nn.Module):
    """Halves its input, works on it with the help of all coarser levels, and doubles it again."""

    def __init__(self, inputs: int, outputs: int, levels: tuple[tuple[int, int, int], ...]) -> None:
        super().__init__()
        (width, before, after), coarser = levels[0], levels[1:]
        side, is_finest = 4 if width <= 64 else 2, levels == LEVELS
        self.down = nn.Sequential(nn.Conv2d(inputs, width, side, 2, side // 2 - 1), *blocks(width, before))
        self.coarser = Level(width, width, coarser) if coarser else None
        self.up = nn.Sequential(*blocks(width, after), *doubling(width, outputs, 3 if is_finest else 1))

    def forward(self, given: Tensor) -> Tensor:
        features = self.down(given)
        return self.up(features + self.coarser(features) if self.coarser else features)


class SketchNetwork(nn.Module):
    """(B, CHANNELS, H, W) -> (B, 6, H, W), a soft change and a sharp one; sides are multiples of 16."""

    def __init__(self) -> None:
        super().__init__()
        self.levels = Level(CHANNELS, 6, LEVELS)

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.levels.down[1:], self.levels.coarser, self.levels.up[:-2]

    def forward(self, given: Tensor) -> Tensor:
        return BRANCH * self.levels(given)

"""Trains the small network that draws the masks of a tracked object, and writes it in ONNX format.

    pip install onnx
    python benchmarks/tracked_things.py build/things
    python benchmarks/tracking_examples.py build/things build/held_out --scenes 50 --held-out
    python benchmarks/tracking_examples.py build/things build/tracking &
    sleep 300 && python benchmarks/train_tracking.py build/tracking build/held_out

Every 1000 steps it prints the region similarity in the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from small_unet import SmallUnet
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, train

from vidinpaint.tracking.object_memory import BLOCK, CHANNELS, CUES
from vidinpaint.tracking.picture_features import FEATURES

BATCH = 8
WIDTHS = 24, 32, 48, 64
ACROSS, COMPONENTS, COLOURS = 2, slice(22, 30), slice(30, 33)  # of the cues
MISSED = 2.5  # cost of a pixel of the object that stays, relative to one beside it that goes


class TrackingNetwork(SmallUnet):
    """See `vidinpaint.tracking.mask_network`. Half of the examples get no features, or it would learn them by heart."""

    def __init__(self) -> None:
        super().__init__(CUES, 1, WIDTHS, depths=(1, 1, 3, 1, 1))
        self.features = nn.Sequential(nn.Dropout2d(0.3), nn.Conv2d(FEATURES, WIDTHS[2], 1, bias=False))

    def forward(self, given: Tensor) -> Tensor:
        return self.of_parts(given[:, :CUES], F.pixel_unshuffle(given[:, CUES:], BLOCK))

    def of_parts(self, cues: Tensor, features: Tensor) -> Tensor:
        return super().forward(cues, self.features(features))


def parts(examples: list[np.ndarray], mirrored: bool = False) -> list[Tensor]:
    """Cues, features and true masks."""
    planes = torch.from_numpy(np.stack(examples)).permute(0, 3, 1, 2)
    each = planes[:, :CUES], F.pixel_unshuffle(planes[:, CUES:CHANNELS], BLOCK), planes[:, CHANNELS:]
    return [
        (one.flip(3) if mirrored else one).to(torch.float32, memory_format=torch.channels_last).div_(127)
        for one in each
    ]


def similarity(found: Tensor, truth: Tensor) -> Tensor:
    both = (found * truth).sum((1, 2, 3))
    return ((both + 20) / ((found + truth).sum((1, 2, 3)) - both + 20)).mean()


def cost(logits: Tensor, truth: Tensor) -> Tensor:
    entropy = F.binary_cross_entropy_with_logits(logits, truth, pos_weight=torch.tensor(MISSED))
    return 3 * entropy + 1 - similarity(logits.sigmoid(), truth)


def loss(network: TrackingNetwork, examples: list[np.ndarray], step: int) -> Tensor:
    """Later examples are drawn more often: their mistakes are those that the network still makes."""
    random, signs = np.random.default_rng(step), torch.ones(BATCH, CUES, 1, 1)
    torch.manual_seed(step)
    cues, features, truth = parts([examples[int(k)] for k in len(examples) * random.power(1.5, BATCH)], step % 2 == 1)
    signs[:, ACROSS], signs[:, COMPONENTS] = (-1) ** step, torch.randn_like(signs[:, COMPONENTS]).sign()
    signs[:, COLOURS] = torch.rand(BATCH, 1, 1, 1) + 0.5
    features[::2] = 0
    return cost(network.of_parts(cues.mul_(signs), features).float(), truth)


@torch.no_grad()
def validate(network: TrackingNetwork, examples: list[np.ndarray]) -> str:
    cues, features, truth = parts(examples)
    logits, blind = (
        torch.cat([*map(network.of_parts, cues.split(8), one.split(8))]) for one in (features, 0 * features)
    )
    found, without = (similarity((one > 0).float(), truth.round()) for one in (logits, blind))
    return f"loss {cost(logits, truth):.3f}, J {found:.3f}, without features {without:.3f}"


if __name__ == "__main__":
    train(Task("tracking", 10000, 4e-3, CHANNELS, TrackingNetwork, loss, validate), __doc__)

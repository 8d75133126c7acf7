"""Trains the small network that corrects flow under masks, and writes it in ONNX format.

    pip install onnx
    python benchmarks/motion_examples.py build/flows
    python benchmarks/motion_examples.py build/held_out --scenes 20 --shared FOLDER_WITH_OTHER_CLIPS
    python benchmarks/train_motion.py build/flows build/held_out --bfloat16

Every 1000 steps it prints the share of the error that remains in the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from correction_network import BRANCH, blocks, doubling
from torch import Tensor, nn
from training_loop import Task, train

from vidinpaint.flow.alternatives import COUNT
from vidinpaint.flow.correction import CHANNELS

BATCH = 16
WIDTHS = 32, 48, 64  # channels at the full and half the size, at a quarter, and at an eighth
SMALL, LARGE = 0.1, 2.0  # pixels: errors between these count relative to those before; larger ones are hopeless
PLAIN = 5.0  # squared grey levels per pixel that are added to any texture


class MotionNetwork(nn.Module):
    """(B, CHANNELS, H, W) -> (B, COUNT + 2, H, W), see `vidinpaint.flow.correction`; sides are multiples of 8."""

    def __init__(self) -> None:
        super().__init__()
        fine, middle, coarse = WIDTHS
        self.first = nn.Sequential(nn.Conv2d(CHANNELS, fine, 1), nn.BatchNorm2d(fine), nn.ReLU())
        self.to_half = nn.Sequential(nn.Conv2d(fine, fine, 2, 2), *blocks(fine, 1))
        self.to_quarter = nn.Sequential(nn.Conv2d(fine, middle, 2, 2), *blocks(middle, 1))
        self.at_eighth = nn.Sequential(nn.Conv2d(middle, coarse, 2, 2), *blocks(coarse, 2), *doubling(coarse, middle))
        self.from_quarter = nn.Sequential(*blocks(middle, 2), *doubling(middle, fine))
        self.from_half = nn.Sequential(*blocks(fine, 1), *doubling(fine, fine))
        self.last = nn.Conv2d(fine, COUNT + 2, 1, bias=False)
        nn.init.zeros_(self.last.weight)

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.first, self.to_half, self.to_quarter, self.at_eighth, self.from_quarter, self.from_half

    def forward(self, given: Tensor) -> Tensor:
        full = self.first(given)
        half = self.to_half(full)
        quarter = self.to_quarter(half)
        found = self.from_half(half + self.from_quarter(quarter + self.at_eighth(quarter)))
        return BRANCH * self.last(torch.relu(full + found))


def errors(network: nn.Module, examples: Tensor) -> tuple[Tensor, Tensor]:
    """(N,) twice, in pixels: with the network and without. Errors count most across edges, where they show."""
    planes = examples.permute(0, 3, 1, 2)
    weights = network(planes[:, :CHANNELS].contiguous(memory_format=torch.channels_last))
    return weighed_errors(weights.contiguous(), planes.contiguous())


@torch.compile(dynamic=False)
def weighed_errors(weights: Tensor, planes: Tensor) -> tuple[Tensor, Tensor]:
    weights, (x, y, size) = weights.float(), planes[:, : 3 * COUNT].float().split(COUNT, 1)
    wanted_x, wanted_y, hidden, xx, xy, yy = planes[:, CHANNELS:].float().unbind(1)
    x, y, counted = x * size**3, y * size**3, hidden * (xx + yy + 10 * PLAIN).sqrt()
    unit = (x.abs() + y.abs()).mean(1)
    x, y = ((weights[:, :COUNT] * one).sum(1) + weights[:, COUNT + k] * unit for k, one in enumerate((x, y)))

    def error(u: Tensor, v: Tensor) -> Tensor:
        square = ((xx + PLAIN) * u * u + 2 * xy * u * v + (yy + PLAIN) * v * v) / (xx + yy + 2 * PLAIN)
        robust = LARGE * torch.log1p((square.abs() + 1e-4).sqrt() / LARGE)
        return (robust * counted).sum((1, 2)) / (counted.sum((1, 2)) + 1)

    return error(hidden * x - wanted_x, hidden * y - wanted_y), error(wanted_x, wanted_y)


def mirrored(examples: Tensor, axes: list[int]) -> Tensor:
    """(N, H, W, C), along x (0), y (1), both or none."""
    signs = torch.ones(examples.shape[3], dtype=examples.dtype)
    for axis in axes:
        signs[axis * COUNT : (axis + 1) * COUNT] *= -1
        signs[[axis, COUNT + axis, CHANNELS + axis, -2]] *= -1  # the slope along it, what is wanted, and xy
    return examples.flip([2 - axis for axis in axes]).mul_(signs)


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    chosen = np.stack([examples[k] for k in np.random.default_rng(step).choice(len(examples), BATCH)])
    precision = torch.bfloat16 if torch.is_autocast_enabled("cpu") else torch.float32
    varied = mirrored(torch.from_numpy(chosen).to(precision), [axis for axis in (0, 1) if step >> axis & 1])
    after, before = errors(network, varied)
    return (after / (before + SMALL)).mean()


@torch.no_grad()
@torch.compiler.set_stance("force_eager")
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    after, before = map(torch.cat, zip(*(errors(network, torch.tensor(one[None]).float()) for one in examples)))
    return f"{(after / (before + SMALL)).sum() / (before / (before + SMALL)).sum():.3f} of the error"


if __name__ == "__main__":
    train(Task("motion", 30000, 2e-3, CHANNELS, MotionNetwork, loss, validate), __doc__)

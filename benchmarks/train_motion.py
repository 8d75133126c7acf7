"""Trains the small network that corrects flow under masks, and writes it in ONNX format.

    pip install onnx
    python benchmarks/motion_examples.py build/flows
    python benchmarks/motion_examples.py build/held_out --scenes 20 --shared FOLDER_WITH_OTHER_CLIPS
    python benchmarks/train_motion.py build/flows build/held_out --bfloat16

Every 1000 steps it prints the share of the error that remains in the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from small_unet import SmallUnet
from torch import Tensor, nn
from training_loop import Task, train

from vidinpaint.flow.alternatives import COUNT
from vidinpaint.flow.correction import CHANNELS

BATCH = 16
SMALL, LARGE = 0.1, 2.0  # pixels: errors between these count relative to those before; larger ones are hopeless
PLAIN = 5.0  # squared grey levels per pixel that are added to any texture


def motion_network() -> nn.Module:
    """See `vidinpaint.flow.correction`."""
    return SmallUnet(CHANNELS, COUNT + 2, widths=(32, 32, 48, 64), depths=(1, 1, 2, 2, 1))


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
    train(Task("motion", 30000, 2e-3, CHANNELS, motion_network, loss, validate), __doc__)

"""Trains the network that guides `patchmatch`, and writes it in ONNX format.

    pip install onnx
    python benchmarks/guide_examples.py build/lines --count 50000
    python benchmarks/guide_examples.py build/held_out --count 192 --held-out
    python benchmarks/train_guide.py build/lines build/held_out --bfloat16 [--result build/guide.onnx]

Every 1000 steps it prints by how much the network beats the lines in held-out photos. See also `training_loop.py`.
"""

import numpy as np
import torch
from correction_network import CorrectionNetwork
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.inpainters.correction import CHANNELS

BATCH, CUT = 20, 72  # examples of a step, and the side of the part of each that it uses
COLOURS = np.array([0, 4, 7, CHANNELS])[:, None]  # channels at which a picture begins
FAINT = 0.2  # contrast, in the network's unit, below which structure hardly counts
STRUCTURE = 0.7  # weight beside the absolute error, which alone lets edges fade


def varied(random: np.random.Generator, example: np.ndarray, cut: int = CUT) -> np.ndarray:
    """A part of it, perhaps mirrored or turned."""
    y, x = random.integers(len(example) - cut + 1, size=2)
    part = example[y : y + cut, x : x + cut][:: random.choice([1, 1, -1]), :: random.choice([1, -1])]
    return part.swapaxes(0, 1) if random.random() < 0.3 else part


def tensors(examples: list[np.ndarray], colours: np.ndarray) -> list[Tensor]:
    """What is given and what is wanted; colours: the new order of red, green and blue."""
    order = np.arange(CHANNELS + 3)
    order[COLOURS + np.arange(3)] = COLOURS + colours
    values = torch.from_numpy(np.array(examples, order="C")).float()
    return [(values @ part).float().permute(0, 3, 1, 2) for part in torch.eye(len(order))[:, order].split(CHANNELS, 1)]


def structure_error(result: Tensor, truth: Tensor, mask: Tensor) -> Tensor:
    """(N,), 0 to 2: as SSIM's term for structure, but of gradients in blocks. A smooth fill gets 1 at any edge."""

    def energy(picture: Tensor) -> Tensor:
        across, down = F.pad(picture.diff(dim=3), (0, 1)), F.pad(picture.diff(dim=2), (0, 0, 0, 1))
        return F.avg_pool2d((across.square() + down.square()).mean(1, keepdim=True), 4, 2)

    weight = F.avg_pool2d(mask, 4, 2)
    error = energy(result - truth) / (energy(result) + energy(truth) + FAINT**2)
    return (error * weight).sum((1, 2, 3)) / weight.sum((1, 2, 3)).clamp(min=1)


@torch.compile(dynamic=False)
def error(network: nn.Module, given: Tensor, wanted: Tensor) -> Tensor:
    lines, mask = given[:, :3], given[:, 3:4]
    result, truth = lines + mask * network(given).float(), lines + wanted
    structure = sum(structure_error(*(F.avg_pool2d(one, side) for one in (result, truth, mask))) for side in (1, 2))
    return (mean_in((result - truth).abs(), mask) + STRUCTURE * structure / 2).mean()


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    chosen = [varied(random, examples[k]) for k in random.choice(len(examples), BATCH)]
    return error(network, *tensors(chosen, random.permutation(3)))


@torch.inference_mode()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    given, wanted = tensors(examples, np.arange(3))
    before, after = (mean_in(one.square(), given[:, 3:4]) + 1e-4 for one in (wanted, wanted - network(given)))
    return f"{10 * torch.log10(before / after).mean():.2f} dB"


if __name__ == "__main__":
    train(Task("guide", 17000, 1.5e-3, CHANNELS, CorrectionNetwork, loss, validate), __doc__)

"""Trains the small network that restores un-blended frames, and writes it in ONNX format.

    pip install onnx
    python benchmarks/restoration_examples.py build/evidence --count 6400
    python benchmarks/restoration_examples.py build/held_out --count 160 --held-out
    python benchmarks/train_restoration.py build/evidence build/held_out [--result build/restoration.onnx]

Every 1000 steps it prints the PSNR in the marks of the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from restoration_network import RestorationNetwork
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.marks.evidence import CHANNELS

BATCH, SHAPE = 12, (48, 56)
CHANGED = np.s_[:, 27:28]  # the channel
FLOOR = (0.7 / 255) ** 2  # squared error that is as good as none
GLANCE = 24  # pixels per side of the parts whose errors count apart: the eye sees the faintest trace on a plain one


def part(random: np.random.Generator, example: np.ndarray) -> np.ndarray:
    top, left = random.integers(0, np.subtract(example.shape[:2], SHAPE) + 1)
    return example[top : top + SHAPE[0], left : left + SHAPE[1]][:: random.choice([1, -1]), :: random.choice([1, -1])]


def errors(network: nn.Module, examples: list[np.ndarray]) -> tuple[Tensor, Tensor, Tensor]:
    """(N, 1, H, W) each: squared errors, the logarithm of the deviation that is told, and where both count."""
    values = torch.from_numpy(np.stack(examples)).float().permute(0, 3, 1, 2)
    found = network(values[:, :CHANNELS].contiguous(memory_format=torch.channels_last)).contiguous()
    return (found[:, :3] - values[:, CHANNELS:]).square().mean(1, keepdim=True), found[:, 3:], values[CHANGED]


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    squares, told, where = errors(network, [part(random, examples[k]) for k in random.choice(len(examples), BATCH)])
    local, share = (F.avg_pool2d(one, GLANCE, 8, 8) for one in (squares * where, where))
    decibels = (torch.log(local / (share + 1e-6) + FLOOR) * share.sqrt()).sum() / share.sqrt().sum()
    return decibels + 0.1 * mean_in(told + (squares.detach() + FLOOR).sqrt() * torch.exp(-told), where).mean()


@torch.inference_mode()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    def psnr(function: nn.Module) -> Tensor:
        return -10 * torch.cat([mean_in(*errors(function, [one])[::2]) for one in examples]).log10().mean()

    return f"{psnr(network):.2f} dB; un-blended alone {psnr(torch.zeros_like):.2f}"


if __name__ == "__main__":
    train(Task("restoration", 30000, 4e-3, CHANNELS, RestorationNetwork, loss, validate), __doc__)

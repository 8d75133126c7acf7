"""Trains the small network that finds the matte of a mark, and writes it in ONNX format.

    pip install onnx
    python benchmarks/mark_examples.py build/marks --count 32000
    python benchmarks/mark_examples.py build/held_out --count 384 --held-out
    python benchmarks/train_matte.py build/marks build/held_out [--steps 37000] [--result build/matte.onnx]

Every 1000 steps it prints, over the held-out examples, the PSNR of the mean background and the error of the opacity in
the mark, and which part of it is found. See also `training_loop.py`.
"""

import itertools

import numpy as np
import torch
from matte_network import MatteNetwork, Result
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.marks.statistics import CHANNELS
from vidinpaint.numerics.morphology import bounding_box, dilate

BATCH, SHAPES = 8, ((48, 96), (48, 96), (56, 112), (80, 112))
CHANGED = 0.025  # opacity from which a pixel is one of the mark
FLOOR = (2 / 255) ** 2  # squared error that is as good as none
ANYWHERE = 0.3  # part of the examples without a box around the mark
FILLED = 0.6  # of an example's middle rows: with more of a mark in them, nothing tells it from the background


def prepared(random: np.random.Generator, example: np.ndarray, height: int, width: int) -> np.ndarray:
    """float32 (height, width, 17): a part of an example, with a rough box and with the pixels near the mark."""
    marked = example[..., -1] > CHANGED
    box, allowed = bounding_box(marked), np.ones_like(marked)
    if box and random.random() > ANYWHERE:
        allowed[:] = False
        allowed[box.expanded(*random.integers(1, 18, 2).tolist(), *marked.shape[::-1]).slices] = True
    top = int(np.mean(random.integers(0, len(marked) - height + 1, 2)))
    left = int(random.integers(0, marked.shape[1] - width + 1))
    layers = example[..., :CHANNELS], allowed, example[..., CHANNELS:], dilate(marked, 2)
    part = np.dstack([layer[top : top + height, left : left + width] for layer in layers]).astype(np.float32)
    return part[:: random.choice([1, 1, -1]), :: random.choice([1, -1])]


def shows_background(example: np.ndarray) -> bool:
    return bool((example[8:-8:2, ::2, -1] > CHANGED).mean() < FILLED)


def batch(random: np.random.Generator, examples: list[np.ndarray], shape: tuple[int, int]) -> tuple[Tensor, Tensor]:
    """What the network sees (N, 8, H, W), and the truth (N, 9, H, W)."""
    parts = torch.from_numpy(np.stack([prepared(random, one, *shape) for one in examples])).permute(0, 3, 1, 2)
    return parts[:, : CHANNELS + 1].contiguous(), parts[:, CHANNELS + 1 :].contiguous()


def error(found: Result, inputs: Tensor, truth: Tensor) -> Tensor:
    """Mainly the logarithm of the squared error of un-blended frames: a decibel counts the same in each example."""
    background, deviation, light, alpha, near = truth.split([3, 1, 3, 1, 1], 1)
    background = torch.where(near > 0, background, inputs[:, :3])
    marked, opacity = (alpha > CHANGED).float(), alpha.amax((2, 3), keepdim=True)
    wrong, off = (found.background - background).square().mean(1, keepdim=True), (found.alpha - alpha).abs()
    squares = wrong + (deviation * off / (1 - alpha).clamp(min=0.2)).square()
    total = 0.5 * torch.log(squares.sum((1, 2, 3)) / near.sum((1, 2, 3)).clamp(min=500) + FLOOR)
    weight = near + 0.3
    matte = 3 * mean_in(F.binary_cross_entropy_with_logits(found.changed, marked, reduction="none"), weight)
    coverage = alpha / opacity.clamp(min=0.1)
    matte += 2 * mean_in(F.binary_cross_entropy_with_logits(found.coverage, coverage, reduction="none"), weight)
    matte += mean_in((found.opacity - opacity).abs() + 3 * off + 3 * (alpha * found.colour - light).abs(), near)
    total += 6 * mean_in((found.unblended - background).abs() * (1 - alpha), near)
    total += 0.8 * torch.log(matte + 1)  # examples that nobody could solve must not drown the others
    errors = torch.cat([off, wrong.sqrt()], 1).detach() + 0.002  # Laplace's distribution of them
    total += 0.2 * mean_in(found.deviations + errors * torch.exp(-found.deviations), near + 0.1)
    return total.mean()


@torch.inference_mode()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    random, rows = np.random.default_rng(0), []
    for example in examples:
        inputs, truth = batch(random, [example], example.shape[:2])
        found, alpha = network(inputs), truth[:, 7:8]
        if (marked := alpha > 2 * CHANGED).sum() > 50:
            psnr = -10 * torch.log10(mean_in((found.background - truth[:, :3]).square(), marked))
            rows.append(
                [psnr, mean_in((found.alpha - alpha).abs(), marked), mean_in(1.0 * (found.changed > 0), marked)]
            )
    return "{:.2f} dB, opacity {:.4f}, found {:.4f}".format(*torch.tensor(rows).mean(0))


class Written(nn.Module):
    """The network with its results as `vidinpaint.marks.matte` reads them."""

    def __init__(self, network: nn.Module) -> None:
        super().__init__()
        self.network = network

    def forward(self, values: Tensor) -> Tensor:
        found = self.network(values)
        deviations = 2**0.5 * torch.exp(found.deviations)
        return torch.cat([torch.sigmoid(found.changed), found.alpha, found.colour, found.background, deviations], 1)


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    drawn = (examples[random.integers(len(examples))] for _ in itertools.count())
    chosen = list(itertools.islice(filter(shows_background, drawn), BATCH))
    inputs, truth = batch(random, chosen, SHAPES[step % len(SHAPES)])
    return error(network(inputs), inputs, truth)


if __name__ == "__main__":
    train(Task("matte", 37000, 1e-3, CHANNELS + 1, MatteNetwork, loss, validate, Written), __doc__)

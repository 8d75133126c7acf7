"""Trains the small network that separates a companion from the ground under a mask, and writes it in ONNX format.

    pip install onnx
    python benchmarks/tracked_things.py build/things
    python benchmarks/companion_examples.py build/things build/companions --scenes 800
    python benchmarks/companion_examples.py build/things build/held_out --scenes 50 --held-out
    python benchmarks/train_companions.py build/companions build/held_out

Every 1000 steps it prints by how much errors fall in the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from numpy.random import Generator
from small_unet import SmallUnet
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.propagation.companions.choices import CUES, PICTURES, RESULT, SIGNED

BATCH, SIDE = 12, 64
EDGES, SHARPNESS = 0.25, 1.0  # weights of errors in the gradients, and in their mean size: blur must not pay
HEDGING = 0.7  # weight of the errors of the chosen pictures themselves: a mixture of two looks like smoke
CHANGE = 0.002  # cost of any other choice than the result so far
EASY = 0.08  # added to the cost of that result, by which an example's cost is divided


class CompanionNetwork(SmallUnet):
    """See `vidinpaint.propagation.companions.separate`."""

    def __init__(self) -> None:
        super().__init__(CUES, PICTURES, widths=(24, 24, 32, 48), depths=(1, 1, 2, 1, 1))

    def forward(self, given: Tensor) -> Tensor:
        return (3 * super().forward(given).float()).softmax(1)


def varied(random: Generator, example: np.ndarray) -> np.ndarray:
    """A part; mirrored, perhaps on its side, and with the cues of other colours."""
    y, x = random.integers(len(example) - SIDE + 1, size=2)
    part = example[y : y + SIDE, x : x + SIDE][:: random.choice([-1, 1]), :: random.choice([-1, 1])]
    part, order = (part.swapaxes(0, 1) if random.random() < 0.3 else part).copy(), random.permutation(3)
    part[..., :SIGNED] = part[..., [*order, *order + 3, *range(6, SIGNED)]] * np.int8(random.choice([-1, 1, 1]))
    return part


def results(network: nn.Module, examples: list[np.ndarray]) -> tuple[Tensor, ...]:
    """(N, C, h, w): the new result, the old one, the truth, the written pixels, and the cost of the choice itself."""
    planes = torch.from_numpy(np.stack(examples)).permute(0, 3, 1, 2)
    weights, rest = network(planes[:, :CUES].float().div_(127)).contiguous(), planes[:, CUES:].contiguous().float()
    (*pictures, truth), written = rest[:, :-1].div_(255).split(3, 1), rest[:, -1:]
    old, mixed = pictures[RESULT], sum(map(torch.mul, pictures, weights.split(1, 1)))
    errors = torch.stack([(picture - truth).abs_().mean(1) for picture in pictures], 1)
    choice = HEDGING * (weights * errors).sum(1, keepdim=True) + CHANGE * (1 - weights[:, RESULT, None])
    return old.lerp(mixed, written), old, old.lerp(truth, written), written, choice


def cost(result: Tensor, truth: Tensor, written: Tensor) -> Tensor:
    """(N,), per written pixel."""
    total, greys = (result - truth).abs().sum((1, 2, 3)) / 3, (result.mean(1), truth.mean(1))
    for own, true in ([grey.diff(dim=axis) for grey in greys] for axis in (1, 2)):
        missing = F.avg_pool2d(own.abs() - true.abs(), 7, divisor_override=1)
        total = total + EDGES * (own - true).abs().sum((1, 2)) + SHARPNESS * missing.abs().sum((1, 2))
    return total / written.sum((1, 2, 3)).clamp(min=300)


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    new, old, *given, choice = results(
        network, [varied(random, examples[k]) for k in random.choice(len(examples), BATCH)]
    )
    return ((cost(new, *given) + mean_in(choice, given[1])) / (cost(old, *given) + EASY)).mean()


@torch.no_grad()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    new, old, truth, written, _ = map(torch.cat, zip(*(results(network, [one]) for one in examples)))
    gain = 10 * ((old - truth).square().sum() / (new - truth).square().sum()).log10()
    ratio = cost(new, truth, written).sum() / cost(old, truth, written).sum()
    return f"cost {ratio:.3f} of the old one, {gain:+.2f} dB"


if __name__ == "__main__":
    train(Task("companions", 11000, 4e-3, CUES, CompanionNetwork, loss, validate), __doc__)

"""Trains the small network that finds the shadow and the reflection of an object, and writes it in ONNX format.

    pip install onnx
    python benchmarks/tracked_things.py build/things
    python benchmarks/shadow_examples.py build/things build/shadows
    python benchmarks/shadow_examples.py build/things build/held_out --scenes 100 --held-out
    python benchmarks/train_shadows.py build/shadows build/held_out

Every 1000 steps it prints how much it finds in the held-out examples. See also `training_loop.py`.
"""

import numpy as np
import torch
from numpy.random import Generator
from small_unet import SmallUnet
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, train

from vidinpaint.propagation.shadows.features import CHANNELS, CONTRAST, OBJECT

BATCH, ROWS = 12, 56
FAINT, PLAIN = 3, 9  # grey levels: a change that nobody sees, and one that everybody does
DEEP = 25  # grey levels from which on a shadow that stays costs twice as much
HARM = 6  # further cost of removing what stands out and is no shadow
BACKWARDS = [*range(4), *range(10, 16), *range(4, 10), *range(16, CHANNELS + 1)]  # channels of a clip played so
CHANGE = 25  # the one whose sign turns then


def shadow_network() -> nn.Module:
    """See `vidinpaint.propagation.shadows.network`."""
    return SmallUnet(CHANNELS, 1, widths=(24, 24, 32, 48), depths=(1, 1, 5, 1, 0))


def varied(random: Generator, example: np.ndarray) -> np.ndarray:
    """Some rows, mostly those around the object's feet; mirrored in space, or in time."""
    foot = len(example) - example[::-1, :, OBJECT].any(1).argmax()
    top = int(np.clip(foot - ROWS * random.normal(0.65, 0.3), 0, len(example) - ROWS))
    part = example[top : top + ROWS, :: random.choice([-1, 1])]
    if random.random() < 0.5:
        part = part.take(BACKWARDS, 2)
        part[..., CHANGE] *= -1
    return part


def answers(network: nn.Module, examples: list[np.ndarray]) -> tuple[Tensor, ...]:
    """(N, h, w): the logits, the true change in grey levels, where the ground shows, and its contrast from 0 to 1."""
    planes = torch.from_numpy(np.stack(examples)).permute(0, 3, 1, 2)
    logits = network(planes[:, :CHANNELS].float().div_(127))[:, 0]
    return logits.float(), planes[:, CHANNELS].float(), planes[:, OBJECT] == 0, planes[:, CONTRAST].abs() / 127


def cost(logits: Tensor, change: Tensor, shown: Tensor, contrast: Tensor) -> Tensor:
    """Large shadows count less for each pixel, and so does the edge of any, which is removed with it anyway."""
    wanted = ((change - FAINT) / (PLAIN - FAINT)).clamp(0, 1) * shown
    near = F.max_pool2d(wanted, 3, 1, 1)
    weight = 1 + change / DEEP - 0.8 * (near - wanted) + HARM * contrast * (near == 0)
    weight *= shown / (200 + wanted.sum((1, 2), keepdim=True)).sqrt()
    return F.binary_cross_entropy_with_logits(logits, wanted, weight, reduction="sum") / (10 * len(logits))


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    return cost(*answers(network, [varied(random, examples[k]) for k in random.choice(len(examples), BATCH)]))


@torch.no_grad()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    logits, change, shown, contrast = map(torch.cat, zip(*(answers(network, [one]) for one in examples)))
    found, plain = shown & (logits > 0), change * shown * (change >= PLAIN)
    recall, precision = plain[found].sum() / plain.sum(), (change[found] > 0).float().mean()
    return f"loss {cost(logits, change, shown, contrast):.3f}, recall {recall:.3f}, precision {precision:.3f}"


if __name__ == "__main__":
    train(Task("shadows", 22000, 4e-3, CHANNELS, shadow_network, loss, validate), __doc__)

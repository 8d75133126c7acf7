"""Trains the small network that corrects what `patchmatch` has synthesised, and writes it in ONNX format.

    pip install onnx
    python benchmarks/curation_examples.py build/candidates --count 16000
    python benchmarks/curation_examples.py build/held_out --count 256 --held-out
    python benchmarks/from_onnx.py vidinpaint/weights/bundled/curation.onnx build/held_out build/start.pt
    python benchmarks/train_curation.py build/candidates build/held_out --start build/start.pt --bfloat16

Every 1000 steps it prints PSNR, deep feature distance and the error of contrast in the masks of the held-out examples.
See also `training_loop.py`.
"""

import numpy as np
import torch
from correction_network import CorrectionNetwork
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.inpainters.correction import CHANNELS
from vidinpaint.networks.feature_difference import squared_difference
from vidinpaint.training.losses.deep_distance import EPSILON
from vidinpaint.weights.image_features import image_features

BATCH, CUT = 8, 96  # examples of a step, and the side of the part of each that it uses
FLOOR = (2 / 255) ** 2  # squared error that is as good as none
BLOCK = 24  # pixels of a side, in which contrast is compared
FAINT = 0.002  # contrast that is as good as none
DECIBEL, CONTRAST = 0.01, 0.2  # weights beside the deep feature distance, which alone rewards fog


def varied(random: np.random.Generator, example: np.ndarray, cut: int) -> np.ndarray:
    """A part of it, perhaps mirrored or turned."""
    y, x = random.integers(len(example) - cut + 1, size=2)
    part = example[y : y + cut, x : x + cut][:: random.choice([1, 1, -1]), :: random.choice([1, -1])]
    return part.swapaxes(0, 1) if random.random() < 0.3 else part


def contrast(picture: Tensor, mask: Tensor) -> Tensor:
    """(N, 9, h, w): logarithm of the masked contrast in blocks, in three bands of Haar wavelets at three sizes.

    With one band for all, the network makes up for blur by a fine grid.
    """
    grey, bands = picture.mean(1, keepdim=True), []
    for side in (2, 4, 8):
        a, b, c, d = F.pixel_unshuffle(grey, 2).split(1, 1)
        grey, mask = (a + b + c + d) / 4, F.avg_pool2d(mask, 2)
        details = torch.cat([a + b - c - d, a - b + c - d, a - b - c + d], 1) / 2
        bands.append(F.avg_pool2d(mask * details.square(), BLOCK // side))
    return 0.5 * torch.log(torch.cat(bands, 1) + FAINT**2)


def errors(network: nn.Module, examples: Tensor, features: nn.Module, order: Tensor) -> Tensor:
    """(3,): means in the masks of the decibels, of the deep feature distance, and of the error of contrast.

    order  int (2, side): rows and columns as the features see them. In a fixed place, they would reward a grid
    """
    given, wanted, truth, unit = examples.float().permute(0, 3, 1, 2).split([CHANNELS, 3, 3, 1], 1)
    mask = given[:, 3:4]
    result = truth + mask * unit * (network(given).float() - wanted)
    result, truth, mask = (one[:, :, order[0, :, None], order[1]] for one in (result, truth, mask))
    maps = zip(*(features.features(2 * picture - 1) for picture in (result, truth)))
    distances = [squared_difference(one.float(), other.float(), EPSILON).sum(1, keepdim=True) for one, other in maps]
    weights = [F.adaptive_avg_pool2d(mask, one.shape[2:]) for one in distances]
    deep = [(one * weight).sum((1, 2, 3)) / (weight.sum((1, 2, 3)) + 1e-6) for one, weight in zip(distances, weights)]
    decibels = -10 * torch.log10(mean_in((result - truth).square(), mask) + FLOOR)
    off = mean_in((contrast(result, mask) - contrast(truth, mask)).abs(), BLOCK**2 * F.avg_pool2d(mask, BLOCK))
    return torch.stack([decibels.mean(), torch.stack(deep).mean(), off.mean()])


compiled_errors = torch.compile(errors, dynamic=False)


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    chosen = np.array([varied(random, examples[k], CUT) for k in random.choice(len(examples), BATCH)], order="C")
    order = torch.from_numpy(np.abs(np.arange(CUT) - random.integers(8, size=(2, 1))))
    decibels, deep, off = compiled_errors(network, torch.from_numpy(chosen), image_features(), order)
    return deep - DECIBEL * decibels + CONTRAST * off


@torch.inference_mode()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    stacked, order = torch.from_numpy(np.stack(examples)), torch.arange(len(examples[0])).expand(2, -1)

    def line(function: nn.Module) -> str:
        return "{:.2f} dB, {:.4f}, {:.3f}".format(*errors(function, stacked, image_features(), order))

    return f"{line(network)}; patches alone {line(lambda given: 0 * given[:, :3])}"


if __name__ == "__main__":
    train(Task("curation", 16000, 8e-4, CHANNELS, CorrectionNetwork, loss, validate), __doc__)

"""Trains the small network that weighs the candidates of a synthesis, and writes it in ONNX format.

    pip install onnx
    python benchmarks/curation_examples.py build/candidates --count 1264
    python benchmarks/curation_examples.py build/held_out --count 96 --held-out
    python benchmarks/train_curation.py build/candidates build/held_out [--result build/curation.onnx]

Every 1000 steps it prints PSNR, deep feature distance and the error of contrast in the masks of the held-out examples.
See also `training_loop.py`.
"""

import numpy as np
import torch
from matte_network import Unet
from torch import Tensor, nn
from torch.nn import functional as F
from training_loop import Task, mean_in, train

from vidinpaint.inpainters.curation import CHANNELS
from vidinpaint.networks.feature_difference import squared_difference
from vidinpaint.training.losses.deep_distance import EPSILON
from vidinpaint.weights.image_features import image_features

WIDTHS = 16, 24, 32  # channels of the levels
BATCH = 6
FLOOR = (2 / 255) ** 2  # squared error that is as good as none
FAINT = 0.004  # contrast that is as good as none
DECIBEL, CONTRAST = 0.01, 0.07  # weights beside the deep feature distance, which alone rewards fog


def blurred(values: Tensor, side: int) -> Tensor:
    return F.avg_pool2d(F.avg_pool2d(values, (1, side), 1, (0, side // 2)), (side, 1), 1, (side // 2, 0))


def contrast(picture: Tensor, side: int, around: int) -> Tensor:
    """(N, 1, H, W): logarithm of the mean size, `around` a pixel, of what is finer than `side` pixels."""
    grey = picture.mean(1, keepdim=True)
    return torch.log(blurred((grey - blurred(grey, side)).abs(), around) + FAINT)


def sharpness(picture: Tensor, mask: Tensor) -> Tensor:
    """(N,): logarithm of the root mean square of edges in the mask; one that is lost in fog lowers it."""
    return 0.5 * torch.log(mean_in((blurred(picture, 3) - blurred(picture, 9)).square(), mask) + FAINT**2)


class CurationNetwork(nn.Module):
    """Takes `candidates` (N, 10, H, W), sides multiples of 8; returns RGB (N, 3, H, W).

    It paints nothing itself: it tells how much of the fine, middle and coarse differences between the method and the
    lines is kept, and how far the lines give way to the smooth candidate.
    """

    def __init__(self) -> None:
        super().__init__()
        self.unet, self.shares = Unet(12, WIDTHS, True), nn.Conv2d(WIDTHS[0], 4, 1)
        nn.init.zeros_(self.shares.weight)
        self.shares.bias.data = torch.tensor([1.0, 1.0, 0.5, -1.5])

    def hidden(self) -> tuple[nn.Module, ...]:
        return (self.unet,)

    def forward(self, values: Tensor) -> Tensor:
        method, lines, smooth, depth = values.split([3, 3, 3, 1], 1)
        apart = [(one - other).mean(1, keepdim=True) for one, other in ((method, lines), (lines, smooth))]
        sizes = [(one - other).abs().mean(1, keepdim=True) for one, other in ((method, lines), (lines, smooth))]
        contrasts = [contrast(one, side, 1) + 4 for one in (method, lines) for side in (3, 9)]
        seen = [depth - 1, (4 * depth).clamp(max=1), 3 * method.mean(1, keepdim=True) - 1.5, *contrasts]
        seen += [torch.tanh(10 * one) for one in apart] + [torch.log(one + 0.01) + 3.5 for one in sizes]
        seen.append(torch.log((method - smooth).abs().mean(1, keepdim=True) + 0.01) + 3.5)
        shares = torch.sigmoid(self.shares(self.unet(F.avg_pool2d(torch.cat(seen, 1), 2))[0]))
        regions = F.interpolate(F.avg_pool2d(shares, 4), scale_factor=8.0, mode="bilinear")  # finer, it draws a grid
        fine, middle, coarse, plain = regions.split(1, 1)
        added = method - lines
        soft = blurred(added, 3)
        softer = blurred(soft, 9)
        return (
            lines
            + 1.2 * (fine * (added - soft) + middle * (soft - softer))
            + coarse * softer
            + plain * (smooth - lines)
        )


def errors(network: nn.Module, examples: list[np.ndarray]) -> Tensor:
    """(3,): means in the masks of the decibels, of the deep feature distance, and of the error of contrast."""
    values, truth = torch.from_numpy(np.stack(examples)).float().permute(0, 3, 1, 2).split([CHANNELS, 3], 1)
    mask = (values[:, -1:] > 0).float()
    result = truth + mask * (network(values) - truth)
    maps = zip(*(image_features().features(2 * picture - 1) for picture in (result, truth)))
    distances = [squared_difference(one, other, EPSILON).sum(1, keepdim=True) for one, other in maps]
    weights = [F.adaptive_avg_pool2d(mask, one.shape[2:]) for one in distances]
    deep = [(one * weight).sum((1, 2, 3)) / (weight.sum((1, 2, 3)) + 1e-6) for one, weight in zip(distances, weights)]
    decibels = -10 * torch.log10(mean_in((result - truth).square(), mask) + FLOOR)
    off = mean_in((contrast(result, 5, 11) - contrast(truth, 5, 11)).abs(), mask)
    off += (sharpness(result, mask) - sharpness(truth, mask)).abs()
    return torch.stack([decibels.mean(), torch.stack(deep).mean(), off.mean()])


def loss(network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
    random = np.random.default_rng(step)
    chosen = [examples[k] for k in random.choice(len(examples), BATCH)]
    turned = [np.rot90(one[:: random.choice([1, -1])], random.integers(4)) for one in chosen]
    return errors(network, turned) @ torch.tensor([-DECIBEL, 1, CONTRAST])


@torch.inference_mode()
def validate(network: nn.Module, examples: list[np.ndarray]) -> str:
    def line(function: nn.Module) -> str:
        return "{:.2f} dB, {:.4f}, {:.3f}".format(*torch.stack([errors(function, [one]) for one in examples]).mean(0))

    fixed = line(lambda values: torch.lerp(values[:, 3:6], values[:, :3], 0.8))
    return f"{line(network)}; the method alone {line(lambda values: values[:, :3])}; .8 of it {fixed}"


if __name__ == "__main__":
    train(Task("curation", 1000, 3e-3, CHANNELS, CurationNetwork, loss, validate), __doc__)

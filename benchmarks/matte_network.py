"""`MatteNetwork`: the network that `vidinpaint.marks.matte` runs, for `train_matte.py`.

A first U-Net tells the opacity and the colour of each pixel. With them the mean of the frames is un-blended, and apart
from that it is interpolated from the pixels beside the mark. A second U-Net weighs the two, and corrects what is left.
Neither has to learn to divide or to interpolate, which small networks do no better than to a few grey levels.
"""

import itertools
from typing import NamedTuple

import torch
from torch import Tensor, nn
from torch.nn import functional as F

from vidinpaint.marks.statistics import LUMA

FIRST, SECOND = (16, 32, 48, 64), (16, 24, 32)  # channels of the levels
CALM = 0.003  # standard deviation that counts as none
LEAST = 0.06  # of the background, that a mark is taken to let through


class Result(NamedTuple):
    """Each (N, 1, H, W), or (N, 3, H, W) for RGB; see `vidinpaint.marks.matte.Matte`.

    changed, coverage  logits: that the mark changes a pixel; of the part of it that the mark covers
    opacity            of the mark's fully covered pixels nearby
    deviations         (N, 2, H, W): logarithms, for alpha and for the background
    """

    changed: Tensor
    coverage: Tensor
    opacity: Tensor
    unblended: Tensor
    alpha: Tensor
    colour: Tensor
    background: Tensor
    deviations: Tensor


class Block(nn.Module):
    """Two convolutions beside a short cut."""

    def __init__(self, width: int, coarse: bool) -> None:
        super().__init__()
        padding = "replicate" if coarse else "zeros"  # coarse levels of small examples would learn where the edge is
        self.first, self.second = (nn.Conv2d(width, width, 3, padding=1, padding_mode=padding) for _ in range(2))
        self.norm = nn.BatchNorm2d(width, momentum=0.02)  # without it, the units of coarse levels die

    def forward(self, values: Tensor) -> Tensor:
        return values + self.second(F.relu(self.norm(self.first(values)), inplace=True))


class Unet(nn.Module):
    """Returns the features of its finest and of its coarsest level."""

    def __init__(self, inputs: int, widths: tuple[int, ...], deep: bool) -> None:
        super().__init__()
        self.first, self.last = (nn.Conv2d(width, widths[0], 3, padding=1) for width in (inputs, widths[0]))
        self.context = nn.Conv2d(widths[-1], widths[-1], 1)
        self.down, self.up = nn.ModuleList(), nn.ModuleList()
        for level, (narrow, wide) in enumerate(itertools.pairwise(widths)):
            self.down.append(nn.Sequential(nn.Conv2d(narrow, wide, 2, 2), Block(wide, level > 0)))
            blocks = [Block(wide, level > 0)] if deep else []
            self.up.append(nn.Sequential(*blocks, nn.ConvTranspose2d(wide, narrow, 2, 2)))

    def forward(self, values: Tensor) -> tuple[Tensor, Tensor]:
        levels = [F.relu(self.first(values), inplace=True)]
        for down in self.down:
            levels.append(down(levels[-1]))
        values = coarsest = levels[-1] + self.context(_around(F.relu(levels[-1]), 5, 11))
        for up, beside in zip(reversed(self.up), reversed(levels[:-1])):
            values = up(values) + beside
        return F.relu(self.last(F.relu(values)), inplace=True), coarsest


class MatteNetwork(nn.Module):
    """Takes (N, 8, H, W): `statistics`, and 1 where the mark may be; sides are multiples of 8."""

    def __init__(self) -> None:
        super().__init__()
        self.first, self.second = Unet(16, FIRST, True), Unet(16, SECOND, False)
        self.matte, self.votes = nn.Conv2d(FIRST[0], 8, 1), nn.Conv2d(FIRST[-1], 2, 1)
        self.correction = nn.Conv2d(SECOND[0], 8, 1)

    def hidden(self) -> tuple[nn.Module, ...]:
        return self.first, self.second

    def forward(self, values: Tensor) -> Result:
        mean, deviation, darkest, brightest, lasting, allowed = values.split([3, 1, 1, 1, 1, 1], 1)
        grey, spread = _grey(mean), torch.log(deviation + CALM)
        seen = [4 * grey - 2, 6 * (mean - grey), 10 * _detail(grey), spread + 4, 3 * _detail(spread), 8 * lasting]
        seen += [4 * darkest - 2, 4 * brightest - 2, 12 * deviation, allowed]
        tint = _detail(mean - grey)
        seen += [12 * tint, 4 * _grey(tint.abs() + 1e-4).sqrt()]  # of marks that are as bright as the picture
        fine, coarse = self.first(_joined(seen))
        changed, coverage, colour, hints = self.matte(fine).contiguous().split([1, 1, 3, 3], 1)
        changed, coverage = (logits + 6 * allowed - 7 for logits in (changed, coverage))
        vote, weight = torch.sigmoid(self.votes(coarse)).split(1, 1)  # a mark mostly has one opacity
        opacity = _enlarged(_around(vote * weight, 9, 21) / (_around(weight, 9, 21) + 1e-6), 8)
        alpha, colour = torch.sigmoid(coverage) * opacity, torch.sigmoid(colour + _grey(colour))
        rest = (1 - alpha).clamp(min=LEAST)
        unblended = ((mean - alpha * colour) / rest).clamp(-0.2, 1.2)

        beside = torch.sigmoid(-changed).detach()
        around = _interpolated(torch.cat([mean, spread], 1), beside**4 + 1e-5)
        smooth, usual = around.split([3, 1], 1)
        left = unblended - smooth
        left_grey = _grey(left)
        seen = [10 * left_grey, 12 * (left - left_grey), 4 * (mean - smooth), 10 * _detail(_grey(smooth))]
        seen += [3 * alpha, beside, 2 * (spread - usual - torch.log(rest)), usual + 4, 4 * grey - 2, hints]
        correction = self.correction(self.second(_joined(seen))[0]).contiguous()
        of_grey, of_colour, added, more, deviations = correction.split([1, 1, 3, 1, 2], 1)
        trusted = torch.sigmoid(of_grey) * left_grey + torch.sigmoid(of_colour) * (left - left_grey)
        background = smooth + trusted + 0.02 * (added + _grey(added))
        return Result(
            changed, coverage, opacity, unblended, alpha * (1 + 0.1 * more), colour, background, deviations - 3.5
        )


def _joined(channels: list[Tensor]) -> Tensor:
    return torch.cat(channels, 1).contiguous(memory_format=torch.channels_last)


def _grey(picture: Tensor) -> Tensor:
    return (picture * torch.from_numpy(LUMA).view(1, 3, 1, 1)).sum(1, keepdim=True)


def _around(values: Tensor, height: int, width: int) -> Tensor:
    """The mean over a rectangle around each pixel."""
    rows = F.avg_pool2d(values, (height, 1), 1, (height // 2, 0), count_include_pad=False)
    return F.avg_pool2d(rows, (1, width), 1, (0, width // 2), count_include_pad=False)


def _enlarged(values: Tensor, factor: int) -> Tensor:
    return F.interpolate(values, scale_factor=float(factor), mode="bilinear")


def _detail(values: Tensor) -> Tensor:
    return values - _enlarged(F.avg_pool2d(values, 8), 8)


def _interpolated(values: Tensor, weight: Tensor, levels: int = 3) -> Tensor:
    """Values with little weight are replaced by means of those around: push-pull (Gortler et al. 1996)."""
    if levels:
        share = F.avg_pool2d(weight, 2)
        coarse = _interpolated(F.avg_pool2d(values * weight, 2) / share, (3 * share).clamp(max=1), levels - 1)
        around = _enlarged(coarse, 2)
    else:
        around = _around(_around(values * weight, 5, 5), 5, 5) / _around(_around(weight, 5, 5), 5, 5)
    return around + weight * (values - around)

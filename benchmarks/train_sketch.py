"""Trains the network behind `sketch.onnx` on a GPU, for a given time.

    python benchmarks/train_sketch.py PHOTOS HELD_OUT VGG16.safetensors FOLDER [--seconds 900]
    python benchmarks/write_sketch.py FOLDER/weights_12.safetensors build/sketch.onnx

Processes make examples while it trains. The network has two results: a soft one, which learns errors of colour and of
structure, and a sharp one, which also learns the distance in the features of VGG16 and, later, to fool critics of these
features. Only the sharp one is used. The speed of the machine decides the number of steps, so no run repeats another.
"""

import argparse
import os
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np
import torch
from photo_pieces import read_photo
from safetensors.torch import load_file, save_file
from sketch_examples import WHITE, example
from sketch_network import SketchNetwork
from torch import Tensor, nn
from torch.nn import functional as F
from torch.utils.data import DataLoader, IterableDataset, get_worker_info
from training_loop import Muon, mean_in

from vidinpaint.inpainters.correction import MAX_DEPTH, PLAIN
from vidinpaint.networks.vgg16 import Vgg16
from vidinpaint.numerics.imagenet import DEVIATION, MEAN

TAPS = {3: 64, 8: 128, 15: 256, 20: 512}  # channels, by the layer of VGG16
FAINT = 0.2  # contrast, in the network's unit, below which structure hardly counts
DEFAULTS = {
    "seconds": 900.0, "batch": 96, "judged": 48, "cut": 160, "pool": 32768, "workers": 13, "together": 32, "rate": 2e-3,
    "adversarial": 0.5, "adversarial_from": 0.35, "device": "cuda", "compiled": 1, "checks": 12, "held": 256,
}  # fmt: skip


class Features(nn.Module):
    """Those of VGG16 at `TAPS`, each of length 1."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.features = Vgg16().features[: max(TAPS) + 1]
        state = load_file(path)
        self.load_state_dict({name: state[name] for name in self.state_dict()})
        self.register_buffer("mean", torch.tensor(MEAN).view(3, 1, 1))
        self.register_buffer("deviation", torch.tensor(DEVIATION).view(3, 1, 1))
        self.requires_grad_(False)

    def forward(self, picture: Tensor) -> list[Tensor]:
        value, maps = (picture - self.mean) / self.deviation, []
        for number, layer in enumerate(self.features):
            value = layer(value)
            if number in TAPS:
                maps.append(value * torch.rsqrt(value.float().square().sum(1, keepdim=True) + 1e-2))
        return maps


class Critic(nn.Module):
    """Tells real features from drawn ones, place by place."""

    def __init__(self, channels: int) -> None:
        super().__init__()
        first = nn.Conv2d(channels, 128, 4, 2, 1) if channels <= 128 else nn.Conv2d(channels, 128, 1)
        self.layers = nn.ModuleList([first, nn.Conv2d(128, 128, 3, padding=1), nn.Conv2d(128, 8, 1)])

    def forward(self, value: Tensor, learns: bool) -> Tensor:
        value = value * value.shape[1] ** 0.5
        for number, layer in enumerate(self.layers):
            weight = F.normalize(layer.weight.flatten(1)).view_as(layer.weight)
            weight, bias = (one if learns else one.detach() for one in (weight, layer.bias))
            value = F.conv2d(F.leaky_relu(value, 0.2) if number else value, weight, bias, layer.stride, layer.padding)
        return value.float().mean(1, keepdim=True)


def unpacked(examples: Tensor) -> tuple[Tensor, ...]:
    """As `network_input`, on the GPU: what is given, the smooth fill, the truth, the mask, the unit of colours."""
    picture, other, truth, depth = (examples.permute(0, 3, 1, 2).float() / WHITE).split(3, 1)
    mask, centred = (depth > 0).float(), picture - picture.mean((2, 3), keepdim=True)
    unit = centred.square().mean((1, 2, 3), keepdim=True).sqrt() + PLAIN
    colours = centred / unit
    detail = colours - F.avg_pool2d(F.pad(colours, (2, 2, 2, 2), "reflect"), 5, 1)
    given = torch.cat([colours, mask, 4 * detail, (other - picture) * (2 / unit), torch.log1p(depth * MAX_DEPTH)], 1)
    return given.contiguous(memory_format=torch.channels_last), picture, truth, mask, unit


def in_mask(values: Tensor, mask: Tensor) -> Tensor:
    weight = F.avg_pool2d(mask, mask.shape[2] // values.shape[2])
    return ((values * weight).sum((1, 2, 3)) / (weight.sum((1, 2, 3)) + 1)).mean()


def structure_error(result: Tensor, truth: Tensor, mask: Tensor) -> Tensor:
    """(N,), 0 to 2: as SSIM's term for structure, but of gradients in blocks. A smooth fill gets 1 at any edge."""

    def energy(picture: Tensor) -> Tensor:
        across, down = F.pad(picture.diff(dim=3), (0, 1)), F.pad(picture.diff(dim=2), (0, 0, 0, 1))
        return F.avg_pool2d((across.square() + down.square()).mean(1, keepdim=True), 4, 2)

    weight = F.avg_pool2d(mask, 4, 2)
    error = energy(result - truth) / (energy(result) + energy(truth) + FAINT**2)
    return (error * weight).sum((1, 2, 3)) / weight.sum((1, 2, 3)).clamp(min=1)


def terms(change: Tensor, features: nn.Module, critics: nn.Module, picture, truth, mask, unit, judged: int) -> Tensor:
    """The soft result's error and that of its structure; the sharp one's error, distance, and the two of critics."""
    soft, sharp = (picture + mask * unit * one for one in change.float().split(3, 1))
    scaled = soft / unit, truth / unit, mask
    structure = sum(structure_error(*(F.avg_pool2d(one, side) for one in scaled)) for side in (1, 2)).mean() / 2
    errors = [mean_in((one - truth).abs() / unit, mask).mean() for one in (soft, sharp)]
    fake, real, mask = features(sharp[:judged]), features(truth[:judged]), mask[:judged]
    deep = sum(in_mask((a - b).square().sum(1, keepdim=True), mask) for a, b in zip(fake, real)) / len(TAPS)
    fooling = judging = 0
    for critic, a, b in zip(critics, fake[1:], real[1:]):
        fooling += in_mask(F.softplus(-critic(a, False)), mask) / len(critics)
        judging += in_mask(F.softplus(critic(a.detach(), True)) + F.softplus(-critic(b, True)), mask) / len(critics)
    return torch.stack([errors[0], structure, errors[1], deep, fooling, judging])


class Examples(IterableDataset):
    def __init__(self, photos, seed: int, together: int) -> None:
        self.photos, self.seed, self.together = photos, seed, together

    def __iter__(self) -> Iterator[np.ndarray]:
        os.nice(10)
        random = np.random.default_rng((self.seed, get_worker_info().id))
        while True:
            yield np.stack([example(random, self.photos) for _ in range(self.together)])


class Pool:
    """The latest examples, on the GPU; a thread adds new ones."""

    def __init__(self, batches: Iterator[Tensor], size: int, device: str) -> None:
        first = next(batches)
        self.examples, self.count = torch.zeros(size, *first.shape[1:], dtype=first.dtype, device=device), 0
        self.add(first)
        threading.Thread(target=lambda: [self.add(one) for one in batches], daemon=True).start()

    def add(self, batch: Tensor) -> None:
        self.examples[self.count % len(self.examples) :][: len(batch)].copy_(batch, non_blocking=True)
        self.count += len(batch)

    def sample(self, random, count: int, cut: int) -> Tensor:
        chosen = torch.randint(min(self.count, len(self.examples)), (count,), device=self.examples.device)
        y, x = random.integers(self.examples.shape[1] - cut + 1, size=2)
        batch = self.examples[:, y : y + cut, x : x + cut][chosen]
        batch[::2] = batch[::2].flip(2)
        batch[::5] = batch[::5].transpose(1, 2).clone()
        batch[::7] = batch[::7].flip(1)
        colours = batch[::3, ..., :9].unflatten(3, (3, 3))
        colours.copy_(colours.roll(int(random.integers(3)), 4).flip(4))
        return batch


@torch.no_grad()
def validate(network, features, critics, examples: Tensor, sheet: Path | None = None) -> str:
    given, picture, truth, mask, unit = unpacked(examples)
    with torch.autocast("cuda", torch.bfloat16):
        change = network(given)
        found = terms(change, features, critics, picture, truth, mask, unit, len(given))
    results = [picture, *(picture + mask * unit * one for one in change.float().split(3, 1))]
    decibels = [-10 * torch.log10(mean_in((one - truth).square(), mask) + 1e-4).mean() for one in results]
    if sheet:
        rows = torch.cat([one[:36] for one in (*results, truth)], 3).clamp(0, 1).permute(0, 2, 3, 1).cpu().numpy()
        cv2.imwrite(str(sheet), np.uint8(255 * np.hstack([np.vstack(rows[k::3]) for k in range(3)]))[..., ::-1])
    return "dB {:.2f} {:.2f} {:.2f} | {:.4f} {:.4f} {:.4f} deep {:.4f} {:.2f} {:.2f}".format(*decibels, *found)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("photos", "held_out", "vgg", "out"):
        parser.add_argument(name, type=Path)
    for name, default in DEFAULTS.items():
        parser.add_argument(f"--{name}", type=type(default), default=default)
    options = parser.parse_args()
    began = time.monotonic()
    cv2.setNumThreads(0)
    torch.set_num_threads(1)
    torch.manual_seed(0)
    random = np.random.default_rng(0)
    photos, others = (
        [read_photo(path) for path in sorted(folder.iterdir())] for folder in (options.photos, options.held_out)
    )
    example(random, photos)
    held = iter(DataLoader(Examples(others, 1, 8), None, num_workers=min(options.workers, 8)))
    held = torch.cat([next(held) for _ in range(options.held // 8)])
    batches = iter(
        DataLoader(
            Examples(photos, 0, options.together), None, num_workers=options.workers, pin_memory=options.device != "cpu"
        )
    )
    pool, held = Pool(batches, options.pool, options.device), held.to(options.device)
    torch.backends.cudnn.benchmark = True
    torch.set_float32_matmul_precision("high")

    def make(module: nn.Module) -> nn.Module:
        return module.to(options.device, memory_format=torch.channels_last)

    network, average, features = make(SketchNetwork()), make(SketchNetwork()).eval(), make(Features(options.vgg))
    critics = make(nn.ModuleList(map(Critic, list(TAPS.values())[1:])))
    inner = [weights for part in network.hidden() for weights in part.parameters() if weights.ndim > 1]
    outer = [weights for weights in network.parameters() if all(weights is not one for one in inner)]
    optimisers = (
        Muon(inner),
        torch.optim.AdamW(outer, weight_decay=0, foreach=True),
        torch.optim.AdamW(critics.parameters(), betas=(0.5, 0.99), foreach=True),
    )
    own, averaged = (
        [one for one in part.state_dict().values() if one.is_floating_point()] for part in (network, average)
    )

    def losses(examples: Tensor) -> Tensor:
        given, *rest = unpacked(examples)
        with torch.autocast(options.device, torch.bfloat16, enabled=options.device != "cpu"):
            return terms(network(given), features, critics, *rest, options.judged)

    losses = torch.compile(losses, dynamic=False) if options.compiled else losses
    print(f"ready {time.monotonic() - began:.0f} s", flush=True)
    losses(pool.sample(random, options.batch, options.cut)).sum().backward()
    print(f"compiled {time.monotonic() - began:.0f} s, {pool.count} examples", flush=True)
    first, step, checks, done, balance = time.monotonic(), 0, 0, 0.0, 0.0
    while done < 1:
        done = min(1, (time.monotonic() - first) / (began + options.seconds - first))
        examples = pool.sample(random, options.batch, options.cut)
        if step % 100 == 0:
            last = network.levels.up[-2].weight
            deep, fooling = (torch.autograd.grad(losses(examples)[k], last)[0].norm() for k in (3, 4))
            ratio = min(1.0, float(deep / (fooling + 1e-9)))
            balance = ratio if step == 0 else 0.8 * balance + 0.2 * ratio
        found = losses(examples)
        adversarial = options.adversarial * balance * min(1, max(0, 10 * (done - options.adversarial_from)))
        for part in (network, critics):
            part.zero_grad()
        (found[0] + 0.7 * found[1] + 0.5 * found[2] + found[3] + adversarial * found[4] + found[5]).backward()
        nn.utils.clip_grad_norm_(network.parameters(), 3.0)
        rate = options.rate * min((step + 1) / 100, 1, 0.02 + (1 - done) / 0.8)
        for optimiser, own_rate in zip(optimisers, (rate, rate, 3e-4)):
            optimiser.param_groups[0]["lr"] = own_rate
            optimiser.step()
        step += 1
        with torch.no_grad():
            torch._foreach_lerp_(averaged, own, max(0.002, 8 / (step + 7)))
        if done * options.checks >= checks + 1:
            checks += 1
            save_file(
                {name: one.half().contiguous().cpu() for name, one in average.state_dict().items()},
                options.out / f"weights_{checks:02d}.safetensors",
            )
            print(f"{done:.2f} step {step} examples {pool.count} balance {balance:.3f}")
            print("  held", validate(average, features, critics, held, options.out / "sheet.png"))
            print("  seen", validate(average, features, critics, pool.examples[: len(held)]), flush=True)


if __name__ == "__main__":
    main()

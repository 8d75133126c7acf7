"""Turns `curation.onnx` into a checkpoint for `--start`, so that its training can go on.

    pip install onnx
    python benchmarks/from_onnx.py vidinpaint/weights/bundled/curation.onnx build/held_out build/start.pt

The file has each normalisation folded into the convolution before it. The examples give it its statistics back.
"""

import argparse
from functools import partial
from pathlib import Path

import numpy as np
import onnx
import torch
from correction_network import Block, CorrectionNetwork
from torch import Tensor, nn
from training_loop import read

from vidinpaint.inpainters.correction import CHANNELS


def convolutions(path: Path) -> list[list[Tensor]]:
    """The weights of each, and any bias, in the order in which they run."""
    graph = onnx.load(str(path)).graph
    tensors = {one.name: torch.tensor(onnx.numpy_helper.to_array(one)) for one in graph.initializer}
    return [[tensors[name] for name in node.input[1:]] for node in graph.node if node.op_type == "Conv"]


def calibrate(scale: Tensor, bias: Tensor, norm: nn.BatchNorm2d, given: tuple[Tensor]) -> None:
    """Let the normalisation make scale * x + bias of what it is given."""
    variance, mean = torch.var_mean(given[0], (0, 2, 3))
    affine = {"weight": scale * (variance + norm.eps).sqrt(), "bias": bias + scale * mean}
    norm.load_state_dict({"running_mean": mean, "running_var": variance, **affine}, strict=False)


@torch.no_grad()
def unfolded(path: Path, given: Tensor) -> dict[str, Tensor]:
    """The state of a `CorrectionNetwork` that does what the file does; given: (N, CHANNELS, H, W), usual inputs."""
    network = CorrectionNetwork().eval()
    own = [part for part in network.modules() if isinstance(part, nn.Conv2d)]
    written = dict(zip(own, convolutions(path), strict=True))
    for convolution, tensors in written.items():
        for parameter, tensor in zip(convolution.parameters(), tensors):
            parameter.copy_(tensor)
    for first, norm, _, second in (part for part in network.modules() if isinstance(part, Block)):
        scale = first.weight.flatten(1).norm(dim=1) / second.weight.flatten(1).norm(dim=1).mean()
        first.weight /= scale[:, None, None, None]  # so that a step changes both convolutions alike
        norm.register_forward_pre_hook(partial(calibrate, scale, written[first][1]))
    network(given)
    return network.state_dict()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("network", "examples", "checkpoint"):
        parser.add_argument(name, type=Path)
    options = parser.parse_args()
    given = torch.from_numpy(np.stack(read(options.examples)[:256])[..., :CHANNELS]).float().permute(0, 3, 1, 2)
    torch.save([unfolded(options.network, given)], options.checkpoint)


if __name__ == "__main__":
    main()

"""`train`: the command line and the loop that the trainings of the networks in ONNX format share.

What is written, and measured, is the average of the weights over the last steps. A run that is started again goes on
from the checkpoint beside the result. Examples may be added while it runs.
"""

import argparse
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import numpy as np
import torch
from torch import Tensor, nn
from torch.nn import functional as F
from torch.optim.swa_utils import AveragedModel, get_ema_multi_avg_fn
from tqdm import trange

WARM_UP, COOLING = 100, 0.8  # the rate falls to 0 over this part of the steps
AVERAGED = 0.995  # part of the average that each step keeps
EVERY = 1000  # steps between two validations


class Task(NamedTuple):
    """network   makes one; `Muon` trains the convolutions of the parts that its method `hidden` returns
    loss      of the network, all examples and the number of the step
    validate  a line about the network and the held-out examples
    written   the network as vidinpaint runs it, which takes `channels`
    """

    name: str
    steps: int
    rate: float
    channels: int
    network: Callable[[], nn.Module]
    loss: Callable[[nn.Module, list[np.ndarray], int], Tensor]
    validate: Callable[[nn.Module, list[np.ndarray]], str]
    written: Callable[[nn.Module], nn.Module] = lambda network: network


class Muon(torch.optim.Optimizer):
    """Momentum that is made orthogonal (Jordan et al. 2024); PyTorch's takes no convolutions, and needs bfloat16."""

    def __init__(self, parameters: list[nn.Parameter]) -> None:
        super().__init__(parameters, {"lr": 0.0})
        shapes = dict.fromkeys(weights.shape for weights in parameters)  # one by one, they would keep a GPU waiting
        self._alike = [[weights for weights in parameters if weights.shape == shape] for shape in shapes]

    @torch.no_grad()
    def step(self) -> None:
        rate = self.param_groups[0]["lr"]
        for alike in self._alike:
            gradients = torch.stack([weights.grad for weights in alike]).flatten(2)
            momentum = self.state[alike[0]].setdefault("momentum", torch.zeros_like(gradients)).lerp_(gradients, 0.05)
            update = F.normalize(gradients.lerp(momentum, 0.95), dim=(1, 2))
            for _ in range(5):
                gram = update @ update.mT
                factor = torch.baddbmm(gram, gram, gram, beta=-4.775, alpha=2.0315)
                update = torch.baddbmm(update, factor, update, beta=3.4445)
            for weights, change in zip(alike, update.view(-1, *alike[0].shape)):
                weights.mul_(1 - 0.05 * rate).sub_(change, alpha=0.2 * rate * max(update.shape[1:]) ** 0.5)


def mean_in(values: Tensor, where: Tensor) -> Tensor:
    """(N,): of each example."""
    return (values.mean(1, keepdim=True) * where).sum((1, 2, 3)) / where.sum((1, 2, 3)).clamp(min=50)


def write(network: nn.Module, channels: int, path: Path) -> None:
    sizes = {name: {2: "height", 3: "width"} for name in ("inputs", "results")}
    names = {"input_names": ["inputs"], "output_names": ["results"], "dynamic_axes": sizes}
    unfinished = path.with_suffix(".part")  # what makes examples may be reading the last one
    torch.onnx.export(network.eval(), (torch.ones(1, channels, 64, 64),), str(unfinished), dynamo=False, **names)
    unfinished.replace(path)


def read(folder: Path) -> list[np.ndarray]:
    return [example for path in sorted(folder.glob("*.npy")) for example in np.asarray(np.load(path, mmap_mode="r"))]


def train(task: Task, usage: str) -> None:
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("examples", type=Path)
    parser.add_argument("held_out", type=Path)
    parser.add_argument("--steps", type=int, default=task.steps)
    parser.add_argument("--result", type=Path, default=Path(f"build/{task.name}.onnx"))
    parser.add_argument("--bfloat16", action="store_true", help="much faster where the processor has AMX")
    parser.add_argument("--start", type=Path, help="the checkpoint of another training to begin with")
    options = parser.parse_args()
    torch.manual_seed(0)
    torch.set_flush_denormal(True)
    network = task.network().to(memory_format=torch.channels_last)
    if options.start:
        network.load_state_dict(torch.load(options.start, weights_only=True)[0])
    average = AveragedModel(network, multi_avg_fn=get_ema_multi_avg_fn(AVERAGED), use_buffers=True).eval()
    inner = [weights for part in network.hidden() for weights in part.parameters() if weights.ndim > 1]
    others = [weights for weights in network.parameters() if all(weights is not one for one in inner)]
    optimisers = Muon(inner), torch.optim.AdamW(others, weight_decay=0, fused=True)
    kept, checkpoint = (network, average, *optimisers), options.result.with_suffix(".pt")
    for part, state in zip(kept, torch.load(checkpoint, weights_only=True) if checkpoint.exists() else ()):
        part.load_state_dict(state)
    for step in trange(int(average.n_averaged), options.steps, unit="step"):
        if step % EVERY == 0:
            examples = read(options.examples)
        network.zero_grad()
        with torch.autocast("cpu", enabled=options.bfloat16):
            loss = task.loss(network, examples, step)
        loss.backward()
        nn.utils.clip_grad_norm_(network.parameters(), 3.0)
        rate = task.rate * min((step + 1) / WARM_UP, 1, (1 - step / options.steps) / COOLING)
        for optimiser in optimisers:
            optimiser.param_groups[0]["lr"] = rate
            with torch.autocast("cpu", enabled=options.bfloat16):
                optimiser.step()
        average.update_parameters(network)
        if (step + 1) % EVERY == 0:
            torch.save([part.state_dict() for part in kept], checkpoint)
            print(f"\nstep {step + 1}: {task.validate(average.module, read(options.held_out))}", flush=True)
            write(task.written(average.module), task.channels, options.result)

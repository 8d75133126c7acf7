"""Teaches the network of `train_shadows.py` to leave dark companions alone, and to answer as before everywhere else.

    python benchmarks/correct_shadows.py build/shadows build/held_out --start build/shadows.pt

Training on with the usual loss did the first, but lost real shadows. Source: Li and Hoiem 2016, Learning without
Forgetting, section 3; Wortsman et al. 2022, Robust Fine-Tuning of Zero-Shot Models, for the mean of both weights.
"""

from copy import deepcopy

import numpy as np
import torch
from torch import Tensor, nn
from torch.nn import functional as F
from train_shadows import BATCH, FAINT, answers, shadow_network, validate, varied
from training_loop import Task, train

from vidinpaint.propagation.shadows.features import CHANNELS

LASTING, CLEARLY = 21, 40  # the channel of the lasting difference from the ground, and its value on a thing
HARM = 8  # further weight of such a thing
HARD = 5  # examples of a batch that are drawn by the mistakes in them
SHARE = 0.2  # of the new weights; half of them saved more companions, but missed parts of deep shadows
RAISED = 0.1  # log odds that are added afterwards: that weight lowers all of them


class Raised(nn.Sequential):
    def forward(self, given: Tensor) -> Tensor:
        return super().forward(given) + RAISED


class Correction:
    """Remembers the network as it was at the first step; so a run cannot be resumed."""

    def targets(self, examples: list[np.ndarray]) -> tuple[Tensor, Tensor]:
        """(N, h, w): the former probabilities, and the things that are no shadow of the object."""
        logits, change, shown, _ = answers(self.before, examples)
        differs = torch.from_numpy(np.stack([one[..., LASTING] > CLEARLY for one in examples]))
        return logits.sigmoid(), shown & differs & (F.max_pool2d(change, 5, 1, 2) < FAINT)

    def loss(self, network: nn.Module, examples: list[np.ndarray], step: int) -> Tensor:
        if not step:
            self.before = deepcopy(network).eval().requires_grad_(False)
            self.mistakes = np.array([min(100, float(torch.mul(*self.targets([one])).sum())) for one in examples])
        random = np.random.default_rng(step)
        hard = random.choice(len(examples), HARD, p=self.mistakes / self.mistakes.sum())
        batch = [varied(random, examples[k]) for k in (*hard, *random.choice(len(examples), BATCH - HARD))]
        (before, things), (logits, _, shown, _) = self.targets(batch), answers(network.eval(), batch)
        return 100 * F.binary_cross_entropy_with_logits(logits, before * ~things, shown + HARM * things)

    def mixed(self, network: nn.Module) -> nn.Module:
        mean, before = shadow_network(), self.before.state_dict()
        after = network.state_dict()
        mean.load_state_dict({name: SHARE * after[name] + (1 - SHARE) * before[name] for name in before})
        return Raised(mean)


if __name__ == "__main__":
    own = Correction()
    train(Task("corrected_shadows", 1000, 5e-4, CHANNELS, shadow_network, own.loss, validate, own.mixed), __doc__)

"""A short training of the flow networks lowers their error on held-out examples."""

from pathlib import Path

import numpy as np
import pytest
import torch

from tests.training.drawn import draw_photos
from vidinpaint.training.recipes.flow_completion import FlowCompletion
from vidinpaint.training.recipes.raft import Raft
from vidinpaint.training.trainer import Trainer
from vidinpaint.training.training_settings import Training


@pytest.mark.slow
def test_raft_learns(tmp_path: Path) -> None:
    photos = draw_photos(tmp_path / "photos", height=200, width=260)
    recipe = Raft(photos, photos, batch_size=2, height=128, width=128, iterations=2, held_out=4)
    training = Training(steps=24, learning_rate=1e-3, warm_up=0.2, average=0.8, validate_every=24, threads=1)
    trainer = Trainer("raft", recipe, training, tmp_path / "run")
    with torch.no_grad():
        before = recipe.validate(trainer.average)
    after = trainer.run(quiet=True)
    assert after["EPE"] < 0.9 * before["EPE"]  # rounding errors grow: 0.6 and 0.54 on two processors
    assert after["DIS"] == before["DIS"]
    assert recipe.sheet(trainer.average).shape == (4 * 128, 3 * 128, 3)


@pytest.mark.slow
def test_flow_completion_learns(tmp_path: Path) -> None:
    recipe = FlowCompletion(width=8, batch_size=4, frames=4, height=16, across=24, held_out=8)
    training = Training(steps=80, learning_rate=3e-3, average=0.9, validate_every=80, threads=1)
    trainer = Trainer("flow_completion", recipe, training, tmp_path / "run")
    with torch.no_grad():
        before = recipe.validate(trainer.average)
    np.testing.assert_allclose(
        before["EPE"], before["smooth interpolation"], rtol=1e-5
    )  # starts as smooth interpolation
    after = trainer.run(quiet=True)
    assert after["EPE"] < before["EPE"]

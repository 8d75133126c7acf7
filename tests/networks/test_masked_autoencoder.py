"""The masked autoencoder, read from a file that transformers has written, computes what transformers does."""

import re
from pathlib import Path

import pytest
import torch
from safetensors.torch import load_file, save_file

from tests.small_networks import small_network
from vidinpaint.networks.masked_autoencoder import GRID, PATCH
from vidinpaint.numerics.imagenet import DEVIATION, MEAN
from vidinpaint.weights.loading import load_network


@torch.no_grad()
@pytest.mark.parametrize("layers", ["decoder_layers", "decoder_encoder.layer"])  # as published, and as written today
def test_it_agrees_with_transformers(tmp_path: Path, layers: str) -> None:
    transformers = pytest.importorskip("transformers")
    sizes = {"hidden_size": 128, "num_attention_heads": 2, "intermediate_size": 512, "num_hidden_layers": 2}
    decoder = {"hidden_size": 64, "num_attention_heads": 2, "intermediate_size": 256, "num_hidden_layers": 1}
    config = transformers.ViTMAEConfig(**sizes, **{f"decoder_{name}": value for name, value in decoder.items()})
    theirs = transformers.ViTMAEForPreTraining(config).eval()
    for parameter in theirs.parameters():
        parameter.normal_(0, 0.1).add_(parameter.dim() == 1)
    theirs.save_pretrained(tmp_path)
    state = load_file(tmp_path / "model.safetensors")
    renamed = {re.sub("decoder_layers|decoder_encoder.layer", layers, name): state[name] for name in state}
    save_file(renamed, tmp_path / "renamed.safetensors")
    picture, mean, deviation = torch.rand(GRID * PATCH, GRID * PATCH, 3), torch.tensor(MEAN), torch.tensor(DEVIATION)
    found = theirs(((picture - mean) / deviation).permute(2, 0, 1)[None])
    expected = theirs.unpatchify(found.logits)[0].permute(1, 2, 0) * deviation + mean

    ours = load_network(tmp_path / "renamed.safetensors", "masked_autoencoder")
    assert torch.allclose(ours(picture, found.mask.view(GRID, GRID) == 0), expected, atol=1e-4)


def test_only_the_patches_that_are_shown_count_also_in_a_smaller_grid() -> None:
    network, picture = small_network("mae_patchmatch"), torch.rand(3 * PATCH, 5 * PATCH, 3)
    shown = torch.ones(3, 5, dtype=torch.bool)
    shown[1, 3] = False
    hidden_changed, shown_changed = picture.clone(), picture.clone()
    hidden_changed[PATCH : 2 * PATCH, 3 * PATCH : 4 * PATCH] = shown_changed[:PATCH, :PATCH] = 0

    result = network(picture, shown)
    assert result.shape == picture.shape
    assert torch.allclose(network(hidden_changed, shown), result, atol=1e-6)
    assert not torch.allclose(network(shown_changed, shown), result, atol=1e-3)

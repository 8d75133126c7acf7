"""Masked autoencoder: model.safetensors of facebook/vit-mae-base, as transformers has written it."""

from functools import reduce
from typing import Any

from vidinpaint.weights.layouts.layout import Layout, State

NAMES = {
    "vit.embeddings.cls_token": "whole",
    "vit.embeddings.position_embeddings": "places",
    "vit.embeddings.patch_embeddings.projection": "embedding",
    "vit.encoder.layer": "encoder",
    "vit.layernorm": "encoded",
    "decoder.mask_token": "hidden",
    "decoder.decoder_pos_embed": "decoder_places",
    "decoder.decoder_embed": "bridge",
    "decoder.decoder_layers": "decoder",
    "decoder.decoder_encoder.layer": "decoder",  # the same, as version 5 writes them
    "decoder.decoder_norm": "decoded",
    "decoder.decoder_pred": "pixels",
    "layernorm_": "",
    "attention.attention.": "",
    "attention.output.dense": "mixed",
    "intermediate.dense": "widened",
    "output.dense": "narrowed",
}
"""Parts of their names and ours, to be replaced in this order."""


def _converted(state: State) -> State:
    return {reduce(lambda name, parts: name.replace(*parts), NAMES.items(), name): state[name] for name in state}


def _settings(state: State) -> dict[str, Any]:
    ours = _converted(state)
    layers = [name.split(".")[0] for name in ours if name.endswith(".query.weight")]
    width, decoder_width = ours["bridge.weight"].shape[::-1]
    depths = {"depth": layers.count("encoder"), "decoder_depth": layers.count("decoder")}
    return {"width": width, "decoder_width": decoder_width, **depths}


LAYOUT = Layout("decoder.decoder_embed.weight", "masked_autoencoder", _settings, _converted)

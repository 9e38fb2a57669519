"""Converts a BERT sentence encoder, with 8-bit weights."""

import json
import shutil
from pathlib import Path
from typing import Any

from ctranslate2 import specs

from office.text.ml_models.conversion.weights import Weights, set_linear, set_norm

ACTIVATIONS = {"gelu": specs.Activation.GELU, "relu": specs.Activation.RELU}


def convert(source: Path, weights: Weights, target: Path) -> None:
    """Write the model into `target` in CTranslate2's format, with the tokenizer from `source`."""
    config = json.loads((source / "config.json").read_bytes())
    spec = specs.TransformerEncoderModelSpec(_encoder(config, weights))
    spec.config.layer_norm_epsilon = config["layer_norm_eps"]
    # The encoder is given token numbers, so the vocabulary only needs the right length.
    spec.register_vocabulary([spec.config.unk_token, *map(str, range(1, config["vocab_size"]))])
    spec.validate()
    spec.optimize(quantization="int8_float32")
    spec.save(str(target))
    shutil.copyfile(source / "tokenizer.json", target / "tokenizer.json")


def _encoder(config: dict[str, Any], weights: Weights) -> Any:
    spec = specs.TransformerEncoderSpec(
        config["num_hidden_layers"],
        config["num_attention_heads"],
        pre_norm=False,
        activation=ACTIVATIONS[config["hidden_act"]],
        layernorm_embedding=True,
    )
    spec.scale_embeddings = False
    spec.embeddings[0].weight = weights["embeddings.word_embeddings.weight"]
    # A single text has one token type, whose embedding is added at every position.
    spec.position_encodings.encodings = (
        weights["embeddings.position_embeddings.weight"]
        + weights["embeddings.token_type_embeddings.weight"][0]
    )
    set_norm(spec.layernorm_embedding, weights, "embeddings.LayerNorm")
    for number, layer in enumerate(spec.layer):
        _layer(layer, weights, f"encoder.layer.{number}")
    return spec


def _layer(layer: Any, weights: Weights, name: str) -> None:
    inputs = (f"{name}.attention.self.{part}" for part in ("query", "key", "value"))
    set_linear(layer.self_attention.linear[0], weights, *inputs)
    set_linear(layer.self_attention.linear[1], weights, f"{name}.attention.output.dense")
    set_norm(layer.self_attention.layer_norm, weights, f"{name}.attention.output.LayerNorm")
    set_linear(layer.ffn.linear_0, weights, f"{name}.intermediate.dense")
    set_linear(layer.ffn.linear_1, weights, f"{name}.output.dense")
    set_norm(layer.ffn.layer_norm, weights, f"{name}.output.LayerNorm")

"""Converts a Whisper model, with 16-bit weights that a graphics card can use too."""

import json
import re
import shutil
from pathlib import Path
from typing import Any

from ctranslate2.specs import WhisperSpec

from office.text.ml_models.conversion.weights import Weights, set_linear, set_norm

LANGUAGE_TOKEN = re.compile(r"<\|[a-z]{2,3}\|>")


def convert(source: Path, weights: Weights, target: Path) -> None:
    """Write the model into `target` in CTranslate2's format, with its settings from `source`."""
    config, generation, tokenizer = (
        json.loads((source / f"{name}.json").read_bytes())
        for name in ("config", "generation_config", "tokenizer")
    )
    vocabulary = _vocabulary(tokenizer, config["vocab_size"])
    spec = _spec(config, weights)
    _configure(spec.config, config | generation, vocabulary)
    spec.register_vocabulary(vocabulary)
    spec.validate()
    spec.optimize(quantization="float16")
    spec.save(str(target))
    for name in ("preprocessor_config.json", "tokenizer.json"):
        shutil.copyfile(source / name, target / name)


def _spec(config: dict[str, Any], weights: Weights) -> Any:
    sizes = (
        "encoder_layers",
        "encoder_attention_heads",
        "decoder_layers",
        "decoder_attention_heads",
    )
    spec = WhisperSpec(*(config[name] for name in sizes))
    set_linear(spec.encoder.conv1, weights, "encoder.conv1")
    set_linear(spec.encoder.conv2, weights, "encoder.conv2")
    spec.decoder.embeddings.weight = tokens = weights["decoder.embed_tokens.weight"]
    spec.decoder.projection.weight = weights.get("proj_out.weight", tokens)
    for side, part in (("encoder", spec.encoder), ("decoder", spec.decoder)):
        part.position_encodings.encodings = weights[f"{side}.embed_positions.weight"]
        set_norm(part.layer_norm, weights, f"{side}.layer_norm")
        for number, layer in enumerate(part.layer):
            _layer(layer, weights, f"{side}.layers.{number}")
    return spec


def _layer(layer: Any, weights: Weights, name: str) -> None:
    _attention(layer.self_attention, weights, f"{name}.self_attn", ("qkv", ["out"]))
    if name.startswith("decoder"):
        _attention(layer.attention, weights, f"{name}.encoder_attn", ("q", "kv", ["out"]))
    set_linear(layer.ffn.linear_0, weights, f"{name}.fc1")
    set_linear(layer.ffn.linear_1, weights, f"{name}.fc2")
    set_norm(layer.ffn.layer_norm, weights, f"{name}.final_layer_norm")


def _attention(spec: Any, weights: Weights, name: str, fused: tuple[Any, ...]) -> None:
    """Assign an attention block's weights. `fused` lists the projections of each linear layer."""
    for linear, parts in zip(spec.linear, fused, strict=True):
        set_linear(linear, weights, *(f"{name}.{part}_proj" for part in parts))
    set_norm(spec.layer_norm, weights, f"{name}_layer_norm")


def _configure(result: Any, config: dict[str, Any], vocabulary: list[str]) -> None:
    """Set the alignment heads, suppressed tokens and languages.

    A fine-tuned model's configuration often lacks the heads and the languages, so they are derived.
    """
    layers, heads = config["decoder_layers"], config["decoder_attention_heads"]
    upper = [(layer, head) for layer in range(layers // 2, layers) for head in range(heads)]
    result.alignment_heads = config.get("alignment_heads") or upper
    result.suppress_ids = config.get("suppress_tokens") or []
    result.suppress_ids_begin = config.get("begin_suppress_tokens") or []
    result.lang_ids = [id for id, token in enumerate(vocabulary) if LANGUAGE_TOKEN.fullmatch(token)]


def _vocabulary(tokenizer: dict[str, Any], size: int) -> list[str]:
    ids = tokenizer["model"]["vocab"] | {t["content"]: t["id"] for t in tokenizer["added_tokens"]}
    by_id = {id: token for token, id in ids.items()}
    tokens = [by_id.get(id, "") for id in range(min(max(by_id) + 1, size))]
    return tokens + [f"<|{step * 0.02:.2f}|>" for step in range(size - len(tokens))]

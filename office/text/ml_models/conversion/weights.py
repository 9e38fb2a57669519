"""Reads a model's weights as NumPy arrays, and assigns them to the layers of CTranslate2."""

import json
from pathlib import Path
from typing import Any

import numpy as np

Weights = dict[str, Any]

TYPES = {"F32": "<f4", "F16": "<f2", "BF16": "<u2", "I64": "<i8"}


def to_array(content: Any, type: str) -> Any:
    """Read bytes as numbers of one of `TYPES`. NumPy lacks BF16, so that becomes float32."""
    numbers = np.frombuffer(content, TYPES[type])
    return (numbers.astype(np.uint32) << 16).view(np.float32) if type == "BF16" else numbers


def read_safetensors(file: Path) -> Weights:
    """Return a file's tensors by name.

    A safetensors file is the length of a JSON index, the index, and the numbers.
    """
    whole = np.memmap(file, np.uint8, "c")  # quantisation writes to it
    start = 8 + int.from_bytes(whole[:8].tobytes(), "little")
    if start > len(whole):
        raise ValueError("the index is longer than the file")
    index = json.loads(whole[8:start].tobytes())
    index.pop("__metadata__", None)
    result = {}
    for name, entry in index.items():
        first, after = entry["data_offsets"]
        numbers = to_array(whole[start + first : start + after], entry["dtype"])
        result[name] = numbers.reshape(entry["shape"])
    return result


def set_linear(spec: Any, weights: Weights, *names: str) -> None:
    """Assign the named projections to a linear layer, joined into one.

    A missing bias, as with Whisper's keys, is zero.
    """
    matrices = {name: weights[f"{name}.weight"] for name in names}
    biases = [
        weights.get(f"{name}.bias", np.zeros(len(matrix), matrix.dtype))
        for name, matrix in matrices.items()
    ]
    spec.weight, spec.bias = np.concatenate(list(matrices.values())), np.concatenate(biases)


def set_norm(spec: Any, weights: Weights, name: str) -> None:
    spec.gamma, spec.beta = weights[f"{name}.weight"], weights[f"{name}.bias"]

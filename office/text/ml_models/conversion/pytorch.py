"""Reads `pytorch_model.bin` without PyTorch: a ZIP file with a pickle and the tensors' storages.

A pickle can call any function that it names. This reader offers it only two harmless ones.
"""

import pickle
from collections import OrderedDict
from pathlib import Path
from typing import IO, Any
from zipfile import ZipFile

import numpy as np

from office.text.ml_models.conversion.weights import Weights, to_array

STORAGE_TYPES = {
    "FloatStorage": "F32",
    "HalfStorage": "F16",
    "BFloat16Storage": "BF16",
    "LongStorage": "I64",
}


class ForbiddenObject(pickle.UnpicklingError):
    """The pickle holds something other than tensors."""


def read_pytorch(file: Path) -> Weights:
    """Return a file's tensors by name. Raise `ForbiddenObject` if it holds anything else."""
    with ZipFile(file) as archive:
        if sum(info.file_size for info in archive.infolist()) > file.stat().st_size:
            raise ValueError("PyTorch does not compress its files")
        [index] = (name for name in archive.namelist() if name.endswith("/data.pkl"))
        with archive.open(index) as content:
            return dict(_TensorUnpickler(content, archive, index.removesuffix(".pkl")).load())


class _TensorUnpickler(pickle.Unpickler):
    """An unpickler that can only build tensors, from the storages in the archive."""

    def __init__(self, content: IO[bytes], archive: ZipFile, folder: str) -> None:
        super().__init__(content)
        self._archive = archive
        self._folder = folder

    def find_class(self, module: str, name: str) -> Any:
        """Resolve a name in the pickle, or raise `ForbiddenObject` unless tensors need it.

        A storage class resolves to the name of its number type, such as "F32".
        """
        match module, name:
            case "collections", "OrderedDict":
                return OrderedDict
            case "torch._utils", "_rebuild_tensor_v2":
                return _rebuild_tensor
            case "torch", _ if name in STORAGE_TYPES:
                return STORAGE_TYPES[name]
        raise ForbiddenObject(f"{module}.{name}")

    def persistent_load(self, id: Any) -> Any:
        """Return the numbers of the storage that the pickle refers to, read from the archive."""
        _, type, key, *_ = id
        return to_array(self._archive.read(f"{self._folder}/{key}"), type)


def _rebuild_tensor(
    storage: Any, offset: int, shape: tuple[int, ...], strides: tuple[int, ...], *_: object
) -> Any:
    """Return a copy of the tensor that lies in a storage.

    Unlike `as_strided`, the `ndarray` constructor checks that it lies within the storage.
    """
    size = storage.itemsize
    steps = [stride * size for stride in strides]
    tensor = np.ndarray(shape, storage.dtype, storage, offset * size, steps)
    if tensor.size > storage.size:
        raise ValueError("a tensor is larger than its storage")
    return tensor.copy()

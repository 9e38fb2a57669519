"""Converts a folder of model files, and tries the result out."""

import shutil
from pathlib import Path

import ctranslate2
import numpy as np
from tokenizers import Tokenizer

from hub.errors import UserError
from office.text.ml_models.conversion import bert, whisper
from office.text.ml_models.conversion.pytorch import ForbiddenObject, read_pytorch
from office.text.ml_models.conversion.weights import Weights, read_safetensors
from office.text.ml_models.encoder import Encoder
from office.text.ml_models.files import CONVERTED, CONVERTED_WEIGHTS, weight_files

CONVERTERS = {"speech": whisper.convert, "similarity": bert.convert}


def convert(purpose: str, source: Path, target: Path) -> None:
    """Write a model in CTranslate2's format. One that has this format already is copied."""
    target.mkdir(parents=True, exist_ok=True)
    if (source / CONVERTED_WEIGHTS).exists():
        for name in CONVERTED:
            if (source / name).exists():
                shutil.copyfile(source / name, target / name)
        return
    weights = {
        name.removeprefix("model.").removeprefix("bert."): tensor
        for file in weight_files(source)
        for name, tensor in _read(file).items()
    }
    CONVERTERS[purpose](source, weights, target)


def _read(file: Path) -> Weights:
    """Read one file of weights, or raise a `UserError` if it is damaged or holds code."""
    try:
        return read_pytorch(file) if file.suffix == ".bin" else read_safetensors(file)
    except ForbiddenObject:
        raise UserError("ml_models.not_only_weights", file=file.name) from None
    except MemoryError:
        raise
    except Exception:  # a damaged pickle can raise anything
        raise UserError("ml_models.damaged", file=file.name) from None


def try_out(purpose: str, folder: Path) -> None:
    """Load a converted model, and raise if it cannot work.

    A speech model is not run here, since the caller transcribes a sample afterwards.
    """
    if purpose == "similarity":
        if not np.isfinite(Encoder(folder).encode(["Cử tri đề nghị sửa đường."])).all():
            raise ValueError("its vectors are not numbers")
        return
    model = ctranslate2.models.Whisper(str(folder), compute_type="int8", intra_threads=1)
    tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
    if not model.is_multilingual or tokenizer.token_to_id("<|vi|>") is None:
        raise UserError("ml_models.no_vietnamese")

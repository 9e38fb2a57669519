"""Which files a model consists of, as published or as converted, and how to check them.

Published files are as on Hugging Face; converted ones are in CTranslate2's format.
"""

import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path

from hub.errors import UserError
from hub.settings import Settings
from office.kit.files.quota import require_quota

Progress = Callable[[int, int], None]  # done and total, or zeros if unknown; it may raise to cancel

MAX_MEGABYTES = 8000
MAX_JSON_BYTES = 64 << 20
CHUNK_SIZE = 1 << 20
CONVERTED_WEIGHTS = "model.bin"
COMMON = ("config.json", "tokenizer.json")
PUBLISHED = {
    "speech": (*COMMON, "generation_config.json", "preprocessor_config.json"),
    "similarity": COMMON,
}
VOCABULARIES = ("vocabulary.json", "vocabulary.txt")
CONVERTED = (*COMMON, *VOCABULARIES, CONVERTED_WEIGHTS, "preprocessor_config.json")
KNOWN = {*PUBLISHED["speech"], *CONVERTED, "manifest.json", "pytorch_model.bin"}
SAFETENSORS = re.compile(r"model(-\d{5}-of-(?P<shards>000\d\d))?\.safetensors")
MODEL_TYPES = {"whisper": "speech", "bert": "similarity"}
SPEC_NAMES = {b"WhisperSpec": "speech", b"TransformerEncoderSpec": "similarity"}


def standard_name(name: str) -> str | None:
    """Return a model file's own name, without a browser's " (1)"; None for any other file."""
    name = re.sub(r" ?\(\d+\)", "", name.lower()).replace(".json.txt", ".json")
    return name if name in KNOWN or SAFETENSORS.fullmatch(name) else None


def weight_files(folder: Path) -> list[Path]:
    """Return the files with the published weights, or none until all are there."""
    files = sorted(folder.glob("model*.safetensors"))
    if not files:
        return list(folder.glob("pytorch_model.bin"))
    match = SAFETENSORS.fullmatch(files[0].name)
    return [] if match and len(files) < int(match["shards"] or 1) else files


def missing_files(folder: Path, purpose: str) -> list[str]:
    if (folder / CONVERTED_WEIGHTS).exists():
        has_vocabulary = any((folder / name).exists() for name in VOCABULARIES)
        needed = COMMON if has_vocabulary else (*COMMON, VOCABULARIES[0])
        return [name for name in needed if not (folder / name).exists()]
    missing = [name for name in PUBLISHED[purpose] if not (folder / name).exists()]
    return missing if weight_files(folder) else [*missing, "model.safetensors / pytorch_model.bin"]


def check_file(file: Path, purpose: str) -> None:
    """Raise a `UserError` if a file is only a link, is damaged, or belongs to another model."""
    with file.open("rb") as content:
        start = content.read(64)
    if start.lstrip().lower().startswith((b"<!doctype", b"<html", b"version https://git-lfs")):
        raise UserError("ml_models.only_a_link", file=file.name)
    found: str | None = purpose
    if file.name == CONVERTED_WEIGHTS:
        found = next((use for name, use in SPEC_NAMES.items() if name in start), None)
    elif file.suffix == ".json" and (model_type := _read_model_type(file)):
        found = MODEL_TYPES.get(model_type)
    if found is None:
        raise UserError("ml_models.unsupported", file=file.name)
    if found != purpose:
        raise UserError(f"ml_models.meant_for_{found}", file=file.name)


def _read_model_type(file: Path) -> str:
    """Return the `model_type` in `config.json`. Any other JSON file is only checked."""
    try:
        with file.open("rb") as content:
            value = json.loads(content.read(MAX_JSON_BYTES))
        return str(value.get("model_type", "")) if file.name == "config.json" else ""
    except ValueError, AttributeError, RecursionError:
        raise UserError("ml_models.damaged", file=file.name) from None


def require_space(settings: Settings, size: int) -> None:
    """Raise a `UserError` unless `size` bytes fit within the quota and above the spare space.

    That must stay free, because the disk may also hold a sitting's journal.
    """
    require_quota(settings, size)
    needed = size + (settings.files_spare_mb << 20)
    free = shutil.disk_usage(settings.models_dir).free
    if free < needed:
        raise UserError("ml_models.no_room", needed=needed // 10**6 + 1, free=free // 10**6)

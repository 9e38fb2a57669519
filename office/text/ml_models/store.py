"""The installed models: one for each purpose, in `models/PURPOSE/NAME` of the data folder.

The file `models/PURPOSE/current` holds the name, so that one rename switches to a new model.
Readers need no lock. Whoever writes holds `locked`.
"""

import hashlib
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from msgspec import DecodeError, Meta, Struct, json

from hub import atomic
from hub.errors import UserError
from hub.locks import open_locked
from office.text.ml_models.processor import processor_is_too_old

if TYPE_CHECKING:
    from hub.settings import Settings

MANIFEST = "manifest.json"
CURRENT = "current"


class ModelFile(Struct, frozen=True):
    size: int
    sha256: str


class Manifest(Struct, frozen=True):
    """Describes a converted model. Its `name` is "custom" unless it is on the list."""

    name: Annotated[str, Meta(pattern=r"\A[a-z0-9-]{1,60}\Z")]
    files: dict[Annotated[str, Meta(pattern=r"\A\w[\w.]{0,60}\Z")], ModelFile]

    @property
    def megabytes(self) -> int:
        return -(-sum(file.size for file in self.files.values()) // 10**6)


class Busy(UserError):
    """Another process is changing this purpose's model."""


def model_folder(settings: Settings, purpose: str) -> Path | None:
    """Return the folder of the model in use, or None if there is none that this PC can run.

    Its name changes whenever the model does.
    """
    overridden = purpose == "speech" and settings.speech_model
    folder = settings.speech_dir if overridden else installed_folder(settings, purpose)
    return None if folder is None or processor_is_too_old() else folder


def installed_folder(settings: Settings, purpose: str) -> Path | None:
    """Return the folder that `current` names, or None if no model is installed."""
    parent = settings.models_dir / purpose
    try:
        name = (parent / CURRENT).read_text(encoding="utf-8").strip()
        return parent / name if name and (parent / name).is_dir() else None
    except OSError, ValueError:
        return None


def read_manifest(folder: Path) -> Manifest | None:
    """Return a model's manifest, or None if it is missing or damaged."""
    try:
        return json.decode((folder / MANIFEST).read_bytes(), type=Manifest)
    except OSError, DecodeError, UnicodeError:
        return None


def describe_file(file: Path) -> ModelFile:
    with file.open("rb") as content:
        return ModelFile(file.stat().st_size, hashlib.file_digest(content, "sha256").hexdigest())


def damaged_file(folder: Path, *, checksums: bool = False) -> str | None:
    """Return the name of a file that is missing or differs from the manifest."""
    if not (manifest := read_manifest(folder)):
        return MANIFEST
    for name, expected in manifest.files.items():
        file = folder / name
        if not file.is_file() or file.stat().st_size != expected.size:
            return name
        if checksums and describe_file(file) != expected:
            return name
    return None


@contextmanager
def locked(settings: Settings, purpose: str) -> Iterator[Path]:
    """Take a purpose's lock or raise `Busy`, and yield an empty scratch folder on its disk."""
    scratch = settings.models_dir / purpose / "scratch"
    scratch.parent.mkdir(parents=True, exist_ok=True)
    try:
        lock = open_locked(scratch.parent / "lock")
    except BlockingIOError:
        raise Busy("ml_models.busy") from None
    with lock:
        shutil.rmtree(scratch, ignore_errors=True)  # left by a killed process
        scratch.mkdir()
        try:
            yield scratch
        finally:
            shutil.rmtree(scratch, ignore_errors=True)


def write_manifest(folder: Path, name: str) -> None:
    files = {file.name: describe_file(file) for file in sorted(folder.iterdir())}
    (folder / MANIFEST).write_bytes(json.encode(Manifest(name, files)))


def activate(settings: Settings, purpose: str, converted: Path) -> None:
    """Put a converted model into use, and delete this purpose's other models and leftovers."""
    from hub.record.backups import sync_to_disk  # loads the database, which readers do without

    manifest = (converted / MANIFEST).read_bytes()
    name = json.decode(manifest, type=Manifest).name
    folder = settings.models_dir / purpose / f"{name}-{hashlib.sha256(manifest).hexdigest()[:12]}"
    pointer = converted.with_name(CURRENT)
    with atomic.writing(folder.with_name(CURRENT), sync=False, temporary=pointer) as stream:
        stream.write(folder.name.encode())
        stream.flush()
        sync_to_disk([*converted.iterdir(), pointer])
        folder.mkdir(exist_ok=True)  # the same model again repairs its files
        for file in list(converted.iterdir()):
            file.replace(folder / file.name)
        sync_to_disk([folder])
    sync_to_disk([folder.parent])
    _delete_folders(settings, purpose, keep=folder)


def remove(settings: Settings, purpose: str, *, keep_installed: bool = False) -> None:
    """Delete unfinished downloads and uploads, and the model unless `keep_installed`."""
    with locked(settings, purpose):
        if not keep_installed:
            (settings.models_dir / purpose / CURRENT).unlink(missing_ok=True)
        _delete_folders(settings, purpose, keep=installed_folder(settings, purpose))


def downloads_folder(settings: Settings, purpose: str) -> Path:
    return settings.models_dir / purpose / "downloading"


def uploads_folder(settings: Settings, purpose: str) -> Path:
    return settings.models_dir / purpose / "uploading"


def _delete_folders(settings: Settings, purpose: str, keep: Path | None) -> None:
    """Delete a purpose's models, downloads and uploads, except `keep`.

    Only folders that this module made are touched, since a technician may keep other models here.
    """
    models = (settings.models_dir / purpose).glob("*-" + "[0-9a-f]" * 12)
    folders = {*models, downloads_folder(settings, purpose), uploads_folder(settings, purpose)}
    for folder in folders - {keep, settings.speech_dir}:
        shutil.rmtree(folder, ignore_errors=True)

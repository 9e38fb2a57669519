"""Installs a model from the list, from files on this machine, or from uploads.

All three fill a folder, which is then checked, converted and tried out. The model in use stays
until that has succeeded.
"""

import shutil
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from subprocess import DEVNULL, TimeoutExpired
from typing import IO

from msgspec import json

from hub.errors import UserError
from hub.progress import step
from hub.settings import Settings
from office.kit.processes import (
    Child,
    ChildTimeout,
    python_command,
    python_environment,
    start_child,
    time_limit,
)
from office.text.ml_models import conversion, files, store
from office.text.ml_models.archive import unpack
from office.text.ml_models.choices import Choice, choices_for
from office.text.ml_models.files import Progress
from office.text.ml_models.processor import require_processor

CONVERSION_SECONDS = 3600.0


def install_choice(settings: Settings, choice: Choice, progress: Progress) -> None:
    from office.text.ml_models.download import download  # the HTTP client is slow to load

    require_processor()
    with store.locked(settings, choice.purpose) as scratch:
        source = store.downloads_folder(settings, choice.purpose) / choice.name
        download(settings, choice, source, progress)
        _install(settings, choice.purpose, source, scratch, progress, choice.name)


def install_paths(
    settings: Settings, purpose: str, paths: Sequence[Path], progress: Progress
) -> None:
    """Install from a ZIP file, a folder or a model's loose files, and leave them unchanged."""
    require_processor()
    with store.locked(settings, purpose) as scratch:
        found = [file for path in paths for file in (path.iterdir() if path.is_dir() else [path])]
        loose = {name: file for file in found if (name := files.standard_name(file.name))}
        for name, file in loose.items():
            (scratch / name).symlink_to(file.resolve(strict=True))
        if not loose and not paths[0].is_dir():
            with paths[0].open("rb") as content:
                unpack(settings, content, paths[0].name, scratch, progress)
        _install(settings, purpose, scratch, scratch, progress)


def add_upload(
    settings: Settings,
    purpose: str,
    name: str,
    content: IO[bytes],
    scratch: Path,
    progress: Progress,
) -> bool:
    """Add one uploaded file, and install the model once it is complete.

    Return False if it needs more files. The caller holds the purpose's lock.
    """
    require_processor()
    if not (standard := files.standard_name(name)):
        unpack(settings, content, name, scratch, progress)
        _install(settings, purpose, scratch, scratch, progress)
        return True
    files.require_space(settings, content.seek(0, 2))
    content.seek(0)
    with (scratch / standard).open("wb") as target:
        shutil.copyfileobj(content, target)
    files.check_file(scratch / standard, purpose)
    source = store.uploads_folder(settings, purpose)
    source.mkdir(exist_ok=True)
    (scratch / standard).replace(source / standard)
    if files.missing_files(source, purpose):
        return False
    try:
        _install(settings, purpose, source, scratch, progress)
    except UserError as error:
        if "file" in error.values:  # only this one has to be uploaded again
            (source / str(error.values["file"])).unlink(missing_ok=True)
        raise
    return True


def _install(
    settings: Settings,
    purpose: str,
    source: Path,
    scratch: Path,
    progress: Progress,
    name: str = "",
) -> None:
    """Check and convert the files in `source`, try the result, and put it into use."""
    with step("ml_models.converting"):
        for file in sorted(source.iterdir()):
            files.check_file(file, purpose)
        if missing := files.missing_files(source, purpose):
            raise UserError("ml_models.missing", files=", ".join(missing))
        name = name or _identify(source, purpose)
        size = sum(file.stat().st_size for file in source.iterdir())
        files.require_space(settings, size // 2 if files.weight_files(source) else size)
        _convert(purpose, source, scratch / "converted", progress)
        store.write_manifest(scratch / "converted", name)
    if purpose == "speech":
        from office.decisions.record.transcripts.sample import check_sample  # loads the database

        with step("ml_models.transcribing_sample"):
            check_sample(settings, scratch / "converted", progress)
    progress(0, 0)  # the last chance to cancel
    store.activate(settings, purpose, scratch / "converted")


def _identify(source: Path, purpose: str) -> str:
    """Return the model's name, and verify its files if their checksums are known."""
    if (source / store.MANIFEST).exists():
        manifest = store.read_manifest(source)
        if (damaged := store.damaged_file(source, checksums=True)) or not manifest:
            raise UserError("ml_models.wrong_checksum", file=damaged or store.MANIFEST)
        return manifest.name
    found = {file.name: store.describe_file(file).sha256 for file in source.iterdir()}
    for choice in choices_for(purpose).values():
        pinned = {name: sha256 for name, sha256 in choice.files.items() if sha256}
        wrong = [name for name, sha256 in pinned.items() if found.get(name) != sha256]
        if pinned and not wrong:
            return choice.name
        # Different models share their other files.
        is_this_model = (pinned.keys() & {"config.json", "model.safetensors"}) - {*wrong}
        if is_this_model and wrong[0] in found:
            raise UserError("ml_models.wrong_checksum", file=wrong[0])
    return "custom"


def _convert(purpose: str, source: Path, target: Path, progress: Progress) -> None:
    """Convert a model in a child process, and raise its refusal.

    Conversion takes gigabytes of memory, and a bad file may crash it.
    """
    command = python_command(conversion.__name__, purpose, source, target)
    try:
        with (
            start_child(command, python_environment("COVERAGE_"), stdin=DEVNULL) as child,
            time_limit(child, CONVERSION_SECONDS),
        ):
            refusal = _wait(child, progress)
    except ChildTimeout:
        raise UserError("ml_models.conversion_stopped") from None
    if child.process.returncode:
        raise UserError("ml_models.conversion_stopped")
    if refusal:
        reason, values = json.decode(refusal)
        raise UserError(reason, **values)


def _wait(child: Child, progress: Progress) -> bytes:
    """Wait for the child and return its output, letting `progress` cancel every second."""
    while True:
        progress(0, 0)
        with suppress(TimeoutExpired):
            return child.process.communicate(timeout=1)[0]

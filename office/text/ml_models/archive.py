"""A model as one ZIP file, which can be carried to a PC without the Internet."""

import zlib
from collections.abc import Iterator
from io import RawIOBase
from pathlib import Path, PurePosixPath
from typing import IO, Any
from zipfile import BadZipFile, ZipFile, ZipInfo

from hub.errors import UserError
from hub.settings import Settings
from office.text.ml_models.files import (
    CHUNK_SIZE,
    MAX_MEGABYTES,
    Progress,
    require_space,
    standard_name,
)


class _Chunks(RawIOBase):
    def __init__(self) -> None:
        self._chunks: list[bytes] = []

    def write(self, content: Any) -> int:
        self._chunks.append(bytes(content))
        return len(content)

    def take(self) -> bytes:
        chunks, self._chunks = self._chunks, []
        return b"".join(chunks)


def pack(folder: Path) -> Iterator[bytes]:
    """Yield a ZIP file of an installed model. Weights hardly compress, so they are stored."""
    output = _Chunks()
    with ZipFile(output, "w") as archive:
        for file in sorted(folder.glob("[!.]*")):  # a hidden file was derived from the others
            info = ZipInfo.from_file(file, file.name, strict_timestamps=False)
            yield from (output.take() for _ in _add(archive, info, file))
    yield output.take()


def _add(archive: ZipFile, info: ZipInfo, file: Path) -> Iterator[int]:
    """Write a file into the archive, yielding after each chunk so that it can be sent."""
    with file.open("rb") as source, archive.open(info, "w") as target:
        while chunk := source.read(CHUNK_SIZE):
            yield target.write(chunk)


def unpack(
    settings: Settings, content: IO[bytes], name: str, folder: Path, progress: Progress
) -> None:
    """Extract a model's files under their standard names, and nothing else."""
    content.seek(0)
    if content.read(2) != b"PK":
        raise UserError("ml_models.not_a_model", file=name)
    try:
        with ZipFile(content) as archive:
            members = _model_members(archive, name)
            require_space(settings, sum(info.file_size for info in members.values()))
            _extract(archive, members, folder, progress)
    except BadZipFile, EOFError, ValueError, zlib.error:
        raise UserError("ml_models.damaged", file=name) from None
    except RuntimeError:  # a password, or a compression method that Python lacks
        raise UserError("ml_models.zip_unsupported", file=name) from None


def _model_members(archive: ZipFile, name: str) -> dict[str, ZipInfo]:
    """Return the model's files in an archive, by their standard names.

    Only the topmost folder that has any counts, since a repository has more configurations below.
    """
    folders: dict[tuple[str, ...], dict[str, ZipInfo]] = {}
    for info in archive.infolist():
        path = PurePosixPath(info.filename.replace("\\", "/"))
        if standard := standard_name(path.name):
            folders.setdefault(path.parent.parts, {})[standard] = info
    if not folders:
        raise UserError("ml_models.not_a_model", file=name)
    members = folders[min(folders, key=len)]
    if sum(info.file_size for info in members.values()) > MAX_MEGABYTES << 20:
        raise UserError("files.too_large", limit=MAX_MEGABYTES)
    return members


def _extract(
    archive: ZipFile, members: dict[str, ZipInfo], folder: Path, progress: Progress
) -> None:
    done, total = 0, sum(info.file_size for info in members.values())
    for name, info in members.items():
        with archive.open(info) as source, (folder / name).open("wb") as target:
            while chunk := source.read(CHUNK_SIZE):
                done += target.write(chunk)
                progress(done, total)

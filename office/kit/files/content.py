"""Store files by their SHA-256 digest. Content is immutable and stored only once."""

import hashlib
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain
from os import SEEK_END
from pathlib import Path
from typing import IO, NamedTuple

from sqlalchemy import Connection, Engine, bindparam, select
from starlette.responses import Response

from db.engine import write
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.download import download
from office.kit.files.file_types import detect_type
from office.kit.files.store import CHUNK_SIZE, FolderStore, Store, open_store, store_errors
from office.kit.files.store import storage_key as storage_key
from office.kit.files.tables import files

_UPDATE = files.update().filter_by(digest=bindparam("which"))
_SELECT_EXISTING = select(files.c.digest).where(
    files.c.digest.in_(bindparam("which", expanding=True))
)


class FileInfo(NamedTuple):
    digest: str
    size: int
    type: str
    used_at: int


def save_file(office: Engine, settings: Settings, content: IO[bytes], now: int) -> str:
    """Store a file and return its digest. This reads all of it: call it outside transactions."""
    info = inspect_file(content, now)  # before the lock: a file may be large
    with write(office) as connection:  # first, so that a clean-up cannot delete the new content
        register_files(connection, [info])
    put_file(settings, info.digest, content)
    with write(office) as connection:
        mark_intact(connection, info.digest)
    return info.digest


def inspect_file(content: IO[bytes], now: int) -> FileInfo:
    content.seek(0)
    digest = hash_chunks(iter(partial(content.read, CHUNK_SIZE), b""))
    return FileInfo(digest, content.seek(0, SEEK_END), detect_type(content), now)


def register_files(connection: Connection, infos: Iterable[FileInfo]) -> None:
    """Insert or refresh file rows. New ones count as damaged until `mark_intact` is called.

    This is the first step of `save_file`, for callers that store many files in one transaction.
    """
    rows = {info.digest: info._asdict() for info in infos}
    existing = connection.scalars(_SELECT_EXISTING, {"which": list(rows)}).all()
    if updates := [rows.pop(digest) for digest in existing]:
        connection.execute(_UPDATE, [{"which": row.pop("digest"), **row} for row in updates])
    if rows:
        connection.execute(files.insert(), [row | {"damaged": True} for row in rows.values()])


def put_file(settings: Settings, digest: str, content: IO[bytes]) -> None:
    content.seek(0)
    with store_errors():
        open_store(settings).put(storage_key(digest), content)  # overwriting repairs a damaged copy


def mark_intact(connection: Connection, *digests: str) -> None:
    """Record that these files are in the store, neither damaged nor erased."""
    intact = {"damaged": False, "erased": None}
    connection.execute(_UPDATE, [{"which": digest, **intact} for digest in digests])


def send_file(request: PageRequest, digest: str, name: str, *, inline: bool = False) -> Response:
    """Respond with a stored file. The caller must check permissions."""
    return download(
        request, stored_content(request.site.auth.settings, digest), name, inline=inline
    )


def stored_content(settings: Settings, digest: str) -> Path | Iterator[bytes]:
    """Return a stored file as a path or as chunks, for use in a response."""
    store = open_store(settings)
    with store_errors():  # fail before the response starts
        if isinstance(store, FolderStore):
            return (store.root / storage_key(digest)).resolve(strict=True)
        chunks = store.read(storage_key(digest))
        return chain([next(chunks, b"")], chunks)


def is_intact(store: Store, digest: str) -> bool:
    """Return whether the store has the file and its content matches the digest."""
    try:
        return hash_chunks(store.read(storage_key(digest))) == digest
    except FileNotFoundError:
        return False


def hash_chunks(chunks: Iterable[bytes]) -> str:
    digest = hashlib.sha256()
    for chunk in chunks:
        digest.update(chunk)
    return digest.hexdigest()


def read_stored_file(settings: Settings, digest: str) -> bytes:
    """Return a whole file; it must be small enough to hold in memory."""
    with store_errors():
        return b"".join(open_store(settings).read(storage_key(digest)))

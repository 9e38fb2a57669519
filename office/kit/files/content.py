"""Files by their SHA-256: the same content is kept once, and never changes."""

from __future__ import annotations

import hashlib
from functools import partial
from itertools import chain
from os import SEEK_END
from typing import IO, TYPE_CHECKING, NamedTuple

from sqlalchemy import bindparam, select

from db.engine import write
from office.kit.download import download
from office.kit.files.sniffing import type_of
from office.kit.files.store import CHUNK, FolderStore, open_store, store_errors
from office.kit.files.tables import files

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from pathlib import Path

    from sqlalchemy import Connection, Engine
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.kit.files.store import Store

_UPDATE = files.update().filter_by(digest=bindparam("which"))
_KNOWN = select(files.c.digest).where(files.c.digest.in_(bindparam("which", expanding=True)))


class Facts(NamedTuple):
    digest: str
    size: int
    type: str
    used_at: int


def save_file(office: Engine, settings: Settings, content: IO[bytes], now: int) -> str:
    """Keep a file and return its digest. It reads all of it: for jobs, outside a transaction."""
    facts = facts_of(content, now)  # before the lock: a file may be large
    with write(office) as connection:  # first, so that no clean-up takes what is put next
        announce_files(connection, [facts])
    put_file(settings, facts.digest, content)
    with write(office) as connection:
        vouch_for(connection, facts.digest)
    return facts.digest


def facts_of(content: IO[bytes], now: int) -> Facts:
    content.seek(0)
    digest = digest_of(iter(partial(content.read, CHUNK), b""))
    return Facts(digest, content.seek(0, SEEK_END), type_of(content), now)


def announce_files(connection: Connection, coming: Iterable[Facts]) -> None:
    """The first step of `save_file`, for those who keep many files in one transaction."""
    rows = {it.digest: it._asdict() for it in coming}
    known = connection.scalars(_KNOWN, {"which": list(rows)}).all()
    if again := [rows.pop(it) for it in known]:
        connection.execute(_UPDATE, [{"which": it.pop("digest"), **it} for it in again])
    if rows:
        connection.execute(files.insert(), [it | {"damaged": True} for it in rows.values()])


def put_file(settings: Settings, digest: str, content: IO[bytes]) -> None:
    content.seek(0)
    with store_errors():
        open_store(settings).put(key_of(digest), content)  # again if known: that mends it


def vouch_for(connection: Connection, *digests: str) -> None:
    connection.execute(_UPDATE, [{"which": it, "damaged": False} for it in digests])


def send_file(ask: Ask, digest: str, name: str, *, inline: bool = False) -> Response:
    """Answer with a kept file. Whether the visitor may have it is for the page to say."""
    return download(ask, kept_content(ask.site.doors.settings, digest), name, inline=inline)


def kept_content(settings: Settings, digest: str) -> Path | Iterator[bytes]:
    """Return a kept file as an answer takes it."""
    store = open_store(settings)
    with store_errors():  # while a page can still say that it is missing
        if isinstance(store, FolderStore):
            return (store.root / key_of(digest)).resolve(strict=True)
        chunks = store.read(key_of(digest))
        return chain([next(chunks, b"")], chunks)


def is_intact(store: Store, digest: str) -> bool:
    """Say whether a store has the file, with the content it had."""
    try:
        return digest_of(store.read(key_of(digest))) == digest
    except FileNotFoundError:
        return False


def key_of(digest: str) -> str:
    return f"{digest[:2]}/{digest}"


def digest_of(chunks: Iterable[bytes]) -> str:
    digest = hashlib.sha256()
    for chunk in chunks:
        digest.update(chunk)
    return digest.hexdigest()


def read_kept(settings: Settings, digest: str) -> bytes:
    """Return a whole file; it must be small enough to hold in memory."""
    with store_errors():
        return b"".join(open_store(settings).read(key_of(digest)))

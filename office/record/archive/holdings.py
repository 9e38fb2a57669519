"""The files of an archive while it is written, each with the facts that an archivist asks for."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from enum import StrEnum, auto
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from office.kit.files.content import hash_chunks, storage_key
from office.kit.files.store import open_store, require_disk_space, store_errors

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from pathlib import Path

    from sqlalchemy import Engine

    from hub.settings import Settings
    from office.record.account import Account

LONGEST_NAME = 50  # Windows unpacks no path of more than 260 characters


class Group(StrEnum):
    """The folders of papers, in the order in which they are listed."""

    MINUTES = auto()
    RESOLUTIONS = auto()
    ANNEXES = auto()
    DOCUMENTS = auto()


class Holding(Struct, kw_only=True):
    """One paper, by the record fields of Decree 30/2020, Appendix VI. `text` is for searching."""

    group: Group
    abstract: str
    files: list[str]
    status: str  # issued, draft, or generated from the journal
    code: str = ""
    organ: str = ""
    kind: str = ""
    number: int | None = None
    notation: str = ""
    date: str = ""
    language: str = "vi"
    pages: int | None = None
    signers: tuple[tuple[str, str], ...] = ()  # name and position
    recipients: tuple[str, ...] = ()
    remarks: str = ""
    item: int | None = None
    text: str = ""


@dataclass
class Making:
    """An archive in the making."""

    settings: Settings
    office: Engine
    account: Account
    folder: Path
    holdings: list[Holding] = field(default_factory=list)
    digests: dict[str, str] = field(default_factory=dict)  # of kept files, by path

    @property
    def language(self) -> str:
        return self.settings.language

    def tells_of(self, item: str) -> bool:
        return not item or (item in self.account.items and item not in self.account.secret)

    def room_for(self, path: str, size: int) -> Path:
        file = self.folder / path
        require_disk_space(self.settings, file.parent, size)
        return file

    def put(self, path: str, content: bytes) -> str:
        self.room_for(path, len(content)).write_bytes(content)
        self.digests[path] = hash_chunks([content])
        return path

    def put_kept(self, path: str, digest: str) -> str:
        """Copy a file of the store. A damaged one must not get a fresh hash that vouches for it."""
        with self.room_for(path, 0).open("wb") as opened, store_errors():
            result = hash_chunks(
                _tee_chunks(open_store(self.settings).read(storage_key(digest)), opened.write)
            )
        if result != digest:
            raise UserError("archive.file_damaged", name=path)
        self.digests[path] = digest
        return path


def _tee_chunks(chunks: Iterable[bytes], write: Callable[[bytes], int]) -> Iterable[bytes]:
    for chunk in chunks:
        write(chunk)
        yield chunk


def slug(words: str) -> str:
    """Return a part of a name that every system and every ZIP tool leaves as it is."""
    return "-".join(re.findall("[a-z0-9]+", fold(words)))[:LONGEST_NAME].rstrip("-") or "x"

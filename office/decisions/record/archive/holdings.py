"""Writes the files of an archive, and lists each paper with the facts that an archivist needs."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from enum import StrEnum, auto
from pathlib import Path

from msgspec import Struct
from sqlalchemy import Engine

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.decisions.record.account import Account
from office.kit.files.content import hash_chunks, storage_key
from office.kit.files.store import open_store, require_disk_space, store_errors
from office.sessions.documents.redaction.outbound import outbound_original

LONGEST_NAME = 50  # Windows unpacks no path of more than 260 characters


class Group(StrEnum):
    """The folders of papers, in the order in which they are listed."""

    MINUTES = auto()
    RESOLUTIONS = auto()
    ANNEXES = auto()
    DOCUMENTS = auto()


class ArchivedPaper(Struct, kw_only=True):
    """One paper, with the fields of Decree 30/2020, Appendix VI. `text` is for searching."""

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
class ArchiveWriter:
    settings: Settings
    office: Engine
    account: Account
    folder: Path
    holdings: list[ArchivedPaper] = field(default_factory=list)
    digests: dict[str, str] = field(default_factory=dict)  # of the written files, by path
    copies: dict[str, str | None] = field(default_factory=dict)  # see `cleaned`
    # The ids of the papers and versions that state personal reasons, and the titles left out.
    private_papers: frozenset[int] = frozenset()
    private_versions: frozenset[int] = frozenset()
    left_out: set[str] = field(default_factory=set)

    @property
    def language(self) -> str:
        return self.settings.language

    def may_include(self, item: str) -> bool:
        """Return whether an item is known and not secret. An empty id means the whole session."""
        return not item or (item in self.account.items and item not in self.account.secret)

    def room_for(self, path: str, size: int) -> Path:
        """Return where to write a file, or refuse if the disk has no room for it."""
        file = self.folder / path
        require_disk_space(self.settings, file.parent, size)
        return file

    def put(self, path: str, content: bytes) -> str:
        self.room_for(path, len(content)).write_bytes(content)
        self.digests[path] = hash_chunks([content])
        return path

    def cleaned(self, digest: str) -> str | None:
        """Return the file that the open archive holds for a stored one, or None if it has none."""
        self.copies[digest] = outbound_original(self.office, self.settings, digest)
        return self.copies[digest]

    def copy_stored(self, path: str, digest: str) -> str:
        """Copy a file from the store, and return its path in the archive.

        A damaged file is refused, so that it does not get a fresh hash that vouches for it.
        """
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
    """Return words as a short ASCII name that every system and ZIP tool leaves unchanged."""
    return "-".join(re.findall("[a-z0-9]+", fold(words)))[:LONGEST_NAME].rstrip("-") or "x"

"""Chooses the files of a session's ZIP and names them.

A name depends only on its own document and item, so no other change renames or reorders it.

`restricted` includes the documents that are only for named people, and `unissued` those not yet
released to readers.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from hashlib import sha256
from pathlib import PurePath

import msgspec
from msgspec import Struct
from sqlalchemy import Connection, select

from db.engine import chunked
from hub.catalogue import text
from hub.meeting.sitting.closed_business import ClosedBusiness
from hub.web.download import safe_name
from office.kit.database.records import Record, fetch_all
from office.kit.files.file_types import with_extension
from office.kit.files.tables import files
from office.sessions.documents.access import KEEPERS, Reader, findable, of_withdrawn_business
from office.sessions.documents.dossiers.bundle.storage import FOLDER
from office.sessions.documents.dossiers.folders import DossierVersion, documents_where
from office.sessions.documents.redaction.remarks import hidden_content
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, renditions, versions

# Windows opens paths of 260 letters, with the folder that the ZIP is unpacked into.
FOLDER_LETTERS, TITLE_LETTERS = 44, 56
LAST = 999


class Order(Struct, frozen=True, kw_only=True):
    """The request for a ZIP. It carries the agenda, because a worker has no live session."""

    session: int
    name: str
    language: str
    agenda: dict[str, tuple[int, str]]  # number and title, by item
    closed: ClosedBusiness = ClosedBusiness()  # to whoever asks
    restricted: bool = False
    unissued: bool = False

    @property
    def prefix(self) -> str:
        return f"{FOLDER}{self.session}-{self.language}-{self.restricted:d}{self.unissued:d}-"


class Member(Struct, frozen=True):
    path: str
    digest: str
    size: int
    item: int
    version: DossierVersion


class _StoredFile(Record, frozen=True):
    digest: str
    size: int
    type: str


def members_of(connection: Connection, order: Order) -> list[Member]:
    """Return the ZIP's files: the PDF and the original of each document's newest
    matching version.
    """
    office = Reader(person="", roles=KEEPERS, closed={order.session: order.closed})
    states = set(State) - {State.WITHDRAWN} if order.unissued else {State.ISSUED}
    wanted = findable(office) & (documents.c.session == order.session)
    wanted &= versions.c.state.in_(states) & (renditions.c.state == "ready")
    wanted &= ~of_withdrawn_business()
    filed = documents_where(connection, wanted if order.restricted else wanted & documents.c.to_all)
    digests = {
        digest for document in filed for digest in (document.latest.pdf, document.latest.source)
    }
    stored = {
        file.digest: file
        for some in chunked(digests)
        for file in fetch_all(
            connection, _StoredFile, select(files).where(files.c.digest.in_(some))
        )
    }
    members = (
        member
        for document in filed
        for member in _members_of_version(stored, order, document.latest)
    )
    return sorted(members, key=lambda member: member.path)


def name_of(order: Order, members: list[Member]) -> str:
    lines = [(member.path, member.digest, line_of(order, member)) for member in members]
    return order.prefix + sha256(msgspec.json.encode([order.name, lines])).hexdigest()


def line_of(order: Order, member: Member) -> list[str | int | date | None]:
    version, language = member.version, order.language
    kind = text(language, f"documents.kind_{version.kind}")
    state = text(language, f"documents.state_{version.state}")
    state += "" if version.to_all else f", {text(language, 'dossiers.restricted')}"
    item = member.item if 0 < member.item < LAST else None
    facts = [
        version.title,
        version.document_number,
        version.day,
        version.body,
        version.number,
        version.pages,
    ]
    return [item, kind, *facts, state, member.path]


def _members_of_version(
    stored: Mapping[str, _StoredFile], order: Order, version: DossierVersion
) -> Iterator[Member]:
    outside = (LAST, "dossiers.view_stray") if version.item else (0, "dossiers.general")
    number, title = order.agenda.get(version.item) or (outside[0], text(order.language, outside[1]))
    folder = f"{number:03} {_shorten_for_name(title, FOLDER_LETTERS)}"
    place, kind = (
        list(Kind).index(Kind(version.kind)) + 1,
        text(order.language, f"documents.kind_{version.kind}"),
    )
    named = (
        version.title
        if version.title.lower().startswith(kind.lower())
        else f"{kind} - {version.title}"
    )
    stem = f"{folder}/{place:02}-{version.document:05} {_shorten_for_name(named, TITLE_LETTERS)}"
    # The ZIP is handed on, so an original with hidden content stays in the office.
    digests = [version.pdf] if hidden_content(version.remarks) else [version.pdf, version.source]
    for file in (stored[digest] for digest in stored.keys() & digests):
        suffix = PurePath(with_extension(version.name, file.type)).suffix.lower()
        if file.digest != version.pdf and suffix == ".pdf":
            suffix = f" ({text(order.language, 'dossiers.original')}){suffix}"
        yield Member(stem + suffix, file.digest, file.size, number, version)


def _shorten_for_name(words: str, letters: int) -> str:
    """Return the beginning of a text as part of a name, cut between words where it can be."""
    safe = safe_name(words[: letters * 2])
    cut = safe if len(safe) <= letters else safe[: letters + 1].rpartition(" ")[0] or safe[:letters]
    return cut.rstrip(" .,-") or "_"

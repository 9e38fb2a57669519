"""Annexes in files of their own, whose words are added to a resolution's draft."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert
from msgspec.structs import replace

from db.engine import write
from office.documents.access import shelved
from office.documents.rules import Kind, State
from office.documents.tables import versions
from office.record.resolutions import sources
from office.record.resolutions.records import keep_text, row_of
from office.record.resolutions.text.extracting import annexed
from office.record.resolutions.text.pieces import Piece

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Engine, Row

    from hub.settings import Settings
    from office.record.resolutions.decided import Decided


class Attached(Struct, frozen=True):
    """`pieces` is None until the job has read the file."""

    version: int
    added_at: int  # of the version: after an archive is restored, its id may be another's
    pieces: list[Piece] | None = None
    doubt: str = ""


def attached_to(row: Row[Any] | None) -> list[Attached]:
    return convert(getattr(row, "annexes", None) or [], list[Attached])


def is_unread(row: Row[Any] | None) -> bool:
    return any(one["pieces"] is None for one in getattr(row, "annexes", None) or ())


def offered(
    connection: Connection, row: Row[Any], decided: Decided, seen: ColumnElement[bool]
) -> list[Row[Any]]:
    """Return each annex in the dossiers: as attached, else as at the vote, else the newest."""
    own = sources.drafts_in(row.session, decided.dossiers, Kind.ANNEX) & seen
    kept = {one.version for one in attached_to(row)}
    voted = {one.id for one in sources.at_the_vote(connection, row.session, decided, Kind.ANNEX)}
    usable = (versions.c.state != State.WITHDRAWN) | versions.c.id.in_(kept | voted)
    found = connection.execute(shelved(own & usable)).all()
    ranked = sorted(found, key=lambda it: (it.document, it.id in kept, it.id in voted, it.number))
    return list({one.document: one for one in ranked}.values())


def read_annexes(office: Engine, settings: Settings, row: Row[Any]) -> bool:
    """Store the words of those that are unread; False while some pages are being made."""
    were = attached_to(row)
    read = [_read(office, settings, one) if one.pieces is None else one for one in were]
    with write(office) as connection:
        if read != were and attached_to(row_of(connection, row.session, row.item)) == were:
            keep_text(connection, row.id, annexes=read)
    return all(one.pieces is not None for one in read)


def _read(office: Engine, settings: Settings, one: Attached) -> Attached:
    with office.connect() as connection:
        version = sources.version_of(connection, one.version)
        if version and sources.is_in_work(connection, version.rendition):
            return one
        version = sources.version_of(connection, one.version)
    blocks, how = sources.blocks_of(office, settings, version) if version else ([], "")
    if not (version and blocks):
        return replace(one, pieces=[], doubt="annex_unread")
    return replace(one, pieces=annexed(blocks, f"a{one.version}", version.title), doubt=how)

"""A typed line becomes a petition once, however often and however late it is sent."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.kit.fingerprints import fingerprint_of
from office.petitions import store
from office.petitions.directory import Directory
from office.petitions.likeness.lineage import is_free
from office.petitions.meetings.rules import is_news
from office.petitions.meetings.store import filled_in
from office.petitions.meetings.tables import sendings
from office.petitions.rules import Source, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

LONGEST = 4000
MOST = 300  # lines of one meeting; a long one has fifty


class Sending(Struct, frozen=True, kw_only=True):
    """A line as the laptop last had it. `body` and `field` are what a person chose, if any."""

    key: str
    revision: int
    text: str
    body: str = ""
    field: str = ""
    same: int = 0  # the petition that the typist holds to be the same matter
    removed: bool = False


def spoken_at(connection: Connection, meeting: int) -> list[Row[Any]]:
    """Return what was said: not the parts split off later, nor what turned out to be a letter."""
    query = select(petitions).filter_by(meeting=meeting, parent=None).order_by(petitions.c.id)
    return list(connection.execute(query.where(petitions.c.state != State.MOVED)))


def key_of(row: Row[Any]) -> str:
    """Return a line's key; a petition that came another way goes by its id."""
    start = _identity(row.meeting, "")
    return str(row.identity.removeprefix(start) if row.identity.startswith(start) else row.id)


def revisions(connection: Connection, meeting: int, keys: list[str]) -> dict[str, int]:
    named = {_identity(meeting, key): key for key in keys}
    rows = connection.execute(select(sendings).where(sendings.c.id.in_(named)))
    return {named[row.id]: row.revision for row in rows}


def save(tx: Change, meeting: Row[Any], line: Sending) -> bool:
    """Add, correct or remove a line. Return whether this sending was news."""
    identity, mark = _identity(meeting.id, line.key), fingerprint_of(line)
    last = tx.connection.execute(select(sendings).filter_by(id=identity)).first()
    if not is_news(line.revision, mark, (last.revision, last.mark) if last else None):
        return False
    query = select(petitions).filter_by(meeting=meeting.id, parent=None)
    every = tx.connection.execute(query).all()
    row = next((entry for entry in every if key_of(entry) == line.key), None)
    if row:
        _change(tx, row, line)
    elif not line.removed:
        if len(every) >= MOST:
            raise UserError("meetings.too_many_lines", most=MOST)
        said = filled_in(meeting, localtime(tx.now).date()) | _columns(tx, line, None)
        store.add(tx, **said, source=Source.MEETING, identity=identity)
    tx.connection.execute(sendings.delete().filter_by(id=identity))
    tx.connection.execute(sendings.insert().values(id=identity, revision=line.revision, mark=mark))
    return True


def _change(tx: Change, row: Row[Any], line: Sending) -> None:
    if not is_free(row._mapping):
        raise UserError("meetings.line_gone_on", code=row.code)
    if line.removed:
        tx.delete(petitions, row.id)
        return
    values = _columns(tx, line, row)
    if row.state == State.CLASSIFIED and len(values) > 1:  # not what triage had accepted
        values["state"] = State.RECEIVED
    store.amend(tx, row.id, **values)


def _columns(tx: Change, line: Sending, row: Row[Any] | None) -> dict[str, Any]:
    if not line.text:
        raise UserError("meetings.line_empty")
    if len(line.text) > LONGEST:
        raise UserError("parts.too_long", count=len(line.text), limit=LONGEST)
    if (line.body, line.field) == ((row.body, row.field) if row else ("", "")):
        return {"text": line.text}
    directory = Directory(tx.connection)
    return {"text": line.text} | directory.body(line.body) | directory.field(line.field)


def _identity(meeting: int, key: str) -> str:
    return f"typed:{meeting}:{key}"

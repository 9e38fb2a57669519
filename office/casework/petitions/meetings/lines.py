"""A typed line becomes a petition once, however often and however late it is sent.

`sendings` keeps each line's last saved revision with a fingerprint (`mark`).
"""

from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness.lineage import is_free
from office.casework.petitions.meetings.rules import is_newer
from office.casework.petitions.meetings.store import inherited_columns
from office.casework.petitions.meetings.tables import sendings
from office.casework.petitions.rules import Source, State
from office.casework.petitions.tables import Petition, VoterMeeting, petitions
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of

LONGEST = 4000
MOST = 300  # lines of one meeting; a long one has fifty


class TypedLine(Struct, frozen=True, kw_only=True):
    """A line as the laptop last had it. `body` and `field` are what a person chose, if any."""

    key: str
    revision: int
    text: str
    body: str = ""
    field: str = ""
    same: int = 0  # the petition that the typist holds to be the same matter
    removed: bool = False


def list_raised_at(connection: Connection, meeting: int) -> list[Petition]:
    """Return the petitions raised at a meeting.

    Parts that were split off later are left out, and so is what turned out to be a letter.
    """
    query = select(petitions).filter_by(meeting=meeting, parent=None).order_by(petitions.c.id)
    return fetch_all(connection, Petition, query.where(petitions.c.state != State.MOVED))


def key_of(petition: Petition) -> str:
    assert petition.meeting is not None  # lines are loaded by their meeting
    start = _identity(petition.meeting, "")
    return str(
        petition.identity.removeprefix(start)
        if petition.identity.startswith(start)
        else petition.id
    )


def revisions(connection: Connection, meeting: int, keys: list[str]) -> dict[str, int]:
    named = {_identity(meeting, key): key for key in keys}
    rows = connection.execute(select(sendings).where(sendings.c.id.in_(named)))
    return {named[row.id]: row.revision for row in rows}


def save(tx: Change, meeting: VoterMeeting, line: TypedLine) -> bool:
    """Add, correct or remove a line. Return False if this revision was saved before."""
    identity, mark = _identity(meeting.id, line.key), fingerprint_of(line)
    last = tx.connection.execute(select(sendings).filter_by(id=identity)).first()
    if not is_newer(line.revision, mark, (last.revision, last.mark) if last else None):
        return False
    query = select(petitions).filter_by(meeting=meeting.id, parent=None)
    existing = fetch_all(tx.connection, Petition, query)
    petition = next((entry for entry in existing if key_of(entry) == line.key), None)
    if petition:
        _change(tx, petition, line)
    elif not line.removed:
        if len(existing) >= MOST:
            raise UserError("meetings.too_many_lines", most=MOST)
        columns = inherited_columns(meeting, localtime(tx.now).date()) | _columns(tx, line, None)
        store.add(tx, **columns, source=Source.MEETING, identity=identity)
    tx.connection.execute(sendings.delete().filter_by(id=identity))
    tx.connection.execute(sendings.insert().values(id=identity, revision=line.revision, mark=mark))
    return True


def _change(tx: Change, petition: Petition, line: TypedLine) -> None:
    """Correct or delete a line's petition, unless it has been sent or merged."""
    if not is_free(petition):
        raise UserError("meetings.line_gone_on", code=petition.code)
    if line.removed:
        tx.delete(petitions, petition.id)
        return
    values = _columns(tx, line, petition)
    if petition.state == State.CLASSIFIED and len(values) > 1:  # not what triage had accepted
        values["state"] = State.RECEIVED
    store.amend(tx, petition.id, **values)


def _columns(tx: Change, line: TypedLine, petition: Petition | None) -> dict[str, Any]:
    if not line.text:
        raise UserError("meetings.line_empty")
    if len(line.text) > LONGEST:
        raise UserError("parts.too_long", count=len(line.text), limit=LONGEST)
    if (line.body, line.field) == ((petition.body, petition.field) if petition else ("", "")):
        return {"text": line.text}
    directory = Directory(tx.connection)
    return {"text": line.text} | directory.body(line.body) | directory.field(line.field)


def _identity(meeting: int, key: str) -> str:
    return f"typed:{meeting}:{key}"

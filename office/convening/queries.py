"""Reads the settings, a notice as it would go out now, and as it went out."""

from __future__ import annotations

from datetime import date, timedelta
from itertools import chain
from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.base import HALL
from hub.meeting.people import Role
from hub.meeting.rules.time_limits import usual_days
from office.convening.rules import (
    AgendaLine,
    Details,
    Event,
    Summons,
    events_of,
    lines_of,
    signer_fields,
)
from office.convening.tables import issues, notices, replies, settings
from office.documents.access import KEEPERS, Reader, readable, select_versions
from office.documents.dossiers.folders import recipients_by_document, voters_left_out
from office.documents.rules import Kind
from office.documents.tables import documents, paper_items, versions
from office.kit.council.profile import current_profile
from office.kit.rendering import paper_mark
from office.members.rules import Delegate
from office.official.texts import place_of
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.paperwork.store import with_corrections
from office.registers.notation import number_key
from office.session.agenda import renumbered

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row

    from hub.meeting.state.meeting import Meeting

SUBJECT = "convening:"  # with the session's number, in the outgoing register
CARRIED_OVER = ("place", "signer_post", "signer")
Papers = dict[str, list["Row[Any]"]]  # versions by item


class Customs(Struct, frozen=True, kw_only=True):
    """The council's settings, with their defaults."""

    notice_days: int = usual_days("session_notice")
    answer_days: int = usual_days("session_reply")
    document_days: int = usual_days("session_documents")
    reminder_days: tuple[int, ...] = (3, 1)
    template: str | None = None
    template_name: str = ""
    excerpt: tuple[str, ...] = ()


class Issue(Struct, frozen=True, kw_only=True):
    """A row of `issues`."""

    id: int = 0
    session: int
    uid: str
    sequence: int
    sent_at: int
    summons: Summons
    cancelled: tuple[Event, ...] = ()
    roster: tuple[Delegate, ...] = ()

    def delegate(self, person: str) -> Delegate | None:
        return next((delegate for delegate in self.roster if delegate.id == person), None)

    @property
    def occasion(self) -> str:
        return f"notice {self.sequence}"

    @property
    def path(self) -> str:
        return f"/my/convening/{self.session}"


def customs_of(connection: Connection) -> Customs:
    row = connection.execute(select(settings)).first()
    customs = convert(row, Customs, from_attributes=True) if row else Customs()
    if row and row.days_unchosen:
        return replace(customs, document_days=Customs().document_days)
    return customs


def on_paper(connection: Connection, session: int) -> set[str]:
    return set(connection.scalars(select(paper_items.c.item).filter_by(session=session)))


def agenda_of(connection: Connection, session: int, meeting: Meeting) -> tuple[AgendaLine, ...]:
    return lines_of(meeting, on_paper(connection, session))


def annulled_number(connection: Connection, session: int) -> str:
    """Return the notice's stored number if the register has annulled it."""
    notice = connection.execute(select(notices).filter_by(session=session)).first()
    if notice is None or not notice.number:
        return ""
    own = outgoing.c.subject.in_(with_corrections(connection, [f"{SUBJECT}{session}"]))
    query = select(outgoing.c.notation).filter_by(state=State.ANNULLED).where(own)
    if notice.day:
        query = query.filter_by(year=notice.day.year)
    annulled = {number_key(notation, ()) for notation in connection.scalars(query)}
    return str(notice.number) if number_key(notice.number, ()) in annulled else ""


def load_details(
    connection: Connection, session: int, meeting: Meeting | None = None
) -> dict[str, Any]:
    """Return what the clerk has typed; a new notice begins with the last one's place and signer."""
    if row := connection.execute(select(notices).filter_by(session=session)).first():
        stored = {name: getattr(row, name) for name in Details.__struct_fields__}
        return stored | {"number": ""} if annulled_number(connection, session) else stored
    last = connection.execute(select(notices).order_by(notices.c.id.desc()).limit(1)).first()
    carried = {name: getattr(last, name, "") for name in CARRIED_OVER}
    if meeting:
        carried["place"] = (
            current_profile().place or carried["place"] or place_of(meeting.session.council)
        )
        chair = meeting.people.get(meeting.rooms[HALL].presiding or "")
        if chair and carried["signer"] not in (person.name for person in meeting.people.values()):
            carried |= signer_fields(chair)
    return {"number": "", "day": None, "answer_by": None, "note": "", **carried}


def draft_of(
    connection: Connection, session: int, meeting: Meeting, today: date, language: str
) -> Summons | None:
    """Return the notice as it would go out today; None while the session has no date."""
    events, customs = events_of(meeting), customs_of(connection)
    if not events:
        return None
    typed, opening = load_details(connection, session, meeting), events[0].day
    usual = opening - timedelta(days=customs.answer_days)
    typed["day"] = typed["day"] or today
    # The session may have been brought forward since the deadline was set.
    typed["answer_by"] = min(typed["answer_by"] or (usual if usual > today else opening), opening)
    if issue_of(connection, session) is None:  # sending it first closes the gaps
        meeting = renumbered(meeting, on_paper(connection, session))
    return Summons(
        council=meeting.session.council,
        session=meeting.session.name,
        venue=meeting.session.venue,
        mark=paper_mark(meeting, language),
        details=Details(**typed),
        events=events,
        lines=agenda_of(connection, session, meeting),
        template=customs.template,
    )


def issues_where(connection: Connection, *conditions: ColumnElement[bool]) -> list[Issue]:
    """Return notices that went out, the latest session first, less what is secret by now."""
    rows = connection.execute(select(issues).where(*conditions).order_by(issues.c.session.desc()))
    results = [convert(row, Issue, from_attributes=True) for row in rows]
    return [
        replace(issue, summons=issue.summons.masked(on_paper(connection, issue.session)))
        for issue in results
    ]


def issue_of(connection: Connection, session: int) -> Issue | None:
    return next(iter(issues_where(connection, issues.c.session == session)), None)


def excused(connection: Connection, session: int) -> list[str]:
    return [person for person, it in replies_of(connection, session).items() if not it.attends]


def replies_of(connection: Connection, session: int) -> dict[str, Row[Any]]:
    rows = connection.execute(select(replies).filter_by(session=session))
    return {row.person: row for row in rows}


def as_delegate(person: str) -> Reader:
    """Return a delegate as the documents know them; the empty person gets what all get."""
    return Reader(person=person, roles=frozenset({Role.DELEGATE}))


def papers_for(connection: Connection, reader: Reader, session: int) -> Papers:
    """Return the newest version of each document issued to a reader, in its dossier's order."""
    issued = select_versions(readable(reader) & (documents.c.session == session))
    rows = connection.execute(issued.order_by(versions.c.document, versions.c.number))
    result: Papers = {}
    newest = {row.document: row for row in rows}
    for row in sorted(newest.values(), key=lambda row: list(Kind).index(row.kind)):
        result.setdefault(row.item, []).append(row)
    return result


def papers_for_all(connection: Connection, session: int, meeting: Meeting) -> Papers:
    """Return what every delegate can open, for the notice that names none of them."""
    issued = papers_for(connection, Reader(person="", roles=KEEPERS), session)
    named = recipients_by_document(connection, chain.from_iterable(issued.values()))
    return {
        item: [
            row for row in rows if row.to_all or not voters_left_out(meeting, named[row.document])
        ]
        for item, rows in issued.items()
    }

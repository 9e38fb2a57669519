"""Reads the settings, a notice as it would go out now, and as it went out."""

from collections.abc import Sequence
from datetime import date, timedelta
from itertools import chain
from typing import Any

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, select

from hub.meeting.base import HALL
from hub.meeting.people import Role
from hub.meeting.rules.time_limits import usual_days
from hub.meeting.state.meeting import Meeting
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all, fetch_first
from office.kit.rendering import paper_mark
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import with_corrections
from office.papers.registers.notation import number_key
from office.planning.convening.rules import (
    AgendaEntry,
    Details,
    Event,
    Summons,
    agenda_entries,
    events_of,
    opening_of,
    signer_fields,
)
from office.planning.convening.tables import (
    ConveningReply,
    StoredDetails,
    issues,
    notices,
    replies,
    settings,
)
from office.sessions.documents.access import KEEPERS, Reader, readable, select_versions
from office.sessions.documents.closed import is_stored_as_closed
from office.sessions.documents.dossiers.folders import recipients_by_document, voters_left_out
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import VersionDetails, documents, paper_items, versions
from office.sessions.members.rules import Delegate
from office.sessions.session.agenda import renumbered
from office.text.official.texts import place_of

SUBJECT = "convening:"  # with the session's number, in the outgoing register
CARRIED_OVER = ("place", "signer_post", "signer")
VersionsByItem = dict[str, list[VersionDetails]]


class NoticeSettings(Struct, frozen=True, kw_only=True):
    notice_days: int = usual_days("session_notice")
    answer_days: int = usual_days("session_reply")
    document_days: int = usual_days("session_documents")
    reminder_days: tuple[int, ...] = (3, 1)
    template: str | None = None
    template_name: str = ""
    excerpt: tuple[str, ...] = ()


class SentNotice(Struct, frozen=True, kw_only=True):
    """A session's notice as it was last sent, with the delegates to whom it went."""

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
        """The name under which the letters with this version of the notice are tracked."""
        return f"notice {self.sequence}"

    @property
    def path(self) -> str:
        return f"/my/convening/{self.session}"


def load_notice_settings(connection: Connection) -> NoticeSettings:
    row = connection.execute(select(settings)).first()
    customs = convert(row, NoticeSettings, from_attributes=True) if row else NoticeSettings()
    if row and row.days_unchosen:
        return replace(customs, document_days=NoticeSettings().document_days)
    return customs


def on_paper(connection: Connection, session: int) -> set[str]:
    """Return the ids of a session's secret items, whose documents exist only on paper."""
    return set(connection.scalars(select(paper_items.c.item).filter_by(session=session)))


def agenda_of(connection: Connection, session: int, meeting: Meeting) -> tuple[AgendaEntry, ...]:
    """Return a session's agenda with its secret items masked."""
    return agenda_entries(meeting, on_paper(connection, session))


def _find_details(connection: Connection, session: int) -> StoredDetails | None:
    return fetch_first(connection, StoredDetails, select(notices).filter_by(session=session))


def annulled_number(connection: Connection, session: int) -> str:
    """Return the notice's stored number if the outgoing register has annulled it, else ""."""
    notice = _find_details(connection, session)
    if notice is None or not notice.number:
        return ""
    is_this_notice = outgoing.c.subject.in_(with_corrections(connection, [f"{SUBJECT}{session}"]))
    query = select(outgoing.c.notation).filter_by(state=State.ANNULLED).where(is_this_notice)
    if notice.day:
        query = query.filter_by(year=notice.day.year)
    annulled = {number_key(notation, ()) for notation in connection.scalars(query)}
    return str(notice.number) if number_key(notice.number, ()) in annulled else ""


def load_details(
    connection: Connection, session: int, meeting: Meeting | None = None
) -> dict[str, Any]:
    """Return the details that the clerk has typed for a session's notice.

    A new notice begins with the last one's place and signer.
    """
    if row := _find_details(connection, session):
        stored = {name: getattr(row, name) for name in Details.__struct_fields__}
        return stored | {"number": ""} if annulled_number(connection, session) else stored
    last = fetch_first(
        connection, StoredDetails, select(notices).order_by(notices.c.id.desc()).limit(1)
    )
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
    events, customs = events_of(meeting), load_notice_settings(connection)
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


def issues_where(connection: Connection, *conditions: ColumnElement[bool]) -> list[SentNotice]:
    """Return the sent notices that meet the conditions, the latest session first.

    Items that have become secret since they were sent are masked.
    """
    rows = connection.execute(select(issues).where(*conditions).order_by(issues.c.session.desc()))
    results = [convert(row, SentNotice, from_attributes=True) for row in rows]
    return [
        replace(issue, summons=issue.summons.masked(on_paper(connection, issue.session)))
        for issue in results
    ]


def issue_of(connection: Connection, session: int) -> SentNotice | None:
    return next(iter(issues_where(connection, issues.c.session == session)), None)


def excused(connection: Connection, session: int, meeting: Meeting) -> list[str]:
    """Return the delegates who replied that they will not attend the session as it is planned."""
    given = replies_of(connection, session, events_of(meeting))
    return [person for person, reply in given.items() if not reply.attends]


def replies_of(
    connection: Connection, session: int, events: Sequence[Event]
) -> dict[str, ConveningReply]:
    """Return by person the replies that hold for these sittings of a session.

    A reply holds only for the opening to which it was given.
    """
    query = select(replies).filter_by(session=session, opening=opening_of(events))
    return {reply.person: reply for reply in fetch_all(connection, ConveningReply, query)}


def replies_to(connection: Connection, issue: SentNotice) -> dict[str, ConveningReply]:
    """Return by person the replies that hold for a notice as it was last sent."""
    return replies_of(connection, issue.session, issue.summons.events)


def as_delegate(person: str) -> Reader:
    """Return a delegate as a reader of documents.

    With an empty `person`, the reader sees only what was issued to all delegates.
    """
    return Reader(person=person, roles=frozenset({Role.DELEGATE}))


def documents_for(
    connection: Connection, reader: Reader, session: int, *conditions: ColumnElement[bool]
) -> VersionsByItem:
    """Return the newest version of each document issued to a reader, in its dossier's order."""
    issued = select_versions(readable(reader) & (documents.c.session == session)).where(*conditions)
    rows = fetch_all(
        connection, VersionDetails, issued.order_by(versions.c.document, versions.c.number)
    )
    result: VersionsByItem = {}
    newest = {version.document: version for version in rows}
    for version in sorted(
        newest.values(), key=lambda version: list(Kind).index(Kind(version.kind))
    ):
        result.setdefault(version.item, []).append(version)
    return result


def documents_for_all(connection: Connection, session: int, meeting: Meeting) -> VersionsByItem:
    """Return what every delegate can open, for the notice that names none of them."""
    keeper = Reader(person="", roles=KEEPERS)
    issued = documents_for(connection, keeper, session, ~is_stored_as_closed())
    named = recipients_by_document(connection, chain.from_iterable(issued.values()))
    return {
        item: [
            version
            for version in item_versions
            if version.to_all or not voters_left_out(meeting, named[version.document])
        ]
        for item, item_versions in issued.items()
    }

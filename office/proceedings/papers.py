"""Which papers a meeting has, and how far each is."""

from collections.abc import Sequence
from enum import StrEnum, auto
from typing import Any, NamedTuple

from sqlalchemy import Connection, Row, exists, select

from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.outside import without_any_closed_period
from hub.meeting.state.host_state import BodyKind, MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Item, Meeting
from office.agenda.tables import links
from office.documents.tables import paper_items
from office.meetings.operations import host_of
from office.outgoing.operations import STANDING, State
from office.outgoing.series import MINUTES, NOTICE
from office.outgoing.tables import outgoing
from office.paperwork.secrecy import IS_WITHHELD
from office.proceedings.agenda import CONCLUSION
from office.proceedings.tables import editions, targets
from office.record.account_builder import with_children

PATH = "/office/meetings/{session}/papers"
OWN_FILE = "/my/papers/{session}/{name}"  # a delegate's PIN opens no page under /office
EDITIONS = select(
    outgoing,
    editions.c.kind.label("paper_kind"),
    *editions.c["item", "body", "held_on", "lines", "document"],
    IS_WITHHELD.label("withheld"),
).join_from(outgoing, editions)
_later = EDITIONS.where(outgoing.c.state == State.ISSUED).subquery()
IS_IN_FORCE = (outgoing.c.state == State.ISSUED) & ~exists().where(
    _later.c.session == outgoing.c.session,
    _later.c.paper_kind == editions.c.kind,
    _later.c.item == editions.c.item,
    _later.c.id > outgoing.c.id,
)
CORRECT = "correct-"  # before a paper's name in the address of its correction


class Kind(StrEnum):
    MINUTES = auto()
    CONCLUSIONS = auto()
    APPRAISAL = auto()
    HEARING = auto()


TYPES = {
    Kind.MINUTES: MINUTES,
    Kind.CONCLUSIONS: NOTICE,
    Kind.APPRAISAL: "report",
    Kind.HEARING: "conclusion",
}


class Paper(NamedTuple):
    """A meeting has one paper of each kind, but one appraisal report for each `item`."""

    session: int
    kind: Kind
    item: str = ""

    @property
    def name(self) -> str:
        return f"{self.kind}-{self.item}" if self.item else self.kind.value

    @property
    def subject(self) -> str:
        return f"proceedings:{self.session}:{self.name}"

    def subject_after(self, replaced: int) -> str:
        """Return a correction's subject. The replaced edition keeps its own."""
        return f"{self.subject}:replaces-{replaced}"

    @property
    def path(self) -> str:
        return f"{PATH.format(session=self.session)}/{self.name}"

    @property
    def correction_path(self) -> str:
        return f"{PATH.format(session=self.session)}/{CORRECT}{self.name}"

    @property
    def own_file(self) -> str:
        return OWN_FILE.format(session=self.session, name=self.name)


def is_over(meeting: Meeting) -> bool:
    return all(sitting.stage is Stage.CLOSED for sitting in meeting.sittings.values())


def open_items(connection: Connection, session: int, meeting: Meeting) -> dict[str, Item]:
    """Return the agenda without secret and dropped items, and without titles given in private."""
    marked = connection.scalars(select(paper_items.c.item).filter_by(session=session))
    secret = with_children(meeting, frozenset(marked))
    items = without_any_closed_period(meeting).items
    return {
        key: items[key]
        for key in meeting.agenda
        if key not in secret and items[key].stage is not ItemStage.DROPPED
    }


def appraisable_items(connection: Connection, session: int, meeting: Meeting) -> list[Item]:
    host = host_of(meeting)
    by_committee = any(body.kind is BodyKind.COMMITTEE for body in host.bodies)
    if not (by_committee or host.purpose is MeetingPurpose.APPRAISAL):
        return []
    items = open_items(connection, session, meeting).values()
    carried = select(links.c.item).filter_by(session=session)
    reviewed = set(connection.scalars(carried.where(links.c.subject.startswith(CONCLUSION))))
    return [item for item in items if item.id not in reviewed]


def targets_of(connection: Connection, session: int) -> dict[str, Row[Any]]:
    return {row.item: row for row in connection.execute(select(targets).filter_by(session=session))}


def editions_of(connection: Connection, paper: Paper) -> Sequence[Row[Any]]:
    """Return all that was ever submitted of a paper, the oldest first."""
    query = EDITIONS.where(
        outgoing.c.session == paper.session,
        editions.c.kind == paper.kind,
        editions.c.item == paper.item,
    )
    return connection.execute(query.order_by(outgoing.c.id)).all()


def latest(history: Sequence[Row[Any]], *states: State) -> Row[Any] | None:
    return next((edition for edition in reversed(history) if edition.state in states), None)


def last_editions(
    connection: Connection, session: int, preferred: Sequence[State]
) -> dict[Paper, Row[Any]]:
    query = EDITIONS.where(outgoing.c.session == session)
    rows = sorted(connection.execute(query), key=lambda row: (row.state in preferred, row.id))
    return {Paper(session, Kind(row.paper_kind), row.item): row for row in rows}


def list_papers(
    connection: Connection, session: int, meeting: Meeting, *, manages: bool = True
) -> dict[Paper, Row[Any] | None]:
    """Return a meeting's papers, each with its last edition. Without a body it issues none.

    Readers keep the issued edition while its correction is being signed.
    """
    host = host_of(meeting)
    if not host.bodies:
        return {}
    linked = targets_of(connection, session)
    papers = [
        Paper(session, Kind.APPRAISAL, item.id)
        for item in appraisable_items(connection, session, meeting)
        if item.id in linked or host.purpose is MeetingPurpose.APPRAISAL
    ]
    kinds = {note.kind for note in without_any_closed_period(meeting).notes.values()}
    if host.purpose is MeetingPurpose.HEARING or NoteKind.PROMISE in kinds:
        papers.append(Paper(session, Kind.HEARING))
    papers += [Paper(session, Kind.CONCLUSIONS), Paper(session, Kind.MINUTES)]
    preferred = STANDING if manages else (State.ISSUED,)
    return {**dict.fromkeys(papers), **last_editions(connection, session, preferred)}

"""Lists the papers of a body's meeting, and loads their editions."""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum, auto
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, exists, select

from hub.meeting.kinds import ItemStage, Stage
from hub.meeting.outside import without_any_closed_period
from hub.meeting.state.host_state import BodyKind, MeetingPurpose, NoteKind
from hub.meeting.state.meeting import Item, Meeting
from office.decisions.record.account_builder import with_children
from office.kit.database.records import fetch_all, fetch_first
from office.oversight.proceedings.agenda import CONCLUSION
from office.oversight.proceedings.tables import AppraisalLink, editions, targets
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.series import MINUTES, NOTICE
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.secrecy import IS_WITHHELD
from office.planning.agenda.tables import links
from office.sessions.documents.tables import paper_items
from office.sessions.meetings.operations import host_of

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


class MeetingPaperKey(NamedTuple):
    """Identifies a paper.

    A meeting has one of each kind, but one appraisal report for each `item`.
    """

    session: int
    kind: Kind
    item: str = ""

    @property
    def name(self) -> str:
        """The paper's name in addresses and subjects, such as `minutes` or `appraisal-3`."""
        return f"{self.kind}-{self.item}" if self.item else self.kind.value

    @property
    def subject(self) -> str:
        """The subject under which the outgoing register lists the paper."""
        return f"proceedings:{self.session}:{self.name}"

    def subject_after(self, replaced: int) -> str:
        """Return the subject of the correction of edition `replaced`, which keeps its own."""
        return f"{self.subject}:replaces-{replaced}"

    @property
    def path(self) -> str:
        return f"{PATH.format(session=self.session)}/{self.name}"

    @property
    def correction_path(self) -> str:
        return f"{PATH.format(session=self.session)}/{CORRECT}{self.name}"

    @property
    def own_file(self) -> str:
        """The address at which a delegate downloads the paper."""
        return OWN_FILE.format(session=self.session, name=self.name)


class MeetingEdition(OutgoingPaper, frozen=True):
    """One submitted edition of a meeting's paper: a row of `EDITIONS`."""

    session: int
    paper_kind: str  # a `Kind`
    item: str  # the appraised item, if it is an appraisal report
    body: str
    held_on: date
    lines: list[dict[str, Any]]  # each a `Line`
    document: int | None  # an appraisal's copy in the council's dossier
    withheld: bool

    @property
    def paper(self) -> MeetingPaperKey:
        return MeetingPaperKey(self.session, Kind(self.paper_kind), self.item)


def find_edition(connection: Connection, *conditions: ColumnElement[bool]) -> MeetingEdition | None:
    return fetch_first(connection, MeetingEdition, EDITIONS.where(*conditions))


def list_editions(connection: Connection, *conditions: ColumnElement[bool]) -> list[MeetingEdition]:
    query = EDITIONS.where(*conditions).order_by(outgoing.c.id)
    return fetch_all(connection, MeetingEdition, query)


def is_over(meeting: Meeting) -> bool:
    return all(sitting.stage is Stage.CLOSED for sitting in meeting.sittings.values())


def secret_items(connection: Connection, session: int, meeting: Meeting) -> frozenset[str]:
    """Return the items that are marked as state secrets, and their parts."""
    marked = connection.scalars(select(paper_items.c.item).filter_by(session=session))
    return with_children(meeting, frozenset(marked))


def open_items(connection: Connection, session: int, meeting: Meeting) -> dict[str, Item]:
    """Return the agenda without secret and dropped items, and without titles given in private."""
    secret = secret_items(connection, session, meeting)
    items = without_any_closed_period(meeting).items
    return {
        key: items[key]
        for key in meeting.agenda
        if key not in secret and items[key].stage is not ItemStage.DROPPED
    }


def appraisable_items(connection: Connection, session: int, meeting: Meeting) -> list[Item]:
    """Return the items on which a meeting may issue an appraisal report.

    Only a committee's meeting or one called for an appraisal has any. Items that review an earlier
    conclusion are left out.
    """
    host = host_of(meeting)
    by_committee = any(body.kind is BodyKind.COMMITTEE for body in host.bodies)
    if not (by_committee or host.purpose is MeetingPurpose.APPRAISAL):
        return []
    items = open_items(connection, session, meeting).values()
    carried = select(links.c.item).filter_by(session=session)
    reviewed = set(connection.scalars(carried.where(links.c.subject.startswith(CONCLUSION))))
    return [item for item in items if item.id not in reviewed]


def targets_of(connection: Connection, session: int) -> dict[str, AppraisalLink]:
    """Return a meeting's links to the council's items, by the meeting's own item."""
    linked = fetch_all(connection, AppraisalLink, select(targets).filter_by(session=session))
    return {link.item: link for link in linked}


def editions_of(connection: Connection, paper: MeetingPaperKey) -> Sequence[MeetingEdition]:
    return list_editions(
        connection,
        outgoing.c.session == paper.session,
        editions.c.kind == paper.kind,
        editions.c.item == paper.item,
    )


def latest(history: Sequence[MeetingEdition], *states: State) -> MeetingEdition | None:
    """Return the last edition in `history` that has one of these states, if any."""
    return next((edition for edition in reversed(history) if edition.state in states), None)


def last_editions(
    connection: Connection, session: int, preferred: Sequence[State]
) -> dict[MeetingPaperKey, MeetingEdition]:
    """Return each paper's last edition in a `preferred` state, or else its last of any state."""
    submitted = list_editions(connection, outgoing.c.session == session)
    submitted.sort(key=lambda edition: (edition.state in preferred, edition.id))
    return {edition.paper: edition for edition in submitted}


def list_papers(
    connection: Connection, session: int, meeting: Meeting, *, manages: bool = True
) -> dict[MeetingPaperKey, MeetingEdition | None]:
    """Return a meeting's papers, each with its last edition.

    A meeting without a body has none. A user who only reads gets the issued edition while its
    correction is being signed.
    """
    host = host_of(meeting)
    if not host.bodies:
        return {}
    linked = targets_of(connection, session)
    papers = [
        MeetingPaperKey(session, Kind.APPRAISAL, item.id)
        for item in appraisable_items(connection, session, meeting)
        if item.id in linked or host.purpose is MeetingPurpose.APPRAISAL
    ]
    kinds = {note.kind for note in without_any_closed_period(meeting).notes.values()}
    if host.purpose is MeetingPurpose.HEARING or NoteKind.PROMISE in kinds:
        papers.append(MeetingPaperKey(session, Kind.HEARING))
    papers += [MeetingPaperKey(session, Kind.CONCLUSIONS), MeetingPaperKey(session, Kind.MINUTES)]
    preferred = STANDING if manages else (State.ISSUED,)
    return {**dict.fromkeys(papers), **last_editions(connection, session, preferred)}

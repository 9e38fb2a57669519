"""Loads drafts with their tasks and dossiers, and says what each needs next.

A request is the task that asks for it.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, Text, cast, func, literal, select

from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule, Timing, first_day
from office.casework.tasks.requests import PREFIX, Request, load_requests
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import Due
from office.decisions.record.life.draft_items import DRAFT_ITEM, DRAFTS_WITH_ITEMS, KEY
from office.decisions.record.life.rules import DRAFTS, DraftState
from office.decisions.record.life.tables import drafts, entered
from office.kit.council.profile import current_profile
from office.kit.database.records import Record, fetch_all
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.kit.shortcuts import or_404
from office.oversight.draft_board.rules import LIMITS, Duty, Kind, Step, main_kind
from office.papers.paperwork.drafts import say
from office.sessions.documents.access import of_rejected_file, select_versions
from office.sessions.documents.rules import State
from office.sessions.documents.tables import VersionDetails, documents, renditions, versions

IS_OPEN = drafts.c.state == DraftState.OPEN
IS_WANTED = drafts.c.state.in_((DraftState.OPEN, DraftState.ENDED))
IS_FILED = (versions.c.state != State.WITHDRAWN) & renditions.c.state.in_(("working", "ready"))
ASSIGNED = (
    select(unit.c.id.label("unit"), drafts.c.session.label("plenary"), DRAFT_ITEM.label("draft"))
    .join_from(drafts, unit, unit.c.name == drafts.c.committee)
    .where(IS_OPEN, drafts.c.assigned_by != "", unit.c.kind == "committee")
)
CORRECTABLE = select(
    (literal(PREFIX + KEY) + cast(drafts.c.id, Text) + f":{Duty.FILE}").label("subject")
).where(IS_OPEN)


class StoredDraft(Record, frozen=True):
    """A row of `drafts`, with its agenda item and the title that it or its proposal has."""

    id: int
    proposal: int | None
    own_title: str
    kind: str
    state: str
    owner: str
    submitter: str
    committee: str
    registered_on: date | None
    registered_by: str
    approved: bool
    decided_on: date | None
    decided_by: str
    session: int | None
    item: str
    notice: int | None
    assigned_by: str
    to_ask: bool
    postponed_on: date | None
    reason: str
    former_session: int | None
    former_item: str
    seen_reports: list[int]
    seen_versions: list[int]

    @property
    def session_of_item(self) -> int:
        assert self.session is not None  # only a draft in a session can have an item
        return self.session


class Owed(NamedTuple):
    """The state of one duty: the task that asks for it, and the document that fulfils it."""

    request: Request | None
    version: VersionDetails | None  # the newest one in the dossier that fulfils the duty

    @property
    def is_open(self) -> bool:
        return self.request is not None and self.request.is_open

    @property
    def is_done(self) -> bool:
        return not self.is_open and bool(self.version or (self.request and self.request.is_done))


@dataclass(frozen=True)
class BoardDraft:
    row: StoredDraft
    owed: dict[Duty, Owed]

    @property
    def path(self) -> str:
        return f"{DRAFTS}/{self.row.id}"

    @property
    def title(self) -> str:
        return self.row.own_title

    @property
    def name(self) -> str:
        if self.row.kind == Kind.REPORT or not self.title:
            return self.title or say("draft_board.erased")
        return say("draft_board.resolution_name", title=self.title[0].lower() + self.title[1:])

    @property
    def needs_decision(self) -> bool:
        """Whether the Standing Committee has yet to decide on a normative draft's registration.

        The communes' regulations have no such registration.
        """
        is_normative = self.row.kind == Kind.NORMATIVE
        return is_normative and not self.row.approved and not current_profile().is_commune

    @property
    def to_accept(self) -> Request | None:
        """The request whose report, or later correction, waits for the office to accept it."""
        requests = (owed.request for owed in self.owed.values() if owed.request)
        waiting = (
            request
            for request in requests
            if request.awaits_acceptance and (request.is_open or request.is_done)
        )
        return next(waiting, None) if self.row.state == DraftState.OPEN else None

    @property
    def subject(self) -> str:
        """The key by which agenda items and tasks refer to this draft, such as `draft:12`."""
        return f"{KEY}{self.row.id}"

    def key(self, duty: Duty) -> str:
        """Return the key of the task for one duty, such as `draft:12:file`."""
        return f"{self.subject}:{duty}"

    @property
    def skipped_advice(self) -> bool:
        """Whether a normative draft got on an agenda with no advice or decision on its
        registration.
        """
        row = self.row
        is_undecided = row.kind == Kind.NORMATIVE and row.approved and not row.decided_on
        return is_undecided and not (self.owed[Duty.ADVICE].is_done or current_profile().is_commune)

    def may_join(self, schedule: Schedule, session: int) -> bool:
        """Return whether it may be offered to a session.

        A postponed draft waits for a later one, unless the clerk chooses a session in its form.
        """
        row, left = self.row, self.row.former_session
        if row.session == session or not (row.postponed_on and row.reason):
            return True
        coming = coming_sessions(schedule)
        if left is not None and left in coming:
            return session not in coming[: coming.index(left) + 1]
        return session != left

    def step(self, agenda: Collection[str] | None = None) -> Step:
        """Return what it needs next.

        Given its session's `agenda`, a dropped item is noticed too.
        """
        row, owed = self.row, self.owed
        if row.state in (DraftState.REFUSED, DraftState.WITHDRAWN):
            return Step(row.state)
        open_steps = {
            Step.DROPPED: row.item and agenda is not None and row.item not in agenda,
            Step.ACCEPT: self.to_accept,
            Step.ADVICE: self.needs_decision and owed[Duty.ADVICE].is_open,
            Step.DECISION: self.needs_decision,
            Step.AGENDA: not row.item,
            Step.READY: owed[Duty.FILE].is_done and owed[Duty.APPRAISAL].is_done,
            Step.ENDED: row.state == DraftState.ENDED,
            Step.COMMITTEE: not (row.committee and row.submitter),
            Step.NOTICE: not row.assigned_by,
            Step.FILE: not owed[Duty.FILE].is_done,
        }
        return next((step for step, applies in open_steps.items() if applies), Step.APPRAISAL)


def load_drafts(connection: Connection, condition: ColumnElement[bool]) -> list[BoardDraft]:
    """Return the drafts that meet a condition, oldest first, with their tasks and documents."""
    title = func.coalesce(entered.c.title, drafts.c.title).label("own_title")
    query = DRAFTS_WITH_ITEMS.add_columns(title).outerjoin_from(drafts, entered).where(condition)
    rows = fetch_all(connection, StoredDraft, query.order_by(drafts.c.id))
    if not rows:
        return []
    requests = load_requests(connection, [f"{KEY}{row.id}:{duty}" for row in rows for duty in Duty])
    in_sessions = documents.c.session.in_({row.session for row in rows if row.item})
    filed = select_versions(in_sessions & IS_FILED & ~of_rejected_file() & (documents.c.item != ""))
    newest: dict[tuple[int | None, str, str], VersionDetails] = {
        (version.session, version.item, version.kind): version
        for version in fetch_all(connection, VersionDetails, filed.order_by(versions.c.id))
    }

    def owed(row: StoredDraft, duty: Duty) -> Owed:
        place = row.session, row.item, main_kind(row.kind, duty)
        version = newest.get(place) if duty in LIMITS else None
        return Owed(requests.get(f"{KEY}{row.id}:{duty}"), version)

    return [BoardDraft(row, {duty: owed(row, duty) for duty in Duty}) for row in rows]


def get_draft(connection: Connection, id: int) -> BoardDraft:
    return or_404(next(iter(load_drafts(connection, drafts.c.id == id)), None))


def opening_of(outline: Outline | None) -> date | None:
    """Return a session's first day, or None if there is no session or it has no date."""
    day = first_day(outline) if outline else ""
    return date.fromisoformat(day) if day else None


def load_dues(connection: Connection, outline: Outline | None) -> dict[Duty, Due]:
    """Return each duty's deadline, counted back from the opening. An undated session has none."""
    if not (opening := opening_of(outline)):
        return {}
    deadlines = load_deadlines(connection)
    return {duty: deadlines.before(code, opening) for duty, code in LIMITS.items()}


def coming_sessions(schedule: Schedule) -> list[int]:
    """Return the council's sessions that have not opened, the next one first."""
    return [
        number
        for number in schedule.order
        if number in schedule.plenary
        and schedule.timing[number] is Timing.UPCOMING
        and not schedule.outlines[number].begun
    ]


def load_waiting(connection: Connection, schedule: Schedule, session: int) -> list[BoardDraft]:
    """Return the drafts without a session that this one could take."""
    found = load_drafts(connection, IS_OPEN & drafts.c.session.is_(None))
    return [draft for draft in found if draft.may_join(schedule, session)]


def list_committees(connection: Connection, today: date) -> list[str]:
    in_force = unit.c.last_day.is_(None) | (unit.c.last_day >= today)
    query = select(unit.c.name).filter_by(kind="committee").where(in_force)
    return list(connection.scalars(query.order_by(unit.c.name_order)))


def body_named(connection: Connection, name: str) -> Body:
    """Return the body with this name, with its id if it is one of the office's known units.

    Any other body gets its task through a link.
    """
    return Body(name, connection.scalar(select(func.max(unit.c.id)).filter_by(name=name)))

"""Loads drafts with their tasks and dossiers, and says what each needs next."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import Text, cast, func, literal, select

from hub.meeting.sitting.schedule import Timing, first_day
from office.deadlines.calculator import Deadlines
from office.documents.access import select_versions
from office.documents.rules import State
from office.documents.tables import documents, renditions, versions
from office.draft_board.rules import LIMITS, Duty, Kind, Step, main_kind
from office.kit.council.profile import current_profile
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.kit.shortcuts import or_404
from office.paperwork.drafts import say
from office.record.life.draft_items import DRAFT_ITEM, DRAFTS_WITH_ITEMS, KEY
from office.record.life.rules import DRAFTS, DraftState
from office.record.life.tables import drafts, entered
from office.tasks.requests import PREFIX, load_requests

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.meeting.sitting.outline import Outline
    from hub.meeting.sitting.schedule import Schedule
    from office.deadlines.rules import Due
    from office.tasks.requests import Request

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


class Owed(NamedTuple):
    request: Request | None
    version: Row[Any] | None  # the newest in the dossier of the document that fulfils it

    @property
    def is_open(self) -> bool:
        return self.request is not None and self.request.is_open

    @property
    def is_done(self) -> bool:
        return not self.is_open and bool(self.version or (self.request and self.request.is_done))


@dataclass(frozen=True)
class Draft:
    row: Row[Any]
    owed: dict[Duty, Owed]

    @property
    def path(self) -> str:
        return f"{DRAFTS}/{self.row.id}"

    @property
    def title(self) -> str:
        return str(self.row.own_title)

    @property
    def name(self) -> str:
        """The title as an agenda or a paper has it."""
        if self.row.kind == Kind.REPORT or not self.title:
            return self.title or say("draft_board.erased")
        return say("draft_board.resolution_name", title=self.title[0].lower() + self.title[1:])

    @property
    def needs_decision(self) -> bool:
        """The communes' regulations have no registration for the Standing Committee to decide."""
        is_normative = self.row.kind == Kind.NORMATIVE
        return is_normative and not self.row.approved and not current_profile().is_commune

    @property
    def to_accept(self) -> Request | None:
        """Return the request whose report, or later correction, waits for the office."""
        requests = (owed.request for owed in self.owed.values() if owed.request)
        waiting = (
            request
            for request in requests
            if request.awaits_acceptance and (request.is_open or request.is_done)
        )
        return next(waiting, None) if self.row.state == DraftState.OPEN else None

    @property
    def subject(self) -> str:
        return f"{KEY}{self.row.id}"

    def key(self, duty: Duty) -> str:
        return f"{self.subject}:{duty}"

    @property
    def skipped_advice(self) -> bool:
        """It was on an agenda already, so nobody decided on its registration."""
        row = self.row
        is_undecided = row.kind == Kind.NORMATIVE and row.approved and not row.decided_on
        return is_undecided and not (self.owed[Duty.ADVICE].is_done or current_profile().is_commune)

    def may_join(self, schedule: Schedule, session: int) -> bool:
        """A postponed draft waits for a later session, unless the clerk chooses one in its form."""
        row, left = self.row, self.row.former_session
        if row.session == session or not (row.postponed_on and row.reason):
            return True
        coming = coming_sessions(schedule)
        return session not in (coming[: coming.index(left) + 1] if left in coming else [left])

    def step(self, agenda: Collection[str] | None = None) -> Step:
        """`agenda` has the items of its session, if they are at hand."""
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


def load_drafts(connection: Connection, condition: ColumnElement[bool]) -> list[Draft]:
    title = func.coalesce(entered.c.title, drafts.c.title).label("own_title")
    query = DRAFTS_WITH_ITEMS.add_columns(title).outerjoin_from(drafts, entered).where(condition)
    rows = connection.execute(query.order_by(drafts.c.id)).all()
    if not rows:
        return []
    requests = load_requests(connection, [f"{KEY}{row.id}:{duty}" for row in rows for duty in Duty])
    in_sessions = documents.c.session.in_({row.session for row in rows if row.item})
    filed = select_versions(in_sessions & IS_FILED & (documents.c.item != ""))
    newest = {
        (version.session, version.item, version.kind): version
        for version in connection.execute(filed.order_by(versions.c.id))
    }

    def owed(row: Row[Any], duty: Duty) -> Owed:
        place = row.session, row.item, main_kind(row.kind, duty)
        version = newest.get(place) if duty in LIMITS else None
        return Owed(requests.get(f"{KEY}{row.id}:{duty}"), version)

    return [Draft(row, {duty: owed(row, duty) for duty in Duty}) for row in rows]


def get_draft(connection: Connection, id: int) -> Draft:
    return or_404(next(iter(load_drafts(connection, drafts.c.id == id)), None))


def opening_of(outline: Outline | None) -> date | None:
    day = first_day(outline) if outline else ""
    return date.fromisoformat(day) if day else None


def load_dues(connection: Connection, outline: Outline | None) -> dict[Duty, Due]:
    """Count back from the opening. A session without a date has none."""
    if not (opening := opening_of(outline)):
        return {}
    deadlines = Deadlines(connection)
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


def load_waiting(connection: Connection, schedule: Schedule, session: int) -> list[Draft]:
    """Return the drafts without a session that this one could take."""
    found = load_drafts(connection, IS_OPEN & drafts.c.session.is_(None))
    return [draft for draft in found if draft.may_join(schedule, session)]


def list_committees(connection: Connection, today: date) -> list[str]:
    in_force = unit.c.last_day.is_(None) | (unit.c.last_day >= today)
    query = select(unit.c.name).filter_by(kind="committee").where(in_force)
    return list(connection.scalars(query.order_by(unit.c.name_order)))


def body_named(connection: Connection, name: str) -> Body:
    """A body that the office does not keep as a unit gets its task by a link."""
    return Body(name, connection.scalar(select(func.max(unit.c.id)).filter_by(name=name)))

"""Keeps the roster's posts in line with the results of elections and reliefs from office."""

from collections.abc import Collection
from contextlib import suppress

from sqlalchemy import ColumnElement, Connection, func, select

from db.engine import write
from db.journal import event
from hub.auth.audit import ActingUser
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Mark
from hub.meeting.personnel.offices import Office
from hub.meeting.personnel.sheet_results import SheetDeclared
from hub.meeting.sitting.lapses import JOBS
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_results import ResultDeclared
from hub.web.users import Site, roles_held
from office.decisions.personnel import roster
from office.decisions.personnel.queries import PersonnelBusiness
from office.decisions.personnel.rules import Action, Decision, read_decisions
from office.kit.changes import Stale, change_within, revisions
from office.kit.database.tables import changed_rows
from office.kit.rights.tables import post

SOURCES = ("unit", "post", "roster_mandate", "personnel_answer")
HELD_BY_ONE = (Office.CHAIR, Office.COMMITTEE_HEAD, Office.EXECUTIVE_CHAIR)
DECLARATIONS = (ResultDeclared.__name__, SheetDeclared.__name__)


class ResultFollower:
    """Compares a session with the roster whenever its results or the roster have changed."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._seen: dict[int, object] = {}

    def run_once(self, meetings: dict[int, Meeting]) -> None:
        """Undo fallen results in the roster, and enter those of the last session that it lacks."""
        schedule = self._site.sessions.schedule()
        query = select(func.max(changed_rows.c.change))
        with self._site.office.connect() as connection:
            latest = connection.scalar(query.where(changed_rows.c.table_name.in_(SOURCES)))
        for number, meeting in meetings.items():
            if number not in schedule.plenary or meeting.mark is Mark.REHEARSAL:
                continue
            state = (read_decisions(meeting)[0], latest)
            if self._seen.get(number) == state:
                continue
            take_back_fallen(self._site, None, number, meeting)
            # The roster may have moved on since an older session, so its results wait for a clerk.
            if number == schedule.last_held():
                enter_standing(self._site, None, number, meeting)
            self._seen[number] = state


def lacking(site: Site, business: PersonnelBusiness, *, by_administrator: bool) -> list[Decision]:
    """Return the decisions that the roster lacks and that this user may enter.

    Only an administrator may give a post to the Office's staff.
    """

    def appoints_staff(decision: Decision) -> bool:
        person = decision.person.id if decision.person else ""
        return decision.action is Action.ELECT and bool(roles_held(site, person) & JOBS)

    return [
        decision
        for decision in business.unentered
        if by_administrator or not appoints_staff(decision)
    ]


def enter_standing(
    site: Site,
    user: ActingUser | None,
    number: int,
    meeting: Meeting,
    *,
    by_administrator: bool = False,
) -> None:
    """Enter the results of a session that the roster lacks.

    Without a `user`, each is entered in the name of whoever declared it.
    """
    with write(site.office) as connection:
        business = PersonnelBusiness(connection, number, meeting)
        for decision in lacking(site, business, by_administrator=by_administrator):
            by = user or _declarer(site, number, meeting, decision.vote)
            roster.enter(connection, by, site.now(), number, decision)


def take_back_fallen(site: Site, user: ActingUser | None, number: int, meeting: Meeting) -> None:
    """Undo what fallen results have entered, unless somebody has changed those posts since.

    Without a `user`, that is done in the name of whoever annulled or replaced the result.
    """
    with site.office.connect() as connection:
        fallen = PersonnelBusiness(connection, number, meeting).wrongly_entered
    for decision in reversed(fallen):
        by = user or _annuller(site, number, meeting, decision.vote)
        with suppress(Stale), write(site.office) as connection:
            business = PersonnelBusiness(connection, number, meeting)
            if decision in business.wrongly_entered:
                _take_back(connection, by, site.now(), business, decision)


def _declarer(site: Site, number: int, meeting: Meeting, vote: str) -> ActingUser:
    declared = event.c.name.in_(DECLARATIONS) & (event.c.at == meeting.votes[vote].declared_at)
    return _author(site, number, declared)


def _annuller(site: Site, number: int, meeting: Meeting, vote: str) -> ActingUser:
    if later := results_of(meeting).replaced_by(vote):
        return _declarer(site, number, meeting, later[-1])
    return _author(site, number, event.c.number == meeting.votes[vote].annulled_event)


def _author(site: Site, number: int, which: ColumnElement[bool]) -> ActingUser:
    query = select(event.c.actor).where(event.c.meeting == number, which)
    with site.auth.engine.connect() as connection:
        return ActingUser(connection.scalar(query.limit(1)) or HUB_ACTOR, "")


def _take_back(
    connection: Connection,
    user: ActingUser,
    now: int,
    business: PersonnelBusiness,
    fallen: Decision,
) -> None:
    """Undo one decision. Those that were entered with it, or on top of it, are entered again."""
    by_change: dict[int, list[Decision]] = {}
    for decision in business.decisions:
        if business.entered.get(decision.key, 0) >= business.entered[fallen.key]:
            by_change.setdefault(business.entered[decision.key], []).append(decision)
    undone: list[int] = []
    affected: set[tuple[str, str]] = set()
    for change in sorted(by_change):
        targets = _targets(connection, change, by_change[change])
        if not undone or targets & affected:
            undone.append(change)
            affected |= targets
    for change in reversed(undone):
        with change_within(connection, user, now) as tx:
            tx.undo(change, own_only=False)
    for decision in (each for change in undone for each in by_change[change]):
        if business.holds(decision):
            roster.enter(connection, user, now, business.number, decision)


def _targets(
    connection: Connection, change: int, decisions: Collection[Decision]
) -> set[tuple[str, str]]:
    """Return the people, and the posts with a single holder, that a change concerns.

    Each is ("person", id) or ("office", post). Changes that share one depend on each other.
    """
    rows = (
        revision.after or revision.before
        for revision in revisions(connection, change)
        if revision.table == post.name
    )
    return {
        *(("person", str(row["person"])) for row in rows if row),
        *(("person", decision.person.id) for decision in decisions if decision.person),
        *(("office", decision.office) for decision in decisions if decision.office in HELD_BY_ONE),
    }

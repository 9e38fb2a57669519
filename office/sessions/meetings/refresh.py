"""Keeps the members and rules of unopened meetings equal to those of their day.

A body's meeting takes its members from the posts held on its day. A session of the council takes
its delegates from the roster.
"""

import logging
from collections.abc import Callable
from datetime import date
from functools import cache, partial

from msgspec.structs import asdict
from sqlalchemy import Connection, func, select

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule, first_day
from hub.web.users import Site
from office.kit.database.tables import changed_rows
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.sessions.meetings.operations import list_clerks, update_meeting
from office.sessions.meetings.queries import list_bodies, other_delegates
from office.sessions.meetings.rules import is_outdated
from office.sessions.session.membership.following import follow_roster, is_behind
from office.sessions.session.settings.following import apply_rules, follow_rules, waiting_meetings
from office.sessions.session.settings.rule_set import RuleSet

log = logging.getLogger(__name__)

SOURCES = (
    *("unit", "post", "body_rules", "rule_set", "supervision", "supervision_member"),
    *("roster_term", "roster_mandate", "roster_detail", "suspension"),
)
MAX_PER_ROUND = 3  # each loads a journal, and a hub keeps few of them in memory
TRANSIENT = (
    "changed_meanwhile",
    "record_unreachable",
    "doors.too_many_open",
    "doors.session_opening",
)
# Called with a body's meeting after the hub has given it the members of its day.
MEMBERS_CHANGED: Hook[Callable[[Site, int], None]] = Hook()


class MemberRefresher:
    """Updates unopened meetings after the roster, the posts or the rules have changed.

    It compares only after a change, and loads only the meetings that differ.
    """

    def __init__(self, site: Site) -> None:
        self._site = site
        self._seen: object = None
        self._waiting: list[int] = []
        self._refused: set[int] = set()  # their rules wait for the next change

    def run_once(self) -> None:
        """Look for outdated meetings if anything has changed, and update the next few."""
        schedule = self._site.sessions.schedule()
        self._follow_rules(schedule)
        clerks = list_clerks(self._site)
        latest = select(func.max(changed_rows.c.change)).where(
            changed_rows.c.table_name.in_(SOURCES)
        )
        sessions = {
            number: outline
            for number, outline in schedule.outlines.items()
            if not (outline.begun or outline.host)
        }
        today = localtime(self._site.now()).date()
        with self._site.office.connect() as connection:
            state = (connection.scalar(latest), clerks, schedule.private, sessions, today)
        if state != self._seen:
            behind = [number for number in sessions if is_behind(self._site, number)]
            with self._site.office.connect() as connection:
                self._waiting = behind + _outdated(connection, schedule, clerks)
            self._seen = state
            self._refused.clear()
        for number in self._waiting[:MAX_PER_ROUND]:
            try:
                self._update(number, schedule)
            except UserError as error:
                if error.reason in TRANSIENT:
                    continue
                log.warning(
                    "a meeting keeps its members", extra={"meeting": number, "reason": error.reason}
                )
            self._waiting.remove(number)

    def _follow_rules(self, schedule: Schedule) -> None:
        waiting = [number for number in waiting_meetings(self._site) if number not in self._refused]
        for number in waiting[:MAX_PER_ROUND]:
            try:
                follow_rules(
                    self._site, number, _replan if number in schedule.private else apply_rules
                )
            except UserError as error:
                if error.reason not in TRANSIENT:
                    self._refused.add(number)
                    log.warning(
                        "a meeting keeps its rules",
                        extra={"meeting": number, "reason": error.reason},
                    )

    def _update(self, number: int, schedule: Schedule) -> None:
        if number in schedule.private:
            update_meeting(self._site, HUB_ACTOR, number)
            _announce_members(self._site, number)
        else:
            follow_roster(self._site, number)


def _replan(site: Site, number: int, rules: RuleSet) -> None:
    update_meeting(site, HUB_ACTOR, number, settings=asdict(rules.settings))
    _announce_members(site, number)


def _announce_members(site: Site, number: int) -> None:
    for hook in implementations_of(MEMBERS_CHANGED):
        hook(site, number)


def _outdated(connection: Connection, schedule: Schedule, clerks: list[str]) -> list[int]:
    bodies_on = cache(partial(list_bodies, connection))
    outlines = ((number, schedule.outlines[number]) for number in schedule.unopened_private())
    return [
        number
        for number, outline in outlines
        if is_outdated(outline, bodies_on(date.fromisoformat(first_day(outline))), clerks)
        or _questioners_changed(connection, outline)
    ]


def _questioners_changed(connection: Connection, outline: Outline) -> bool:
    if not (outline.host and outline.host.questioners):
        return False
    others = other_delegates(connection, outline.host, date.fromisoformat(first_day(outline)))
    return others not in (None, outline.host.questioners)

"""Starts a body's next agenda with its open conclusions, and keeps them up to date.

A conclusion is a task that one of its meetings gave.
"""

import logging
from collections.abc import Collection, Mapping, Sequence
from datetime import date

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.host_state import Host, MeetingPurpose
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.tasks.rules import Source, days_overdue
from office.casework.tasks.store import IS_OPEN, SUSPENDED, TASKS
from office.casework.tasks.tables import Task, tasks
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.cells import format_value
from office.kit.text import gist
from office.planning.agenda.links import placements_in
from office.planning.agenda.operations import Agenda, Matter

log = logging.getLogger(__name__)

MAX_CARRIED = 20
CONCLUSION = "conclusion:"  # with a task's code, the subject of the item that reviews it


def _review_item(task: Task, today: date) -> Matter:
    """Return the agenda item that reviews an open task. Its title says if the task is overdue."""
    key = "proceedings.agenda_overdue" if days_overdue(task, today) else "proceedings.agenda_open"
    values = {"title": gist(task.title).rstrip("."), "day": format_value(task.due)}
    title = text("vi", key, body=gist(task.body), **values)
    return Matter(CONCLUSION + task.code, title)


def open_conclusions(site: Site) -> Sequence[Task]:
    """Return the open tasks from all bodies' conclusions, the earliest deadline first."""
    query = TASKS.filter_by(source=Source.MEETING).where(IS_OPEN, ~SUSPENDED)
    with site.office.connect() as connection:
        return fetch_all(connection, Task, query.order_by(tasks.c.due, tasks.c.id))


def body_keys(host: Host | None) -> frozenset[str]:
    """Return the keys of the bodies that hold a meeting. A council's session has none."""
    return frozenset(body.key for body in host.bodies) if host else frozenset()


def concluded_by(
    conclusions: Sequence[Task], schedule: Schedule, bodies: Collection[str]
) -> list[Task]:
    """Return those tasks that come from meetings in which all these bodies took part."""
    return [
        task
        for task in conclusions
        if task.session is not None and (outline := schedule.outlines.get(task.session))
        if bodies and body_keys(outline.host).issuperset(bodies)
    ]


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the items with which a new meeting of these bodies starts: their open conclusions."""
    conclusions = concluded_by(
        open_conclusions(request.site), request.site.sessions.schedule(), bodies
    )
    known = [
        task
        for task in conclusions
        if task.session is not None and request.user.knows_of(task.session)
    ]
    return [_review_item(task, request.today) for task in known[:MAX_CARRIED]]


class AgendaUpdater:
    """Updates each body's next meeting, and any later one that already lists open conclusions."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._refused: dict[int, object] = {}  # not tried again until something changes

    def poll(self) -> None:
        schedule = self._site.sessions.schedule()
        today = localtime(self._site.now()).date()
        planned = sorted(
            (outline.timetable[0].starts, number, outline.host)
            for number, outline in schedule.outlines.items()
            if outline.host and not outline.begun and outline.session.starts >= str(today)
        )
        conclusions = open_conclusions(self._site) if planned else []
        numbers = [number for _, number, _ in planned]
        placed = placements_in(self._site, numbers, CONCLUSION) if planned else []
        served = set()
        for _, number, host in planned:
            bodies = body_keys(host)
            listed = {link.subject: link.wording for link in placed if link.session == number}
            is_regular = not host.instant and host.purpose is not MeetingPurpose.HEARING
            # Only a body's first regular meeting gets new items; others keep theirs up to date.
            if is_regular and bodies not in served:
                served.add(bodies)
            elif not listed:
                continue
            carried = concluded_by(conclusions, schedule, bodies)[:MAX_CARRIED]
            matters = [_review_item(task, today) for task in carried]
            wanted = {matter.subject: fingerprint_of(matter.title) for matter in matters}
            state = wanted, schedule.outlines[number]
            if wanted != listed and self._refused.get(number) != state:
                self._try_update(number, matters, listed, state)

    def _try_update(
        self, number: int, matters: list[Matter], listed: Mapping[str, str], state: object
    ) -> None:
        """Make the agenda list these matters. `listed` has the wordings that it was last given."""
        hub = CommandContext(HUB_ACTOR, self._site.now(), standing=frozenset({Role.HUB}))
        agenda = Agenda(self._site, number, hub)
        try:
            for subject in listed.keys() - {matter.subject for matter in matters}:
                agenda.remove(subject, "")
            for matter in matters:  # a clerk's own wording stays until the task changes
                if listed.get(matter.subject) != fingerprint_of(matter.title):
                    agenda.reword(matter)
            agenda.start_with(matters)
        except UserError as error:
            log.warning("agenda not updated: %s", error.reason, extra={"meeting": number})
            if error.reason not in ("record_unreachable", "doors.session_opening"):
                self._refused[number] = state

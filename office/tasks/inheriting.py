"""A merged body's open tasks go to its heir. What has ended or was judged keeps the old name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.kit.handing_over import hand_over, of_body, rows_of
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.tasks import records, telling
from office.tasks.escalation.rules import Explained
from office.tasks.escalation.tables import explanations, steps
from office.tasks.giving.sheet import State
from office.tasks.giving.tables import drafts
from office.tasks.rules import UNDECIDED, ReportState
from office.tasks.tables import extensions, helpers, reports, tasks

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change

OPEN_TASKS = select(tasks.c.id).where(records.IS_OPEN)
WAITING = {extensions: UNDECIDED, explanations: (Explained.ASKED, Explained.GIVEN)}
GIVEN = "tasks.notice_given"


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    """Unlike a reassignment, this keeps requests for time, deadlines and the ladder's steps."""
    _pass_reports(c, old, heir)
    _pass_drafts(c, old.name, heir.name)
    people, named = people_of(c.connection, unit.c.id == heir.id, c.now), {"body": heir.name}
    led = rows_of(c, tasks, of_body(tasks, old), records.IS_OPEN)
    for task in led:
        person = task.person if task.person in people else ""
        records.amend(c, task.id, body=heir.name, unit=heir.id, person=person)
        for table, states in WAITING.items():
            hand_over(c, table, named, table.c.task == task.id, table.c.state.in_(states))
        issued = steps.c.body == task.body, steps.c.day.is_not(None)
        hand_over(c, steps, named, steps.c.task == task.id, *issued)
        if not people:  # the old links close with the old name, so the heir needs its own
            telling.tell_lead(c.connection, records.read(c.connection, task.id), GIVEN, c.now)
    for task in rows_of(c, tasks, tasks.c.owner_unit == old.id, records.IS_OPEN):
        records.amend(c, task.id, owner_unit=heir.id)
    return {"tasks.moved_led": len(led), "tasks.moved_helped": _pass_help(c, old, heir)}


def _pass_drafts(c: Change, old: str, heir: str) -> None:
    """A task that is held back would later be given to a body that is no more."""
    named = (drafts.c.lead == old) | drafts.c.helping.contains(old, autoescape=True)
    for one in rows_of(c, drafts, drafts.c.state == State.OPEN, named):
        names = (it.strip() for it in (one.lead, *one.helping.split(";")))
        lead, *helping = dict.fromkeys(heir if it == old else it for it in names)
        person = "" if one.lead == old else one.person
        c.update(drafts, one.id, lead=lead, helping="; ".join(filter(None, helping)), person=person)


def _pass_reports(c: Change, old: Row[Any], heir: Row[Any]) -> None:
    """One that awaits its verdict takes the heir's name: only the lead's word ends a task."""
    for one in rows_of(c, reports, of_body(reports, old), reports.c.task.in_(OPEN_TASKS)):
        judged = one.state in (ReportState.ACCEPTED, ReportState.RETURNED)
        c.update(reports, one.id, unit=heir.id, body=one.body if judged else heir.name)


def _pass_help(c: Change, old: Row[Any], heir: Row[Any]) -> int:
    """The heir stands once in a task, and never beside itself as lead."""
    is_open = helpers.c.task.in_(OPEN_TASKS)
    there = {one.id for one in rows_of(c, tasks, of_body(tasks, heir), records.IS_OPEN)}
    helped = rows_of(c, helpers, of_body(helpers, old), is_open)
    for one in [*rows_of(c, helpers, of_body(helpers, heir), is_open), *helped]:
        if one.task in there:
            c.delete(helpers, one.id)
        else:
            c.update(helpers, one.id, body=heir.name, unit=heir.id)
        there.add(one.task)
    return len(helped)

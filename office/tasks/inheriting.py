"""A merged body's open tasks go to its heir. What has ended or was judged keeps the old name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import or_, select

from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.tasks import records, telling
from office.tasks.escalation.rules import Explained
from office.tasks.escalation.tables import explanations
from office.tasks.rules import UNDECIDED, ReportState
from office.tasks.tables import extensions, helpers, reports, tasks

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row, Table

    from office.kit.changes import Change

OPEN_TASKS = select(tasks.c.id).where(records.IS_OPEN)
WAITING = {extensions: UNDECIDED, explanations: (Explained.ASKED, Explained.GIVEN)}
GIVEN = "tasks.notice_given"


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    """Unlike a reassignment, this lets no request for time lapse and moves no deadline."""
    _pass_reports(c, old, heir)
    people = people_of(c.connection, unit.c.id == heir.id, c.now)
    led = _rows(c, tasks, of_body(tasks, old), records.IS_OPEN)
    for task in led:
        person = task.person if task.person in people else ""
        records.amend(c, task.id, body=heir.name, unit=heir.id, person=person)
        for table, states in WAITING.items():
            for one in _rows(c, table, table.c.task == task.id, table.c.state.in_(states)):
                c.update(table, one.id, body=heir.name)
        if not people:  # the old links close with the old name, so the heir needs its own
            telling.tell_lead(c.connection, records.read(c.connection, task.id), GIVEN, c.now)
    for task in _rows(c, tasks, tasks.c.owner_unit == old.id, records.IS_OPEN):
        records.amend(c, task.id, owner_unit=heir.id)
    return {"tasks.moved_led": len(led), "tasks.moved_helped": _pass_help(c, old, heir)}


def of_body(table: Table, body: Row[Any]) -> ColumnElement[bool]:
    """A body may have been named before it became a unit."""
    return or_(table.c.unit == body.id, table.c.unit.is_(None) & (table.c.body == body.name))


def _pass_reports(c: Change, old: Row[Any], heir: Row[Any]) -> None:
    """One that awaits its verdict takes the heir's name: only the lead's word ends a task."""
    for one in _rows(c, reports, of_body(reports, old), reports.c.task.in_(OPEN_TASKS)):
        judged = one.state in (ReportState.ACCEPTED, ReportState.RETURNED)
        c.update(reports, one.id, unit=heir.id, body=one.body if judged else heir.name)


def _pass_help(c: Change, old: Row[Any], heir: Row[Any]) -> int:
    """The heir stands once in a task, and never beside itself as lead."""
    is_open = helpers.c.task.in_(OPEN_TASKS)
    there = {one.id for one in _rows(c, tasks, of_body(tasks, heir), records.IS_OPEN)}
    helped = _rows(c, helpers, of_body(helpers, old), is_open)
    for one in [*_rows(c, helpers, of_body(helpers, heir), is_open), *helped]:
        if one.task in there:
            c.delete(helpers, one.id)
        else:
            c.update(helpers, one.id, body=heir.name, unit=heir.id)
        there.add(one.task)
    return len(helped)


def _rows(c: Change, table: Table, *which: ColumnElement[bool]) -> list[Row[Any]]:
    return list(c.connection.execute(select(table).where(*which).order_by(table.c.id)))

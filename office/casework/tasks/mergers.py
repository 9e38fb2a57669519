"""Hands the open tasks of a body that was merged to its heir, the body that succeeds it.

Tasks that have ended and reports that were judged keep the old body's name.
"""

from sqlalchemy import ColumnElement, select

from office.casework.tasks import notifications, store
from office.casework.tasks.escalation.rules import ExplanationStatus
from office.casework.tasks.escalation.tables import explanations, steps
from office.casework.tasks.giving.sheet import State
from office.casework.tasks.giving.tables import SavedRow, drafts
from office.casework.tasks.rules import UNDECIDED, ReportState
from office.casework.tasks.tables import (
    StoredTask,
    TaskHelper,
    TaskReport,
    extensions,
    helpers,
    reports,
    tasks,
)
from office.kit.changes import Change
from office.kit.database.records import Record
from office.kit.rights.actors import people_in_units
from office.kit.rights.tables import Unit, unit
from office.kit.unit_merge import belongs_to_body, reassign_rows, select_rows

OPEN_TASKS = select(tasks.c.id).where(store.IS_OPEN)
WAITING = {extensions: UNDECIDED, explanations: (ExplanationStatus.ASKED, ExplanationStatus.GIVEN)}
GIVEN = "tasks.notice_given"


def on_unit_merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Move a merged unit's open work to its heir, and return how many tasks were moved.

    Unlike a reassignment, this keeps requests for time, deadlines and escalation steps.
    """
    _pass_reports(tx, old, heir)
    _pass_drafts(tx, old.name, heir.name)
    people = people_in_units(tx.connection, unit.c.id == heir.id, tx.now)
    named = {"body": heir.name}
    led = _load(tx, StoredTask, belongs_to_body(tasks, old), store.IS_OPEN)
    for task in led:
        person = task.person if task.person in people else ""
        store.amend(tx, task.id, body=heir.name, unit=heir.id, person=person)
        for table, states in WAITING.items():
            reassign_rows(tx, table, named, table.c.task == task.id, table.c.state.in_(states))
        issued = steps.c.body == task.body, steps.c.day.is_not(None)
        reassign_rows(tx, steps, named, steps.c.task == task.id, *issued)
        if not people:  # the old links close with the old name, so the heir needs its own
            moved = store.get_task(tx.connection, task.id)
            notifications.notify_lead(tx.connection, moved, GIVEN, tx.now)
    for task in _load(tx, StoredTask, tasks.c.owner_unit == old.id, store.IS_OPEN):
        store.amend(tx, task.id, owner_unit=heir.id)
    return {"tasks.moved_led": len(led), "tasks.moved_helped": _pass_help(tx, old, heir)}


def _load[RecordT: Record](
    tx: Change, kind: type[RecordT], *conditions: ColumnElement[bool]
) -> list[RecordT]:
    return [kind.from_row(row) for row in select_rows(tx, kind.stored_in, *conditions)]


def _pass_drafts(tx: Change, old: str, heir: str) -> None:
    """Name the heir in tasks that are not given yet, so that none goes to the merged body."""
    named = (drafts.c.lead == old) | drafts.c.helping.contains(old, autoescape=True)
    for row in _load(tx, SavedRow, drafts.c.state == State.OPEN, named):
        names = (entry.strip() for entry in (row.lead, *row.helping.split(";")))
        lead, *helping = dict.fromkeys(heir if name == old else name for name in names)
        person = "" if row.lead == old else row.person
        tx.update(
            drafts, row.id, lead=lead, helping="; ".join(filter(None, helping)), person=person
        )


def _pass_reports(tx: Change, old: Unit, heir: Unit) -> None:
    """Move the reports on open tasks to the heir's unit.

    One that is not yet judged also takes the heir's name, because only the lead's report can end a
    task.
    """
    for report in _load(
        tx, TaskReport, belongs_to_body(reports, old), reports.c.task.in_(OPEN_TASKS)
    ):
        judged = report.state in (ReportState.ACCEPTED, ReportState.RETURNED)
        tx.update(reports, report.id, unit=heir.id, body=report.body if judged else heir.name)


def _pass_help(tx: Change, old: Unit, heir: Unit) -> int:
    """Make the heir co-operate in the merged body's place, and return in how many tasks that was.

    The heir is listed at most once, and not at all in a task that it leads.
    """
    is_open = helpers.c.task.in_(OPEN_TASKS)
    with_heir = {
        task.id for task in _load(tx, StoredTask, belongs_to_body(tasks, heir), store.IS_OPEN)
    }
    helped = _load(tx, TaskHelper, belongs_to_body(helpers, old), is_open)
    for helper in [*_load(tx, TaskHelper, belongs_to_body(helpers, heir), is_open), *helped]:
        if helper.task in with_heir:
            tx.delete(helpers, helper.id)
        else:
            tx.update(helpers, helper.id, body=heir.name, unit=heir.id)
        with_heir.add(helper.task)
    return len(helped)

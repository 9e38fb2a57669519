"""Finds which body held a case at the end of a past period, from the change log."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Connection,
    Integer,
    Select,
    Table,
    Text,
    case,
    cast,
    func,
    literal_column,
    select,
    true,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement

from hub.catalogue import text
from office.casework.feedback.tables import cases
from office.casework.letters.rules import Act
from office.casework.letters.tables import letters, steps
from office.casework.petitions.tables import petitions
from office.casework.tasks import store as task_records
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import tasks
from office.kit.database.tables import changed_rows, changes
from office.oversight.centre.rules import Handover, Work
from office.oversight.centre.sql_days import DayOf
from office.oversight.centre.work_kinds import Shape

# A document's body is its author, and an incoming paper has none: neither is handed over.
TABLES = {Work.FEEDBACK: cases, Work.PETITIONS: petitions, Work.LETTERS: letters, Work.TASKS: tasks}


class JsonText(FunctionElement[str]):
    """The SQL for one text field of a row that the change log stores as JSON."""

    type = Text()
    inherit_cache = True


@compiles(JsonText, "sqlite")
def _in_sqlite(element: JsonText, compiler: SQLCompiler, **how: Any) -> str:
    line, key = (compiler.process(clause, **how) for clause in element.clauses)
    return f"json_extract(nullif({line}, ''), '$.{key}')"


@compiles(JsonText, "postgresql")
def _in_postgresql(element: JsonText, compiler: SQLCompiler, **how: Any) -> str:
    line, key = (compiler.process(clause, **how) for clause in element.clauses)
    return f"(CAST(nullif({line}, '') AS json) ->> '{key}')"


_FORMER = JsonText(changed_rows.c.before, literal_column("body"))
_NEXT = JsonText(changed_rows.c.after, literal_column("body"))
_DAY = DayOf(changes.c.at)


def body_on(work: Work, shape: Shape, day: date) -> ColumnElement[str]:
    """Return the body that held a case at the end of a past day, or "" if none did."""
    if (table := TABLES.get(work)) is None:
        return shape.body
    later = _select_handovers(work, _FORMER).where(_is_logged_row_of(table), day < _DAY)
    former = later.order_by(*changed_rows.primary_key).limit(1).correlate(table).scalar_subquery()
    # Most cases had ended by then, which spares reading their log.
    known: list[tuple[ColumnElement[bool], Any]] = [
        (~shape.open & (shape.done_on <= day), shape.body)
    ]
    if work is Work.LETTERS:
        sent = select(func.min(steps.c.day)).where(
            steps.c.letter == letters.c.id, steps.c.act == Act.TRANSFER
        )
        known.append((sent.correlate(letters).scalar_subquery() > day, ""))
    return case(*known, else_=func.coalesce(former, shape.body))


def counts_on(work: Work, day: date) -> ColumnElement[bool]:
    """Return the SQL condition that a case counts on a past day.

    A hand-over leaves an ended copy of a task with the former lead. Before that day the task itself
    was still theirs, so the copy is left out, or they would be blamed twice.
    """
    if work is not Work.TASKS:
        return true()
    entered = select(func.min(changes.c.at)).join_from(changed_rows, changes)
    entered = entered.where(_is_logged_row_of(tasks)).correlate(tasks)
    left_behind = (tasks.c.status == Status.NOT_IMPLEMENTED) & tasks.c.source_path.startswith(
        f"{task_records.PATH}/"
    )
    return ~left_behind | (DayOf(entered.scalar_subquery()) <= day)


def handovers_of(connection: Connection, work: Work, ids: Sequence[int]) -> list[Handover]:
    """Return the hand-overs of a few cases, the earliest first."""
    return _read(connection, work, changed_rows.c.row_id.in_([str(id) for id in ids]))


def handovers_since(connection: Connection, work: Work, moment: int) -> list[Handover]:
    """Return the hand-overs of all cases after a moment, the earliest first."""
    return _read(connection, work, changes.c.at > moment)


def _read(connection: Connection, work: Work, which: ColumnElement[bool]) -> list[Handover]:
    """Return the hand-overs that match a condition. Work that is never handed over has none."""
    if work not in TABLES:
        return []
    query = _select_handovers(work, cast(changed_rows.c.row_id, Integer), _DAY, _FORMER, _NEXT)
    rows = connection.execute(query.where(which).order_by(*changed_rows.primary_key))
    return [Handover(*row) for row in rows]


def _select_handovers(work: Work, *columns: ColumnElement[Any]) -> Select[*tuple[Any, ...]]:
    query = select(*columns).select_from(changed_rows.join(changes))
    query = query.where(changed_rows.c.table_name == TABLES[work].name, _FORMER != _NEXT)
    if work is not Work.FEEDBACK:  # the other registers may learn the first body days later
        query = query.where(_FORMER != "")
    if work is Work.TASKS:  # a body that got a task in error never held it
        remark = JsonText(changed_rows.c.before, literal_column("remark"))
        query = query.where(remark != text("vi", "tasks.given_in_error", reason="") + _FORMER)
    return query


def _is_logged_row_of(table: Table) -> ColumnElement[bool]:
    same_id = changed_rows.c.row_id == cast(table.c.id, Text)
    return (changed_rows.c.table_name == table.name) & same_id

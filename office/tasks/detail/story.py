"""The history of a task with its reports and requests."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from office.kit.changes import history
from office.kit.lists import ListColumn
from office.kit.register.history import Event, differences
from office.tasks.detail.tables import helper_changes
from office.tasks.rules import ExtensionState, ReportState, Status
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import Connection

    from office.kit.changes import Revision

COLUMNS = (
    ListColumn("status", "detail.status", {it: f"tasks.status_{it}" for it in Status}),
    ListColumn("due", "detail.due"),
    ListColumn("due_basis", "detail.due_basis"),
    ListColumn("body", "detail.lead"),
    *(ListColumn(it, f"detail.{it}") for it in ("person", "title", "product", "amount")),
    ListColumn("amount_of", "detail.amount_of"),
    ListColumn("amount_done", "detail.amount_done"),
)
_DEEDS = {reports.name: "report", extensions.name: "extension"}


def revisions_of(connection: Connection, task: int) -> list[Revision]:
    """Return the latest first. A draft is its body's own affair."""
    found = history(connection, tasks, task)
    for table in (reports, extensions, helper_changes):
        for id in connection.scalars(select(table.c.id).filter_by(task=task)).all():
            found += history(connection, table, id)
    told = (one for one in found if _state(one) != ReportState.DRAFT)
    return sorted(told, key=lambda one: -one.change)


def story(
    connection: Connection, task: int, names: Mapping[str, str], language: str
) -> Iterator[Event]:
    for _, group in groupby(revisions_of(connection, task), lambda one: one.change):
        made = list(group)
        told = [line for one in made for line in _lines(one, names, language)]
        deeds = dict.fromkeys(filter(None, map(_deed, reversed(made))))
        when, who = f"{hall_time(made[0].at):%H:%M %d/%m/%Y}", made[0].actor
        for at, deed in enumerate(deeds or (["changed"] if told else [])):
            yield Event(when, names.get(who, who), deed, [] if at else told)


def _state(one: Revision) -> object:
    return (one.after or {}).get("state")


def _deed(one: Revision) -> str:
    if one.undoes:
        return "undone"
    if one.table == tasks.name:
        return "" if one.before else "given"
    moved = _state(one) != (one.before or {}).get("state")
    told = moved and _state(one) != ExtensionState.LAPSED
    return f"{_DEEDS[one.table]}_{_state(one)}" if told else ""


def _lines(
    one: Revision, names: Mapping[str, str], language: str
) -> Iterator[tuple[str, str, str]]:
    before, after = one.before or {}, one.after or {}
    if one.table == helper_changes.name:
        yield "detail.helping", str(after["former"]), str(after["present"])
    elif one.table == tasks.name:
        for label, old, new in differences(one, COLUMNS, language):
            shown = names if label == "detail.person" else {}
            yield label, shown.get(old, old), shown.get(new, new)
    for name in ("remark", "verdict"):
        if after.get(name) and after[name] != before.get(name) and not one.undoes:
            yield "detail.reason", "", str(after[name])

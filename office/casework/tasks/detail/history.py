"""Builds the history of a task, with its reports and its requests for more time."""

from collections.abc import Iterator, Mapping
from itertools import groupby

from sqlalchemy import Connection, select

from office.casework.tasks.detail.tables import helper_changes
from office.casework.tasks.rules import ExtensionState, ReportState, Source, SourceChange, Status
from office.casework.tasks.tables import extensions, reports, tasks
from office.kit.changes import Revision, history
from office.kit.lists import ListColumn
from office.kit.register.history import HistoryEntry, differences
from office.kit.text import format_timestamp

COLUMNS = (
    ListColumn("status", "detail.status", {status: f"tasks.status_{status}" for status in Status}),
    ListColumn("due", "detail.due"),
    ListColumn("due_basis", "detail.due_basis"),
    ListColumn("body", "detail.lead"),
    *(
        ListColumn(value, f"detail.{value}")
        for value in ("owner", "person", "title", "product", "amount")
    ),
    ListColumn("amount_of", "detail.amount_of"),
    ListColumn("amount_done", "detail.amount_done"),
    ListColumn("source_title", "detail.origin"),
    ListColumn("quote", "review.words"),
    ListColumn(
        "source_change",
        "views.waiting_source",
        {change: f"tasks.change_{change}" for change in SourceChange},
    ),
)
_NOUNS = {reports.name: "report", extensions.name: "extension"}


def revisions_of(connection: Connection, task: int) -> list[Revision]:
    """Return the revisions of a task, its reports, requests and helpers, the latest first.

    Drafts are left out, because only their own body may see them.
    """
    revisions = history(connection, tasks, task)
    for table in (reports, extensions, helper_changes):
        for id in connection.scalars(select(table.c.id).filter_by(task=task)).all():
            revisions += history(connection, table, id)
    shown = (revision for revision in revisions if _state(revision) != ReportState.DRAFT)
    return sorted(shown, key=lambda revision: -revision.change)


def task_history(
    connection: Connection, task: int, names: Mapping[str, str], language: str
) -> Iterator[HistoryEntry]:
    """Yield the entries of a task's history, the latest first."""
    for _, group in groupby(revisions_of(connection, task), lambda revision: revision.change):
        revisions = list(group)
        changed = [
            difference
            for revision in revisions
            for difference in _changed_values(revision, names, language)
        ]
        verbs = dict.fromkeys(filter(None, map(_history_verb, reversed(revisions))))
        when, who = format_timestamp(revisions[0].at), revisions[0].actor
        for at, verb in enumerate(verbs or (["changed"] if changed else [])):
            yield HistoryEntry(when, names.get(who, who), verb, [] if at else changed)


def _state(revision: Revision) -> object:
    return (revision.after or {}).get("state")


def _history_verb(revision: Revision) -> str:
    """Return the word that names what a revision did, or "" if its changed values say enough."""
    if revision.undoes:
        return "undone"
    if revision.table == tasks.name:
        kept = (revision.after or {}).get("source_kept")
        # Somebody decided to keep the task as it is, although its source had changed.
        if kept and revision.before and revision.before.get("source_change"):
            return "kept"
        if revision.before:
            return ""
        return "imported" if (revision.after or {}).get("source") == Source.IMPORTED else "given"
    state_changed = _state(revision) != (revision.before or {}).get("state")
    is_shown = state_changed and _state(revision) != ExtensionState.LAPSED
    return f"{_NOUNS[revision.table]}_{_state(revision)}" if is_shown else ""


def _changed_values(
    revision: Revision, names: Mapping[str, str], language: str
) -> Iterator[tuple[str, str, str]]:
    """Yield the label, the old value and the new value of each thing that a revision changed."""
    before, after = revision.before or {}, revision.after or {}
    if revision.table == helper_changes.name:
        yield "detail.helping", str(after["former"]), str(after["present"])
    elif revision.table == tasks.name:
        for label, old, new in differences(revision, COLUMNS, language):
            shown = names if label in ("detail.owner", "detail.person") else {}
            yield label, shown.get(old, old), shown.get(new, new)
    for name in ("remark", "verdict"):
        if after.get(name) and after[name] != before.get(name) and not revision.undoes:
            yield "detail.reason", "", str(after[name])

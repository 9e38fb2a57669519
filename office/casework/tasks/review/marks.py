"""Works out each task's `source_change` by comparing its source with its `source_seen`.

A snapshot holds fingerprints of the source's parts; `source_seen` is the one that the task follows.
`source_kept` is the source's fingerprint when somebody chose to keep the task regardless. These
columns are the task's marks.
"""

from collections.abc import Container
from datetime import date
from typing import Any, TypedDict

from sqlalchemy import ColumnElement, Connection

from hub.catalogue import text
from office.casework.tasks.giving.sources import task_sources
from office.casework.tasks.passages import Passage
from office.casework.tasks.review.rules import closest, differences
from office.casework.tasks.review.sources import Sources, SourceState
from office.casework.tasks.rules import OPEN, Source, SourceChange
from office.casework.tasks.store import IS_OPEN, TASKS, TO_REVIEW, TaskColumns
from office.casework.tasks.tables import Task, tasks
from office.decisions.record.resolutions.store import ISSUED
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of
from office.kit.subjects import Subject

UNKNOWN = "?"  # in a snapshot: a part that has changed from a value that was not recorded
Updates = dict[int, dict[str, Any]]


def outdated(
    connection: Connection, condition: ColumnElement[bool], today: date, new: Container[object] = ()
) -> Updates:
    """Return the marks that must be set, by task, for the tasks that meet a condition.

    The tasks in `new` are being given right now.
    """
    sources = Sources(connection, today)
    kinds = task_sources()
    updates: Updates = {}
    query = TASKS.where(condition, tasks.c.subject != "", IS_OPEN | TO_REVIEW)
    for task in fetch_all(connection, Task, query.order_by(tasks.c.id)):
        if task.status in OPEN and Subject.parse(task.subject).kind in kinds:
            values = _marks_for(task, sources.get(task.subject), is_new=task.id in new)
        else:
            values = {"source_change": ""}
        if changed := {
            name: value for name, value in values.items() if getattr(task, name) != value
        }:
            updates[task.id] = changed
    return updates


class Citation(TypedDict):
    """The columns with which a task cites its source."""

    source_title: str
    source_path: str


def citation_of(passage: Passage) -> Citation:
    return {"source_title": passage.origin.source_title, "source_path": passage.origin.source_path}


def _marks_for(task: Task, state: SourceState, *, is_new: bool) -> TaskColumns:
    """Return the values that a task's `source_…` columns should have now."""
    current = state.snapshot.encode()
    if task.source_kept == state.fingerprint:
        return {"source_change": ""}
    if state.passage is None:
        return {"source_kept": state.fingerprint} if is_new else {"source_change": state.ended}
    seen = task.source_seen or (current if is_new else _infer_seen(task, state, state.passage))
    changes = changes_of(task, state, seen)
    if changes == [SourceChange.NAME] and _got_first_number(task, state.passage):
        origin = state.passage.origin
        return {
            "source_seen": current,
            "source_change": "",
            "source_title": origin.source_title,
            "source_path": origin.source_path,
        }
    return {"source_seen": seen, "source_change": changes[0] if changes else "", "source_kept": ""}


def changes_of(task: Task, state: SourceState, seen: str) -> list[str]:
    """Return all that has changed for a task, the gravest first."""
    passage = state.passage
    if state.ended or passage is None:
        return [state.ended]
    if task.source_path.startswith(ISSUED) and not passage.origin.source_path.startswith(ISSUED):
        return [SourceChange.GONE]  # it was annulled, and waits to be signed again
    harmless = {
        SourceChange.LEAD: passage.lead in ("", task.body) and passage.person in ("", task.person),
        SourceChange.DUE: passage.due == task.due,
        SourceChange.ENDING: not state.repeals,
    }
    changes: list[str] = [
        part for part in differences(seen, state.snapshot) if not harmless.get(part)
    ]
    is_list = task.source in (Source.RESOLUTION, Source.CONCLUSION)
    if SourceChange.WORDS in changes and is_list and closest(task.quote, state.fragments) is None:
        return [SourceChange.DROPPED, *changes]
    return changes


def _got_first_number(task: Task, passage: Passage) -> bool:
    """Return whether the task was given from an unsigned resolution that has since been issued."""
    is_issued = passage.origin.source_path.startswith(ISSUED)
    return is_issued and not task.source_path.startswith(ISSUED)


def _infer_seen(task: Task, state: SourceState, passage: Passage) -> str:
    """Reconstruct the snapshot of a task from an earlier release, from what the task quotes."""
    renamed = task.source_title != passage.origin.source_title
    copied_due = task.due_basis == text("vi", "giving.by_source", name=task.source_title)
    changed = {
        "name": renamed,
        "lead": renamed and task.source == Source.PROMISE,  # its title names the body
        "due": copied_due and task.first_due != passage.due,
        "words": not any(task.quote in words for words in (passage.text, *state.fragments)),
    }
    parts = {name: UNKNOWN for name, differs in changed.items() if differs}
    nothing = fingerprint_of([])
    return state.snapshot._replace(**parts, ending=nothing, amended=nothing).encode()

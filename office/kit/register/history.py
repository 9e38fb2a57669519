"""Format a row's history: who changed what and when, with old and new values."""

from collections.abc import Callable, Collection, Iterable, Iterator
from heapq import merge
from typing import NamedTuple

from sqlalchemy import Table

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.web.requests import PageRequest
from office.kit.acts.undo import change_verb
from office.kit.changes import Revision, history
from office.kit.files.attachments import attachment_history
from office.kit.lists import ListColumn

IMPORTED = "imported"


class HistoryEntry(NamedTuple):
    when: str
    who: str
    verb: str
    differences: list[tuple[str, str, str]]  # a column's label, its text before and after


class HistoryEvent(NamedTuple):
    at: int
    actor: str
    verb: str
    differences: list[tuple[str, str, str]]


def format_history(
    request: PageRequest,
    table: Table,
    id: int,
    columns: Collection[ListColumn],
    deed: Callable[[Revision], str] = lambda _: "",
    unlogged: Iterable[HistoryEvent] = (),
) -> list[HistoryEntry]:
    """Return the history of a row and its files, newest first, showing only `columns`.

    `deed` returns a more specific verb than "changed": the suffix of a `parts.story_…` key. If it
    returns `IMPORTED`, the row's other revisions in the same change are left out. `unlogged` adds
    events from other tables, oldest first.
    """
    names = accounts.names(request.site.auth)
    language = request.user.language
    names[HUB_ACTOR] = text(language, "parts.the_system")
    steps = []
    for revision in history(request.db, table, id):
        verb = deed(revision) or change_verb(revision.before, revision.after, revision.undoes)
        steps.append((revision, verb, list(differences(revision, columns, language))))
    imports = {revision.change for revision, verb, _ in steps if verb == IMPORTED}
    steps = [
        (revision, verb, changes)
        for revision, verb, changes in steps
        if verb == IMPORTED or revision.change not in imports
    ]
    steps.extend(map(_attachment_step, attachment_history(request.db, table, id)))
    steps.sort(key=lambda step: step[0].change)
    logged = (
        HistoryEvent(revision.at, revision.actor, verb, changes)
        for revision, verb, changes in steps
    )
    entries = [
        HistoryEntry(f"{localtime(at):%H:%M %d/%m/%Y}", names.get(actor, actor), verb, changes)
        for at, actor, verb, changes in merge(logged, unlogged, key=lambda event: event.at)
    ]
    return entries[::-1]


def _attachment_step(revision: Revision) -> tuple[Revision, str, list[tuple[str, str, str]]]:
    file = revision.after or revision.before or {}
    verb = "attached" if revision.after and not file["removed_at"] else "detached"
    return revision, verb, [("parts.story_file", "", str(file["name"]))]


def differences(
    revision: Revision, columns: Collection[ListColumn], language: str
) -> Iterator[tuple[str, str, str]]:
    """Yield the label, old text and new text of each of these columns that a revision changed."""
    if revision.before and revision.after:
        for column in columns:
            old = revision.before.get(column.name)
            new = revision.after.get(column.name)
            if old != new:
                yield column.label, column.show(old, language), column.show(new, language)

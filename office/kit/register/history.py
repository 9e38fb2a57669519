"""A row's history in words: who did what and when, and each text before and after."""

from __future__ import annotations

from heapq import merge
from typing import TYPE_CHECKING, NamedTuple

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import HUB_ACTOR
from office.kit.acts.undo import verb_of
from office.kit.changes import history
from office.kit.files.attachments import attachment_history

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterable, Iterator

    from sqlalchemy import Connection, Table

    from hub.web.asking import Ask
    from office.kit.changes import Revision
    from office.kit.lists import ListColumn


class Event(NamedTuple):
    when: str
    who: str
    verb: str
    differences: list[tuple[str, str, str]]  # a column's label, its text before and after


class Deed(NamedTuple):
    """An event before it is put into words."""

    at: int
    actor: str
    verb: str
    told: list[tuple[str, str, str]]


def story_of(
    connection: Connection,
    ask: Ask,
    table: Table,
    id: int,
    columns: Collection[ListColumn],
    deed: Callable[[Revision], str] = lambda _: "",
    unlogged: Iterable[Deed] = (),
) -> list[Event]:
    """Return what happened to a row and its files, the latest first; other columns stay untold.

    `deed` names a step more exactly than "changed", by the end of a key `parts.story_…`.
    `unlogged` is what other tables know of the row, the oldest first.
    """
    names, language = accounts.names(ask.site.doors), ask.here.language
    names[HUB_ACTOR] = text(language, "parts.the_system")
    past = history(connection, table, id)
    verbs = ((it, deed(it) or verb_of(it.before, it.after, it.undoes)) for it in past)
    own = [(it, verb, list(differences(it, columns, language))) for it, verb in verbs]
    of_files = [_of_attachment(it) for it in attachment_history(connection, table, id)]
    steps = sorted(own + of_files, key=lambda one: one[0].change)
    logged = (Deed(it.at, it.actor, verb, told) for it, verb, told in steps)
    return [
        Event(f"{hall_time(at):%H:%M %d/%m/%Y}", names.get(actor, actor), verb, told)
        for at, actor, verb, told in merge(logged, unlogged, key=lambda it: it.at)
    ][::-1]


def _of_attachment(revision: Revision) -> tuple[Revision, str, list[tuple[str, str, str]]]:
    file = revision.after or revision.before or {}
    verb = "attached" if revision.after and not file["removed_at"] else "detached"
    return revision, verb, [("parts.story_file", "", str(file["name"]))]


def differences(
    revision: Revision, columns: Collection[ListColumn], language: str
) -> Iterator[tuple[str, str, str]]:
    if revision.before and revision.after:
        for column in columns:
            old, new = revision.before.get(column.name), revision.after.get(column.name)
            if old != new:
                yield column.label, column.show(old, language), column.show(new, language)

"""A row's history in words: who did what and when, and each text before and after."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.auth import accounts
from hub.clock import hall_time
from office.kit.acts.undo import verb_of
from office.kit.changes import history

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import Connection, Table

    from hub.web.asking import Ask
    from office.kit.changes import Revision
    from office.kit.lists import ListColumn


class Event(NamedTuple):
    when: str
    who: str
    verb: str
    differences: list[tuple[str, str, str]]  # a column's label, its text before and after


def story_of(
    connection: Connection, ask: Ask, table: Table, id: int, columns: Collection[ListColumn]
) -> list[Event]:
    """Return what happened to a row, the latest first; only these columns are told of."""
    names = accounts.names(ask.site.doors)
    return [
        Event(
            f"{hall_time(it.at):%H:%M %d/%m/%Y}",
            names.get(it.actor, it.actor),
            verb_of(it.before, it.after, it.undoes),
            list(_differences(it, columns, ask.here.language)),
        )
        for it in reversed(history(connection, table, id))
    ]


def _differences(
    revision: Revision, columns: Collection[ListColumn], language: str
) -> Iterator[tuple[str, str, str]]:
    if revision.before and revision.after:
        for column in columns:
            old, new = revision.before.get(column.name), revision.after.get(column.name)
            if old != new:
                yield column.label, column.show(old, language), column.show(new, language)

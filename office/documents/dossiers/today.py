"""The documents on "Việc hôm nay": what waits for a step, and what is unopened before a vote."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.kinds import Stage
from office.documents.access import APPROVERS, KEEPERS
from office.documents.dossiers import paths
from office.documents.dossiers.audience import before_votes, reach_of
from office.documents.dossiers.folders import (
    day_of,
    folders_of,
    in_session,
    numbers_of,
    standings_where,
    voted_under,
)
from office.documents.dossiers.listing import BY_STANDING
from office.kit.today import Todo
from office.session.visiting import current

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Folder
    from office.session.visiting import Held


def today(ask: Ask) -> Iterator[Todo]:
    found = _under_way(ask)
    if found is None:
        return
    with ask.site.office.connect() as connection:
        folders = folders_of(connection, ask, found)
        unopened = list(_unopened(connection, ask, found, folders))
        counts = _counts(connection, ask, found)
    for view, count in counts.items():
        yield Todo(
            title=text(ask.here.language, f"dossiers.todo_{view}", count=count),
            path=f"{paths.list_path(found.number)}?view={view}",
            act=text(ask.here.language, "dossiers.see_documents"),
            waiting=not _is_theirs(found, view),
        )
    yield from unopened


def count(ask: Ask) -> int:
    """Return how many documents wait for a step of the visitor's."""
    if (found := _under_way(ask)) is None:
        return 0
    with ask.site.office.connect() as connection:
        counts = _counts(connection, ask, found)
    return sum(count for view, count in counts.items() if _is_theirs(found, view))


def _under_way(ask: Ask) -> Held | None:
    found = current(ask)
    concerned = found and found.roles & (KEEPERS | APPROVERS)
    return (
        found if found and concerned and found.meeting.session.stage is not Stage.CLOSED else None
    )


def _is_theirs(found: Held, view: str) -> bool:
    return bool(found.roles & (APPROVERS if view == "submitted" else KEEPERS))


def _counts(connection: Connection, ask: Ask, found: Held) -> dict[str, int]:
    """Count by the list's views. A withdrawn document needs no item any more."""
    filed = {"", *numbers_of(found.meeting)}
    counts: Counter[str] = Counter()
    for (item, standing), count in standings_where(connection, in_session(ask, found)).items():
        view = next(view for view, its in BY_STANDING.items() if standing in its)
        counts[view if item in filed or view == "withdrawn" else "stray"] += count
    waiting = ("trouble", "submitted", "unsent", "stray")
    return {view: counts[view] for view in waiting if counts[view]}


def _unopened(
    connection: Connection, ask: Ask, found: Held, folders: list[Folder]
) -> Iterator[Todo]:
    """Yield one todo, for the next vote. Until the day before it, it is the delegates' turn."""
    rows, language = before_votes(found.meeting, folders), ask.here.language
    reach = reach_of(connection, found.meeting, rows) if rows else {}
    if not (rows := [row for row in rows if reach[row.id].unopened]):
        return
    first, now = rows[0], hall_time(ask.now).date()
    day = day_of(found.meeting, voted_under(found.meeting, first.item))
    more = text(language, "dossiers.todo_unopened_more", count=len(rows) - 1) if rows[1:] else ""
    yield Todo(
        title=text(language, "dossiers.todo_unopened", count=reach[first.id].unopened),
        detail=first.title + more,
        path=f"{paths.version_path(found.number, first.id)}/unopened",
        act=text(language, "dossiers.see_unopened"),
        due=day and max(day, now),
        waiting=bool(day and (day - now).days > 1) or not found.roles & KEEPERS,
    )

"""What letters ask of the office today, and how the search finds them."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import structs
from sqlalchemy import func, select

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from office.kit.rights import actor_of, may, permitted
from office.kit.search.sources import Hit, joined
from office.kit.today import Todo
from office.letters.identity import Identities
from office.letters.records import PATH
from office.letters.rights import KEEP, READ
from office.letters.rules import OURS, State
from office.letters.tables import letters

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement

    from hub.web.asking import Ask
    from office.kit.search.rules import Query

MOST_FOUND = 50


def _chores(ask: Ask) -> list[Any]:
    """Count by state what is the office's turn: a body's letter is so once it is late."""
    if not may(actor_of(ask), KEEP, None):
        return []
    state, due = letters.c.state, letters.c.due
    count = func.count().filter((state != State.MONITORING) | (due < hall_time(ask.now).date()))
    counted = select(state, count, func.min(due)).where(state.in_((*OURS, State.MONITORING)))
    with ask.site.office.connect() as connection:
        return [it for it in connection.execute(counted.group_by(state)) if it[1]]


def waiting(ask: Ask) -> int:
    return sum(count for _, count, _ in _chores(ask))


def today(ask: Ask) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    for state, count, due in _chores(ask):
        late = "&flag=late" if state == State.MONITORING else ""
        path = f"{PATH}?state={state}{late}&sort=due"
        title = say(f"letters.todo_{state}", count=count)
        yield Todo(title=title, path=path, act=say("letters.open_list"), due=due)


def visible(ask: Ask) -> ColumnElement[bool]:
    return permitted(actor_of(ask), READ, letters)


def hit_of(row: Any) -> Hit:
    title = text(LANGUAGES[0], "letters.called", code=row.code)
    return Hit(title, f"{PATH}/{row.id}", joined(row.summary, row.body), day=row.received)


def by_writer(ask: Ask, query: Query) -> tuple[list[Hit], bool]:
    """Find ordinary writers' letters by keyed digests: the search's index holds no name."""
    with ask.site.office.connect() as connection:
        identities = Identities(connection, ask.site.doors.settings)
        named = letters.c.writer.in_(identities.named(" ".join(query.words)))
        found = select(letters).where(visible(ask), named).order_by(letters.c.id.desc())
        rows = connection.execute(found.limit(MOST_FOUND)).all()
        shown = identities.shown(it.writer for it in rows)
    names = {id: it.writer.name for id, it in shown.items() if it.writer}
    hits = ((hit_of(it), names.get(it.writer)) for it in rows)
    titled = [structs.replace(hit, title=joined(hit.title, name)) for hit, name in hits]
    return titled, len(rows) == MOST_FOUND

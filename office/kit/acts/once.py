"""A form that is sent twice acts once, whichever hubs it reaches."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar, cast

from sqlalchemy import select

from hub.auth.doors import DAY
from office.kit.acts.tables import portions
from office.kit.changes import change
from office.kit.form_marks import mark_of

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.kit.changes import Change

KEPT_FOR = 30 * DAY
Result = TypeVar("Result")


def act_key(ask: Ask) -> str:
    """Name a sending by all it says: going back and typing the next person is another one."""
    said = sorted(pair for pair in ask.ticked.items() if pair[0] != "token")
    return mark_of((ask.session.person, ask.here.path, said))


def was_sent(connection: Connection, ask: Ask) -> bool:
    found = select(portions.c.act).where(portions.c.act == act_key(ask))
    return connection.scalar(found.limit(1)) is not None


def act_once(ask: Ask, work: Callable[[Change], Result | None]) -> Result | None:
    """Run `work` in a change, or return what it returned when the same form was first sent.

    The result is kept as JSON. None means that nothing was done, and is not kept.
    """
    key = act_key(ask)
    with change(ask.site.office, ask.by, ask.now) as c:
        earlier = c.connection.scalar(select(portions.c.result).where(portions.c.act == key))
        if earlier is not None:
            return cast("Result", earlier)
        result = work(c)
        if result is not None:
            add_portions(c.connection, ask, [{"change": c.logged_id, "result": result}])
        return result


def add_portions(connection: Connection, ask: Ask, rows: list[dict[str, object]]) -> None:
    connection.execute(portions.delete().where(portions.c.at < ask.now - KEPT_FOR))
    numbered = [{"number": at, **row} for at, row in enumerate(rows)]
    connection.execute(portions.insert().values(act=act_key(ask), at=ask.now), numbered)

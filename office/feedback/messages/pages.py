"""Shows the centre whether messages leave. It shows no address."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth.doors import MINUTE
from hub.catalogue import text
from hub.clock import hall_time
from office.feedback.messages.sending import MAILS, TEXTS
from office.feedback.records import PATH
from office.feedback.rules import in_pairs
from office.feedback.tables import cases, reporters
from office.kit.rendering import show
from office.kit.today import Todo

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Table
    from starlette.responses import Response

    from hub.web.asking import Ask

PAGE = f"{PATH}/messages"
WAYS = {"mail": MAILS, "text": TEXTS}
SHOWN, STUCK_AFTER = 50, 60 * MINUTE


def page(ask: Ask) -> Response:
    settings, only_waiting = ask.site.doors.settings, "waiting" in ask.query
    with ask.site.office.connect() as connection:
        ways = [
            (name, it.is_set_up(settings), _newest(connection, it.table, only_waiting=only_waiting))
            for name, it in WAYS.items()
        ]
    return show(ask, "messages/page.html", ways=ways, only_waiting=only_waiting, shown=SHOWN)


def _newest(connection: Connection, table: Table, *, only_waiting: bool) -> list[dict[str, object]]:
    found = select(table, cases.c.code, reporters.c.feedback).join_from(table, reporters)
    found = found.join(cases).where(*([table.c.next_at.is_not(None)] if only_waiting else []))
    rows = connection.execute(found.order_by(table.c.id.desc()).limit(SHOWN)).mappings()
    return [
        {**it, "code": in_pairs(it["code"]), "time": f"{hall_time(it['at']):%d/%m/%Y %H:%M}"}
        for it in rows
    ]


def today(ask: Ask) -> Iterator[Todo]:
    """A way that nobody has set up is a choice, and no fault."""
    language = ask.here.language
    for name, outbox in WAYS.items():
        if outbox.is_set_up(ask.site.doors.settings) and _is_stuck(ask, outbox.table):
            title, act = text(language, f"messages.stuck_{name}"), text(language, "messages.look")
            yield Todo(title=title, path=f"{PAGE}?waiting=1", act=act)


def _is_stuck(ask: Ask, table: Table) -> bool:
    old = select(table.c.id).where(table.c.next_at >= 0, table.c.at < ask.now - STUCK_AFTER)
    with ask.site.office.connect() as connection:
        return bool(connection.scalar(old.limit(1)))

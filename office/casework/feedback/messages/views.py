"""Shows the staff whether mails and texts to reporters are being sent. It shows no address."""

from collections.abc import Iterator

from sqlalchemy import Connection, Table, select
from starlette.responses import Response

from hub.auth.service import MINUTE
from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.feedback.messages.sender import MAILS, TEXTS
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import cases, reporters
from office.kit.database.records import Record, fetch_all
from office.kit.rendering import render
from office.kit.today import Todo

PAGE = f"{PATH}/messages"
CHANNELS = {"mail": MAILS, "text": TEXTS}
SHOWN, STUCK_AFTER = 50, 60 * MINUTE


def page(request: PageRequest) -> Response:
    settings, only_waiting = request.site.auth.settings, "waiting" in request.query
    ways = [
        (
            name,
            outbox.is_set_up(settings),
            _newest(request.db, outbox.table, only_waiting=only_waiting),
        )
        for name, outbox in CHANNELS.items()
    ]
    return render(request, "messages/page.html", ways=ways, only_waiting=only_waiting, shown=SHOWN)


class ListedMessage(Record, frozen=True):
    feedback: int
    code: str
    key: str
    at: int
    next_at: int | None
    sent_at: int | None
    failure: str

    @property
    def time(self) -> str:
        return f"{localtime(self.at):%d/%m/%Y %H:%M}"


def _newest(connection: Connection, table: Table, *, only_waiting: bool) -> list[ListedMessage]:
    query = select(table, cases.c.code, reporters.c.feedback).join_from(table, reporters)
    query = query.join(cases).where(*([table.c.next_at.is_not(None)] if only_waiting else []))
    return fetch_all(connection, ListedMessage, query.order_by(table.c.id.desc()).limit(SHOWN))


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each channel that is set up but whose messages are stuck."""
    language = request.user.language
    for name, outbox in CHANNELS.items():
        if outbox.is_set_up(request.site.auth.settings) and _is_stuck(request, outbox.table):
            title = text(language, f"messages.stuck_{name}")
            action = text(language, "messages.look")
            yield Todo(title=title, path=f"{PAGE}?waiting=1", act=action)


def _is_stuck(request: PageRequest, table: Table) -> bool:
    old = select(table.c.id).where(table.c.next_at >= 0, table.c.at < request.now - STUCK_AFTER)
    return bool(request.db.scalar(old.limit(1)))

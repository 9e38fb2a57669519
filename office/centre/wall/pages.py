"""The wall and its lists, at one address for people and at another for displays."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from starlette.concurrency import run_in_threadpool
from starlette.responses import HTMLResponse
from starlette.status import WS_1008_POLICY_VIOLATION

from hub.clock import hall_time
from hub.web.rendering import drawn, dressed
from office.centre.choosing import Choice
from office.centre.links import DESK, LIST, list_link
from office.centre.listing import about, title_of
from office.centre.selection import Selection
from office.centre.telling import openly
from office.centre.wall import rules
from office.centre.wall.displays import ON_DISPLAY, may_show
from office.centre.wall.taking import latest
from office.kit.rendering import templates, versioned
from office.kit.shell import sitting_line
from office.kit.written import number
from office.official.wording import place_of

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from starlette.responses import Response
    from starlette.websockets import WebSocket

    from hub.web.asking import Ask
    from office.centre.periods import Period

FOR_PEOPLE = f"{DESK}/wall"
ROWS = 8


def wall(ask: Ask) -> Response:
    if not may_show(ask.site, ask.session):
        return _show(ask, "refused", 403)
    board, at, *_, wait = latest(ask.site)

    def behind(work: str, period: Period | None, klass: str, **filters: object) -> str:
        return _on_wall(ask, list_link(work, period, klass, **filters))

    percents = {str(work): [it.percent for it in own.values()] for work, own in board.trend.items()}
    values = {
        "board": board,
        "wait": wait,
        "list_of": behind,
        "trend": rules.trend_of(percents),
        "where": rules.where_of(board.overdue),
        "links": {it: behind("feedback", None, "overdue", commune=it) for it in board.overdue},
        "decisions": board.decisions,
        "on_wall": partial(_on_wall, ask),
    }
    return _show(ask, "decisions" if "decisions" in ask.query else "wall", 200, at, **values)


def cases(ask: Ask) -> Response:
    if not may_show(ask.site, ask.session):
        return _show(ask, "refused", 403)
    with ask.site.office.connect() as connection:
        chosen = Selection(Choice(connection, ask), ask.query)
        leaf = chosen.page(ask.query.get("page", ""), ROWS)
        values = {"heading": title_of(chosen, leaf.total), "about": list(about(chosen))}
    return _show(ask, "list", 200, ask.now, chosen=chosen, leaf=leaf, at_desk=LIST, **values)


async def listen(usual: Callable[[WebSocket], Awaitable[None]], socket: WebSocket) -> None:
    if await run_in_threadpool(may_show, socket.app.state.site, socket.state.here.session):
        await usual(socket)
    else:
        await socket.close(WS_1008_POLICY_VIOLATION)


def _home(ask: Ask) -> str:
    return ON_DISPLAY if ask.session.is_display else FOR_PEOPLE


def _on_wall(ask: Ask, path: str) -> str:
    return path.replace(LIST, f"{_home(ask)}/list", 1)


def _show(ask: Ask, name: str, status: int, at: int = 0, /, **values: object) -> Response:
    """Without the office's shell: a display has no account."""
    language = ask.here.language
    values |= {
        "home": _home(ask),
        "place": place_of(ask.site.council()),
        "tell": partial(openly, language),
        "now": ask.now,
        "clock": hall_time(ask.now),
        "taken": at and hall_time(at),
        "sitting": at and sitting_line(ask.site.at_hand(), language),
        "office_file": versioned,
        "figure": lambda count: number(language, count),
    }
    html = drawn(templates(), f"wall/{name}.html", ask.site, ask.here, **values)
    return dressed(ask.site, ask.here, HTMLResponse(html, status))

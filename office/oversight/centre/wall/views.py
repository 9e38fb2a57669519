"""The wall and its lists, at one address for people and at another for displays."""

from collections.abc import Awaitable, Callable
from functools import partial

from starlette.concurrency import run_in_threadpool
from starlette.responses import HTMLResponse, Response
from starlette.status import WS_1008_POLICY_VIOLATION
from starlette.websockets import WebSocket

from hub.clock import localtime
from hub.web.rendering import render_to_string, with_cookies
from hub.web.requests import PageRequest
from office.kit.formats import format_number
from office.kit.paging import Paginator
from office.kit.rendering import static_url, templates
from office.kit.shell import describe_sitting
from office.oversight.centre.case_rows import summarize_publicly
from office.oversight.centre.charts import lay_out_trend
from office.oversight.centre.filters import PageScope
from office.oversight.centre.links import DESK, LIST, list_link
from office.oversight.centre.lists import about, title_of
from office.oversight.centre.rules import Work
from office.oversight.centre.selection import Selection
from office.oversight.centre.wall import rules
from office.oversight.centre.wall.displays import ON_DISPLAY, may_show
from office.oversight.centre.wall.snapshot import latest
from office.text.official.texts import place_of

FOR_PEOPLE = f"{DESK}/wall"
ROWS = 8


def wall(request: PageRequest) -> Response:
    """Show the figures, or with `?decisions` the cases that wait for a decision."""
    if not may_show(request.site, request.session):
        return _render_page(request, "refused", 403)
    board, at, *_, wait = latest(request.site)

    def behind(work: str, period: str | None, category: str, **filters: object) -> str:
        return _on_wall(request, list_link(work, period, category, **filters))

    values = {
        "board": board,
        "wait": wait,
        "list_of": behind,
        "trend": lay_out_trend(board.overview.months),
        "where": rules.where_of(board.overdue),
        "links": {
            value: behind("feedback", None, "overdue", commune=value) for value in board.overdue
        },
        "decisions": board.decisions,
        "on_wall": partial(_on_wall, request),
    }
    return _render_page(
        request, "decisions" if "decisions" in request.query else "wall", 200, at, **values
    )


def cases(request: PageRequest) -> Response:
    if not may_show(request.site, request.session):
        return _render_page(request, "refused", 403)
    chosen = Selection(PageScope(request), request.query)
    paginator = Paginator(request, chosen.count(), ROWS, path=request.user.path)
    rows = chosen.rows(paginator.offset, ROWS)
    values = {"heading": title_of(chosen, paginator.total), "about": list(about(chosen))}
    return _render_page(
        request,
        "list",
        200,
        request.now,
        chosen=chosen,
        rows=rows,
        paginator=paginator,
        at_desk=LIST,
        **values,
    )


async def listen(serve: Callable[[WebSocket], Awaitable[None]], socket: WebSocket) -> None:
    """Serve a wall's socket of changes, or close it if the display may not show the wall."""
    if await run_in_threadpool(may_show, socket.app.state.site, socket.state.user.session):
        await serve(socket)
    else:
        await socket.close(WS_1008_POLICY_VIOLATION)


def _home(request: PageRequest) -> str:
    return ON_DISPLAY if request.session.is_display else FOR_PEOPLE


def _on_wall(request: PageRequest, path: str) -> str:
    return path.replace(LIST, f"{_home(request)}/list", 1)


def _render_page(
    request: PageRequest, name: str, status: int, at: int = 0, /, **values: object
) -> Response:
    """Render a page of the wall without the office's shell, since a display has no account."""
    language = request.user.language
    values |= {
        "home": _home(request),
        "place": place_of(request.site.council()),
        "summarize": lambda row: summarize_publicly(language, Work(row.work), row),
        "now": request.now,
        "clock": localtime(request.now),
        "taken": at and localtime(at),
        "sitting": at and describe_sitting(request.site.at_hand(), language),
        "office_file": static_url,
        "figure": lambda count: format_number(language, count),
    }
    html = render_to_string(templates(), f"wall/{name}.html", request.site, request.user, **values)
    return with_cookies(request.site, request.user, HTMLResponse(html, status))

"""Pages and refusals as they are sent."""

from __future__ import annotations

from functools import cache, partial
from typing import TYPE_CHECKING

from jinja2 import Environment, FileSystemLoader, PrefixLoader
from starlette.responses import HTMLResponse, JSONResponse

from hub.web.rendering import environment, reason
from office.kit.jobs import Retry
from office.kit.written import number
from portal.kit.files import folders, versioned

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.base import Refused
    from portal.kit.visit import Visit

STATUS = {
    "doors.no_page": 404,
    "kit.other_site": 403,
    "kit.not_taking": 403,
    "kit.too_large": 413,
    "kit.too_many": 429,
    "kit.busy": 503,
    "data.damaged": 503,
    "files.makers_busy": 503,
}
AGAIN_SECONDS = {429: "600", 503: "10"}


def show(visit: Visit, template: str, status: int = 200, **values: object) -> Response:
    """Answer with a page; a template is named by its part, `phone/start.html`."""
    page = templates().get_template(template)
    html = page.render(
        values,
        visit=visit,
        t=visit.t,
        file=versioned,
        reason=partial(reason, visit.language),
        figure=partial(number, visit.language),
    )
    return HTMLResponse(html, status)


def status_of(refusal: Refused) -> int:
    """After 429 and 503 the same request may succeed later."""
    return 503 if isinstance(refusal, Retry) else STATUS.get(refusal.reason, 400)


def refused(visit: Visit, refusal: Refused) -> Response:
    status = status_of(refusal)
    if visit.refusing:
        answer = visit.refusing(visit, refusal)
    elif "application/json" in visit.headers.get("accept", ""):
        told = {"reason": refusal.reason, "message": reason(visit.language, refusal)}
        answer = JSONResponse(told, status)
    elif visit.refusal_page:
        answer = visit.refusal_page(visit, refusal)
    else:
        answer = show(visit, "kit/refused.html", status, refusal=refusal)
    if status in AGAIN_SECONDS:
        answer.headers.setdefault("retry-after", AGAIN_SECONDS[status])
    return answer


@cache
def templates() -> Environment:
    parts = {name: FileSystemLoader(folder) for name, folder in folders("templates").items()}
    made = environment(PrefixLoader(parts))
    made.auto_reload = False
    return made

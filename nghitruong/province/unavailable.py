"""The page to which nginx turns when a host name has no council that answers."""

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Mount, Route

from hub.catalogue import text
from hub.settings import Settings
from hub.web.routes import BaseStaticFiles
from hub.web.security import SecurityHeadersMiddleware
from nghitruong.province.council import Council
from nghitruong.province.province import Province
from nghitruong.province.records import State
from nghitruong.province.rendering import render
from nghitruong.province.settings import HUB_PREFIX

REASONS = {
    State.NEW: "province.away_for_now",
    State.ACTIVE: "province.away_for_now",
    State.SUSPENDED: "province.away_suspended",
    State.MOVED: "province.away_moved",
}
METHODS = ["GET", "POST", "PUT", "PATCH", "DELETE"]


def _reason(council: Council) -> str:
    record = council.record
    is_waiting = record.must_restore or not council.limits.may_serve
    if is_waiting and record.state in (State.NEW, State.ACTIVE):
        return "province.away_restoring"
    return REASONS[record.state]


def unavailable_application(province: Province) -> Starlette:
    settings = province.settings

    async def explain(request: Request) -> Response:
        name = request.headers.get("host", "").lower().partition(".")[0].removeprefix(HUB_PREFIX)
        council = province.councils.get(name)
        reason = _reason(council) if council else "province.away_unknown"
        return render(
            "unavailable.html",
            settings.language,
            503 if council else 404,
            message=text(settings.language, reason),
            english=text("en", reason),
            title=(council or province.own).record.title,
            portal="" if council is province.own else settings.origin(province.own.record.name),
        )

    secured = Settings(origins=(settings.origin(province.own.record.name),))
    return Starlette(
        routes=[
            Mount("/static/doors", BaseStaticFiles()),
            Route("/{path:path}", explain, methods=METHODS),
        ],
        middleware=[Middleware(SecurityHeadersMiddleware, settings=secured)],
    )

"""The addresses of the data API, each behind a key and its limit."""

from functools import partial
from math import ceil

from msgspec import json
from sqlalchemy import Connection
from starlette.responses import Response

from hub.meeting.base import Refused
from office.centre.api_keys import keys
from portal.data_api.openapi import description
from portal.data_api.operations import OPERATIONS, PATH, Operation
from portal.data_api.shapes import Problem
from portal.kit.page import Page
from portal.kit.rendering import status_of
from portal.kit.visit import Visit


def _answer(operation: Operation, visit: Visit) -> Response:
    with visit.office.connect() as connection:
        _admit(visit, connection)
        # A misspelt argument would give the figures of another period.
        known = [it for it in operation.arguments if f"{{{it}}}" not in operation.path]
        if unknown := visit.query.keys() - known:
            named = {"name": min(unknown)[:40], "known": ", ".join(known) or "–"}
            raise Refused("data_api.unknown_argument", **named)
        return _json(operation.read(visit, connection))


def _refusing(visit: Visit, refusal: Refused) -> Response:
    problem = Problem(refusal.reason, visit.t(refusal.reason, **refusal.values))
    if refusal.reason == "data_api.no_key":
        return _json(problem, 401, {"www-authenticate": "Bearer"})
    if refusal.reason == "data_api.too_many":
        return _json(problem, 429, {"retry-after": str(refusal.values["seconds"])})
    return _json(problem, 404 if refusal.reason == "data_api.not_found" else status_of(refusal))


def _nothing(_: Visit) -> Response:
    raise Refused("data_api.not_found")


def _admit(visit: Visit, connection: Connection) -> None:
    """A key in the address would end up in logs, so only headers count."""
    bearer = visit.headers.get("authorization", "").rpartition(" ")[2]
    key = keys.valid(connection, visit.headers.get("x-api-key") or bearer, keys.Purpose.DATA)
    if key is None:
        raise Refused("data_api.no_key")
    try:
        visit.portal.limits.take("data", key["an_hour"], str(key["id"]), visit.now)
    except Refused:
        seconds = ceil(3600 / key["an_hour"])
        raise Refused("data_api.too_many", limit=key["an_hour"], seconds=seconds) from None


def _described(visit: Visit) -> Response:
    return _json(description(visit.settings.portal_url))


def _json(content: object, status: int = 200, headers: dict[str, str] | None = None) -> Response:
    return Response(json.encode(content), status, headers, "application/json")


ROUTES = [
    Page(f"{PATH}/openapi.json", _described, cache=3600, for_apps=True),
    *(Page(f"{PATH}{it.path}", partial(_answer, it), refusing=_refusing) for it in OPERATIONS),
    *(Page(f"{PATH}{it}", _nothing, refusing=_refusing) for it in ("", "/", "/{other}")),
]

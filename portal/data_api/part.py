"""The addresses of the data API, each behind a key and its limit."""

from functools import partial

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
    try:
        with visit.office.connect() as connection:
            _admit(visit, connection)
            return _json(operation.read(visit, connection))
    except Refused as refusal:
        problem = Problem(refusal.reason, visit.t(refusal.reason, **refusal.values))
        if refusal.reason == "data_api.no_key":
            return _json(problem, 401, {"www-authenticate": "Bearer"})
        return _json(problem, status_of(refusal))


def _admit(visit: Visit, connection: Connection) -> None:
    """A key in the address would end up in logs, so only headers count."""
    bearer = visit.headers.get("authorization", "").rpartition(" ")[2]
    key = keys.valid(connection, visit.headers.get("x-api-key") or bearer, keys.Purpose.DATA)
    if key is None:
        raise Refused("data_api.no_key")
    visit.portal.limits.take("data", key["an_hour"], str(key["id"]), visit.now)


def _described(visit: Visit) -> Response:
    return _json(description(visit.settings.portal_url))


def _json(content: object, status: int = 200, headers: dict[str, str] | None = None) -> Response:
    return Response(json.encode(content), status, headers, "application/json")


ROUTES = [
    Page(f"{PATH}/openapi.json", _described, cache=3600, for_apps=True),
    *(Page(f"{PATH}{it.path}", partial(_answer, it)) for it in OPERATIONS),
]

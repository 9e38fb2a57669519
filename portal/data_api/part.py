"""The addresses of the data API, each behind a key and its limit."""

from functools import partial
from math import ceil

from msgspec import json
from starlette.responses import Response

from hub.errors import UserError
from office.oversight.centre.api_keys import keys
from portal.data_api.openapi import description
from portal.data_api.operations import OPERATIONS, PATH, Operation
from portal.data_api.shapes import Problem
from portal.kit.page import Page
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest


def _answer(operation: Operation, request: PortalRequest) -> Response:
    """Check the key and the arguments, and answer an operation as JSON."""
    _require_key(request)
    # A misspelt argument would give the figures of another period.
    known = [
        argument for argument in operation.arguments if f"{{{argument}}}" not in operation.path
    ]
    if unknown := request.query.keys() - known:
        named = {"name": min(unknown)[:40], "known": ", ".join(known) or "–"}
        raise UserError("data_api.unknown_argument", **named)
    return _json(operation.read(request, request.db))


def _refusing(request: PortalRequest, error: UserError) -> Response:
    """Return an error as the API's JSON, with the headers that a client needs."""
    problem = Problem(error.reason, request.t(error.reason, **error.values))
    if error.reason == "data_api.no_key":
        return _json(problem, 401, {"www-authenticate": "Bearer"})
    if error.reason == "data_api.too_many":
        return _json(problem, 429, {"retry-after": str(error.values["seconds"])})
    return _json(problem, 404 if error.reason == "data_api.not_found" else status_of(error))


def _not_found(_: PortalRequest) -> Response:
    raise UserError("data_api.not_found")


def _require_key(request: PortalRequest) -> None:
    """Refuse a request without a valid key, or beyond its key's hourly limit.

    A key in the address would end up in logs, so only headers count.
    """
    bearer = request.headers.get("authorization", "").rpartition(" ")[2]
    key = keys.find_valid(request.db, request.headers.get("x-api-key") or bearer, keys.Purpose.DATA)
    if key is None:
        raise UserError("data_api.no_key")
    try:
        request.portal.limits.take("data", key.an_hour, str(key.id), request.now)
    except UserError:
        seconds = ceil(3600 / key.an_hour)
        raise UserError("data_api.too_many", limit=key.an_hour, seconds=seconds) from None


def _openapi_file(request: PortalRequest) -> Response:
    return _json(description(request.settings.portal_url))


def _json(content: object, status: int = 200, headers: dict[str, str] | None = None) -> Response:
    return Response(json.encode(content), status, headers, "application/json")


ROUTES = [
    Page(f"{PATH}/openapi.json", _openapi_file, cache=3600, for_apps=True),
    *(
        Page(f"{PATH}{operation.path}", partial(_answer, operation), refusing=_refusing)
        for operation in OPERATIONS
    ),
    *(Page(f"{PATH}{value}", _not_found, refusing=_refusing) for value in ("", "/", "/{other}")),
]

"""One answer as JSON or XML, and errors as the standard has them."""

import re
from collections.abc import Callable
from itertools import starmap
from xml.sax.saxutils import escape

import msgspec
from msgspec.structs import replace
from starlette.responses import Response

from hub.catalogue import LANGUAGES
from hub.errors import UserError
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest

TYPES = {"json": "application/json", "xml": "text/xml"}
# What XML calls the items of each list.
_ITEMS = {
    "services": "service",
    "attributes": "attribute",
    "values": "value",
    "service_requests": "request",
    "errors": "error",
    "endpoints": "endpoint",
    "formats": "format",
}
_STATUS = {"open311.bad_key": 403} | dict.fromkeys(
    ("open311.no_resource", "open311.no_service", "open311.no_request"), 404
)
_FORBIDDEN = "\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff"
_NOT_IN_XML = re.compile(f"[{_FORBIDDEN}]")
_SPECIAL = re.compile(f"[&<>{_FORBIDDEN}]")


def answering(
    root: str, read: Callable[[PortalRequest], object]
) -> Callable[[PortalRequest], Response]:
    """Return the handler that sends what `read` returns, in the format that the path names.

    `root` names the XML's outermost element.
    """

    def handler(request: PortalRequest) -> Response:
        form = request.path.get("format", "xml")
        if form not in TYPES:
            raise UserError("open311.no_format")
        return _response(form, root, read(_localised(request)), 201 if request.form else 200)

    return handler


def refusing(request: PortalRequest, refusal: UserError) -> Response:
    """Return an error as the standard's list of errors, in the format that was asked for."""
    status, form = _STATUS.get(refusal.reason) or status_of(refusal), request.path.get("format", "")
    text = _localised(request).t(refusal.reason, **refusal.values)
    error = {"code": status, "description": text}
    return _response(form if form in TYPES else "xml", "errors", [error], status)


def _localised(request: PortalRequest) -> PortalRequest:
    """Return the request in the language of its `locale` argument, if that is supported."""
    locale = (request.form.get("locale") or request.query.get("locale", ""))[:2]
    return replace(request, language=locale) if locale in LANGUAGES else request


def _response(form: str, root: str, content: object, status: int) -> Response:
    if form == "json":
        body = msgspec.json.encode(content)
    else:
        body = f'<?xml version="1.0" encoding="utf-8"?>\n{_element(root, content)}'.encode()
    return Response(body, status, media_type=f"{TYPES[form]}; charset=utf-8")


def _element(name: str, value: object) -> str:
    if isinstance(value, str):  # a page has 15,000 of them, and few need a change
        inner = _NOT_IN_XML.sub("", escape(value)) if _SPECIAL.search(value) else value
    elif isinstance(value, dict):
        inner = "".join(starmap(_element, value.items()))
    elif isinstance(value, list):
        inner = "".join(_element(_ITEMS[name], entry) for entry in value)
    elif isinstance(value, bool):
        inner = str(value).lower()
    else:
        inner = "" if value is None else escape(str(value))
    return f"<{name}>{inner}</{name}>"

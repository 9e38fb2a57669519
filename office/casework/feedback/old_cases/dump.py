"""Turns a dump of Open311 requests, JSON or XML, into a sheet. Row 1 is its first request."""

import re
from typing import Any

from office.kit.tabular.formats import DAMAGED, is_json, parse_json
from office.kit.tabular.formats.charsets import decode_start
from office.kit.tabular.formats.markup import parse
from office.kit.tabular.grid import Grid, GridRow
from office.kit.tabular.limits import FILE_LIMIT
from office.kit.tabular.problems import Unreadable

MOST_FIELDS = 100
_XML = re.compile(r"(<[?!][^>]*>\s*)*<(\w+:)?(service_)?requests\b")
_WRAPPERS = ("service_requests", "requests", "request", "results", "data")


def sheet_of(content: bytes, name: str) -> Grid | None:
    """Return a dump as a sheet, or None if the file is not a dump."""
    try:
        if is_json(content):
            return _sheet(_from_json(parse_json(content)), name)
        if len(content) <= FILE_LIMIT and _XML.match(decode_start(content)):
            root = parse(content.lstrip())
            return _sheet([{entry.tag: entry.text for entry in element} for element in root], name)
    except DAMAGED as broken:
        raise Unreadable("old_cases.dump_damaged") from broken
    return None


def _from_json(dump: Any) -> list[dict[str, Any]]:
    while isinstance(dump, dict):
        dump = next((dump[wrapper] for wrapper in _WRAPPERS if wrapper in dump), [dump])
    if not isinstance(dump, list) or not all(isinstance(entry, dict) for entry in dump):
        raise Unreadable("old_cases.no_requests")
    return dump


def _sheet(requests: list[dict[str, Any]], name: str) -> Grid:
    fields = list(dict.fromkeys(field for request in requests for field in request))[:MOST_FIELDS]
    if "requested_datetime" not in fields:
        raise Unreadable("old_cases.no_requests")
    rows = (
        GridRow(number=number, values=(number, *(_cell(request.get(field)) for field in fields)))
        for number, request in enumerate(requests, 1)
    )
    return Grid(name=name, rows=(GridRow(number=0, values=("STT", *fields)), *rows))


def _cell(value: object) -> str | None:
    return str(value).strip() if isinstance(value, str | int | float) else None

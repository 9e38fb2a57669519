"""The signed file of an issued resolution."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import NotFound
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.outgoing.operations import State
from office.record.resolutions.effect import NUMBERED
from office.record.resolutions.store import rows_where
from office.record.resolutions.tables import resolutions

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def signed(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = _get_resolution(connection, request)
    if not row.pdf or row.state != State.ISSUED:
        raise NotFound
    return send_file(request, row.pdf, f"{row.notation.replace('/', '-')}.pdf", inline=True)


def _get_resolution(connection: Connection, request: PageRequest) -> Row[Any]:
    rows = rows_where(connection, (resolutions.c.id == parse_id(request.path["id"])) & NUMBERED)
    if not rows:
        raise NotFound
    return rows[0]

"""Builds the SQL for the reports (cases) that an Open311 request asks for."""

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import parse_qsl

from sqlalchemy import ColumnElement, Select, select

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.feedback.rules import code_in
from office.casework.feedback.store import IS_OPEN
from office.casework.feedback.tables import cases
from office.kit.formats import parse_id
from portal.kit.requests import PortalRequest
from portal.open311.services import require_kind

SPAN, MOST = timedelta(days=90), 1000
RECEIVED, UPDATED = ("start_date", "end_date"), ("updated_after", "updated_before")
_DAY_ALONE = len("2026-01-31")


def build_query(request: PortalRequest) -> Select[Any]:
    """Return the query for the cases that a request asks for, the newest first.

    Ids override every other argument, as the standard says.
    """
    order = cases.c.received_on.desc(), cases.c.received_at.desc(), cases.c.id.desc()
    if ids := _listed(request, "service_request_id"):
        codes = [code_in(value) for value in ids[:MOST]]
        return select(cases).where(cases.c.code.in_(codes)).order_by(*order)
    moved = cases.c.moved_on.desc(), cases.c.id.desc()
    keys = moved if _asks(request, UPDATED) else order
    size, page = min(_number(request, "page_size", MOST), MOST), _number(request, "page", 1)
    # The earlier pages are sorted too, so only their ids are read.
    ordered = select(cases.c.id).where(*_days(request), *_conditions(request)).order_by(*keys)
    on_page = ordered.limit(size).offset(min((page - 1) * size, 10**9)).correlate(None)
    return select(cases).where(cases.c.id.in_(on_page)).order_by(*keys)


def _days(request: PortalRequest) -> Iterator[ColumnElement[bool]]:
    """Yield the conditions on when cases were received or changed.

    An app that asks what has changed gets cases of any age. A change is known by its day.
    """
    if _asks(request, UPDATED):
        start, end = _span(request, UPDATED)
        yield cases.c.moved_on.between(start.date(), end.date())
    if _asks(request, RECEIVED) or not _asks(request, UPDATED):
        start, end = _span(request, RECEIVED)
        yield cases.c.received_on.between(start.date(), end.date())  # this one has an index
        first, last = int(start.timestamp()) * SECOND, int(end.timestamp() + 1) * SECOND - 1
        yield cases.c.received_at.between(first, last)


def _asks(request: PortalRequest, names: tuple[str, str]) -> bool:
    """Return whether the request gives either of two arguments."""
    return any(request.query.get(name, "").strip() for name in names)


def _conditions(request: PortalRequest) -> Iterator[ColumnElement[bool]]:
    if kinds := _listed(request, "service_code"):
        yield cases.c.kind.in_([require_kind(kind) for kind in kinds])
    states = {value.lower() for value in _listed(request, "status")}
    if states - {"open", "closed"}:
        raise UserError("open311.bad_status")
    if len(states) == 1:
        # As a truth value, so that the database keeps to the index of days.
        yield IS_OPEN.is_("open" in states)


def _span(request: PortalRequest, names: tuple[str, str]) -> tuple[datetime, datetime]:
    """Return the period between two arguments' times, and refuse one that exceeds `SPAN`.

    A missing end lies `SPAN` from the other. Without both, the period ends now.
    """
    start, end = _moment(request, names[0], "00:00:00"), _moment(request, names[1], "23:59:59")
    end = end or (start + SPAN if start else localtime(request.now))
    start = start or end - SPAN
    if start > end or (end - start).days > SPAN.days:
        raise UserError("open311.bad_span", first=names[0], last=names[1], days=SPAN.days)
    return start, end


def _moment(request: PortalRequest, name: str, hour: str) -> datetime | None:
    """Parse an argument as a time. A day alone gets `hour`."""
    if not (raw_value := request.query.get(name, "").strip()):
        return None
    # A plus that the app has not escaped arrives as a space.
    raw_value = re.sub(r"(:[0-9.]+) (\d\d:?\d\d)$", r"\1+\2", raw_value[:40])
    try:
        result = datetime.fromisoformat(
            f"{raw_value}T{hour}" if len(raw_value) == _DAY_ALONE else raw_value
        )
    except ValueError:
        raise UserError("open311.bad_date", name=name) from None
    if not 1900 < result.year < 9000:
        raise UserError("open311.bad_date", name=name)
    return result.astimezone(HALL_ZONE) if result.tzinfo else result.replace(tzinfo=HALL_ZONE)


def _listed(request: PortalRequest, name: str) -> list[str]:
    """Return an argument's distinct values. It may hold several, and may come several times."""
    values = (value for key, value in parse_qsl(request.url.partition("?")[2]) if key == name)
    return list(dict.fromkeys(filter(None, map(str.strip, ",".join(values).split(",")))))


def _number(request: PortalRequest, name: str, usual: int) -> int:
    """Return an argument as a positive number, or `usual` if it is absent. Refuse anything else."""
    if not (number := parse_id(request.query.get(name) or str(usual))):
        raise UserError("open311.bad_number", name=name)
    return number

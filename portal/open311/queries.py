"""The cases that a query asks for."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from hub.meeting.rules.day_count import HALL_ZONE
from office.feedback.records import IS_OPEN
from office.feedback.rules import code_in
from office.feedback.tables import cases
from office.kit.written import id_in
from portal.open311.services import known_kind

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Select

    from portal.kit.visit import Visit

SPAN, MOST = timedelta(days=90), 1000
RECEIVED, UPDATED = ("start_date", "end_date"), ("updated_after", "updated_before")
_DAY_ALONE = len("2026-01-31")


def asked_for(visit: Visit) -> Select[Any]:
    """The newest come first. Ids override every other argument, as the standard says."""
    order = cases.c.received_on.desc(), cases.c.received_at.desc(), cases.c.id.desc()
    if ids := _listed(visit, "service_request_id"):
        codes = [code_in(it) for it in ids[:MOST]]
        return select(cases).where(cases.c.code.in_(codes)).order_by(*order)
    moved = cases.c.moved_on.desc(), cases.c.id.desc()
    found = select(cases).order_by(*(moved if _asks(visit, UPDATED) else order))
    size, page = min(_number(visit, "page_size", MOST), MOST), _number(visit, "page", 1)
    found = found.where(*_days(visit), *_conditions(visit))
    return found.limit(size).offset(min((page - 1) * size, 10**9))


def _days(visit: Visit) -> Iterator[ColumnElement[bool]]:
    """An app that asks what has changed gets cases of any age. A change is known by its day."""
    if _asks(visit, UPDATED):
        start, end = _span(visit, UPDATED)
        yield cases.c.moved_on.between(start.date(), end.date())
    if _asks(visit, RECEIVED) or not _asks(visit, UPDATED):
        start, end = _span(visit, RECEIVED)
        yield cases.c.received_on.between(start.date(), end.date())  # this one has an index
        first, last = int(start.timestamp()) * SECOND, int(end.timestamp() + 1) * SECOND - 1
        yield cases.c.received_at.between(first, last)


def _asks(visit: Visit, names: tuple[str, str]) -> bool:
    return any(visit.query.get(it, "").strip() for it in names)


def _conditions(visit: Visit) -> Iterator[ColumnElement[bool]]:
    if kinds := _listed(visit, "service_code"):
        yield cases.c.kind.in_([known_kind(it) for it in kinds])
    states = {it.lower() for it in _listed(visit, "status")}
    if states - {"open", "closed"}:
        raise Refused("open311.bad_status")
    if len(states) == 1:
        # As a truth value, so that the database keeps to the index of days.
        yield IS_OPEN.is_("open" in states)


def _span(visit: Visit, names: tuple[str, str]) -> tuple[datetime, datetime]:
    start, end = _moment(visit, names[0], "00:00:00"), _moment(visit, names[1], "23:59:59")
    end = end or (start + SPAN if start else hall_time(visit.now))
    start = start or end - SPAN
    if start > end or (end - start).days > SPAN.days:
        raise Refused("open311.bad_span", first=names[0], last=names[1], days=SPAN.days)
    return start, end


def _moment(visit: Visit, name: str, hour: str) -> datetime | None:
    if not (typed := visit.query.get(name, "").strip()):
        return None
    # A plus that the app has not escaped arrives as a space.
    typed = re.sub(r"(:[0-9.]+) (\d\d:?\d\d)$", r"\1+\2", typed[:40])
    try:
        found = datetime.fromisoformat(f"{typed}T{hour}" if len(typed) == _DAY_ALONE else typed)
    except ValueError:
        raise Refused("open311.bad_date", name=name) from None
    if not 1900 < found.year < 9000:
        raise Refused("open311.bad_date", name=name)
    return found.astimezone(HALL_ZONE) if found.tzinfo else found.replace(tzinfo=HALL_ZONE)


def _listed(visit: Visit, name: str) -> list[str]:
    """An argument may hold several values, and may come several times."""
    values = (value for key, value in parse_qsl(visit.url.partition("?")[2]) if key == name)
    return list(dict.fromkeys(filter(None, map(str.strip, ",".join(values).split(",")))))


def _number(visit: Visit, name: str, usual: int) -> int:
    if not (number := id_in(visit.query.get(name) or str(usual))):
        raise Refused("open311.bad_number", name=name)
    return number

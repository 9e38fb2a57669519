"""Cases as service requests. Everything shown comes from `office.feedback.public`."""

from __future__ import annotations

from datetime import datetime, time
from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.meeting.rules.day_count import HALL_ZONE
from office.feedback import records
from office.feedback.public import PublicCase, main_case, public_cases
from office.feedback.rules import OPEN
from office.kit.tables.cells import written
from portal.open311.queries import asked_for

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from portal.kit.visit import Visit

LONGEST = 4000  # characters of a description, by the standard


def requests(visit: Visit) -> object:
    with visit.office.connect() as connection:
        return _shown(visit, connection, connection.execute(asked_for(visit)).mappings().all())


def request(visit: Visit) -> object:
    with visit.office.connect() as connection:
        return _shown(visit, connection, [_named(visit, connection)])


def token(visit: Visit) -> object:
    """Every service answers at once, so the id is its own token for an app that always asks."""
    with visit.office.connect() as connection:
        code = _named(visit, connection)["code"]
    return [{"service_request_id": code, "token": visit.path["code"]}]


def _named(visit: Visit, connection: Connection) -> RowMapping:
    if row := records.by_code(connection, visit.path["code"]):
        return row
    raise Refused("open311.no_request", code=visit.path["code"][:40])


def _shown(visit: Visit, connection: Connection, rows: Sequence[RowMapping]) -> object:
    mains = {it["code"]: main_case(connection, it)["code"] for it in rows if it["same_as"]}
    shown = public_cases(connection, rows, visit.today)
    return [
        _what(visit, it, mains.get(it.code, "")) | _when(it) | _where(visit, it) for it in shown
    ]


def _what(visit: Visit, case: PublicCase, main: str) -> dict[str, object]:
    said = dict.fromkeys(filter(None, (case.title, case.text)))
    return {
        "service_request_id": case.code,
        "status": "open" if case.state in OPEN else "closed",
        "status_notes": " ".join(_notes(visit, case, main)),
        "service_name": visit.t(f"feedback.kind_{case.kind}"),
        "service_code": case.kind,
        "description": "\n".join(said)[:LONGEST] or None,
        "agency_responsible": case.body or None,
        "service_notice": notice(visit, case.code),
    }


def _when(case: PublicCase) -> dict[str, object]:
    """A closed request was last updated when it was closed, by the standard."""
    received, moved = hall_time(case.received_at), case.published_on or case.moved_on
    return {
        "requested_datetime": received.isoformat(),
        "updated_datetime": max(received, _at(moved, time())).isoformat(),
        "expected_datetime": _at(case.first_due, time(23, 59, 59)).isoformat(),
    }


def _where(visit: Visit, case: PublicCase) -> dict[str, object]:
    page = f"{visit.settings.portal_url}/feedback/{case.code}"
    return {
        "address": ", ".join(filter(None, (case.village, case.place))) or None,
        "address_id": case.commune and str(case.commune),
        "zipcode": None,
        "lat": case.lat,
        "long": case.lon,
        "media_url": f"{page}/photo/{case.photos[0].id}" if case.photos else None,
    }


def _notes(visit: Visit, case: PublicCase, main: str) -> Iterator[str]:
    """The standard knows only open and closed. The word in brackets is for programs."""
    yield f"[{case.mark}] {visit.t(f'feedback.mark_{case.mark}')}."
    if main:
        yield visit.t("open311.merged_into", code=main)
    if case.days_late:
        yield visit.t("open311.late", count=case.days_late)
    if case.extended:
        yield visit.t("open311.extended", day=written(case.due))
    if case.answers and case.state not in OPEN:
        yield case.answers[-1].text


def notice(visit: Visit, code: str) -> str:
    return visit.t("open311.follow", url=f"{visit.settings.portal_url}/feedback/{code}")


def _at(day: date, hour: time) -> datetime:
    return datetime.combine(day, hour, HALL_ZONE)

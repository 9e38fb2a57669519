"""The public reports of the last 30 days around a position or in a commune."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import JSONResponse

from office.feedback import store
from office.feedback.positions import public_near
from office.feedback.public import public_cases
from office.feedback.rules import OPEN, Mark, mark_of
from office.feedback.tables import cases
from office.kit.formats import parse_id
from office.maps.queries import commune_at, has_map, middle_of
from office.places.queries import commune_names
from portal.following.rendering import draw
from portal.following.rules import point_in

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from office.maps.shapes import Point
    from portal.kit.requests import PortalRequest

    Found = Sequence[tuple[int | None, RowMapping]]

AROUND_METRES, A_PAGE, TO_JOIN = 1000, 20, 2
GROUPS = ("done", "answered", "open", "late")
_GROUP = {Mark.CONFIRMED: "done", Mark.PROVEN: "done", Mark.OVERDUE: "late"}


def page(request: PortalRequest) -> Response:
    at, only = point_in(request.query), request.query.get("only", "")
    start = parse_id(request.query.get("from", ""))
    with request.office.connect() as connection:
        names = commune_names(connection)
        commune = commune_at(connection, at) if at else parse_id(request.query.get("commune", ""))
        result = _find_cases(connection, request, at, commune)
        chosen = [
            entry for entry in result if only not in GROUPS or _group(entry[1], request) == only
        ]
        part = chosen[start : start + A_PAGE]
        shown = public_cases(connection, (row for _, row in part), request.today)
        centre = has_map(connection) and (at or middle_of(connection, commune))
    values: dict[str, object] = {"names": names, "commune": commune, "at": at, "centre": centre}
    values |= {"rows": [(entry[0], case) for entry, case in zip(part, shown, strict=True)]}
    values |= {
        "marks": [
            {"lat": public_case.lat, "lon": public_case.lon}
            for public_case in shown
            if public_case.lat is not None
        ]
    }
    counts = Counter(_group(row, request) for _, row in result)
    values |= {
        "counts": [(group, counts[group]) for group in GROUPS if counts[group]],
        "total": len(result),
    }
    values |= {"cut": len(result) >= store.MOST_NEAR, "only": only if only in GROUPS else ""}
    values |= {"later": start + A_PAGE if chosen[start + A_PAGE :] else 0}
    where = {"lat": at[0], "lon": at[1]} if at else {"commune": commune}
    return draw(request, "nearby", None, **values, own_url=f"/feedback/nearby?{urlencode(where)}")


def to_join(request: PortalRequest) -> Response:
    """For the place step of a new report: what is still open, the nearest first."""
    at = point_in(request.query)
    with request.office.connect() as connection:
        which, within = store.IS_OPEN, store.NEAR_METRES
        results = public_near(connection, at, request.today, which, within=within) if at else []
        results = results[:TO_JOIN]
        shown = public_cases(connection, (row for _, row in results), request.today)
    names = "code", "kind", "people", "lat", "lon", "position_rounded"
    return JSONResponse(
        [
            {name: getattr(public_case, name) for name in names}
            | {
                "metres": metres,
                "title": public_case.title or request.t(f"feedback.kind_{public_case.kind}"),
            }
            for (metres, _), public_case in zip(results, shown, strict=True)
        ]
    )


def _find_cases(
    connection: Connection, request: PortalRequest, at: Point | None, commune: int | None
) -> Found:
    if at:
        return public_near(connection, at, request.today, within=AROUND_METRES)
    recent = cases.c.received_on >= request.today - store.NEAR_DAYS
    rows = select(cases).filter_by(commune=commune).where(cases.c.public, store.COUNTED, recent)
    rows = rows.order_by(cases.c.received_on.desc(), cases.c.id.desc()).limit(store.MOST_NEAR)
    return [(None, row) for row in connection.execute(rows).mappings()]


def _group(row: RowMapping, request: PortalRequest) -> str:
    """Answered is not solved."""
    return _GROUP.get(mark_of(row, request.today), "open" if row["state"] in OPEN else "answered")

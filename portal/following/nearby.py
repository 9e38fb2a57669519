"""The public reports of the last 30 days around a position or in a commune."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import JSONResponse

from office.feedback import records
from office.feedback.positions import public_near
from office.feedback.public import public_cases
from office.feedback.rules import OPEN, Mark, mark_of
from office.feedback.tables import cases
from office.kit.written import id_in
from office.maps.reading import commune_at, has_map, middle_of
from office.places.reading import commune_names
from portal.following.rules import point_in
from portal.following.showing import draw

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from office.feedback.rules import Point
    from portal.kit.visit import Visit

    Found = Sequence[tuple[int | None, RowMapping]]

AROUND_METRES, A_PAGE, TO_JOIN = 1000, 20, 2
GROUPS = ("done", "answered", "open", "late")
_GROUP = {Mark.CONFIRMED: "done", Mark.PROVEN: "done", Mark.OVERDUE: "late"}


def page(visit: Visit) -> Response:
    at, only = point_in(visit.query), visit.query.get("only", "")
    start = id_in(visit.query.get("from", ""))
    with visit.office.connect() as connection:
        names = commune_names(connection)
        commune = commune_at(connection, at) if at else id_in(visit.query.get("commune", ""))
        found = _found(connection, visit, at, commune)
        chosen = [it for it in found if only not in GROUPS or _group(it[1], visit) == only]
        part = chosen[start : start + A_PAGE]
        shown = public_cases(connection, (it for _, it in part), visit.today)
        centre = has_map(connection) and (at or middle_of(connection, commune))
    values: dict[str, object] = {"names": names, "commune": commune, "at": at, "centre": centre}
    values |= {"rows": [(it[0], case) for it, case in zip(part, shown, strict=True)]}
    values |= {"marks": [{"lat": it.lat, "lon": it.lon} for it in shown if it.lat is not None]}
    counts = Counter(_group(it, visit) for _, it in found)
    values |= {"counts": [(it, counts[it]) for it in GROUPS if counts[it]], "total": len(found)}
    values |= {"cut": len(found) >= records.MOST_NEAR, "only": only if only in GROUPS else ""}
    values |= {"later": start + A_PAGE if chosen[start + A_PAGE :] else 0}
    where = {"lat": at[0], "lon": at[1]} if at else {"commune": commune}
    return draw(visit, "nearby", None, **values, own_url=f"/feedback/nearby?{urlencode(where)}")


def to_join(visit: Visit) -> Response:
    """For the place step of a new report: what is still open, the nearest first."""
    at = point_in(visit.query)
    with visit.office.connect() as connection:
        which, within = records.IS_OPEN, records.NEAR_METRES
        found = public_near(connection, at, visit.today, which, within=within) if at else []
        found = found[:TO_JOIN]
        shown = public_cases(connection, (it for _, it in found), visit.today)
    names = "code", "kind", "people", "lat", "lon", "position_rounded"
    return JSONResponse(
        [
            {name: getattr(it, name) for name in names}
            | {"metres": metres, "title": it.title or visit.t(f"feedback.kind_{it.kind}")}
            for (metres, _), it in zip(found, shown, strict=True)
        ]
    )


def _found(connection: Connection, visit: Visit, at: Point | None, commune: int | None) -> Found:
    if at:
        return public_near(connection, at, visit.today, within=AROUND_METRES)
    recent = cases.c.received_on >= visit.today - records.NEAR_DAYS
    rows = select(cases).filter_by(commune=commune).where(cases.c.public, records.COUNTED, recent)
    rows = rows.order_by(cases.c.received_on.desc(), cases.c.id.desc()).limit(records.MOST_NEAR)
    return [(None, it) for it in connection.execute(rows).mappings()]


def _group(row: RowMapping, visit: Visit) -> str:
    """Answered is not solved."""
    return _GROUP.get(mark_of(row, visit.today), "open" if row["state"] in OPEN else "answered")

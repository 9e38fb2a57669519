"""The public reports of the last 30 days around a position or in a commune."""

from collections import Counter
from collections.abc import Sequence
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import JSONResponse, Response

from office.casework.feedback import store
from office.casework.feedback.positions import public_near
from office.casework.feedback.public import public_cases
from office.casework.feedback.rules import OPEN, Mark, mark_of
from office.casework.feedback.tables import FeedbackCase, cases
from office.council.maps.queries import commune_at, has_map, middle_of
from office.council.maps.shapes import Point
from office.council.places.queries import commune_names
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from portal.following.rendering import draw
from portal.following.rules import point_in
from portal.kit.requests import PortalRequest

type Found = Sequence[tuple[int | None, FeedbackCase]]

AROUND_METRES, A_PAGE, TO_JOIN = 1000, 20, 2
GROUPS = ("done", "answered", "open", "late")
_GROUP = {Mark.CONFIRMED: "done", Mark.PROVEN: "done", Mark.OVERDUE: "late"}


def page(request: PortalRequest) -> Response:
    at, only = point_in(request.query), request.query.get("only", "")
    only = only if only in GROUPS else ""
    start = parse_id(request.query.get("from", ""))
    names = commune_names(request.db)
    commune = commune_at(request.db, at) if at else parse_id(request.query.get("commune", ""))
    found = _find_cases(request, at, commune)
    chosen = [(metres, case) for metres, case in found if not only or _group(case, request) == only]
    on_page = chosen[start : start + A_PAGE]
    shown = public_cases(request.db, (case for _, case in on_page), request.today)
    centre = has_map(request.db) and (at or middle_of(request.db, commune))
    counts = Counter(_group(case, request) for _, case in found)
    where = {"lat": at[0], "lon": at[1]} if at else {"commune": commune}
    return draw(
        request,
        "nearby",
        names=names,
        commune=commune,
        at=at,
        centre=centre,
        rows=[(metres, case) for (metres, _), case in zip(on_page, shown, strict=True)],
        marks=[{"lat": case.lat, "lon": case.lon} for case in shown if case.lat is not None],
        counts=[(group, counts[group]) for group in GROUPS if counts[group]],
        total=len(found),
        cut=len(found) >= store.MOST_NEAR,
        only=only,
        later=start + A_PAGE if chosen[start + A_PAGE :] else 0,
        own_url=f"/feedback/nearby?{urlencode(where)}",
    )


def to_join(request: PortalRequest) -> Response:
    """Return as JSON the nearest open cases, which a new report could join instead."""
    at = point_in(request.query)
    which, within = store.IS_OPEN, store.NEAR_METRES
    results = public_near(request.db, at, request.today, which, within=within) if at else []
    results = results[:TO_JOIN]
    shown = public_cases(request.db, (row for _, row in results), request.today)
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


def _find_cases(request: PortalRequest, at: Point | None, commune: int | None) -> Found:
    if at:
        return public_near(request.db, at, request.today, within=AROUND_METRES)
    recent = cases.c.received_on >= request.today - store.NEAR_DAYS
    query = select(cases).filter_by(commune=commune).where(cases.c.public, store.COUNTED, recent)
    query = query.order_by(cases.c.received_on.desc(), cases.c.id.desc()).limit(store.MOST_NEAR)
    return [(None, case) for case in fetch_all(request.db, FeedbackCase, query)]


def _group(case: FeedbackCase, request: PortalRequest) -> str:
    """Return the one of `GROUPS` in which a case is counted. An answered one is not yet done."""
    return _GROUP.get(mark_of(case, request.today), "open" if case.state in OPEN else "answered")

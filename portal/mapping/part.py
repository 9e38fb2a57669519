"""Serves the map: what `map.js` must load, the inset, and the archive by ranges."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from starlette.responses import FileResponse, JSONResponse, Response

from hub.meeting.base import Refused
from hub.web.security import YEAR
from office.kit.written import id_in
from office.maps.islands import INSET_HEIGHT, INSET_WIDTH, inset
from office.maps.reading import TILES, middle_of, source_of
from portal.kit.files import versioned
from portal.kit.page import Page
from portal.mapping.archive import path_of
from portal.mapping.style import style_of

if TYPE_CHECKING:
    from sqlalchemy import Row

    from portal.kit.visit import Visit

INSET = "/map/islands.svg"
WORDS = ("title", "title_to_choose", "islands", "closer", "farther")


def setup(visit: Visit) -> Response:
    source = _source(visit)
    facts = source.facts
    about: dict[str, object] = {
        "scripts": [versioned(f"mapping/bundle/{it}.js") for it in ("maplibre", "pmtiles")],
        "worker": versioned("mapping/bundle/worker.js"),
        "sheet": versioned("mapping/map.css"),
        "inset": INSET,
        "words": {it: visit.t(f"mapping.{it}") for it in WORDS},
        "style": style_of(facts, f"/map/{source.file}.pmtiles"),
    }
    with visit.office.connect() as connection:
        about["middle"] = middle_of(connection, id_in(visit.query.get("commune", "")))
    return JSONResponse(about | {it: facts[it] for it in ("box", "zooms", "credit")})


def islands(_: Visit) -> Response:
    frame = f'xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {INSET_WIDTH} {INSET_HEIGHT}"'
    drawn = f'<svg {frame} font-family="sans-serif">{inset()}</svg>'
    return Response(drawn, media_type="image/svg+xml")


def archive(visit: Visit) -> Response:
    """Only the present map is served: the store holds much else."""
    digest = _source(visit).file
    if visit.path["digest"] != digest:
        raise Refused("doors.no_page")
    headers = {"cache-control": f"max-age={YEAR}, immutable", "etag": f'"{digest}"'}
    path = path_of(visit.settings, digest)
    return FileResponse(path, headers=headers, media_type="application/vnd.pmtiles")


def _source(visit: Visit) -> Row[Any]:
    with visit.office.connect() as connection:
        source = source_of(connection, TILES)
    if source is None:
        raise Refused("doors.no_page")
    return source


ROUTES = [
    Page("/map/setup.json", setup, cache=10),
    Page(INSET, islands, cache=3600),
    Page("/map/{digest}.pmtiles", archive),
]

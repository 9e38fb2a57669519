"""Serves the map: what `map.js` must load, the inset, and the archive by ranges."""

from starlette.responses import FileResponse, JSONResponse, Response

from hub.errors import NotFound
from hub.web.security import YEAR
from office.council.maps.islands import INSET_HEIGHT, INSET_WIDTH, inset
from office.council.maps.queries import TILES, middle_of, source_of
from office.council.maps.tables import MapSource
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.kit.staticfiles import static_url
from portal.mapping.archive import path_of
from portal.mapping.style import style_of

INSET = "/map/islands.svg"
WORDS = ("title", "title_to_choose", "islands", "closer", "farther")


def setup(request: PortalRequest) -> Response:
    source = _source(request)
    facts = source.facts
    about: dict[str, object] = {
        "scripts": [static_url(f"mapping/bundle/{value}.js") for value in ("maplibre", "pmtiles")],
        "worker": static_url("mapping/bundle/worker.js"),
        "sheet": static_url("mapping/map.css"),
        "inset": INSET,
        "words": {word: request.t(f"mapping.{word}") for word in WORDS},
        "style": style_of(facts, f"/map/{source.file}.pmtiles"),
    }
    about["middle"] = middle_of(request.db, parse_id(request.query.get("commune", "")))
    return JSONResponse(about | {value: facts[value] for value in ("box", "zooms", "credit")})


def islands(_: PortalRequest) -> Response:
    frame = f'xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {INSET_WIDTH} {INSET_HEIGHT}"'
    drawn = f'<svg {frame} font-family="sans-serif">{inset()}</svg>'
    return Response(drawn, media_type="image/svg+xml")


def archive(request: PortalRequest) -> Response:
    """Serve the present map's tiles. No other digest is served: the store holds much else."""
    digest = _source(request).file
    if request.path["digest"] != digest:
        raise NotFound
    headers = {"cache-control": f"max-age={YEAR}, immutable", "etag": f'"{digest}"'}
    path = path_of(request.settings, digest)
    return FileResponse(path, headers=headers, media_type="application/vnd.pmtiles")


def _source(request: PortalRequest) -> MapSource:
    source = source_of(request.db, TILES)
    return or_404(source)


ROUTES = [
    Page("/map/setup.json", setup, cache=10),
    Page(INSET, islands, cache=3600),
    Page("/map/{digest}.pmtiles", archive),
]

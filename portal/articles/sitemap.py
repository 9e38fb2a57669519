"""Tells search engines which pages there are."""

from collections.abc import Iterator
from html import escape
from urllib.parse import quote

from starlette.responses import PlainTextResponse, Response

from office.papers.exchange.public import has_commune_portals
from portal.council.layout import COMMUNES, FOOTER
from portal.kit.modules import link_on
from portal.kit.requests import PortalRequest
from portal.parts import part_modules

PATH = "/sitemap.xml"
LIMIT = 50_000  # of the protocol
# Endless or personal pages.
NOT_FOR_ROBOTS = ("/search", "/choose", "/look-up?", "/sent", "/subscribe", "/zalo/", "/api/")


def sitemap(request: PortalRequest) -> Response:
    paths = dict.fromkeys(path.partition("#")[0] for path in _paths(request))
    if not has_commune_portals(request.db):
        del paths[COMMUNES]
    listed = [path for path in paths if link_on(path) and not path.startswith(NOT_FOR_ROBOTS)]
    urls = (request.settings.portal_url + quote(path, safe="/?=&%") for path in listed[:LIMIT])
    return Response(
        '<?xml version="1.0" encoding="utf-8"?>\n'
        '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n'
        + "".join(f"<url><loc>{escape(url)}</loc></url>\n" for url in urls)
        + "</urlset>\n",
        media_type="application/xml",
    )


def _paths(request: PortalRequest) -> Iterator[str]:
    """Yield the pages that are the same for everybody, and then all that the search finds."""
    yield from ("/", *FOOTER)
    for part in part_modules("part").values():
        shared = (page.path for page in part.ROUTES if page.cache and not page.for_apps)
        yield from (path for path in shared if "{" not in path and "." not in path)
    for module in part_modules("search").values():
        if hasattr(module, "entries"):
            yield from (entry.path for entry in module.entries(request))


def robots(request: PortalRequest) -> Response:
    rules = "".join(f"Disallow: {path}\n" for path in NOT_FOR_ROBOTS)
    return PlainTextResponse(
        f"User-agent: *\n{rules}\nSitemap: {request.settings.portal_url}{PATH}\n"
    )

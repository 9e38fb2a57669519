"""Answers with a page's picture or its words. The caller checks who may read it."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.files.content import read_stored_file
from office.kit.responses import json_response
from office.sessions.documents.presenting.ink import inked_rows
from office.sessions.documents.shelf.lists import describe_document
from office.sessions.documents.tables import RenditionPage, VersionWithOutline


def picture_of(request: PageRequest, digest: str) -> Response:
    return Response(read_content(request, digest), media_type="image/webp")


def read_content(request: PageRequest, digest: str) -> bytes:
    return read_stored_file(request.site.auth.settings, digest)


def described_page(
    request: PageRequest, version: VersionWithOutline, page: RenditionPage
) -> Response:
    """Respond with JSON about the page that is shown to the hall.

    It has the page's words, its headings and the one before them, and the rows that are not blank.
    """
    earlier = [entry for entry in version.outline if entry["page"] < page.number]
    headings = earlier[-1:] + [entry for entry in version.outline if entry["page"] == page.number]
    content = {name: getattr(page, name) for name in ("width", "height", "scanned", "paragraphs")}
    facts = {"document": describe_document(version), "number": version.number, "headings": headings}
    inked = inked_rows(page.picture, lambda: read_content(request, page.picture))
    return json_response(content | facts | {"inked": inked})

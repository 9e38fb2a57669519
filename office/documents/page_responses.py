"""Answers with a page's picture or its words. The caller checks who may read it."""

from typing import Any

from sqlalchemy import Row
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.documents.presenting.ink import inked_rows
from office.documents.shelf.lists import describe_document
from office.kit.files.content import read_stored_file
from office.kit.responses import json_response


def picture_of(request: PageRequest, digest: str) -> Response:
    """Answer with a page's picture, once the visitor's right to it is settled."""
    return Response(read_content(request, digest), media_type="image/webp")


def read_content(request: PageRequest, digest: str) -> bytes:
    return read_stored_file(request.site.auth.settings, digest)


def described_page(request: PageRequest, version: Row[Any], page: Row[Any]) -> Response:
    """Describe a presented page: its words, the headings over them, and where it has ink."""
    earlier = [entry for entry in version.outline if entry["page"] < page.number]
    headings = earlier[-1:] + [entry for entry in version.outline if entry["page"] == page.number]
    own = {name: getattr(page, name) for name in ("width", "height", "scanned", "paragraphs")}
    facts = {"document": describe_document(version), "number": version.number, "headings": headings}
    inked = inked_rows(page.picture, lambda: read_content(request, page.picture))
    return json_response(own | facts | {"inked": inked})

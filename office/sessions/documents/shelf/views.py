"""The routes under /shelf, from which tablets and desks get documents page by page.

Each checks again that the user may read the version.
"""

from pathlib import PurePath
from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from hub.web.users import csrf_token
from office.kit.formats import parse_id
from office.kit.responses import compressed_json, json_errors, json_response
from office.kit.shortcuts import or_404
from office.sessions.documents.access import (
    findable,
    reader_of,
    select_versions,
    to_appraise,
    version_for,
)
from office.sessions.documents.compare.summary import stored_places
from office.sessions.documents.page_responses import picture_of
from office.sessions.documents.page_tiles import tile_digests, tile_grids
from office.sessions.documents.redaction.outbound import send_outbound
from office.sessions.documents.rules import State
from office.sessions.documents.shelf.lists import describe_document, shelf_of, withdrawal_of
from office.sessions.documents.tables import VersionWithOutline, openings, pages, versions


@json_errors
def shelf(request: PageRequest) -> Response:
    reader = reader_of(request)
    session = reader.session or 0
    listed = shelf_of(request.db, reader, session)
    return json_response(listed | {"token": csrf_token(request.site, request.user)})


@json_errors
def version(request: PageRequest) -> Response:
    try:
        row = get_version(request)
    except UserError as error:
        if payload := withdrawal_of(
            request.db, reader_of(request), parse_id(request.path["version"])
        ):
            refused = error_message(request.user.language, error)
            return json_response({"refused": refused, "withdrawal": payload}, 404)
        raise
    sizes = select(*pages.c["number", "width", "height"]).filter_by(rendition=row.rendition)
    page_facts = [dict(row) for row in request.db.execute(sizes.order_by("number")).mappings()]
    grids = tile_grids(request.db, row.rendition)
    scans = select(pages.c.number).filter_by(rendition=row.rendition, scanned=True)
    scanned = set(request.db.scalars(scans))
    for page in page_facts:
        if page["number"] in scanned:
            page["scanned"] = True
        if grid := grids.get(page["number"]):
            page["tiles"] = grid
    facts = {"id": row.id, "number": row.number, "document": describe_document(row)}
    return compressed_json(request, {**facts, "pages": page_facts, "outline": row.outline})


@json_errors
def changes(request: PageRequest) -> Response:
    row = get_version(request)
    return json_response(stored_places(request.site.office, row.id))


@json_errors
def picture(request: PageRequest) -> Response:
    return picture_of(request, _page_value(request, "picture"))


@json_errors
def thumbnail(request: PageRequest) -> Response:
    return picture_of(request, _page_value(request, "thumbnail"))


@json_errors
def tile(request: PageRequest) -> Response:
    rendition = get_version(request).rendition
    digest = tile_digests(request.db, rendition, parse_id(request.path["page"])).get(
        request.path["tile"]
    )
    return picture_of(request, or_404(digest))


@json_errors
def words(request: PageRequest) -> Response:
    return compressed_json(request, _page_value(request, "paragraphs"))


@json_errors
def pdf(request: PageRequest) -> Response:
    row = get_version(request)
    if not row.pdf:
        raise NotFound
    return send_outbound(request, row.pdf, f"{PurePath(row.name).stem}.pdf")


@json_errors
def opened(request: PageRequest) -> Response:
    """Note that the person has opened a version. Fetching it for offline use does not count."""
    row = get_version(request)
    appraised = to_appraise(reader_of(request)) & (versions.c.id == row.id)
    counts = row.state == State.ISSUED or request.db.scalar(select_versions(appraised))
    opening = {"version": row.id, "person": request.session.person}
    with write(request.site.office) as connection:
        known = connection.scalar(select(openings.c.id).filter_by(**opening))
        if counts and not known:
            connection.execute(openings.insert(), opening)
    return Response(status_code=204)


def get_version(request: PageRequest) -> VersionWithOutline:
    return version_for(request.db, request.path["version"], findable(reader_of(request)))


def _page_value(request: PageRequest, column: str) -> Any:
    key = {"rendition": get_version(request).rendition}
    result = request.db.scalar(
        select(pages.c[column]).filter_by(**key, number=parse_id(request.path["page"]))
    )
    return or_404(result)

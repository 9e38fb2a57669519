"""Serves the document pages that were shown in the hall, to whoever may read them today."""

from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.sessions.documents.access import findable, reader_of, select_versions, version_for
from office.sessions.documents.page_responses import described_page, picture_of
from office.sessions.documents.queries import find_page
from office.sessions.documents.tables import (
    RenditionPage,
    VersionDetails,
    VersionWithOutline,
    documents,
    versions,
)
from office.sessions.session.access import SessionContext, get_session


def find_readable_version(
    request: PageRequest, context: SessionContext, version: int
) -> VersionDetails | None:
    """Return a version of one of the session's documents, if the user may read it."""
    wanted = select_versions(_readable(request, context) & (versions.c.id == version))
    return fetch_first(request.db, VersionDetails, wanted)


def picture(request: PageRequest) -> Response:
    return picture_of(request, _page(request)[1].picture)


def words(request: PageRequest) -> Response:
    return described_page(request, *_page(request))


def _readable(request: PageRequest, context: SessionContext) -> ColumnElement[bool]:
    """Return the condition that a document is of this session, and the user may find it."""
    return findable(reader_of(request)) & (documents.c.session == context.number)


def _page(request: PageRequest) -> tuple[VersionWithOutline, RenditionPage]:
    """Return the version and page that the address names, or raise NotFound."""
    readable, number = _readable(request, get_session(request)), parse_id(request.path["page"])
    version = version_for(request.db, request.path["version"], readable)
    page = find_page(request.db, version.rendition, number)
    return version, or_404(page)

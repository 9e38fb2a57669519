"""The pages that were presented, for whoever may read their document today."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.documents.access import findable, reader_of, select_versions, version_for
from office.documents.page_responses import described_page, picture_of
from office.documents.tables import documents, pages, versions
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.session.access import get_session

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.session.access import SessionContext


def if_readable(request: PageRequest, context: SessionContext, version: int) -> Row[Any] | None:
    with request.site.office.connect() as connection:
        wanted = select_versions(_readable(request, context) & (versions.c.id == version))
        return connection.execute(wanted).first()


def picture(request: PageRequest) -> Response:
    return picture_of(request, _page(request)[1].picture)


def words(request: PageRequest) -> Response:
    return described_page(request, *_page(request))


def _readable(request: PageRequest, context: SessionContext) -> ColumnElement[bool]:
    return findable(reader_of(request)) & (documents.c.session == context.number)


def _page(request: PageRequest) -> tuple[Row[Any], Row[Any]]:
    readable, number = _readable(request, get_session(request)), parse_id(request.path["page"])
    with request.site.office.connect() as connection:
        version = version_for(connection, request.path["version"], readable)
        query = select(pages).filter_by(rendition=version.rendition, number=number)
        page = connection.execute(query).first()
    return version, or_404(page)

"""The pages that were presented, for whoever may read their document today."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.access import findable, reader_of, shelved, version_for
from office.documents.presenting.pages import described_page
from office.documents.shelf.pages import picture_of
from office.documents.tables import documents, pages, versions
from office.kit.written import id_in
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.session.visiting import Held


def if_readable(ask: Ask, found: Held, version: int) -> Row[Any] | None:
    with ask.site.office.connect() as connection:
        wanted = shelved(_readable(ask, found) & (versions.c.id == version))
        return connection.execute(wanted).first()


def picture(ask: Ask) -> Response:
    return picture_of(ask, _page(ask)[1].picture)


def words(ask: Ask) -> Response:
    return described_page(ask, *_page(ask))


def _readable(ask: Ask, found: Held) -> ColumnElement[bool]:
    return findable(reader_of(ask)) & (documents.c.session == found.number)


def _page(ask: Ask) -> tuple[Row[Any], Row[Any]]:
    readable, number = _readable(ask, held(ask)), id_in(ask.path["page"])
    with ask.site.office.connect() as connection:
        version = version_for(connection, ask.path["version"], readable)
        own = select(pages).filter_by(rendition=version.rendition, number=number)
        page = connection.execute(own).first()
    if page is None:
        raise Refused("doors.no_page")
    return version, page

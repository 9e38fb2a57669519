"""The addresses under /shelf. Each asks anew whether the version is this person's to read."""

from __future__ import annotations

from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.meeting.base import Refused
from hub.web.rendering import reason
from hub.web.visit import form_token
from office.documents.access import findable, reader_of, version_for
from office.documents.page_tiles import tile_digests, tile_grids
from office.documents.rules import State
from office.documents.shelf.answers import as_json, for_scripts
from office.documents.shelf.listing import described, shelf_of, withdrawal_of
from office.documents.tables import openings, pages
from office.kit.files.content import read_kept, send_file
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.web.asking import Ask


@for_scripts
def shelf(ask: Ask) -> Response:
    """List the current session's documents, or those of `?session=`."""
    reader = reader_of(ask)
    session = id_in(ask.query.get("session", "")) or reader.session or 0
    with ask.site.office.connect() as connection:
        listed = shelf_of(connection, reader, session)
    return as_json(listed | {"token": form_token(ask.site, ask.here)})


@for_scripts
def version(ask: Ask) -> Response:
    """Describe a version: the sizes of the pages that are made, and its contents."""
    with ask.site.office.connect() as connection:
        try:
            found = asked_version(connection, ask)
        except Refused as refusal:
            if told := withdrawal_of(connection, reader_of(ask), id_in(ask.path["version"])):
                refused = reason(ask.here.language, refusal)
                return as_json({"refused": refused, "withdrawal": told}, 404)
            raise
        sizes = select(*pages.c["number", "width", "height"]).filter_by(rendition=found.rendition)
        made = [dict(row) for row in connection.execute(sizes.order_by("number")).mappings()]
        grids = tile_grids(connection, found.rendition)
    for page in made:
        if grid := grids.get(page["number"]):
            page["tiles"] = grid
    facts = {"id": found.id, "number": found.number, "document": described(found)}
    return as_json({**facts, "pages": made, "outline": found.outline})


@for_scripts
def picture(ask: Ask) -> Response:
    return picture_of(ask, _page(ask, "picture"))


@for_scripts
def thumbnail(ask: Ask) -> Response:
    return picture_of(ask, _page(ask, "thumbnail"))


@for_scripts
def tile(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        rendition = asked_version(connection, ask).rendition
        digest = tile_digests(connection, rendition, id_in(ask.path["page"])).get(ask.path["tile"])
    if digest is None:
        raise Refused("doors.no_page")
    return picture_of(ask, digest)


@for_scripts
def words(ask: Ask) -> Response:
    return as_json(_page(ask, "paragraphs"))


@for_scripts
def pdf(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        found = asked_version(connection, ask)
    if not found.pdf:
        raise Refused("doors.no_page")
    return send_file(ask, found.pdf, f"{PurePath(found.name).stem}.pdf")


@for_scripts
def opened(ask: Ask) -> Response:
    """Note that the person has opened a version. Fetching it for offline use does not count."""
    with ask.site.office.connect() as connection:
        found = asked_version(connection, ask)
    own = {"version": found.id, "person": ask.session.person}
    with write(ask.site.office) as connection:
        known = connection.scalar(select(openings.c.id).filter_by(**own))
        if found.state == State.ISSUED and not known:
            connection.execute(openings.insert(), own)
    return Response(status_code=204)


def asked_version(connection: Connection, ask: Ask) -> Row[Any]:
    """Return the version in the address, if the visitor may read it."""
    return version_for(connection, ask.path["version"], findable(reader_of(ask)))


def _page(ask: Ask, column: str) -> Any:
    with ask.site.office.connect() as connection:
        own = {"rendition": asked_version(connection, ask).rendition}
        found = connection.scalar(
            select(pages.c[column]).filter_by(**own, number=id_in(ask.path["page"]))
        )
    if found is None:
        raise Refused("doors.no_page")
    return found


def picture_of(ask: Ask, digest: str) -> Response:
    """Answer with a page's picture, once the visitor's right to it is settled."""
    return Response(stored(ask, digest), media_type="image/webp")


def stored(ask: Ask, digest: str) -> bytes:
    return read_kept(ask.site.doors.settings, digest)

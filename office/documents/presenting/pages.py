"""The addresses of presenting. A display gets the page that is presented just now, and no other."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from starlette.responses import Response

from hub.meeting.base import HALL, HUB_ACTOR, Asked, Refused
from hub.meeting.conditions import business_room
from hub.meeting.sitting.presenting import Present, capacity_of
from hub.web.visit import form_token
from office.documents.access import readable, reader_of, version_for
from office.documents.presenting.ink import inked_rows
from office.documents.presenting.presentable import anybody_in
from office.documents.shelf.answers import as_json, for_scripts
from office.documents.shelf.listing import described, shelf_of
from office.documents.shelf.pages import picture_of, stored
from office.documents.tables import pages
from office.kit.written import id_in
from office.session.visiting import asked_by

if TYPE_CHECKING:
    from sqlalchemy import Row

    from hub.web.asking import Ask


@for_scripts
def presentable(ask: Ask) -> Response:
    """List what may be presented in the current session."""
    reader = reader_of(ask)
    anybody = anybody_in(reader.session or 0, reader.closed_item)
    with ask.site.office.connect() as connection:
        listed = shelf_of(connection, anybody, reader.session or 0)
    return as_json(listed | {"token": form_token(ask.site, ask.here)})


@for_scripts
def present(ask: Ask) -> Response:
    """Vouch for a version, and let the hub begin to present it in the visitor's name."""
    session, room = ask.site.sessions.current() or 0, ask.form.get("room", HALL)
    meeting = ask.site.sessions.meeting(session)
    if ask.form.get("session", "") not in ("", str(session)):
        raise Refused("no_sitting_open")
    if room not in meeting.rooms:
        raise Refused("unknown_room")
    room = business_room(meeting, room)
    with ask.site.office.connect() as connection:
        found = version_for(connection, ask.path["version"], readable(anybody_in(session)))
    command = Present(
        room=room,
        version=found.id,
        pages=found.pages,
        page=id_in(ask.form.get("page", "1")),
        person=ask.session.person,
        capacity=capacity_of(meeting, asked_by(ask), room),
    )
    ask.site.sessions.ask(session, Asked(HUB_ACTOR, ask.now), [(secrets.token_hex(16), command)])
    return Response(status_code=204)


@for_scripts
def picture(ask: Ask) -> Response:
    return picture_of(ask, _presented(ask)[1].picture)


@for_scripts
def words(ask: Ask) -> Response:
    return described_page(ask, *_presented(ask))


def described_page(ask: Ask, version: Row[Any], page: Row[Any]) -> Response:
    """Describe a presented page: its words, the headings over them, and where it has ink."""
    earlier = [one for one in version.outline if one["page"] < page.number]
    headings = earlier[-1:] + [one for one in version.outline if one["page"] == page.number]
    own = {name: getattr(page, name) for name in ("width", "height", "scanned", "paragraphs")}
    facts = {"document": described(version), "number": version.number, "headings": headings}
    inked = inked_rows(page.picture, lambda: stored(ask, page.picture))
    return as_json(own | facts | {"inked": inked})


def _presented(ask: Ask) -> tuple[Row[Any], Row[Any]]:
    """Return the version and the page in the address, if a room shows that page just now."""
    session, typed = ask.site.sessions.current() or 0, ask.path["version"]
    wanted = id_in(typed), id_in(ask.path["page"])
    presentations = ask.site.sessions.meeting(session).presentations.values()
    if wanted not in [(one.version, one.page) for one in presentations]:
        raise Refused("doors.no_page")
    with ask.site.office.connect() as connection:
        version = version_for(connection, typed, readable(anybody_in(session)))
        own = select(pages).filter_by(rendition=version.rendition, number=wanted[1])
        page = connection.execute(own).first()
    if page is None:
        raise Refused("doors.no_page")
    return version, page

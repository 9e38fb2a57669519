"""Who answers: a body's official, the holder of a link, or the office that has a paper in hand."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import ColumnElement, select

from hub.auth.audit import By
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted
from office.kit.written import id_in
from office.petitions import records
from office.petitions.answering import links
from office.petitions.answering.telling import PATH
from office.petitions.rights import KEEP
from office.petitions.rules import HAS_ANSWER, WITH_BODY
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

SENT = petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))


class Answerer(Struct, frozen=True, kw_only=True):
    """One visitor's way in: which petitions are `theirs`, and where their pages are."""

    ask: Ask
    by: By
    theirs: ColumnElement[bool]
    home: str
    link: Any = None
    on_paper: bool = False

    def path(self, petition: int) -> str:
        return f"{self.home}/{petition}/answer" if self.on_paper else f"{self.home}/{petition}"

    def petition(self, connection: Connection) -> RowMapping:
        """Return the one in the address; somebody else's looks like none."""
        asked = select(petitions).filter_by(id=id_in(self.ask.path["id"])).where(self.theirs)
        if row := connection.execute(asked).mappings().first():
            return row
        raise Refused("answering.not_here" if self.link else "doors.no_page")

    def show(self, template: str, status: int, **values: object) -> Response:
        layout = "answering/outside.html" if self.link else "office/base.html"
        return show(self.ask, f"answering/{template}", status, who=self, layout=layout, **values)


def answerer(ask: Ask) -> Answerer:
    if "key" in ask.path:
        return _by_link(ask)
    if ask.here.path.startswith(PATH):
        return Answerer(ask=ask, by=ask.by, theirs=records.sent_to(actor_of(ask)), home=PATH)
    theirs = permitted(actor_of(ask), KEEP, petitions) & SENT
    return Answerer(ask=ask, by=ask.by, theirs=theirs, home=records.PATH, on_paper=True)


def _by_link(ask: Ask) -> Answerer:
    with ask.site.office.connect() as connection:
        link = links.opened_by(connection, ask.path["key"], ask.now)
    return Answerer(
        ask=ask,
        by=By(f"{link.address or link.body} (#{link.id})", ask.here.address),
        theirs=SENT & (petitions.c.transfer == link.paper) & (petitions.c.body == link.body),
        home=f"{links.PATH}/{ask.path['key']}",
        link=link,
    )

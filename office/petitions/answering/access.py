"""Who answers: a body's official, the holder of a link, or the office that has a paper in hand."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import ColumnElement, select

from hub.auth.audit import ActingUser
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.assignments.links import link_holder
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, permitted
from office.petitions import store
from office.petitions.answering.links import LINKS
from office.petitions.answering.notifications import PATH
from office.petitions.permissions import KEEP
from office.petitions.rules import HAS_ANSWER, WITH_BODY
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

SENT = petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))


class Answerer(Struct, frozen=True, kw_only=True):
    """One visitor's way in: which petitions are `theirs`, and where their pages are."""

    ask: PageRequest
    by: ActingUser
    theirs: ColumnElement[bool]
    home: str
    link: Any = None
    on_paper: bool = False

    def path(self, petition: int) -> str:
        return f"{self.home}/{petition}/answer" if self.on_paper else f"{self.home}/{petition}"

    def petition(self, connection: Connection) -> RowMapping:
        """Return the one in the address; somebody else's looks like none."""
        query = select(petitions).filter_by(id=parse_id(self.ask.path["id"])).where(self.theirs)
        if row := connection.execute(query).mappings().first():
            return row
        raise UserError("answering.not_here") if self.link else NotFound()

    def show(self, template: str, **values: object) -> Response:
        layout = "assignments/outside.html" if self.link else "office/base.html"
        return render(self.ask, f"answering/{template}", who=self, layout=layout, **values)


def answerer(request: PageRequest) -> Answerer:
    if "key" in request.path:
        return _by_link(request)
    if request.user.path.startswith(PATH):
        return Answerer(
            ask=request, by=request.acting_user, theirs=store.sent_to(actor_of(request)), home=PATH
        )
    theirs = permitted(actor_of(request), KEEP, petitions) & SENT
    return Answerer(
        ask=request, by=request.acting_user, theirs=theirs, home=store.PATH, on_paper=True
    )


def _by_link(request: PageRequest) -> Answerer:
    with request.site.office.connect() as connection:
        link = LINKS.authenticate(request, connection)
    return Answerer(
        ask=request,
        by=link_holder(request, link),
        theirs=SENT & (petitions.c.transfer == link.paper) & (petitions.c.body == link.body),
        home=f"{LINKS.keys.path}/{request.path['key']}",
        link=link,
    )

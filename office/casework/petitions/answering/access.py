"""Identifies who answers: a body's official, a link's holder, or a clerk with a written answer."""

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, select
from starlette.responses import Response

from hub.auth.audit import ActingUser
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.assignments.links import link_holder
from office.casework.petitions import store
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.notifications import PATH
from office.casework.petitions.answering.tables import PetitionLink
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.rules import HAS_ANSWER, WITH_BODY
from office.casework.petitions.tables import Petition, petitions
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, permitted

SENT = petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))


class Answerer(Struct, frozen=True, kw_only=True):
    """A visitor who may answer petitions.

    `theirs` matches the petitions they may answer, and `home` is the URL of their list. `link` is
    set if they came by a link, and `on_paper` if a clerk copies a body's written answer.
    """

    ask: PageRequest
    by: ActingUser
    theirs: ColumnElement[bool]
    home: str
    link: PetitionLink | None = None
    on_paper: bool = False

    def path(self, petition: int) -> str:
        return f"{self.home}/{petition}/answer" if self.on_paper else f"{self.home}/{petition}"

    def petition(self, connection: Connection) -> Petition:
        """Return the petition that the URL names. Another body's is reported as not found."""
        query = select(petitions).filter_by(id=parse_id(self.ask.path["id"])).where(self.theirs)
        if petition := fetch_first(connection, Petition, query):
            return petition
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
    """Authenticate a link. It opens one body's petitions of one letter."""
    link = PetitionLink.from_row(LINKS.authenticate(request, request.db))
    return Answerer(
        ask=request,
        by=link_holder(request, link),
        theirs=SENT & (petitions.c.transfer == link.paper) & (petitions.c.body == link.body),
        home=f"{LINKS.keys.path}/{request.path['key']}",
        link=link,
    )

"""For which body somebody writes on a case, and whether the case is still that body's."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.errors import NotFound
from office.assignments.links import link_holder
from office.feedback import store
from office.feedback.answer_links import LINKS
from office.feedback.permissions import ANSWER, SCREEN
from office.feedback.rules import UNCOUNTED, State, format_code
from office.feedback.store import PATH, WORK
from office.feedback.tables import cases
from office.kit.changes import history
from office.kit.formats import parse_id
from office.kit.rights import actor_of, may, require
from office.kit.rights.bodies import Body

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.auth.audit import ActingUser
    from hub.web.requests import PageRequest


class Hold(NamedTuple):
    case: RowMapping
    body: Body
    author: ActingUser
    lost: bool = False  # then the visitor sees only the code and what they wrote themselves
    on_paper: bool = False  # the centre writes for the body
    link: str = ""  # the path with the key, for a visitor without an account

    @property
    def open(self) -> bool:
        return not self.lost and self.case["state"] in (State.HANDLING, State.ASKING)

    @property
    def code(self) -> str:
        return format_code(self.case["code"])

    @property
    def home(self) -> str:
        if self.link:
            return self.link
        return f"{PATH}/{self.case['id']}/answer" if self.on_paper else f"{WORK}/{self.case['id']}"


def hold_of(request: PageRequest, connection: Connection) -> Hold:
    """A case that a body has never led looks like one that does not exist."""
    if "key" in request.path:
        return _by_link(request, connection)
    case, actor = store.read(connection, parse_id(request.path["id"])), actor_of(request)
    lead = Body(case["body"], case["unit"])
    if request.user.path.startswith(PATH):
        return Hold(require(actor, SCREEN, case), lead, request.acting_user, on_paper=True)
    if may(actor, ANSWER, case):
        return Hold(case, lead, request.acting_user, lost=case["state"] in UNCOUNTED)
    for revision in reversed(history(connection, cases, case["id"])):
        if revision.before and may(actor, ANSWER, revision.before):
            return Hold(
                case,
                Body(revision.before["body"], revision.before["unit"]),
                request.acting_user,
                lost=True,
            )
    raise NotFound


def _by_link(request: PageRequest, connection: Connection) -> Hold:
    link = LINKS.authenticate(request, connection)
    case = store.read(connection, link.feedback)
    path = f"{LINKS.keys.path}/{request.path['key']}"
    return Hold(case, Body(case["body"], case["unit"]), link_holder(request, link), link=path)

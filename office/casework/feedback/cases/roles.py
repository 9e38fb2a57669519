"""Decides for which body a visitor writes on a case, and whether that body still leads it."""

from typing import NamedTuple

from sqlalchemy import Connection

from hub.auth.audit import ActingUser
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.casework.assignments.links import link_holder
from office.casework.feedback import store
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.permissions import ANSWER, SCREEN
from office.casework.feedback.rules import UNCOUNTED, State, format_code
from office.casework.feedback.store import PATH, WORK
from office.casework.feedback.tables import FeedbackCase, cases
from office.kit.changes import history
from office.kit.formats import parse_id
from office.kit.rights import actor_of, may, require
from office.kit.rights.bodies import Body


class CaseAccess(NamedTuple):
    """A visitor's access to a case: for which body they write, and by which way they came."""

    case: FeedbackCase
    body: Body
    author: ActingUser
    lost: bool = False  # no longer the lead: sees only the code and their own draft
    on_paper: bool = False  # the centre writes for the body
    link: str = ""  # the path with the key, for a visitor without an account

    @property
    def open(self) -> bool:
        """Whether the body can still answer the case."""
        return not self.lost and self.case.state in (State.HANDLING, State.ASKING)

    @property
    def code(self) -> str:
        return format_code(self.case.code)

    @property
    def home(self) -> str:
        if self.link:
            return self.link
        return f"{PATH}/{self.case.id}/answer" if self.on_paper else f"{WORK}/{self.case.id}"


def get_access(request: PageRequest, connection: Connection) -> CaseAccess:
    """Return the visitor's access to the case that the request names.

    Raise NotFound if their body has never led the case, as if it did not exist.
    """
    if "key" in request.path:
        return _by_link(request, connection)
    case, actor = store.get_case(connection, parse_id(request.path["id"])), actor_of(request)
    lead = Body(case.body, case.unit)
    if request.user.path.startswith(PATH):
        return CaseAccess(require(actor, SCREEN, case), lead, request.acting_user, on_paper=True)
    if may(actor, ANSWER, case):
        return CaseAccess(case, lead, request.acting_user, lost=case.state in UNCOUNTED)
    for revision in reversed(history(connection, cases, case.id)):
        if revision.before and may(actor, ANSWER, revision.before):
            former_lead = Body(revision.before["body"], revision.before["unit"])
            return CaseAccess(case, former_lead, request.acting_user, lost=True)
    raise NotFound


def _by_link(request: PageRequest, connection: Connection) -> CaseAccess:
    link = LINKS.authenticate(request, connection)
    case = store.get_case(connection, link.feedback)
    path = f"{LINKS.keys.path}/{request.path['key']}"
    return CaseAccess(case, Body(case.body, case.unit), link_holder(request, link), link=path)

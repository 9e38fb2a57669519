"""For which body somebody writes on a case, and whether the case is still that body's."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.base import Refused
from office.feedback import records
from office.feedback.records import PATH, WORK
from office.feedback.rights import ANSWER, SCREEN
from office.feedback.rules import UNCOUNTED, State, in_pairs
from office.feedback.tables import cases
from office.kit.changes import history
from office.kit.rights import actor_of, may, require
from office.kit.written import id_in
from office.tasks.assigning import Body

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask


class Hold(NamedTuple):
    case: RowMapping
    body: Body
    lost: bool = False  # then the visitor sees only the code and what they wrote themselves
    on_paper: bool = False  # the centre writes for the body

    @property
    def open(self) -> bool:
        return not self.lost and self.case["state"] in (State.HANDLING, State.ASKING)

    @property
    def code(self) -> str:
        return in_pairs(self.case["code"])

    @property
    def home(self) -> str:
        return f"{PATH}/{self.case['id']}/answer" if self.on_paper else f"{WORK}/{self.case['id']}"


def hold_of(ask: Ask, connection: Connection) -> Hold:
    """A case that a body has never led looks like one that does not exist."""
    case, actor = records.read(connection, id_in(ask.path["id"])), actor_of(ask)
    lead = Body(case["body"], case["unit"])
    if ask.here.path.startswith(PATH):
        return Hold(require(actor, SCREEN, case), lead, on_paper=True)
    if may(actor, ANSWER, case):
        return Hold(case, lead, lost=case["state"] in UNCOUNTED)
    for one in reversed(history(connection, cases, case["id"])):
        if one.before and may(actor, ANSWER, one.before):
            return Hold(case, Body(one.before["body"], one.before["unit"]), lost=True)
    raise Refused("doors.no_page")

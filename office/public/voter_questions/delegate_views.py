"""The questions that the secretariat has passed to a delegate, or to the chair."""

from sqlalchemy import ColumnElement
from starlette.responses import JSONResponse, Response

from hub.errors import NotFound
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Timing
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.public.delegate_messages.access import seal_of
from office.public.voter_questions import queries
from office.public.voter_questions.rules import State
from office.public.voter_questions.tables import questions
from office.public.voter_questions.track import describe

AT_DESK = RECORD_KEEPERS | {Role.PRESIDING}


def passed_to_user(request: PageRequest) -> dict[int, ColumnElement[bool]]:
    """Return the condition for the user's questions in each session that has not closed."""
    schedule, person = request.site.sessions.schedule(), request.session.person
    to_user = (questions.c.state == State.DELEGATE) & (questions.c.person == person)
    with_chair = to_user | (questions.c.state == State.CHAIR)
    return {
        number: with_chair if Role.PRESIDING in schedule.roles_in(person, number) else to_user
        for number in schedule.order
        if number in schedule.plenary and schedule.timing[number] is not Timing.CLOSED
    }


def own_questions(request: PageRequest) -> Response:
    groups = [
        group
        for number, condition in passed_to_user(request).items()
        for group in queries.groups(request.db, seal_of(request), number, condition)
    ]
    return render(request, "voter_questions/own.html", groups=groups, describe=describe)


def for_desk(request: PageRequest) -> Response:
    """Answer the desk with the wording of a session's questions that were passed to the chair."""
    session = parse_id(request.path["session"])
    if not request.user.roles_in(session) & AT_DESK:
        raise NotFound
    passed = questions.c.state == State.CHAIR
    groups = queries.groups(request.db, seal_of(request), session, passed)
    listed = [
        {"number": group.first.number, "text": group.wording, "voters": len(group.rows)}
        for group in groups
    ]
    return JSONResponse(listed, headers={"Cache-Control": "no-store"})

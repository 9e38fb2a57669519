"""Adds a remote room to a session, and removes one that was added by mistake."""

from itertools import count

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.sitting.attendance import REMOTE
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.session import ReplanMeeting
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.doubles import wording
from office.sessions.session.access import SessionContext, command_id, get_session, run_commands
from office.sessions.session.membership.plans import plan_of_meeting
from office.sessions.session.people.rules import remote_rooms
from office.sessions.session.people.views import render_people


def index(request: PageRequest) -> Response:
    return request.redirect(f"{get_session(request).path}/people?rooms#rooms")


def change(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        if "remove" in request.form:
            _remove(request, context, request.form["remove"])
        else:
            _add(request, context)
    except UserError as error:
        return render_people(request, context, error)
    return index(request)


def _add(request: PageRequest, context: SessionContext) -> None:
    rooms = context.meeting.rooms
    name = within(" ".join(request.form.get("room_name", "").split()), MAX_TITLE_LENGTH)
    if any(wording(room.name) == wording(name) for room in rooms.values()):
        raise UserError("office.remote_room_exists")
    id = next(id for number in count(1) if (id := f"R{number}") not in rooms)
    run_commands(request, context, AddRoom(id=id, name=name, kind=REMOTE, joins=HALL))


def _remove(request: PageRequest, context: SessionContext, id: str) -> None:
    """Remove a room from the plan. This is refused once the session has opened."""
    meeting = context.meeting
    if not any(remote.room.id == id and not remote.people for remote in remote_rooms(meeting)):
        raise UserError("changed_meanwhile")
    plan = plan_of_meeting(meeting)
    plan = replace(plan, rooms=tuple(room for room in plan.rooms if room.id != id))
    command = ReplanMeeting(plan=plan, after=meeting.number)
    hub = CommandContext(
        HUB_ACTOR, request.now, address=request.user.address, requested_by=request.session.person
    )
    request.site.sessions.ask(context.number, hub, [(command_id(request), command)])

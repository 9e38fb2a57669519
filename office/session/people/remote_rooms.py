"""Adds a remote room to a session, and removes one that was added by mistake.

A remote room (điểm cầu) is a room elsewhere that joins the hall by video.
"""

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
from office.session.access import SessionContext, command_id, get_session, run_commands
from office.session.membership.plans import plan_of_meeting
from office.session.people.rules import remote_rooms
from office.session.people.views import render_people


def index(request: PageRequest) -> Response:
    """Lead to the list of people, with the rooms unfolded."""
    return request.redirect(f"{get_session(request).path}/people?rooms#rooms")


def change(request: PageRequest) -> Response:
    """Add the remote room that the form names, or remove an empty one."""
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
    """Add a remote room under the form's name, and refuse a name that a room already has."""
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

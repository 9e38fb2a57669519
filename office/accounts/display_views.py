"""The hall's displays: paired by the code they show, and signed out."""

from starlette.responses import Response

from hub.auth import pairing, sessions
from hub.meeting.base import HALL, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.rendering import render

NAME_LENGTH = 60


def displays(request: PageRequest) -> Response:
    """Show the hall's displays and the field for a new one's code."""
    return _displays(request)


def type_in(request: PageRequest) -> Response:
    """Take the code somebody reads off the wall."""
    name = within(" ".join(request.form.get("name", "").split()), NAME_LENGTH)
    digits, room = request.form.get("digits", ""), request.form.get("room") or HALL
    try:
        if not name:
            raise UserError("doors.name_needed")
        if room != HALL and room not in _rooms(request):
            raise UserError("unknown_room")
        pairing.pair_display(
            request.site.auth, digits, name, room, request.acting_user, request.now
        )
    except UserError as error:
        return _displays(request, name, room, error)
    return request.redirect("/office/displays")


def sign_out(request: PageRequest) -> Response:
    """Turn a display off: its sessions end."""
    sessions.revoke_person(
        request.site.auth, request.form.get("display", ""), request.acting_user, request.now
    )
    return request.redirect("/office/displays")


def _rooms(request: PageRequest) -> dict[str, str]:
    """Return the names of the current session's rooms by id, the hall first."""
    rooms = request.site.council_session().rooms | request.site.at_hand().rooms
    return {room.id: room.name for room in rooms.values() if not room.aside}


def _displays(
    request: PageRequest, name: str = "", room: str = HALL, error: UserError | None = None
) -> Response:
    known = pairing.displays(request.site.auth)
    running = {
        display.id: sessions.of_person(request.site.auth, display.id, request.now)
        for display in known
    }
    return render(
        request,
        "accounts/displays.html",
        refusal=error,
        displays=known,
        running=running,
        typed=name,
        rooms=_rooms(request),
        chosen=room,
    )

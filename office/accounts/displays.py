"""The hall's displays: paired by the code they show, and signed out."""

from starlette.responses import Response

from hub.auth import pairing, sessions
from hub.meeting.base import HALL, Refused
from hub.web.asking import Ask
from office.kit.rendering import show

NAME_LENGTH = 60


def displays(ask: Ask) -> Response:
    """Show the hall's displays and the field for a new one's code."""
    return _displays(ask)


def type_in(ask: Ask) -> Response:
    """Take the code somebody reads off the wall."""
    name = " ".join(ask.form.get("name", "").split())[:NAME_LENGTH]
    digits, room = ask.form.get("digits", ""), ask.form.get("room") or HALL
    try:
        if not name:
            raise Refused("doors.name_needed")
        if room != HALL and room not in _rooms(ask):
            raise Refused("unknown_room")
        pairing.type_in(ask.site.doors, digits, name, room, ask.by, ask.now)
    except Refused as refusal:
        return _displays(ask, name, room, refusal)
    return ask.go("/office/displays")


def sign_out(ask: Ask) -> Response:
    """Turn a display off: its sessions end."""
    sessions.revoke_person(ask.site.doors, ask.form.get("display", ""), ask.by, ask.now)
    return ask.go("/office/displays")


def _rooms(ask: Ask) -> dict[str, str]:
    """Return the names of the current session's rooms by id, the hall first."""
    return {room.id: room.name for room in ask.site.at_hand().rooms.values() if not room.aside}


def _displays(
    ask: Ask, name: str = "", room: str = HALL, refusal: Refused | None = None
) -> Response:
    known = pairing.displays(ask.site.doors)
    running = {
        display.id: sessions.of_person(ask.site.doors, display.id, ask.now) for display in known
    }
    status = 400 if refusal else 200
    return show(
        ask,
        "accounts/displays.html",
        status,
        refusal=refusal,
        displays=known,
        running=running,
        typed=name,
        rooms=_rooms(ask),
        chosen=room,
    )

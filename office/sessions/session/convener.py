"""Determine and record whether the council or another body convenes a meeting."""

from msgspec.structs import replace

from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.kinds import Convener
from hub.meeting.people import Role
from hub.meeting.sitting.bodies import council_sessions
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session_changes import SetConvener
from hub.web.requests import PageRequest
from office.kit.roles import ORGANIZERS
from office.sessions.session.access import command_id

STEP = -1  # distinct from the form's other commands, which count from 0


def may_set_convener(request: PageRequest) -> bool:
    """Return whether the user prepares sessions for the council, not only for one meeting."""
    return bool(request.user.roles & ORGANIZERS)


def convener_of(request: PageRequest, number: int, outline: Outline) -> Convener:
    outlines = {**request.site.sessions.schedule().outlines, number: outline}
    return Convener.COUNCIL if number in council_sessions(outlines) else Convener.OTHER


def guess_convener(request: PageRequest, number: int, outline: Outline) -> Convener:
    """Infer the convener from the meeting's name and size alone."""
    return convener_of(request, number, replace(outline, convener=None))


def settled_guess(request: PageRequest, number: int) -> Convener | None:
    """Return the convener to record for a stored meeting for which none was chosen, if any.

    Another body's meeting is recorded as such if it has a secretary or clerk of its own, who could
    otherwise gain the council's roles by renaming it or adding people.
    """
    schedule = request.site.sessions.schedule()
    if number in schedule.plenary or not may_set_convener(request):
        return None
    duties = accounts.list_duties(request.site.auth)
    has_own_staff = any(
        not (request.site.roles_of(person) | duties.get(person, frozenset())) & ORGANIZERS
        for person, roles in schedule.outlines[number].roles.items()
        if roles & ORGANIZERS
    )
    return Convener.OTHER if has_own_staff else None


def parse_convener(value: str) -> Convener | None:
    """Parse a form's choice. None means that the convener is inferred."""
    return next((convener for convener in Convener if convener == value), None)


def set_convener(request: PageRequest, number: int, convener: Convener | None) -> None:
    if not may_set_convener(request):
        raise UserError("office.convener_rights")
    # The meeting's rules cannot see council roles, so the command runs with the hub's role.
    context = CommandContext(request.session.person, request.now, standing=frozenset({Role.HUB}))
    command = SetConvener(convener=convener, reason=request.form.get("reason", ""))
    request.site.sessions.ask(number, context, [(command_id(request, STEP), command)])

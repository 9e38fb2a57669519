"""Load the session that an office page is about, check access, and send it commands."""

import re
from collections.abc import Mapping
from hashlib import sha256

from msgspec import Struct
from msgspec.structs import replace

from hub.auth import accounts, rights
from hub.errors import NotFound, UserError
from hub.meeting.base import Command, CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.closed_business import Periods, as_known, missed_by
from hub.meeting.sitting.lapses import NO_ROLES
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.meeting import Meeting
from hub.web.access import Everyone
from hub.web.requests import PageRequest
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.sessions import next_session

# Seconds to wait for a session to load. A page can show progress, but a form cannot be resent.
PAGE_TIMEOUT = 1.0
FORM_TIMEOUT = 10.0


class SessionContext(Struct, frozen=True):
    number: int
    meeting: Meeting
    roles: frozenset[Role]

    @property
    def path(self) -> str:
        return f"/office/sessions/{self.number}"


def command_context(request: PageRequest, number: int = 0) -> CommandContext:
    """Return the user's command context: roles their sign-in allows, and account-wide roles.

    For a session's `number`, it also has the roles that this session no longer gives them.
    """
    person = request.session.person
    account_roles = accounts.standing_roles(request.site.auth, person)
    permitted = rights.permitted_roles(request.session)
    schedule = request.site.sessions.schedule()
    lapsed = schedule.lapsed(person, number, account_roles) if number else NO_ROLES
    return CommandContext(
        person, request.now, permitted, account_roles, address=request.user.address, lapsed=lapsed
    )


def get_session(request: PageRequest) -> SessionContext:
    """Return the session named in the URL, or raise UserError if the user lacks a role for it.

    The guard also lets in people for their roles in the council, so their roles in this session are
    checked here.
    """
    return get_session_by_number(request, parse_id(request.path.get("session", "")))


def get_session_by_number(request: PageRequest, number: int) -> SessionContext:
    """Return a session by number, or raise UserError if the user may not open this page in it."""
    allowed = _allowed_roles(request)
    if number in request.user.hidden_meetings():
        raise NotFound
    meeting = request.site.sessions.meeting(number, FORM_TIMEOUT if request.form else PAGE_TIMEOUT)
    if meeting.host and number != parse_id(request.path.get("session", "")):
        raise NotFound  # the guard has checked only the number in the path
    roles = command_context(request, number).roles(meeting)
    if not roles & allowed:
        raise UserError("doors.not_allowed")
    return SessionContext(number, meeting, roles)


def missed_periods(request: PageRequest, number: int, meeting: Meeting) -> Periods:
    in_council = frozenset[Role]() if meeting.host else request.user.roles
    return missed_by(meeting, request.session.person, request.user.roles_in(number) | in_council)


def known_meeting(request: PageRequest, number: int, meeting: Meeting) -> Meeting:
    """Return a session without what was done while the user was shut out, such as new titles."""
    return as_known(meeting, missed_periods(request, number, meeting))


def known_session(request: PageRequest, context: SessionContext) -> SessionContext:
    """Return a session as `known_meeting` leaves it. It is for showing, and not for deciding."""
    return replace(context, meeting=known_meeting(request, context.number, context.meeting))


def accessible_sessions(request: PageRequest, outlines: Mapping[int, Outline]) -> set[int]:
    allowed = _allowed_roles(request)
    return {
        number for number, roles in roles_by_session(request, outlines).items() if roles & allowed
    }


def roles_by_session(
    request: PageRequest, outlines: Mapping[int, Outline]
) -> dict[int, frozenset[Role]]:
    context = command_context(request)
    sign_in_roles = rights.permitted_roles(request.session)
    schedule = request.site.sessions.schedule()
    return {
        number: schedule.roles_in(context.actor, number, context.standing) & sign_in_roles
        for number in outlines
    }


def get_next_session(request: PageRequest) -> SessionContext | None:
    """Return the user's next session. They may have no role in it."""
    number = next_session(request)
    return None if number is None else _load_session(request, number)


def upcoming_sessions(request: PageRequest) -> list[SessionContext]:
    """Return the user's next session and, if it is another, the council's current one.

    Both are returned so that a smaller meeting does not hide the council's.
    """
    numbers = dict.fromkeys((next_session(request), request.site.sessions.schedule().council))
    return [_load_session(request, number) for number in numbers if number]


def _load_session(request: PageRequest, number: int) -> SessionContext:
    """Load a session with the user's roles in it, without checking that they may open it."""
    sessions = request.site.sessions
    meeting = sessions.meetings().get(number) or sessions.meeting(number, FORM_TIMEOUT)
    return SessionContext(number, meeting, request.user.roles_in(number))


def _allowed_roles(request: PageRequest) -> frozenset[Role]:
    """Return the roles that may open the requested page. Raise NotFound if it names none."""
    rule = request.site.pages.rule_for(request.user.path)
    if rule is None or isinstance(rule.allowed, Everyone):
        raise NotFound
    return frozenset(Role) & rule.allowed


def run_commands(
    request: PageRequest, session: SessionContext, *commands: Command, first: int = 0
) -> None:
    """Run commands as the current user. A repeated submission has no further effect.

    Each command is decided separately. A handler that calls this again continues the numbering with
    `first`.
    """
    numbered = [
        (command_id(request, step), command) for step, command in enumerate(commands, first)
    ]
    request.site.sessions.ask(session.number, command_context(request, session.number), numbered)


def command_id(request: PageRequest, step: int = 0) -> str:
    """Derive a command's idempotency id from the form's id and the step."""
    form_id = request.form.get("ask", "")
    if not re.fullmatch("[0-9a-f]{32}", form_id):
        raise UserError("doors.form_expired")
    return sha256(f"{form_id} {step}".encode()).hexdigest()[:32] if step else form_id


def require_unchanged(request: PageRequest, value: object) -> None:
    """Raise UserError if the value has changed since the form was rendered."""
    if request.form.get("seen", "") != fingerprint_of(value):
        raise UserError("changed_meanwhile")

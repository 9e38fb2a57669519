"""Somebody else takes the desk with card and PIN, and with it the chair if they choose."""

import secrets
from enum import StrEnum, auto

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, devices, forms, rights, sign_in
from hub.auth.service import Door
from hub.auth.sessions import Session
from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext
from hub.meeting.conditions import require_text
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.namesakes import with_apart
from hub.meeting.sitting.presidium import entitled_to_chair, has_handed_over
from hub.meeting.sitting.rooms import HandOverPresiding, TakePresiding
from hub.meeting.state.meeting import Meeting
from hub.web import desks
from hub.web.access import session_number
from hub.web.requests import PageRequest, get_endpoint, post_endpoint
from hub.web.sign_in import CALLER, complete_sign_in, pin_form_values
from hub.web.users import OPEN_SECONDS

PATH = "/sign-in/change"


class Way(StrEnum):
    """What becomes of the chair when the person changes."""

    HAND_OVER = auto()
    TAKE_OVER = auto()
    SIGN_IN = auto()  # nothing


def index(request: PageRequest, error: UserError | None = None) -> Response:
    """Ask for the next person's card. A device that is no desk offers only the other ways."""
    if not _is_at_desk(request):
        return request.redirect("/sign-in?other")
    meeting = _meeting(request)
    chair = meeting.people.get(_chair_of(meeting))
    return request.render(
        "change.html",
        400 if error else 200,
        refusal=error,
        mark=devices.short_id(request.user.visit.device),
        desk=desks.is_desk(request),
        awaited=with_apart(meeting, chair.id, chair.name)
        if chair and chair.id != request.session.person
        else "",
        **_links(request),
    )


def submit(request: PageRequest) -> Response:
    """Take the card, and on the second page the PIN."""
    if not (_is_at_desk(request) and desks.is_desk(request)):
        return request.redirect(_links(request)["action"])
    auth, form = request.site.auth, request.form
    try:
        if "caller" in form:
            person = forms.decrypt_field(auth.key, CALLER, form["caller"], request.now)
        else:
            number = form.get("number", "")
            person = sign_in.identify(auth, number, request.user.visit, request.now).person
        if not (_ways(request, person) or desks.is_leader(request, person)):
            is_outgoing = has_handed_over(_meeting(request), person)
            if is_outgoing:
                raise UserError("doors.handed_over")
            raise request.site.leaver_refusal(person) or UserError("doors.leads_nothing")
    except UserError as error:
        return index(request, error)
    return _change_to(request, person) if "caller" in form else _ask_pin(request, person)


def _change_to(request: PageRequest, person: str) -> Response:
    previous, pin = request.session, request.form.get("pin", "")
    try:
        command = _chosen_command(request, person)
        new_session = sign_in.by_pin(
            request.site.auth, person, pin, request.user.visit, request.now, leads=True
        )
    except UserError as error:
        return _ask_pin(request, person, error)
    refusal = None
    if command:
        sender = previous if isinstance(command, HandOverPresiding) else new_session.session
        refusal = _send(request, sender, command)
    home = complete_sign_in(request, new_session, by_card=True)
    if refusal:
        return request.render("refused.html", 400, refusal=refusal)
    at_this_desk = _meeting(request).roles_of(person) & rights.DESK
    return request.redirect(_links(request)["back_to_desk"]) if at_this_desk else home


def _chosen_command(request: PageRequest, person: str) -> Command | None:
    way = request.form.get("way", Way.SIGN_IN)
    if way == Way.SIGN_IN:
        return None
    if way not in _ways(request, person):
        raise UserError("changed_meanwhile")
    if way == Way.HAND_OVER:
        return HandOverPresiding(to=person)
    return TakePresiding(reason=require_text(request.form.get("reason", ""), "reason_needed"))


def _send(request: PageRequest, sender: Session, command: Command) -> UserError | None:
    """Return a refusal instead of raising it, because the sign-in stands all the same."""
    lapsed = request.site.sessions.schedule().lapsed(sender.person, _number(request))
    permitted = rights.permitted_roles(sender)
    context = CommandContext(
        sender.person, request.now, permitted, address=request.user.address, lapsed=lapsed
    )
    try:
        request.site.sessions.ask(_number(request), context, [(secrets.token_hex(16), command)])
    except UserError as error:
        return error
    return None


def _ways(request: PageRequest, person: str) -> list[Way]:
    """Return the ways in which a person can get the chair at this desk, the usual one first."""
    meeting = _meeting(request)
    chair, listed = _chair_of(meeting), meeting.people.get(person)
    if listed is None or person == chair:
        return []
    leads = Role.PRESIDIUM not in request.site.sessions.schedule().ended(person, _number(request))
    eligible = (leads and Role.PRESIDIUM in listed.roles) or person in entitled_to_chair(meeting)
    possible = {
        Way.HAND_OVER: eligible and chair == request.session.person,
        Way.TAKE_OVER: leads and Role.PRESIDIUM in meeting.roles_of(person),
    }
    return [way for way, is_possible in possible.items() if is_possible]


def _ask_pin(request: PageRequest, person: str, error: UserError | None = None) -> Response:
    meeting, ways = _meeting(request), _ways(request, person)
    name = accounts.find(request.site.auth, person).name
    chair = meeting.people.get(_chair_of(meeting))
    usual = Way.HAND_OVER if Way.HAND_OVER in ways else Way.SIGN_IN
    return request.render(
        "change_pin.html",
        400 if error else 200,
        **pin_form_values(request, person, name, error),
        desk=True,
        without=False,
        ways=[*ways, Way.SIGN_IN] if ways else [],
        chosen=request.form.get("way", usual),
        typed_reason=request.form.get("reason", ""),
        chair=with_apart(meeting, chair.id, chair.name) if chair else "",
        **_links(request),
    )


def _is_at_desk(request: PageRequest) -> bool:
    """Say whether the user signed in at a desk. An outgoing chair did, but has no role left."""
    return request.user.session is not None and request.user.session.door is Door.DESK


def _number(request: PageRequest) -> int:
    return session_number(request.query.get("session", ""))


def _meeting(request: PageRequest) -> Meeting:
    """Return the unclosed council session that the desk shows, if the user is on its list."""
    outline = request.site.sessions.outlines().get(_number(request))
    if outline is None or outline.session.stage is Stage.CLOSED:
        return Meeting()
    if request.session.person not in outline.roles and not request.user.roles_in(_number(request)):
        return Meeting()
    return request.site.sessions.meeting(_number(request), OPEN_SECONDS)


def _chair_of(meeting: Meeting) -> str:
    hall = meeting.rooms.get(HALL)
    return (hall and hall.presiding) or ""


def _links(request: PageRequest) -> dict[str, str]:
    query = f"?session={_number(request)}" if _number(request) else ""
    return {"action": PATH + query, "back_to_desk": f"/desk{query}"}


ROUTES = [
    Route(PATH, get_endpoint(index), methods=["GET"]),
    Route(PATH, post_endpoint(submit), methods=["POST"]),
]

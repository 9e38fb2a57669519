"""Lets a counter identify themselves at the desk by card and PIN, and enter figures there.

A proof is an encrypted token that says who has just identified themselves there.
"""

from collections.abc import Callable

import msgspec
from msgspec.structs import replace
from starlette.responses import JSONResponse, Response

from hub.auth import forms
from hub.auth.identity_check import verify_identity
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.desk_counts import EnterFigures, counted_by
from hub.meeting.votes.hands import OFFICE
from hub.web.rendering import error_message, with_cookies
from hub.web.requests import RATE_LIMIT_REASONS, PageRequest
from hub.web.users import csrf_token
from office.sessions.session.access import SessionContext, command_id, get_session
from office.sessions.session.paper.counts import counted_vote
from office.sessions.session.paper.views import pdf


def token(request: PageRequest) -> dict[str, str]:
    """Return the CSRF token for the desk's forms, since its page is served without one."""
    return {"token": csrf_token(request.site, request.user)}


def counter(request: PageRequest) -> dict[str, str]:
    """Identify the person at the desk, and return a proof that is good for one entry."""
    context = get_session(request)
    vote, person = counted_vote(request, context), _identify(request, context)
    counted_by(context.meeting, vote.id, vote.room, person)
    proof = forms.encrypt_field(
        request.site.auth.key, _purpose(request, context, vote, person), person, request.now
    )
    return {"person": person, "proof": proof}


def _identify(request: PageRequest, context: SessionContext) -> str:
    """Return the person whose card and PIN were sent.

    Neither is needed in a demonstration, or for office staff at their own desk.
    """
    named, desk = request.form.get("person"), request.session.person
    if named is None:
        card, pin = request.form.get("card", ""), request.form.get("pin", "")
        return verify_identity(request.site.auth, card, pin, desk, request.user.visit, request.now)
    is_staff_at_own_desk = named == desk and OFFICE & context.roles
    if context.meeting.demonstration or is_staff_at_own_desk:
        return named
    raise UserError("doors.pin_needed")


def _purpose(request: PageRequest, context: SessionContext, vote: Vote, person: str) -> str:
    """Return what a proof is good for: this desk, this vote, and this person's next entry."""
    last = vote.entered_at.get(person) or (vote.entry and vote.entry.id)
    return f"count {request.session.id} {context.number} {vote.id} {last} {person}"


def enter(request: PageRequest) -> dict[str, str]:
    """Record figures in the name of whoever has proven to stand at the desk."""
    session = get_session(request)
    vote = counted_vote(request, session)
    purpose = _purpose(request, session, vote, request.form.get("person", ""))
    person = forms.decrypt_field(
        request.site.auth.key, purpose, request.form.get("proof", ""), request.now
    )
    try:
        figures = msgspec.json.decode(request.form.get("figures", ""), type=dict[str, int])
    except msgspec.DecodeError:
        raise UserError("figures_incomplete") from None
    # The desk lends its rights to this one command: from a tablet nobody enters a count.
    context = CommandContext(person, request.now, standing=session.roles)
    command = EnterFigures(
        room=vote.room, vote=vote.id, figures=figures, hall_only="hall_only" in request.form
    )
    request.site.sessions.ask(session.number, context, [(command_id(request), command)])
    return {}


def record(request: PageRequest) -> Response:
    """Download a vote's counting record. The presidium may, though it prints no other sheet."""
    vote = counted_vote(request, get_session(request))
    return pdf(replace(request, path={**request.path, "sheet": "minutes"}, query={"vote": vote.id}))


def as_json(handler: Callable[[PageRequest], dict[str, str]]) -> Callable[[PageRequest], Response]:
    def answer(request: PageRequest) -> Response:
        try:
            body, status = handler(request), 200
        except UserError as error:
            body = {"reason": error.reason, "text": error_message(request.user.language, error)}
            status = 429 if error.reason in RATE_LIMIT_REASONS else 400
        return with_cookies(request.site, request.user, JSONResponse(body, status))

    return answer

"""Whoever has counted steps up to the desk, shows card and PIN, and enters the figures there."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace
from starlette.responses import JSONResponse

from hub.auth import forms
from hub.auth.proving import prove
from hub.meeting.base import Asked, Refused
from hub.meeting.votes.desk_counts import EnterFigures, counted_by
from hub.meeting.votes.hands import OFFICE
from hub.web.asking import WAIT, Ask
from hub.web.rendering import dressed, reason
from hub.web.visit import form_token
from office.session.paper.counts import counted_vote
from office.session.paper.pages import pdf
from office.session.visiting import Held, command_id, held

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.meeting.state.vote_state import Vote


def token(ask: Ask) -> dict[str, str]:
    """Give the desk what every form carries; its page was not made with one."""
    return {"token": form_token(ask.site, ask.here)}


def counter(ask: Ask) -> dict[str, str]:
    """Find out who stands at the desk, and hand out the proof for one entry."""
    found = held(ask)
    vote, person = counted_vote(ask, found), _who(ask, found)
    counted_by(found.meeting, vote.id, vote.room, person)
    proof = forms.carry(ask.site.doors.key, _purpose(ask, found, vote, person), person, ask.now)
    return {"person": person, "proof": proof}


def _who(ask: Ask, found: Held) -> str:
    """Return who asks; the office needs no card at its own desk, and made-up people have none."""
    named, desk = ask.form.get("person"), ask.session.person
    if named is None:
        card, pin = ask.form.get("card", ""), ask.form.get("pin", "")
        return prove(ask.site.doors, card, pin, desk, ask.here.visit, ask.now)
    if found.meeting.demonstration or (named == desk and OFFICE & found.roles):
        return named
    raise Refused("doors.pin_needed")


def _purpose(ask: Ask, found: Held, vote: Vote, person: str) -> str:
    """Return what a proof is good for: this desk, this vote, and this person's next entry."""
    last = vote.entered_at.get(person) or (vote.entry and vote.entry.id)
    return f"count {ask.session.id} {found.number} {vote.id} {last} {person}"


def enter(ask: Ask) -> dict[str, str]:
    """Record figures in the name of whoever has proven to stand at the desk."""
    found = held(ask)
    vote = counted_vote(ask, found)
    purpose = _purpose(ask, found, vote, ask.form.get("person", ""))
    person = forms.carried(ask.site.doors.key, purpose, ask.form.get("proof", ""), ask.now)
    try:
        figures = msgspec.json.decode(ask.form.get("figures", ""), type=dict[str, int])
    except msgspec.DecodeError:
        raise Refused("figures_incomplete") from None
    # The desk lends its rights to this one command: from a tablet nobody enters a count.
    asked = Asked(person, ask.now, standing=found.roles)
    command = EnterFigures(
        room=vote.room, vote=vote.id, figures=figures, hall_only="hall_only" in ask.form
    )
    ask.site.sessions.ask(found.number, asked, [(command_id(ask), command)])
    return {}


def record(ask: Ask) -> Response:
    """Hand out the counting record, also to a presidium that prints nothing else."""
    vote = counted_vote(ask, held(ask))
    return pdf(replace(ask, path={**ask.path, "sheet": "minutes"}, query={"vote": vote.id}))


def as_json(handler: Callable[[Ask], dict[str, str]]) -> Callable[[Ask], Response]:
    def answer(ask: Ask) -> Response:
        try:
            said, status = handler(ask), 200
        except Refused as refusal:
            said = {"reason": refusal.reason, "text": reason(ask.here.language, refusal)}
            status = 429 if refusal.reason in WAIT else 400
        return dressed(ask.site, ask.here, JSONResponse(said, status))

    return answer

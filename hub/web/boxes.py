"""What devices fetch of a verifiable vote: its public record, and the committee's own papers."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec
from starlette.responses import Response
from starlette.routing import Route

from db.box_keys import BoxName
from db.verifiable_tables import ballots_in, envelopes_for
from hub.meeting.base import Refused
from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.people import Role
from hub.meeting.verifiable.casting import box_of
from hub.meeting.votes.votes import UNDECIDED, frozen_of
from hub.verifiable.ballots import election_in
from hub.verifiable.group import SIZE
from hub.verifiable.record import record_of
from hub.web.asking import shown
from hub.web.screen import DIGITS

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote
    from hub.web.asking import Ask

    Answer = Callable[[Ask, int, Meeting], object]

KEEPERS = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK})
UNKNOWN = "box_no_record"
SAME_BALLOTS = frozenset({VoteStage.COUNTING, VoteStage.CLOSED})


def record(ask: Ask, number: int, meeting: Meeting) -> object:
    """Answer whoever has the vote's address from the wall; later, only who may complain.

    `have` is the stage of the record that a page holds: a hall of phones asks every few seconds.
    """
    vote = _vote(ask, meeting)
    private = any(veil.held(vote.id) for veil in meeting.privacy.veils)
    if (private or meeting.session.stage is Stage.CLOSED) and not _took_part(ask, vote):
        raise Refused(UNKNOWN)
    have = ask.query.get("have")
    if have == vote.stage or {have, vote.stage} == SAME_BALLOTS:
        return None
    return record_of(vote, _ballots(ask, number, vote))


def ballots(ask: Ask, number: int, meeting: Meeting) -> object:
    """Give a member the ballots so far; `have` has a 1 for each key of the roll to leave out."""
    vote = _vote(ask, meeting)
    box = box_of(vote)
    if ask.session.person not in box.sealing.trustees or vote.stage not in UNDECIDED:
        raise Refused(UNKNOWN)
    marked = zip(sorted(election_in(box.manifest).roll), ask.query.get("have", ""), strict=False)
    known = {key for key, mark in marked if mark == "1"}
    return [ballot for ballot in _ballots(ask, number, vote) if ballot[:SIZE] not in known]


def envelopes(ask: Ask, number: int, meeting: Meeting) -> object:
    sealing, person = meeting.sealing, ask.session.person
    if sealing is None or sealing.id != ask.path["sealing"] or person not in sealing.trustees:
        raise Refused(UNKNOWN)
    with ask.site.doors.engine.connect() as connection:
        return envelopes_for(connection, number, person)


def _vote(ask: Ask, meeting: Meeting) -> Vote:
    for vote in meeting.votes.values():
        if vote.box and vote.box.election == ask.path["election"]:
            return vote
    raise Refused(UNKNOWN)


def _took_part(ask: Ask, vote: Vote) -> bool:
    person = ask.here.session.person if ask.here.session else ""
    return person in frozen_of(vote).roll or bool(KEEPERS & ask.here.roles)


def _ballots(ask: Ask, number: int, vote: Vote) -> list[bytes]:
    with ask.site.doors.engine.connect() as connection:
        return ballots_in(connection, BoxName(number, vote.id))


def _session(ask: Ask) -> tuple[int, Meeting]:
    """Return the session that is asked for; no stranger makes the hub read an old one."""
    named, sessions = ask.path["session"], ask.site.sessions
    number = int(named) if named.isdecimal() and len(named) <= DIGITS else 0
    if number not in (sessions.outlines() if ask.here.session else sessions.meetings()):
        raise Refused(UNKNOWN)
    return number, sessions.meeting(number)


def _route(path: str, answer: Answer) -> Route:
    def page(ask: Ask) -> Response:
        try:
            body, status = answer(ask, *_session(ask)), 200
        except Refused as refusal:
            body, status = {"reason": refusal.reason}, 404 if refusal.reason == UNKNOWN else 503
        headers = {"Cache-Control": "no-store"}
        if body is None:
            return Response(None, 204, headers)
        return Response(msgspec.json.encode(body), status, headers, "application/json")

    return Route(path, shown(page))


ROUTES = [
    _route("/box/{session}/envelopes/{sealing}", envelopes),
    _route("/box/{session}/ballots/{election}", ballots),
    _route("/box/{session}/record/{election}", record),
]

"""JSON endpoints of a verifiable vote: its public record, and the committee's data."""

from collections.abc import Callable

import msgspec
from starlette.responses import Response
from starlette.routing import Route

from db.box_keys import BoxName
from db.verifiable_tables import ballots_in, envelopes_for
from hub.errors import UserError
from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.verifiable.encrypted_ballots import box_of
from hub.meeting.votes.votes import UNDECIDED, frozen_of
from hub.verifiable.ballots import election_in
from hub.verifiable.group import SIZE
from hub.verifiable.record import record_of
from hub.web.access import session_number
from hub.web.requests import PageRequest, get_endpoint
from hub.web.users import known_outlines

type JsonHandler = Callable[[PageRequest, int, Meeting], object]

OFFICIALS = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK})
UNKNOWN = "box_no_record"
SAME_BALLOTS = frozenset({VoteStage.COUNTING, VoteStage.CLOSED})


def record(request: PageRequest, number: int, meeting: Meeting) -> object:
    """Return the record to anybody with the URL; if private or closed, only to participants.

    `have` is the stage that the client already holds, because a hall of phones polls this.
    """
    vote = _get_vote(request, meeting)
    private = any(period.held(vote.id) for period in meeting.privacy.veils)
    if (private or meeting.session.stage is Stage.CLOSED) and not _took_part(request, vote):
        raise UserError(UNKNOWN)
    have = request.query.get("have")
    if have == vote.stage or {have, vote.stage} == SAME_BALLOTS:
        return None
    return record_of(vote, _read_ballots(request, number, vote))


def ballots(request: PageRequest, number: int, meeting: Meeting) -> object:
    """Return the ballots so far to a trustee. `have` has a 1 for each key of the roll to omit."""
    vote = _get_vote(request, meeting)
    box = box_of(vote)
    if request.session.person not in box.sealing.trustees or vote.stage not in UNDECIDED:
        raise UserError(UNKNOWN)
    flags = zip(sorted(election_in(box.manifest).roll), request.query.get("have", ""), strict=False)
    omitted = {key for key, flag in flags if flag == "1"}
    return [
        ballot for ballot in _read_ballots(request, number, vote) if ballot[:SIZE] not in omitted
    ]


def envelopes(request: PageRequest, number: int, meeting: Meeting) -> object:
    sealing = meeting.sealing
    person = request.session.person
    if sealing is None or sealing.id != request.path["sealing"] or person not in sealing.trustees:
        raise UserError(UNKNOWN)
    with request.site.auth.engine.connect() as connection:
        return envelopes_for(connection, number, person)


def _get_vote(request: PageRequest, meeting: Meeting) -> Vote:
    for vote in meeting.votes.values():
        if vote.box and vote.box.election == request.path["election"]:
            return vote
    raise UserError(UNKNOWN)


def _took_part(request: PageRequest, vote: Vote) -> bool:
    person = request.user.session.person if request.user.session else ""
    return person in frozen_of(vote).roll or request.user.may(
        OFFICIALS, int(request.path["session"])
    )


def _read_ballots(request: PageRequest, number: int, vote: Vote) -> list[bytes]:
    with request.site.auth.engine.connect() as connection:
        return ballots_in(connection, BoxName(number, vote.id))


def _get_session(request: PageRequest) -> tuple[int, Meeting]:
    """Return the requested session. Anonymous users cannot make the hub load a past one."""
    raw_number = request.path["session"]
    sessions = request.site.sessions
    number = session_number(raw_number)
    if request.user.session:
        known = number in known_outlines(request.site, request.user)
    else:
        known = number in sessions.meetings() and number not in sessions.schedule().private
    if not known:
        raise UserError(UNKNOWN)
    return number, sessions.meeting(number)


def _route(path: str, handler: JsonHandler) -> Route:
    def page(request: PageRequest) -> Response:
        try:
            body = handler(request, *_get_session(request))
            status = 200
        except UserError as error:
            body = {"reason": error.reason}
            status = 404 if error.reason == UNKNOWN else 503
        headers = {"Cache-Control": "no-store"}
        if body is None:
            return Response(None, 204, headers)
        return Response(msgspec.json.encode(body), status, headers, "application/json")

    return Route(path, get_endpoint(page))


ROUTES = [
    _route("/box/{session}/envelopes/{sealing}", envelopes),
    _route("/box/{session}/ballots/{election}", ballots),
    _route("/box/{session}/record/{election}", record),
]

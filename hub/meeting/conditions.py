"""Preconditions that many commands share."""

from unicodedata import normalize

from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.kinds import RequestKind, Stage, SubjectKind, VoteStage
from hub.meeting.state.meeting import Meeting, Room, Sitting

MAX_TITLE_LENGTH = 1000  # characters in a title, a name or a reason
MAX_MESSAGE_LENGTH = 500  # characters in a message or a notice


def has_begun(meeting: Meeting) -> bool:
    """Return whether the session has been opened, after which its programme counts as adopted."""
    return meeting.session.stage is not Stage.PLANNED


def business_room(meeting: Meeting, room: str) -> str:
    """Return the room whose business a room takes part in: its own, or the one it joins."""
    return meeting.rooms[room].joins or room


def has_open_vote(meeting: Meeting, room: str | None = None) -> bool:
    """Return whether ballots are being taken in a room, or in any."""
    return any(
        vote.stage is VoteStage.OPEN and room in (None, vote.room)
        for vote in meeting.votes.values()
    )


def refuse_open_vote(meeting: Meeting, room: str | None = None) -> None:
    """Raise UserError while ballots are being taken."""
    if has_open_vote(meeting, room):
        raise UserError("vote_open")


def refuse_undeclared_vote(meeting: Meeting) -> None:
    """Raise UserError while a closed vote waits for its count or its declaration."""
    waiting = {VoteStage.COUNTING, VoteStage.CLOSED}
    if any(vote.stage in waiting for vote in meeting.votes.values()):
        raise UserError("vote_not_declared")


def refuse_closed_session(meeting: Meeting) -> None:
    """Raise UserError if the session is closed."""
    if meeting.session.stage is Stage.CLOSED:
        raise UserError("session_closed")


def refuse_outside_hall(room: str) -> None:
    """Raise UserError outside the hall, for commands that concern the whole session."""
    if room != HALL:
        raise UserError("only_in_hall")


def refuse_joined_room(meeting: Meeting, room: str) -> None:
    """Raise UserError in a room that only takes part in the business of another."""
    if meeting.rooms[room].joins:
        raise UserError("room_joins_another")


def require_sitting(meeting: Meeting, sitting: str) -> Sitting:
    """Return a sitting of this session or raise UserError."""
    result = meeting.sittings.get(sitting)
    if result is None:
        raise UserError("unknown_sitting")
    return result


def require_open_sitting(meeting: Meeting) -> Sitting:
    """Return the sitting that is open, not suspended, or raise UserError."""
    sitting = meeting.sittings.get(meeting.sitting or "")
    if sitting is not None and sitting.stage is Stage.SUSPENDED:
        raise UserError("sitting_suspended")
    if sitting is None or sitting.stage is not Stage.OPEN:
        raise UserError("no_sitting_open")
    return sitting


def is_queued(meeting: Meeting, room: Room, person: str, kind: RequestKind) -> bool:
    """Return whether a person is in a room's queue. Points of order count separately."""
    order = RequestKind.POINT_OF_ORDER
    queue = (meeting.requests[key] for key in room.queue)
    return any(
        request.person == person and (request.kind is order) == (kind is order) for request in queue
    )


def refuse_has_floor(meeting: Meeting, room: str, person: str) -> None:
    """Raise UserError if the person speaks in the room, or was interrupted there."""
    state = meeting.rooms[room]
    if person in (speech.person for speech in (state.speech, state.interrupted) if speech):
        raise UserError("has_the_floor")


def require_text(text: str, missing: str, most: int = MAX_TITLE_LENGTH) -> str:
    """Strip a text. Raise UserError if it is empty (with reason `missing`) or too long."""
    text = text.strip()
    if not text:
        raise UserError(missing)
    if len(normalize("NFC", text)) > most:
        raise UserError("text_too_long", most=most)
    return text


def refuse_agenda_vote(meeting: Meeting) -> None:
    """Raise UserError while the council votes on the programme, which must not change then."""
    under_way = (VoteStage.OPEN, VoteStage.COUNTING, VoteStage.CLOSED)
    for vote in meeting.votes.values():
        if vote.stage in under_way and vote.about and vote.about.kind is SubjectKind.AGENDA:
            raise UserError("agenda_vote_under_way")


def check_agenda_change(meeting: Meeting, reason: str, *, content: bool = False) -> str:
    """Check that the programme may change, and return the reason, required once it is adopted.

    The settings say which changes to a voted programme need another vote. `content` marks a change
    of subject matter, as opposed to time or order.
    """
    refuse_agenda_vote(meeting)
    rule = meeting.settings.agenda_change
    by_vote = rule == "vote" or (content and rule == "content")
    if by_vote and meeting.procedure.versions:
        raise UserError("agenda_needs_vote")
    if not has_begun(meeting):
        return reason.strip()[:MAX_TITLE_LENGTH]
    return require_text(reason, "reason_needed")

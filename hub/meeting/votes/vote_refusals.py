"""Why no question may be put before a room just now."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from hub.meeting.conditions import refuse_closed_session
from hub.meeting.kinds import Form
from hub.meeting.verifiable.readiness import refuse_unverifiable
from hub.meeting.votes.votes import OVER, UNDECIDED, find_vote, put_by

if TYPE_CHECKING:
    from hub.meeting.personnel.sheets import Sheet
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote


def refuse_question(meeting: Meeting, place: str, item: str | None, repeats: str | None) -> None:
    """Raise Refused unless a new question may be put before a room just now."""
    refuse_closed_session(meeting)
    room = meeting.rooms[place]
    if room.kind != "hall":
        raise Refused("votes_in_the_hall_only")
    if room.vote and meeting.votes[room.vote].stage in UNDECIDED:
        raise Refused("another_vote_undecided")
    if item is not None and item not in meeting.items:
        raise Refused("unknown_item")
    if repeats is not None:
        refuse_repeat(meeting, find_vote(meeting, repeats, place))


def refuse_secret(
    meeting: Meeting, form: Form, sheet: Sheet | None = None, *, verifiable: bool = False
) -> None:
    """Raise Refused for an electronic secret vote unless the council has allowed them."""
    if form is Form.SECRET and not meeting.settings.secret_electronic:
        raise Refused("secret_not_electronic")
    if verifiable:
        refuse_unverifiable(meeting, form, sheet)


def refuse_repeat(meeting: Meeting, vote: Vote) -> None:
    """Raise Refused unless a vote is over and was not repeated; the newest one is what repeats."""
    if vote.stage not in OVER:
        raise Refused("vote_not_over")
    if vote.repeated_by and not _given_up(meeting, meeting.votes[vote.repeated_by]):
        raise Refused("vote_repeated_already")


def _given_up(meeting: Meeting, repeat: Vote) -> bool:
    """Say whether a repeat was put away unopened, as it is when the desk changes it."""
    gone = repeat.stage in OVER or put_by(meeting, repeat)
    return gone and repeat.opened_at is None and not repeat.repeated_by

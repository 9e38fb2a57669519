"""One step of a meeting: may this be asked, what happens then, and what the meeting is after it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.agenda.step_back import with_step_back
from hub.meeting.base import Refused, Stamp
from hub.meeting.media.remote_floor import released_by_doors
from hub.meeting.sitting.closed import PrivacyDecided, hidden_from, sits_in_private
from hub.meeting.sitting.presenting import with_lasting_presentations
from hub.meeting.sitting.roll import is_remote
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.veils import with_privacy
from hub.meeting.votes.vote_quorum import being_taken, halts

if TYPE_CHECKING:
    from hub.meeting.base import Asked, Command, Event
    from hub.meeting.people import Role
    from hub.meeting.state.meeting import Meeting


def check_permission(meeting: Meeting, asked: Asked, command: Command) -> None:
    """Raise Refused unless the asker has, just now, a role that may ask this."""
    if meeting.number == 0 and isinstance(command, PlanSession):
        return  # nobody is known yet; whoever may start a session is decided at the door
    if command.room not in meeting.rooms:
        raise Refused("unknown_room")
    roles = roles_in_force(meeting, asked, command.room)
    if not command.allowed & roles:
        raise Refused("not_allowed")
    remote = asked.actor in meeting.people and is_remote(meeting, asked.actor)
    if hidden_from(meeting, roles, remote=remote):
        raise Refused("sitting_closed_to_you")


def roles_in_force(meeting: Meeting, asked: Asked, room: str) -> frozenset[Role]:
    """Return what the asker is just now, as far as the asker's door allows."""
    return asked.roles(meeting, room)


def happen(meeting: Meeting, event: Event, stamp: Stamp) -> Meeting:
    """Return the meeting after one event, numbered and dated."""
    after = replace(event.apply(meeting, stamp), number=stamp.number, at=stamp.at)
    after = with_lasting_presentations(after)
    return with_privacy(meeting, event, with_step_back(meeting, event, stamp, after))


def decide(meeting: Meeting, asked: Asked, command: Command) -> tuple[int, list[Event]]:
    """Decide one command: return the time of its events and the events, or raise Refused."""
    check_permission(meeting, asked, command)
    at = max(meeting.at, asked.now)  # an event's time never runs backwards
    events = command.decide(meeting, asked)
    events = events + _releases(meeting, events, at, asked.actor)
    return at, events + _halts(meeting, events, at, asked.actor)


def _releases(meeting: Meeting, events: list[Event], at: int, actor: str) -> list[Event]:
    """Return the ends of speeches from afar that nobody can hear after these events.

    Not only closing the doors does that: so can a setting, a move home, or the end of a point of
    order, which gives the floor back to whoever was interrupted.
    """
    private = sits_in_private(meeting) or any(isinstance(one, PrivacyDecided) for one in events)
    if not private or all(event.paced for event in events):
        return []
    ends = released_by_doors(_tried(meeting, events, at, actor), at)
    return ends + _releases(meeting, events + ends, at, actor) if ends else []


def _halts(meeting: Meeting, events: list[Event], at: int, actor: str) -> list[Event]:
    """Return the halts of votes whose quorum these events cost.

    They are events of their own, so a journal without them means what it always meant. Presses
    come in bursts and change nobody's presence: they are not tried out.
    """
    if all(event.paced for event in events) or not being_taken(meeting, at):
        return []
    return halts(meeting, _tried(meeting, events, at, actor))


def _tried(meeting: Meeting, events: list[Event], at: int, actor: str) -> Meeting:
    for event in events:
        meeting = happen(meeting, event, Stamp(meeting.number + 1, at, actor))
    return meeting

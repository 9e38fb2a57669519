"""The state machine: check permission, decide a command and apply its events."""

from collections.abc import Sequence

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda import ItemFinished
from hub.meeting.agenda.programme import ItemDropped
from hub.meeting.agenda.step_back import with_step_back
from hub.meeting.base import BallotEvent, Command, CommandContext, Event, Stamp
from hub.meeting.media.call_access import is_admitted_guest
from hub.meeting.people import Role
from hub.meeting.questioning.question_groups import GroupChanged, GroupsAdopted
from hub.meeting.questioning.question_requests import early_registrations
from hub.meeting.questioning.unanswered import deferrals
from hub.meeting.sitting.closed import PrivacyDecided, hidden_from, sits_in_private
from hub.meeting.sitting.closed_periods import with_privacy
from hub.meeting.sitting.for_chair import check_for_chair
from hub.meeting.sitting.membership import refuse_suspended
from hub.meeting.sitting.presentations import with_lasting_presentations
from hub.meeting.sitting.roll import is_remote
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import SessionClosed
from hub.meeting.speaking.floor_return import released_by_doors
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.hands import CountConfirmed
from hub.meeting.votes.losses import refuse_held
from hub.meeting.votes.unreached import unreached_events
from hub.meeting.votes.vote_end import VoteClosed
from hub.meeting.votes.vote_quorum import being_taken, halts


def check_permission(meeting: Meeting, context: CommandContext, command: Command) -> None:
    """Raise UserError unless the actor currently has a role that may send the command."""
    if meeting.number == 0 and isinstance(command, PlanSession):
        return  # the meeting has no people yet; the caller checks who may create one
    if command.room not in meeting.rooms:
        raise UserError("unknown_room")
    if command.for_link_guests and is_admitted_guest(meeting, context.actor):
        return
    roles = roles_in_force(meeting, context, command.room)
    if not command.allowed & roles:
        refuse_suspended(meeting.people.get(context.actor))
        check_for_chair(meeting, roles, command)
    if not sits_in_private(meeting):
        return
    remote = context.actor in meeting.people and is_remote(meeting, context.actor)
    if hidden_from(meeting, roles, remote=remote):
        raise UserError("sitting_closed_to_you")


def roles_in_force(meeting: Meeting, context: CommandContext, room: str) -> frozenset[Role]:
    """Return the actor's current roles, limited by their kind of sign-in."""
    return context.roles(meeting, room)


def apply_event(meeting: Meeting, event: Event, stamp: Stamp) -> Meeting:
    """Return the meeting after one event, numbered and dated."""
    return _finish_event(meeting, event, stamp, event.apply(meeting, stamp))


def apply_ballots(meeting: Meeting, ballots: Sequence[tuple[BallotEvent, Stamp]]) -> Meeting:
    """Return what `apply_event` would after each of these ballots, of one type and in one vote."""
    last, stamp = ballots[-1]
    return _finish_event(meeting, last, stamp, last.apply_all(meeting, ballots))


def _finish_event(meeting: Meeting, event: Event, stamp: Stamp, after: Meeting) -> Meeting:
    after = replace(after, number=stamp.number, at=stamp.at)
    if after.presentations:
        after = with_lasting_presentations(after)
    return with_privacy(meeting, event, with_step_back(meeting, event, stamp, after))


def decide(meeting: Meeting, context: CommandContext, command: Command) -> tuple[int, list[Event]]:
    """Decide one command: return the time of its events and the events, or raise UserError."""
    check_permission(meeting, context, command)
    if meeting.losses:
        refuse_held(meeting, command)
    at = max(meeting.at, context.now)  # an event's time never runs backwards
    events = command.decide(meeting, context)
    if all(event.paced for event in events):
        return at, events  # these come in bursts, and change nobody's presence
    events = events + _releases(meeting, events, at, context.actor)
    events = _with_questions(meeting, events, at, context.actor)
    events = events + _unreached(meeting, events, at, context)
    return at, events + _halts(meeting, events, at, context.actor)


def _releases(meeting: Meeting, events: list[Event], at: int, actor: str) -> list[Event]:
    """Return events that end the remote speeches which nobody can hear after `events`.

    Going into closed sitting can cause this. So can a setting, a move home, or the end of a point
    of order, which returns the floor to the interrupted speaker.
    """
    private = sits_in_private(meeting) or any(isinstance(event, PrivacyDecided) for event in events)
    if not private:
        return []
    ends = released_by_doors(_simulate(meeting, events, at, actor), at)
    return ends + _releases(meeting, events + ends, at, actor) if ends else []


def _with_questions(meeting: Meeting, events: list[Event], at: int, actor: str) -> list[Event]:
    """Add what follows for the questions when their issues are decided or their time is over."""
    kinds = {type(event) for event in events}
    if kinds & {GroupsAdopted, GroupChanged}:
        return events + early_registrations(_simulate(meeting, events, at, actor))
    if not (meeting.questioning.questions and kinds & {ItemFinished, ItemDropped, SessionClosed}):
        return events
    owed = deferrals(_simulate(meeting, events, at, actor), at)
    # Whoever reacts to the closing must find the record complete.
    return sorted(events + owed, key=lambda event: isinstance(event, SessionClosed))


def _unreached(
    meeting: Meeting, events: list[Event], at: int, context: CommandContext
) -> list[Event]:
    """Return events that say whom the votes that end through `events` could not reach."""
    ended = [event.vote for event in events if isinstance(event, VoteClosed | CountConfirmed)]
    if not ended:
        return []
    votes = _simulate(meeting, events, at, context.actor).votes
    return [event for key in ended for event in unreached_events(meeting, votes[key], context.lost)]


def _halts(meeting: Meeting, events: list[Event], at: int, actor: str) -> list[Event]:
    """Return events that halt the votes which lose their quorum through `events`.

    Halts are separate events, so older journals keep their meaning.
    """
    if not being_taken(meeting, at):
        return []
    return halts(meeting, _simulate(meeting, events, at, actor))


def _simulate(meeting: Meeting, events: list[Event], at: int, actor: str) -> Meeting:
    for event in events:
        meeting = apply_event(meeting, event, Stamp(meeting.number + 1, at, actor))
    return meeting

"""Notes of each event whether it belongs to a closed time, and what it brings before the room."""

from msgspec.structs import replace

from hub.meeting.base import HALL, Event
from hub.meeting.kinds import SubjectKind
from hub.meeting.sitting.closed import shut_out, sits_in_private
from hub.meeting.sitting.disclosure import aired_by
from hub.meeting.speaking.undo import Undone
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.privacy_state import Airing, ClosedPeriod, Privacy
from hub.meeting.viewers import ViewerKind

NO_PRIVACY = Privacy()


def with_privacy(before: Meeting, event: Event, after: Meeting) -> Meeting:
    """Return the meeting after an event, remembering from whom that event is kept."""
    veils, airings = before.privacy
    if not veils and not sits_in_private(after):
        return after
    continued = [veil.eyes for veil in veils if _continues(veil, before, event)]
    viewer = shut_out(before).union(shut_out(after), *continued)
    if continued or sits_in_private(before) or sits_in_private(after):
        veils = _veiled(veils, viewer, before, after)
    if matters := frozenset(aired_by(event, before, after)):
        airings = (*airings, Airing(after.number, viewer, matters))
    return replace(after, privacy=Privacy(veils, airings))


def _veiled(
    veils: tuple[ClosedPeriod, ...], viewer: frozenset[ViewerKind], before: Meeting, after: Meeting
) -> tuple[ClosedPeriod, ...]:
    # Without their own memory, or every state of a closed time would be kept through the next.
    after = replace(after, privacy=NO_PRIVACY)
    follows = veils and veils[-1].eyes == viewer and veils[-1].after.number == before.number
    # Somebody may have spoken in public between two closed periods, without any event.
    closes_again = sits_in_private(after) and not sits_in_private(before)
    if follows and not closes_again:
        return (*veils[:-1], veils[-1]._replace(after=after))
    return (*veils, ClosedPeriod(viewer, replace(before, privacy=NO_PRIVACY), after))


def _continues(veil: ClosedPeriod, meeting: Meeting, event: Event) -> bool:
    """Say whether an event finishes or takes back what was done behind a veil."""
    if isinstance(event, Undone):
        return veil.covers(event.number)
    return veil.held(getattr(event, "vote", None) or _being_carried_out(meeting))


def _being_carried_out(meeting: Meeting) -> str:
    """Return the vote on the programme whose changes are just being made, if there is one."""
    vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
    if not (vote and vote.about and vote.result and vote.result.passed) or vote.annulled_at:
        return ""
    done = any(version.vote == vote.id for version in meeting.procedure.versions)
    return vote.id if vote.about.kind is SubjectKind.AGENDA and not done else ""

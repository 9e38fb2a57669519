"""Notes of each event whether it belongs to a closed time, and what it brings before the room."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.kinds import SubjectKind
from hub.meeting.sitting.airing import aired_by
from hub.meeting.sitting.closed import shut_out, sits_in_private
from hub.meeting.speaking.undo import Undone
from hub.meeting.state.veil_state import Airing, Privacy, Veil

if TYPE_CHECKING:
    from hub.meeting.base import Event
    from hub.meeting.eyes import Eyes
    from hub.meeting.state.meeting import Meeting

NO_PRIVACY = Privacy()


def with_privacy(before: Meeting, event: Event, after: Meeting) -> Meeting:
    """Return the meeting after an event, remembering from whom that event is kept."""
    veils, airings = before.privacy
    if not veils and not sits_in_private(after):
        return after
    continued = [veil.eyes for veil in veils if _continues(veil, before, event)]
    eyes = shut_out(before).union(shut_out(after), *continued)
    if continued or sits_in_private(before) or sits_in_private(after):
        veils = _veiled(veils, eyes, before, after)
    if matters := frozenset(aired_by(event, before, after)):
        airings = (*airings, Airing(after.number, eyes, matters))
    return replace(after, privacy=Privacy(veils, airings))


def _veiled(
    veils: tuple[Veil, ...], eyes: frozenset[Eyes], before: Meeting, after: Meeting
) -> tuple[Veil, ...]:
    # Without their own memory, or every state of a closed time would be kept through the next.
    after = replace(after, privacy=NO_PRIVACY)
    if veils and veils[-1].eyes == eyes and veils[-1].after.number == before.number:
        return (*veils[:-1], veils[-1]._replace(after=after))
    return (*veils, Veil(eyes, replace(before, privacy=NO_PRIVACY), after))


def _continues(veil: Veil, meeting: Meeting, event: Event) -> bool:
    """Say whether an event finishes or takes back what was done behind a veil."""
    if isinstance(event, Undone):
        return veil.covers(event.number)
    return veil.held(getattr(event, "vote", None) or _being_carried_out(meeting))


def _being_carried_out(meeting: Meeting) -> str:
    """Return the vote on the programme whose changes are just being made, if there is one."""
    vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
    if not (vote and vote.about and vote.result and vote.result.passed):
        return ""
    done = any(version.vote == vote.id for version in meeting.procedure.versions)
    return vote.id if vote.about.kind is SubjectKind.AGENDA and not done else ""

"""A closed list of candidates, or a counting committee, ends when its adoption no longer stands."""

from msgspec.structs import replace

from hub.meeting.base import HUB_ACTOR, Event, Stamp
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import is_adopted, results_of


def revocations(meeting: Meeting, vote: str, event: Event, now: int) -> list[Event]:
    """Return the events that follow one which declares or annuls a vote."""
    cited = [election.closed_by for election in meeting.elections.values() if election.closed_by]
    cited += [meeting.committee.vote] if meeting.committee else []
    matters = results_of(meeting).matters
    after = event.apply(meeting, Stamp(meeting.number + 1, max(meeting.at, now), HUB_ACTOR))
    return [
        AdoptionRevoked(vote=key)
        for key in dict.fromkeys(cited)
        if matters.get(key) == matters[vote]
        and not any(is_adopted(after, value) for value in results_of(after).standing_for(key))
    ]


class AdoptionRevoked(Event, frozen=True):
    """The lists that this vote closed are open again, and the committee it chose is dissolved.

    It is an event of its own so that a journal without it keeps its meaning.
    """

    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        elections = {
            key: replace(election, closed_by=None) if election.closed_by == self.vote else election
            for key, election in meeting.elections.items()
        }
        dissolved = meeting.committee and meeting.committee.vote == self.vote
        return replace(
            meeting, elections=elections, committee=None if dissolved else meeting.committee
        )

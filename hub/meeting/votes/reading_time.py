"""How long it takes to read what a vote is on."""

from hub.meeting.kinds import SubjectKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.adopted_amendments import adopted_amendments

LETTERS_A_SECOND = 25  # the pace at which `hub/client/scenes/Pages.tsx` turns the wall's pages


def reading_seconds(meeting: Meeting, vote: Vote) -> int:
    """Return the time for a vote's title, and for its amendment or the adopted ones."""
    shown = {*adopted_amendments(meeting, vote)}
    if vote.about and vote.about.kind is SubjectKind.AMENDMENT:
        shown = {vote.about.of or ""}
    amendments = meeting.procedure.amendments
    texts = (amendments[key].text for key in shown & amendments.keys())
    return (
        len(vote.title) + sum(len(text) for text in texts if text not in vote.title)
    ) // LETTERS_A_SECOND

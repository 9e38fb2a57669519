"""Names a vote on paper and in lists. An election's later round says which round it is."""

from hub.catalogue import text
from hub.meeting.personnel.sheet_views import rounds
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote


def heading_of(meeting: Meeting, vote: Vote, language: str) -> str:
    """Return a vote's title. For a later round, name each post with its round and open seats."""
    again = rounds(meeting, vote)
    parts = vote.sheet.parts if vote.sheet else ()
    if not any(part.id in again for part in parts):
        return vote.title
    posts = "; ".join(
        text(language, "words.about_round", round=again.get(part.id, 1), seats=part.seats)
        + f": {part.name}"
        for part in parts
    )
    # The election's own title counts the seats of the first round; one typed for this round stays.
    election = meeting.elections.get(vote.election or "")
    return posts if election and election.title == vote.title else f"{posts}. {vote.title}"

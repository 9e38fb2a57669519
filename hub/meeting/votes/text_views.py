"""A vote's texts as screens see them. A restricted text appears only in its readers' own part."""

from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote, VoteText
from hub.meeting.votes.vote_shapes import TextShape


def shared_texts(
    meeting: Meeting, vote: Vote, *, warnings: bool = False
) -> tuple[TextShape, ...] | None:
    """Return the texts that were issued to everybody."""
    shared = (text for text in vote.texts if text.readers is None)
    return tuple(_shape(meeting, vote, vote_text, warnings) for vote_text in shared) or None


def own_texts(meeting: Meeting, vote: Vote | None, person: str) -> tuple[TextShape, ...] | None:
    """Return the restricted texts that a person may read."""
    if vote is None:
        return None
    vote_texts = (text for text in vote.texts if person in (text.readers or ()))
    return tuple(_shape(meeting, vote, vote_text, True) for vote_text in vote_texts) or None


def _shape(meeting: Meeting, vote: Vote, text: VoteText, warnings: bool) -> TextShape:
    return TextShape(
        item=text.item,
        version=text.version,
        number=text.number,
        annex=text.annex or None,
        newer=text.newer,
        withdrawn=text.withdrawn or None,
        unopened=(warnings and text.unopened) or None,
        last_voted=_last_voted(meeting, vote, text) if warnings else None,
    )


def _last_voted(meeting: Meeting, vote: Vote, text: VoteText) -> int | None:
    """Return the number of the version at the document's previous vote, if it was another."""
    votes = (entry for entry in meeting.votes.values() if entry.opened_at and entry.id != vote.id)
    numbers = [
        old.number for entry in votes for old in entry.texts if old.document == text.document
    ]
    return numbers[-1] if numbers and numbers[-1] != text.number else None

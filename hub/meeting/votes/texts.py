"""Records which versions of which documents a vote is on. Opening the vote fixes them."""

from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote, VoteText
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.votes import OVER, find_vote, with_vote


def text_items(meeting: Meeting, vote: Vote) -> tuple[str, ...]:
    """Return the items whose drafts a vote decides, in whole or in part."""
    if vote.item and vote.about and vote.about.kind in (SubjectKind.ISSUE, SubjectKind.AMENDMENT):
        return (vote.item,)
    return () if vote.sheet else drafts(meeting, vote)


def texts_are_fixed(vote: Vote) -> bool:
    """A vote that opened before the hub had looked its texts up can still get them, once."""
    return vote.stage is not VoteStage.PREPARED and bool(vote.texts)


class RecordVoteTexts(Command, frozen=True):
    """Record the versions that a vote is on. Once it is open, no other can take their place."""

    allowed: ClassVar = frozenset({Role.HUB})
    vote: str
    texts: tuple[VoteText, ...]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = find_vote(meeting, self.vote, self.room)
        same = [text.version for text in self.texts] == [text.version for text in vote.texts]
        if vote.stage in OVER or (texts_are_fixed(vote) and not same):
            raise UserError("vote_not_prepared")
        if self.texts == vote.texts:
            raise UserError("nothing_changed")
        return [VoteTextsRecorded(vote=self.vote, texts=self.texts)]


class VoteTextsRecorded(Event, frozen=True):
    """A vote is on these versions."""

    vote: str
    texts: tuple[VoteText, ...]

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_vote(meeting, self.vote, texts=self.texts, texts_event=stamp.number)


COMMANDS = (RecordVoteTexts,)
EVENTS = (VoteTextsRecorded,)

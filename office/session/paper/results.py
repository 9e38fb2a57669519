"""Every result that the council has declared, on one sheet."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import VoteStage
from hub.meeting.votes.vote_subjects import outcome_of
from office.session.paper.blocks import Text
from office.session.paper.procedure import Annex
from office.session.paper.sheet_minutes import Record

if TYPE_CHECKING:
    from hub.meeting.state.vote_state import Vote
    from office.session.paper.blocks import Block


class Results(Annex):
    """What is declared and stands; nothing that is only counted, or annulled."""

    def blocks(self) -> tuple[Block, ...]:
        """Return a line for each question, then a table for each ballot on persons."""
        declared = [one for one in self.meeting.votes.values() if one.stage is VoteStage.DECLARED]
        questions = enumerate((vote for vote in declared if vote.sheet is None), 1)
        rows = [
            (str(no), self._matter(vote), *self._came_to(outcome_of(vote), vote))
            for no, vote in questions
        ]
        blocks: list[Block] = [self._grid(rows)] if rows else []
        blocks += self._boxes(vote for vote in declared if vote.sheet is None)
        for vote in (vote for vote in declared if vote.sheet):
            record = Record(self.meeting, vote, self.language, counts=False)
            blocks += [Text(vote.title, strong=True), *record.outcome(), *self._boxes([vote])]
        return (*blocks, self._signed()) if blocks else (Text(self.say("no_results")),)

    def _matter(self, vote: Vote) -> str:
        """Return a vote's title, and the items of the programme that it changed."""
        made = (one for one in self.meeting.procedure.versions if one.vote == vote.id)
        changes = (f"{self._change(it)}: {it.title}" for one in made for it in one.voted)
        return ". ".join((vote.title, *changes))

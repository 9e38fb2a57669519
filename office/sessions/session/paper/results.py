"""Builds the printout of every result that the council has declared."""

from hub.catalogue import text
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_subjects import outcome_of
from office.sessions.session.paper.procedure import Annex
from office.sessions.session.paper.sheet_minutes import CountingRecord
from office.text.official.document import Block, Paragraph, Style


class Results(Annex):
    """Builds the sheet of declared results, without those that were annulled or replaced."""

    def blocks(self) -> tuple[Block, ...]:
        results = results_of(self.meeting)
        declared = [entry for entry in self.meeting.votes.values() if results.counts(entry.id)]
        questions = enumerate((vote for vote in declared if vote.sheet is None), 1)
        rows = [
            (str(no), self._matter(vote), *self._came_to(outcome_of(vote), vote))
            for no, vote in questions
        ]
        blocks: list[Block] = [self._grid(rows)] if rows else []
        blocks += self._boxes(vote for vote in declared if vote.sheet is None)
        for vote in (vote for vote in declared if vote.sheet):
            record = CountingRecord(self.meeting, vote, self.language, counts=False)
            blocks += [
                Paragraph(self._matter(vote), Style.HEADING),
                *record.outcome(),
                *self._boxes([vote]),
            ]
        return tuple(blocks)

    def _matter(self, vote: Vote) -> str:
        versions = (
            version for version in self.meeting.procedure.versions if version.vote == vote.id
        )
        changes = (
            f"{self._change(difference)}: {difference.title}"
            for version in versions
            for difference in version.voted
        )
        in_part = results_of(self.meeting).replaced_by(vote.id)
        notes = [text(self.language, "words.partly_replaced")] if in_part else []
        return ". ".join((vote.title, *changes, *notes))

"""A verifiable vote that made way for the choice of its committee is put again as it was."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.agenda.steps import Step
from hub.meeting.base import Command
from hub.meeting.kinds import StepKind, VoteStage
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.sheet_setup import PrepareConfidenceVote, PrepareRating, SheetQuestion
from hub.meeting.personnel.sheets import SheetKind
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.vote_start import PrepareVote
from hub.meeting.votes.votes import put_by


def back_to_ballot(meeting: Meeting, latest: Vote, item: Item | None) -> Iterator[Step]:
    """After the vote on the committee: put its members down, then return to the ballot."""
    others = (vote for vote in reversed(meeting.votes.values()) if vote.about != THE_BOARD)
    ballot = next(others, latest)
    left = item and item.id != ballot.item and (item.started_at or 0) > ballot.prepared_at
    if left or not (ballot.verifiable and put_by(meeting, ballot)):
        return
    passed = latest.stage is VoteStage.DECLARED and latest.result and latest.result.passed
    if passed and not (meeting.committee and meeting.committee.vote == latest.id):
        yield Step(StepKind.COUNTING_BOARD, ballot.item or "", vote=latest.id)
    yield Step(StepKind.SECRET_VOTE, ballot.item or "", prepared_again(ballot), ballot.id)


def prepared_again(vote: Vote) -> Command:
    """Return the command that prepares the same vote."""
    return replace(
        _question(vote),
        item=vote.item,
        form=vote.form,
        seconds=vote.seconds or None,
        repeats=vote.repeats,
        verifiable=vote.verifiable,
    )


def _question(vote: Vote) -> PrepareVote | SheetQuestion:
    sheet, title = vote.sheet, vote.title
    if sheet is None:
        return PrepareVote(title=title, rule=vote.rule.id, about=vote.about)
    if vote.election:
        posts = tuple(part.id for part in sheet.parts)
        return PrepareElection(title=title, election=vote.election, parts=posts)
    prepare = PrepareRating if sheet.kind is SheetKind.CONFIDENCE_RATING else PrepareConfidenceVote
    return prepare(title=title, persons=sheet.lines, excluded=sheet.excluded)

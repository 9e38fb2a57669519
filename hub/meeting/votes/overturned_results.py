"""Which drafts would lose the result they rest on through a command."""

from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.personnel.sheet_setup import SheetQuestion
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import results_of, would_replace
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, RepeatVote, VotePrepared

PARTS = SubjectKind.AMENDMENT, SubjectKind.ISSUE


def overturned_items(meeting: Meeting, command: Command) -> set[str] | None:
    """Return the items concerned, or None if an accepted command annuls or replaces no result."""
    if isinstance(command, (AnnulVote, OpenVote, DeclareResult)):
        vote = meeting.votes[command.vote]
    elif isinstance(command, (PrepareVote, RepeatVote, SheetQuestion)):
        events = command.decide(meeting, CommandContext(HUB_ACTOR, meeting.at))
        [prepared] = [event for event in events if isinstance(event, VotePrepared)]
        vote = prepared.as_vote(meeting.next_id, meeting.at)
    else:
        return None
    if isinstance(command, AnnulVote):
        return _resting_on(meeting, vote.id) if vote.stage is VoteStage.DECLARED else None
    earlier = would_replace(meeting, vote)
    items = {item for value in earlier for item in _resting_on(meeting, value)}
    return items & {vote.item or "", *drafts(meeting, vote)} if earlier else None


def _resting_on(meeting: Meeting, key: str) -> set[str]:
    """A resolution also rests on its amendments, its issues and the ballots under its item."""
    results, vote = results_of(meeting), meeting.votes[key]
    part = vote.sheet or (vote.about and vote.about.kind in PARTS)
    if part and vote.item and results.counts(key):
        return {vote.item}
    return {item for item, standing in results.drafts.items() if standing == key}

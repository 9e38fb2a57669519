"""Which drafts would lose the result they rest on through a command."""

from collections.abc import Collection

from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.personnel.sheet_setup import SheetQuestion
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.dependencies import grounds_of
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
        if vote.stage is not VoteStage.DECLARED:
            return None
        return _decided_by(meeting, vote.id) | _resting_on(meeting, [vote.id])
    earlier = would_replace(meeting, vote)
    if not earlier:
        return None
    items = {item for value in earlier for item in _decided_by(meeting, value)}
    return (items & {vote.item or "", *drafts(meeting, vote)}) | _resting_on(meeting, earlier)


def _resting_on(meeting: Meeting, keys: Collection[str]) -> set[str]:
    """Return the items whose decided drafts depend on any of these results."""
    return {
        item
        for item, standing in results_of(meeting).drafts.items()
        if any(ground.id in keys for ground in grounds_of(meeting, meeting.votes[standing], item))
    }


def _decided_by(meeting: Meeting, key: str) -> set[str]:
    """Return the items that a result decides. An amendment, issue or ballot decides its own."""
    results, vote = results_of(meeting), meeting.votes[key]
    part = vote.sheet or (vote.about and vote.about.kind in PARTS)
    if part and vote.item and results.counts(key):
        return {vote.item}
    return {item for item, standing in results.drafts.items() if standing == key}

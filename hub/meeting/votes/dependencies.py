"""A result is neither annulled nor repeated while a later vote depends on it."""

from hub.errors import UserError
from hub.meeting.agenda.purposes import RESOLUTION, has_a_text, says
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import Results, results_of, would_replace
from hub.meeting.votes.matters import PART, draft_of
from hub.meeting.votes.votes import UNDECIDED, declared_votes, sheet_of


def refuse_overturning(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError if anything depends on a result, naming the vote to annul first."""
    versions, results = meeting.procedure.versions, results_of(meeting)
    # Changes that were carried out, or built upon, are undone only by another change.
    if any(
        version.vote == vote.id and (version.proposal or version is not versions[-1])
        for version in versions
    ):
        raise UserError("agenda_vote_stands")
    if not results.counts(vote.id):
        return
    # Replaced results are included: they stand again if their repeat is annulled.
    votes = declared_votes(meeting)
    votes += [entry for entry in meeting.votes.values() if entry.stage in UNDECIDED]
    for later in reversed(votes[votes.index(vote) + 1 :]):
        if _ballot_depends(meeting, results, later, vote) or _text_depends(
            meeting, results, later, vote
        ):
            raise UserError("later_vote_depends", title=later.title)


def refuse_replacing(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError if a new vote would replace a result that something depends on."""
    for earlier in would_replace(meeting, vote):
        refuse_overturning(meeting, meeting.votes[earlier])


def _ballot_depends(meeting: Meeting, results: Results, later: Vote, vote: Vote) -> bool:
    """A ballot depends on its committee, its list, and the earlier rounds for its posts."""
    election = meeting.elections.get(later.election or "")
    if election and vote.election == election.id:
        posts = {part.id for part in sheet_of(vote).parts}
        return any(part.id in posts for part in sheet_of(later).parts)
    committee = later.committee.vote if later.committee else None
    cited = committee, election.closed_by if election else None
    return any(results.matters.get(key) == results.matters[vote.id] for key in cited if key)


def _text_depends(meeting: Meeting, results: Results, later: Vote, vote: Vote) -> bool:
    """A whole text depends on its amendments, issues and articles, and on its item's ballots."""
    item = vote.item or ""
    if later.sheet or item not in drafts(meeting, later):
        return False
    if vote.sheet:
        return has_a_text(meeting.items[item]) or says(RESOLUTION, later.title)
    whole = draft_of(item) in results.matters[later.id]
    if draft_of(item) in results.matters[vote.id]:
        return False
    if vote.about is None:
        return whole and says(PART, vote.title)
    decides = whole or later.stage is not VoteStage.DECLARED or results.drafts.get(item) == later.id
    return decides and vote.about.kind in (SubjectKind.AMENDMENT, SubjectKind.ISSUE)

"""A result is neither annulled nor repeated while a later vote, under any item, depends on it."""

from collections.abc import Sequence

from hub.errors import UserError
from hub.meeting.agenda.confirmed_results import (
    confirms,
    confirms_only_annulled,
    is_relief,
    mentions,
)
from hub.meeting.agenda.purposes import (
    CANDIDATES,
    CONFIDENCE,
    RESOLUTION,
    has_a_text,
    same_draft,
    says,
)
from hub.meeting.kinds import SubjectKind, VoteStage
from hub.meeting.personnel.consequences import Consequence
from hub.meeting.personnel.sheets import SheetKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import BESIDE_THE_DRAFT, Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import Results, results_of, would_replace
from hub.meeting.votes.matters import PART, draft_of
from hub.meeting.votes.votes import UNDECIDED, declared_votes, sheet_of


def refuse_overturning(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError if anything depends on a result, naming the vote to annul first."""
    versions = meeting.procedure.versions
    # Changes that were carried out, or built upon, are undone only by another change.
    if any(
        version.vote == vote.id and (version.proposal or version is not versions[-1])
        for version in versions
    ):
        raise UserError("agenda_vote_stands")
    if not holds(meeting, vote):
        return
    # Replaced results are included: they stand again if their repeat is annulled.
    votes = declared_votes(meeting)
    votes += [entry for entry in meeting.votes.values() if entry.stage in UNDECIDED]
    for later in reversed(votes[votes.index(vote) + 1 :]):
        if _depends(meeting, later, drafts(meeting, later), vote):
            raise UserError("later_vote_depends", title=later.title)


def refuse_replacing(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError if a new vote would replace a result that something depends on."""
    for earlier in would_replace(meeting, vote):
        refuse_overturning(meeting, meeting.votes[earlier])
        for key in results_of(meeting).replaces(earlier) if is_relief(vote) else ():
            refuse_overturning(meeting, meeting.votes[key])


def holds(meeting: Meeting, vote: Vote) -> bool:
    """Say whether a result stands, or gave way only to the resolution that confirms it.

    A relief from office and its resolution may be worded alike, and then share one matter.
    """
    results = results_of(meeting)
    if results.counts(vote.id):
        return True
    later = [meeting.votes[key] for key in results.replaced_by(vote.id)]
    return bool(later) and is_relief(vote) and not any(map(is_relief, later))


def grounds_of(meeting: Meeting, vote: Vote, item: str) -> list[Vote]:
    """Return the results that hold and that an item's draft rests on, also through one another.

    `vote` is the declared vote that decided the draft.
    """
    votes = declared_votes(meeting)
    grounds: list[Vote] = []
    for earlier in reversed(votes[: votes.index(vote)]):
        if holds(meeting, earlier) and (
            _depends(meeting, vote, [item], earlier)
            or any(_depends(meeting, ground, (), earlier) for ground in grounds)
        ):
            grounds.append(earlier)
    return grounds


def lost_ground(then: Meeting, now: Meeting, vote: str, item: str) -> Vote | None:
    """Return an annulled or replaced result that an item's draft rests on, if there is one.

    `then` is the meeting in which `vote` had just decided the draft. Only a journal from before
    the rules refused it has such a result.
    """
    decided = then.votes[vote]
    for ground in grounds_of(then, decided, item):
        before, after = (results_of(state).replaced_by(ground.id) for state in (then, now))
        if not holds(now, now.votes[ground.id]) or (ground.sheet and set(after) - set(before)):
            return ground
    return confirms_only_annulled(then, decided, item)


def _depends(meeting: Meeting, later: Vote, items: Sequence[str], vote: Vote) -> bool:
    """Say whether a vote depends on an earlier result, by itself or for one of these drafts."""
    results = results_of(meeting)
    if _ballot_depends(meeting, results, later, vote) or _follows_confidence(later, vote):
        return True
    return any(
        confirms(meeting, later, item, vote) or _text_depends(meeting, results, later, item, vote)
        for item in items or ("",)
    )


def _ballot_depends(meeting: Meeting, results: Results, later: Vote, vote: Vote) -> bool:
    """A ballot depends on its committee, its list, and the earlier rounds for its posts."""
    election = meeting.elections.get(later.election or "")
    if election and vote.election == election.id:
        posts = {part.id for part in sheet_of(vote).parts}
        return any(part.id in posts for part in sheet_of(later).parts)
    is_list = vote.result and says(CANDIDATES, vote.title) and says(CONFIDENCE, vote.title)
    if is_list and later.sheet and not election:
        return True
    committee = later.committee.vote if later.committee else None
    cited = committee, election.closed_by if election else None
    return any(results.matters.get(key) == results.matters[vote.id] for key in cited if key)


def _follows_confidence(later: Vote, vote: Vote) -> bool:
    """Say whether a vote of confidence or a relief from office follows from this ballot."""
    if vote.election or not vote.sheet_result:
        return False
    sheet = sheet_of(vote)
    if later.sheet and (later.sheet.kind, sheet.kind) == (
        SheetKind.CONFIDENCE_VOTE,
        SheetKind.CONFIDENCE_RATING,
    ):
        named = "; ".join(line.name for line in later.sheet.lines)
    else:
        named = later.title if is_relief(later) else ""
    lines = zip(sheet.lines, vote.sheet_result.outcomes, strict=True)
    return any(mentions(named, line.name) for line, then in lines if then != Consequence.NONE)


def _text_depends(meeting: Meeting, results: Results, later: Vote, item: str, vote: Vote) -> bool:
    """A whole text depends on its amendments, issues and articles, and on its item's ballots."""
    if later.sheet or not _is_same_text(meeting, item, vote.item or ""):
        return False
    if vote.sheet:
        return has_a_text(meeting.items[item]) or says(RESOLUTION, later.title)
    whole = draft_of(item) in results.matters[later.id]
    if draft_of(vote.item or "") in results.matters[vote.id]:
        return False
    if vote.is_standalone:
        return whole and says(PART, vote.title)
    if later.is_about(*BESIDE_THE_DRAFT):
        return False
    decides = whole or later.stage is not VoteStage.DECLARED or results.drafts.get(item) == later.id
    return decides and vote.is_about(SubjectKind.AMENDMENT, SubjectKind.ISSUE)


def _is_same_text(meeting: Meeting, item: str, other: str) -> bool:
    """Say whether two items are one, or present and adopt the same resolution."""
    if not (item and other):
        return False
    items = meeting.items[item], meeting.items[other]
    are_resolutions = all(says(RESOLUTION, entry.title) for entry in items)
    return item == other or (are_resolutions and same_draft(*items))

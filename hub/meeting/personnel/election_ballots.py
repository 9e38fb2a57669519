"""An election's ballots: the first round, and those that follow a tie or a lack of majority."""

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import CommandContext, Event
from hub.meeting.personnel.election_results import (
    find_election,
    is_postponed,
    next_candidates,
    posts_left,
    tie_rule,
)
from hub.meeting.personnel.elections import refuse_ineligible
from hub.meeting.personnel.sheet_setup import SheetQuestion
from hub.meeting.personnel.sheets import (
    InvalidScope,
    PercentBase,
    Sheet,
    SheetKind,
    SheetLine,
    SheetPart,
)
from hub.meeting.state.election_state import Candidate, Election
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.votes import OVER, put_by


class PrepareElection(SheetQuestion, frozen=True):
    """Put some of an election's posts on one ballot; after a round, who is left stands again."""

    election: str
    parts: tuple[str, ...]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        election = find_election(meeting, self.election)
        if election.closed_by is None:
            raise UserError("list_open")
        before = _ballots(meeting, election)
        if any(vote.stage not in OVER for vote in before):
            raise UserError("another_vote_undecided")
        _refuse_postponed(meeting, election, self.parts)
        sheet = sheet_for(meeting, election, self.parts)
        last = next((vote for vote in reversed(before) if not vote.repeated_by), None)
        put = replace(self, repeats=self.repeats or (last.id if last else None))
        return [replace(put.put(meeting, sheet), election=self.election)]


def sheet_for(meeting: Meeting, election: Election, parts: tuple[str, ...]) -> Sheet:
    """Return the ballot for some posts, or raise UserError when nobody can be elected to one."""
    if not parts or len(set(parts)) < len(parts):
        raise UserError("posts_wrong")
    settings = meeting.settings
    on = tuple(_part(election, part) for part in parts)
    candidates = [entry for part in parts for entry in next_candidates(election, part)]
    for candidate in candidates:
        refuse_ineligible(meeting, election, candidate.post, candidate.person)
    return Sheet(
        kind=SheetKind.ELECTION,
        lines=tuple(_line(entry) for entry in candidates),
        parts=on,
        style=election.style,
        invalid_scope=InvalidScope(settings.sheet_invalid_scope),
        none_chosen_invalid=settings.election_none_chosen == "invalid",
        base=PercentBase(settings.sheet_percent_base),
        tie=tie_rule(meeting, election, parts),
    )


def _part(election: Election, part: str) -> SheetPart:
    """Return a post as it stands on the ballot: with the seats that are left."""
    if not any(post.id == part for post in election.posts):
        raise UserError("unknown_post")
    post, free = election.post(part), election.free(part)
    if free < 1:
        raise UserError("post_filled", post=post.name)
    if not election.standing(part):
        raise UserError("nobody_stands", post=post.name)
    return SheetPart(id=part, name=post.name, seats=free)


def posts_to_come(meeting: Meeting, election: Election) -> tuple[str, ...]:
    """Return the posts that the next ballot can be about; none while one is under way."""
    undecided = any(vote.stage not in OVER for vote in _ballots(meeting, election))
    if election.closed_by is None or undecided:
        return ()
    return posts_left(meeting, election)


def _ballots(meeting: Meeting, election: Election) -> list[Vote]:
    """Return an election's ballots without those that another vote took the place of."""
    ballots = (meeting.votes[vote] for vote in election.ballots)
    return [vote for vote in ballots if not put_by(meeting, vote)]


def _refuse_postponed(meeting: Meeting, election: Election, parts: tuple[str, ...]) -> None:
    """Raise UserError when the council postpones a post for which nobody got enough votes."""
    for part in parts:
        if is_postponed(meeting, election, part):
            raise UserError("election_postponed", post=election.post(part).name)


def _line(candidate: Candidate) -> SheetLine:
    return SheetLine(
        name=candidate.name,
        posts=candidate.posts,
        person=candidate.person,
        part=candidate.post,
        born=candidate.born,
        candidate=candidate.id,
    )


COMMANDS = (PrepareElection,)
EVENTS = ()

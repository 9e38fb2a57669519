"""What becomes of an election: ballot by ballot who is elected, and then who is approved."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_outside_hall, require_text
from hub.meeting.people import Role
from hub.meeting.state.election_state import Approval, Candidate, Election
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote

DESK = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})


def find_election(meeting: Meeting, election: str) -> Election:
    """Return an election of this session or raise UserError."""
    result = meeting.elections.get(election)
    if result is None:
        raise UserError("unknown_election")
    return result


def with_election(meeting: Meeting, election: str, **changes: object) -> Meeting:
    """Return the meeting with one election replaced."""
    changed = replace(meeting.elections[election], **changes)
    return replace(meeting, elections={**meeting.elections, election: changed})


def put_on_ballot(meeting: Meeting, vote: Vote) -> Meeting:
    """Return the meeting in which an election has one more ballot."""
    if vote.election is None:
        return meeting
    known = meeting.elections[vote.election].ballots
    return with_election(meeting, vote.election, ballots=(*known, vote.id))


def refuse_superseded(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError for a ballot that was put by, once the election has another one."""
    if vote.election and meeting.elections[vote.election].ballots[-1] != vote.id:
        raise UserError("vote_not_prepared")


def refuse_outdated(meeting: Meeting, vote: Vote) -> None:
    """Raise UserError for a ballot drawn up from a list or a round that no longer stands."""
    if vote.election is None or vote.sheet is None:
        return
    election, sheet = meeting.elections[vote.election], vote.sheet
    if election.closed_by is None:
        raise UserError("list_open")
    posts = tuple(part.id for part in sheet.parts)
    candidates = [candidate.id for post in posts for candidate in next_candidates(election, post)]
    if (
        candidates != [line.candidate for line in sheet.lines]
        or any(part.seats != election.free(part.id) for part in sheet.parts)
        or sheet.tie != tie_rule(meeting, election, posts)
    ):
        raise UserError("election_changed")


def next_candidates(election: Election, post: str) -> list[Candidate]:
    """Return who stands in the next round: those that tied, if some did, else all who are left."""
    candidates = election.standing(post)
    tied = [candidate for candidate in candidates if election.last.get(candidate.id) == "tied"]
    return tied or candidates


def tie_rule(meeting: Meeting, election: Election, parts: tuple[str, ...]) -> str:
    """Return what follows a tie on this ballot: voting again, or that the older one is elected."""
    setting = meeting.settings.election_tie
    again = any(
        election.last.get(candidate.id) == "tied"
        for part in parts
        for candidate in election.standing(part)
    )
    older = setting == "older" or (setting == "revote_then_older" and again)
    return "older" if older else "revote"


def elected(meeting: Meeting, vote: Vote, outcomes: tuple[str, ...]) -> Meeting:
    """Return the meeting after a ballot's result: who is elected, and how others ended."""
    if vote.election is None or vote.sheet is None:
        return meeting
    election = meeting.elections[vote.election]
    ends = {
        line.candidate: outcome
        for line, outcome in zip(vote.sheet.lines, outcomes, strict=True)
        if line.candidate
    }
    won = tuple(value for value, outcome in ends.items() if outcome == "elected")
    last = {**election.last, **ends}
    return with_election(meeting, vote.election, elected=(*election.elected, *won), last=last)


def posts_left(meeting: Meeting, election: Election) -> tuple[str, ...]:
    """Return the posts with a free seat to which somebody can still be elected."""
    return tuple(
        post.id
        for post in election.posts
        if election.free(post.id) > 0
        and election.standing(post.id)
        and not is_postponed(meeting, election, post.id)
    )


def is_postponed(meeting: Meeting, election: Election, part: str) -> bool:
    """Say whether a post waits for another session: nobody got enough votes in the last round."""
    if meeting.settings.election_no_majority == "next_round" or not election.last:
        return False
    on_it = [candidate for candidate in election.candidates.values() if candidate.post == part]
    ends = {election.last.get(candidate.id) for candidate in on_it}
    return bool(ends - {None}) and not ends & {"elected", "tied"}


class RecordApproval(Command, frozen=True):
    """Record the document by which an election that needs it was approved."""

    allowed: ClassVar = DESK
    election: str
    candidate: str
    document: str
    date: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        election = find_election(meeting, self.election)
        candidate = election.candidates.get(self.candidate)
        if candidate is None:
            raise UserError("unknown_candidate")
        if self.candidate not in election.elected:
            raise UserError("not_elected", name=candidate.name)
        if not election.post(candidate.post).approved_by:
            raise UserError("no_approval_needed")
        if self.candidate in election.approvals:
            raise UserError("approved_already")
        approved = ElectionApproved(
            election=self.election,
            candidate=self.candidate,
            document=require_text(self.document, "document_needed"),
            date=require_text(self.date, "date_needed"),
        )
        return [approved]


class ElectionApproved(Event, frozen=True):
    """An elected person was approved."""

    election: str
    candidate: str
    document: str
    date: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        known = meeting.elections[self.election].approvals
        approval = Approval(document=self.document, date=self.date)
        return with_election(meeting, self.election, approvals={**known, self.candidate: approval})


COMMANDS = (RecordApproval,)
EVENTS = (ElectionApproved,)

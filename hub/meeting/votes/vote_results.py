"""A closed vote is declared, or annulled with a reason; its tally is never edited."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.agenda_versions import adoption
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, require_text
from hub.meeting.kinds import VoteStage
from hub.meeting.people import Role
from hub.meeting.personnel.adoptions import personnel_adoption
from hub.meeting.personnel.election_results import elected, with_election
from hub.meeting.personnel.sheet_results import as_told, declared_sheet
from hub.meeting.rules.thresholds import breaks_tie, passes
from hub.meeting.sitting.presidium import annulment_changes
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Result, Tally, Vote
from hub.meeting.votes.dependencies import refuse_overturning
from hub.meeting.votes.revocations import AdoptionRevoked, revocations
from hub.meeting.votes.vote_quorum import refuse_halted
from hub.meeting.votes.votes import find_vote, frozen_of, with_vote

CHAIR = frozenset({Role.PRESIDING})


class DeclareResult(Command, frozen=True):
    """Declare what a closed vote has decided."""

    allowed: ClassVar = CHAIR
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = find_vote(meeting, self.vote, self.room)
        if vote.stage is not VoteStage.CLOSED:
            raise UserError("vote_not_closed")
        refuse_halted(meeting, vote)
        if not vote.is_counted:
            raise UserError("count_not_confirmed")
        waiting = sum(correction.confirmed_by is None for correction in vote.corrections.values())
        if waiting:
            raise UserError("corrections_unconfirmed", count=waiting)
        if vote.sheet:
            return [declared_sheet(vote)]
        result = declared(vote)
        if vote.tally and wins_tie(meeting, vote, vote.tally):
            result = replace(result, passed=True, needed=result.in_favour)
        revoked = revocations(meeting, vote.id, result, context.now)
        adopted = personnel_adoption(meeting, vote, passed=result.passed)
        return [result, *adoption(meeting, vote, passed=result.passed), *revoked, *adopted]


def wins_tie(meeting: Meeting, vote: Vote, tally: Tally) -> bool:
    """Say whether the head's ballot carries a body's tied vote."""
    press = vote.ballots.get(meeting.host.casting_voter) if meeting.host else None
    casting = press.choice if press else None
    return breaks_tie(vote.rule, tally.in_favour, tally.against, frozen_of(vote).base, casting)


def declared(vote: Vote) -> ResultDeclared:
    """Return what a counted vote has decided, by its own frozen figures."""
    if vote.tally is None:
        raise AssertionError(f"vote {vote.id} was never counted")
    frozen = frozen_of(vote)
    return ResultDeclared(
        vote=vote.id,
        passed=passes(vote.rule, vote.tally.in_favour, frozen.base),
        in_favour=vote.tally.in_favour,
        needed=frozen.needed,
        base=frozen.base,
    )


class ResultDeclared(Event, frozen=True):
    """The result is declared; it carries the digest of everything recorded before it."""

    vote: str
    passed: bool
    in_favour: int
    needed: int
    base: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        result = Result(
            passed=self.passed, needed=self.needed, base=self.base, digest=stamp.previous
        )
        frozen = meeting.votes[self.vote].frozen
        if meeting.host and frozen:  # a casting vote lowers what was needed
            meeting = with_vote(meeting, self.vote, frozen=replace(frozen, needed=self.needed))
        return with_vote(
            meeting,
            self.vote,
            stage=VoteStage.DECLARED,
            declared_at=stamp.at,
            result=result,
        )


class AnnulVote(Command, frozen=True):
    """Annul a vote at any stage; it stays in the record and can be repeated as a new one.

    A result can be annulled until its resolution is signed, even after the session has closed.
    """

    allowed: ClassVar = CHAIR
    vote: str
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = find_vote(meeting, self.vote, self.room)
        if vote.stage is VoteStage.ANNULLED:
            raise UserError("vote_annulled")
        if vote.stage is not VoteStage.DECLARED:
            refuse_closed_session(meeting)
        refuse_overturning(meeting, vote)
        # The reason comes last: the desk sends none to learn of any other refusal beforehand.
        event = VoteAnnulled(vote=self.vote, reason=require_text(self.reason, "reason_needed"))
        after = event.apply(meeting, Stamp(meeting.number + 1, context.now, context.actor))
        unseated = annulment_changes(after) if vote.election else []
        return [event, *revocations(meeting, vote.id, event, context.now), *unseated]


class VoteAnnulled(Event, frozen=True):
    """The vote counts for nothing, for a reason that is on record."""

    vote: str
    reason: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return annulled(meeting, stamp, self.vote, reason=self.reason)


def annulled(meeting: Meeting, stamp: Stamp, vote: str, **reason: object) -> Meeting:
    """Return the meeting with a vote that counts for nothing any more."""
    meeting = _unelected(meeting, meeting.votes[vote])
    versions = meeting.procedure.versions
    if versions and versions[-1].vote == vote:
        meeting = replace(meeting, procedure=replace(meeting.procedure, versions=versions[:-1]))
    return with_vote(
        meeting,
        vote,
        stage=VoteStage.ANNULLED,
        annulled_at=stamp.at,
        annulled_event=stamp.number,
        annulled_from=meeting.votes[vote].stage,
        interrupted_at=None,
        **reason,
    )


def _unelected(meeting: Meeting, vote: Vote) -> Meeting:
    """Return the meeting with what an election's other rounds have decided."""
    if vote.election is None or vote.stage is not VoteStage.DECLARED:
        return meeting
    meeting = with_election(meeting, vote.election, elected=(), last={})
    for key in meeting.elections[vote.election].ballots:
        other = meeting.votes[key]
        if other is not vote and other.sheet_result and other.stage is VoteStage.DECLARED:
            meeting = elected(meeting, other, as_told(other, other.sheet_result.outcomes))
    return meeting


COMMANDS = (DeclareResult, AnnulVote)
EVENTS = (ResultDeclared, VoteAnnulled, AdoptionRevoked)

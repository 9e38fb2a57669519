"""Hands or paper ballots are counted by people: one enters the totals, a second confirms."""

from collections.abc import Iterable
from operator import lt
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Counted, Entry, Vote
from hub.meeting.votes.remote_hands import at_home, in_hall, with_afar
from hub.meeting.votes.votes import find_vote, frozen_of, tally_of, with_vote

OFFICE = frozenset({Role.CLERK, Role.SECRETARY})
SECOND_PERSON = OFFICE | {Role.PRESIDING, Role.PRESIDIUM}
BEFORE_DECLARING = frozenset({VoteStage.OPEN, VoteStage.CLOSED})


def vote_to_count(meeting: Meeting, name: str, room: str, *forms: Form) -> Vote:
    """Return a vote of these forms that was opened and whose count is not confirmed yet."""
    vote = find_vote(meeting, name, room)
    if vote.form not in forms or vote.sheet is not None:
        raise UserError("wrong_form")
    if vote.stage not in BEFORE_DECLARING:
        raise UserError("vote_not_open")
    if vote.tally is not None:
        raise UserError("count_confirmed")
    return vote


def entered(
    meeting: Meeting, vote: Vote, counted: Counted, hall: Counted | None = None
) -> list[Event]:
    """Return the entry of a count, confirmed at once where no second person is asked for."""
    needs_second = meeting.settings.hands_confirmed_by_second or vote.form is Form.PAPER
    events: list[Event] = [CountEntered(vote=vote.id, counted=counted, hall=hall)]
    if not needs_second:
        events.append(CountConfirmed(vote=vote.id, entry=meeting.next_id))
    return events


class EnterHands(Command, frozen=True):
    """Enter how many raised their hands for each choice.

    To figures of the `hall_only` the hands of remote rooms and of those at home are added, also
    those that come later. Other figures are the sums of all places.
    """

    allowed: ClassVar = OFFICE
    vote: str
    in_favour: int
    against: int
    abstain: int
    hall_only: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = vote_to_count(meeting, self.vote, self.room, Form.HANDS)
        counts = (self.in_favour, self.against, self.abstain)
        present = in_hall(vote) if self.hall_only else frozen_of(vote).present
        if min(counts) < 0 or sum(counts) > present:
            raise UserError("more_than_present", counted=sum(counts), present=present)
        counted = Counted(in_favour=self.in_favour, against=self.against, abstain=self.abstain)
        if self.hall_only:
            return entered(meeting, vote, with_afar(vote, counted), counted)
        home = at_home(vote)
        if any(map(lt, counts, (home.in_favour, home.against, home.abstain), strict=False)):
            raise UserError("home_left_out")
        return entered(meeting, vote, counted)


class EnterPaper(Command, frozen=True):
    """Enter the counting board's totals of a secret vote on paper, for a second person's eyes."""

    allowed: ClassVar = OFFICE
    vote: str
    issued: int
    returned: int
    invalid: int
    in_favour: int
    against: int
    abstain: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = vote_to_count(meeting, self.vote, self.room, Form.PAPER)
        counted = Counted(
            in_favour=self.in_favour,
            against=self.against,
            abstain=self.abstain,
            issued=self.issued,
            returned=self.returned,
            invalid=self.invalid,
        )
        refuse_paper_sums(vote, counted)
        return entered(meeting, vote, counted)


def refuse_paper_sums(vote: Vote, counted: Counted) -> None:
    """Raise UserError for figures that no count of paper ballots can give."""
    present, returned = frozen_of(vote).present, counted.returned
    valid = counted.in_favour + counted.against + counted.abstain
    if min(counted.invalid, counted.in_favour, counted.against, counted.abstain) < 0:
        raise UserError("ballots_disagree", returned=returned, counted=valid)
    if valid + counted.invalid != returned:
        raise UserError("ballots_disagree", returned=returned, counted=valid + counted.invalid)
    if counted.issued > present:
        raise UserError("more_than_issued", issued=counted.issued, present=present)
    if returned > counted.issued:
        raise UserError("returned_over_issued", returned=returned, issued=counted.issued)


class CountEntered(Event, frozen=True):
    """One person has entered a count; it replaces an entry that was not confirmed.

    `by` is whose blind entry it was, where the same figures of a second person uncover it.
    `hall` is what was entered, where `counted` has the hands from afar added to it.
    """

    vote: str
    counted: Counted
    by: str | None = None
    hall: Counted | None = None

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        entry = Entry(
            id=stamp.id, counted=self.counted, entered_by=self.by or stamp.actor, hall=self.hall
        )
        return with_vote(meeting, self.vote, entry=entry)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return meeting.people if frozen_of(meeting.votes[self.vote]).afar else ()


class ConfirmCount(Command, frozen=True):
    """Confirm, as a second person, exactly the entry one has read."""

    allowed: ClassVar = SECOND_PERSON
    vote: str
    entry: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = vote_to_count(meeting, self.vote, self.room, Form.HANDS, Form.PAPER)
        if vote.entry is None or vote.entry.id != self.entry:
            raise UserError("entry_out_of_date")
        if vote.entry.entered_by == context.actor:
            raise UserError("second_person_needed")
        return [CountConfirmed(vote=self.vote, entry=self.entry)]


class CountConfirmed(Event, frozen=True):
    """The count stands; a vote still open is closed by it."""

    vote: str
    entry: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        if vote.entry is None:
            raise AssertionError(f"nothing was entered for vote {self.vote}")
        counted = vote.entry.counted
        was_open = vote.stage is VoteStage.OPEN
        return with_vote(
            meeting,
            self.vote,
            stage=VoteStage.CLOSED,
            interrupted_at=None,
            closed_at=stamp.at if was_open else vote.closed_at,
            closed_by="count" if was_open else vote.closed_by,
            entry=replace(vote.entry, confirmed_by=stamp.actor),
            tally=tally_of(
                vote,
                in_favour=counted.in_favour,
                against=counted.against,
                abstain=counted.abstain,
                invalid=counted.invalid,
            ),
        )


COMMANDS = (EnterHands, EnterPaper, ConfirmCount)
EVENTS = (CountEntered, CountConfirmed)

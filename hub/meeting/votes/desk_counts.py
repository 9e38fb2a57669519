"""Those who counted enter their figures at the desk: paper twice and blind, hands once."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheet_counts import (
    TIMES,
    SheetsConfirmed,
    SheetsEntered,
    refuse_sums,
    sheets_to_count,
)
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Counted, Vote
from hub.meeting.votes.committee import is_person
from hub.meeting.votes.count_figures import entries_of, names_of, optional_figures, sheet_tally
from hub.meeting.votes.hands import (
    BEFORE_DECLARING,
    SECOND_PERSON,
    CountConfirmed,
    CountEntered,
    EnterHands,
    refuse_paper_sums,
    vote_to_count,
)
from hub.meeting.votes.vote_end import VoteClosed
from hub.meeting.votes.votes import find_vote, with_vote

BY_PEOPLE = (Form.HANDS, Form.PAPER)


def waits_for_figures(vote: Vote) -> bool:
    """Say whether people count a vote just now."""
    return vote.form in BY_PEOPLE and vote.stage in BEFORE_DECLARING and not vote.is_counted


def counters(meeting: Meeting, vote: Vote) -> tuple[str, ...]:
    """Return who may enter figures: committee, office and presidium, unless they are voted on."""
    committee, people = vote.committee or meeting.committee, meeting.people
    members = (who for who in (committee.members if committee else ()) if people[who].mandate)
    staff = (who for who, person in people.items() if not SECOND_PERSON.isdisjoint(person.roles))
    lines = vote.sheet.lines if vote.sheet else ()
    return tuple(
        who
        for who in dict.fromkeys((*members, *sorted(staff, key=lambda who: people[who].mandate)))
        if not any(is_person(line, who, people[who].name) for line in lines)
    )


def counted_by(meeting: Meeting, name: str, room: str, person: str) -> Vote:
    """Return a vote that takes this person's figures, or raise UserError."""
    if find_vote(meeting, name, room).sheet:
        vote = sheets_to_count(meeting, name, room)
    else:
        vote = vote_to_count(meeting, name, room, *BY_PEOPLE)
    if person not in counters(meeting, vote):
        raise UserError("not_a_counter")
    if person not in vote.entered_at and len(vote.entered_at) >= TIMES:
        raise UserError("entered_twice_already")
    return vote


class EnterFigures(Command, frozen=True):
    """Enter one's own count; paper that two people have entered alike stands at once.

    `figures` are named as the fields of EnterHands, EnterPaper or EnterSheets, those of a sheet's
    lines as `high-0` or `line_invalid-0`, which is optional. Whoever has entered paper before may
    leave figures out: they stay as that person entered them. `hall_only` is that of EnterHands.
    """

    allowed: ClassVar = SECOND_PERSON
    vote: str
    figures: dict[str, int]
    hall_only: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = counted_by(meeting, self.vote, self.room, context.actor)
        others = entries_of(vote)
        figures = optional_figures(vote) | others.pop(context.actor, {}) | self.figures
        if set(figures) != set(names_of(vote)):
            raise UserError("figures_incomplete")
        if vote.form is Form.HANDS:
            hands = EnterHands(room=self.room, vote=vote.id, hall_only=self.hall_only, **figures)
            return hands.decide(meeting, context)
        alike = next((who for who, theirs in others.items() if theirs == figures), None)
        # Whoever has figures has emptied the box: nobody votes any more.
        closing = [VoteClosed(vote=vote.id, by="count")] if vote.stage is VoteStage.OPEN else []
        if vote.sheet:
            return [*closing, *_sheets(vote, figures, alike)]
        return [*closing, *_paper(vote, Counted(**figures), alike, meeting.number + len(closing))]


def _sheets(vote: Vote, figures: dict[str, int], alike: str | None) -> list[Event]:
    tally = sheet_tally(vote, figures)
    refuse_sums(vote, tally)
    entered = SheetsEntered(vote=vote.id, tally=tally)
    return [entered] if alike is None else [entered, SheetsConfirmed(vote=vote.id)]


def _paper(vote: Vote, counted: Counted, alike: str | None, before: int) -> list[Event]:
    """Return an entry; one that equals the other's confirms it. `before` numbers the last event."""
    refuse_paper_sums(vote, counted)
    entered = PaperEntered(vote=vote.id, counted=counted)
    if alike is None:
        return [entered]
    uncovered = CountEntered(vote=vote.id, counted=counted, by=alike)
    return [entered, uncovered, CountConfirmed(vote=vote.id, entry=str(before + 2))]


class PaperEntered(Event, frozen=True):
    """Somebody has entered a count of paper ballots; no screen shows it before another agrees."""

    vote: str
    counted: Counted

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        return with_vote(
            meeting,
            self.vote,
            paper_entries={**vote.paper_entries, stamp.actor: self.counted},
            entered_at={**vote.entered_at, stamp.actor: stamp.at},
        )

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (EnterFigures,)
EVENTS = (PaperEntered,)

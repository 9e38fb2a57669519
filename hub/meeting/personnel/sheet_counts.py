"""Paper sheets are counted twice: two people enter the figures, neither sees the other's before."""

from collections.abc import Iterable
from typing import ClassVar, NamedTuple

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheets import LineTally, Sheet, SheetMark, SheetTally, sums_wrong
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.hands import BEFORE_DECLARING, OFFICE, SECOND_PERSON
from hub.meeting.votes.votes import find_vote, frozen_of, sheet_of, with_vote

TIMES = 2
PAPERS = ("issued", "returned", "valid", "invalid")


def sheets_to_count(meeting: Meeting, name: str, room: str) -> Vote:
    """Return a vote on paper sheets that was opened and whose count does not stand yet."""
    vote = find_vote(meeting, name, room)
    if vote.form is not Form.PAPER or vote.sheet is None:
        raise UserError("wrong_form")
    if vote.stage not in BEFORE_DECLARING:
        raise UserError("vote_not_open")
    if vote.sheet_tally is not None:
        raise UserError("count_confirmed")
    return vote


class EnterSheets(Command, frozen=True):
    """Enter the counting committee's figures, person by person, without knowing what others do."""

    allowed: ClassVar = OFFICE
    vote: str
    issued: int
    returned: int
    valid: int
    invalid: int
    lines: tuple[LineTally, ...]

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = sheets_to_count(meeting, self.vote, self.room)
        if context.actor not in vote.sheet_entries and len(vote.sheet_entries) >= TIMES:
            raise UserError("entered_twice_already")
        tally = SheetTally(
            issued=self.issued,
            returned=self.returned,
            valid=self.valid,
            invalid=self.invalid,
            lines=self.lines,
        )
        refuse_sums(vote, tally)
        return [SheetsEntered(vote=self.vote, tally=tally)]


def refuse_sums(vote: Vote, tally: SheetTally) -> None:
    """Raise UserError for figures that no count can give, naming where they are wrong."""
    present, sheet = frozen_of(vote).present, sheet_of(vote)
    if tally.issued > present:
        raise UserError("more_than_issued", issued=tally.issued, present=present)
    what, line = sums_wrong(sheet, tally)
    name = sheet.lines[line - 1].name if 0 < line <= len(sheet.lines) else ""
    match what:
        case "negative":
            raise UserError("count_negative")
        case "issued":
            raise UserError("returned_over_issued", returned=tally.returned, issued=tally.issued)
        case "ballots":
            result = tally.valid + tally.invalid
            raise UserError("ballots_disagree", returned=tally.returned, counted=result)
        case "line":
            raise UserError("line_disagrees", line=line, name=name, valid=tally.valid)
        case "chosen":
            raise UserError("more_chosen_than_seats", line=line, name=name)


class SheetsEntered(Event, frozen=True):
    """Somebody has entered a count, in place of what they entered before."""

    vote: str
    tally: SheetTally

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        entries = {**meeting.votes[self.vote].sheet_entries, stamp.actor: self.tally}
        times = {**meeting.votes[self.vote].entered_at, stamp.actor: stamp.at}
        return with_vote(meeting, self.vote, sheet_entries=entries, entered_at=times)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class Difference(NamedTuple):
    """A figure that two people entered differently; `line` counts from 0, of papers it is None."""

    what: str
    line: int | None
    first: int
    second: int


def differences(vote: Vote) -> tuple[Difference, ...] | None:
    """Return where two entries differ, figure by figure; None until both are in."""
    if len(vote.sheet_entries) < TIMES:
        return None
    sheet_tally, other = vote.sheet_entries.values()
    papers = (
        Difference(name, None, getattr(sheet_tally, name), getattr(other, name))
        for name in PAPERS
        if getattr(sheet_tally, name) != getattr(other, name)
    )
    return (*papers, *_lines(sheet_of(vote), sheet_tally, other))


def _lines(sheet: Sheet, first: SheetTally, other: SheetTally) -> list[Difference]:
    results = []
    for row in range(len(sheet.lines)):
        mine, theirs = _figures(first.lines[row]), _figures(other.lines[row])
        results += [
            Difference(what, row, mine[what], theirs[what])
            for what in mine
            if mine[what] != theirs[what]
        ]
    return results


def _figures(line: LineTally) -> dict[str, int]:
    marks: dict[SheetMark, int] = line.counts
    return {**{mark.value: count for mark, count in marks.items()}, "line_invalid": line.invalid}


class ConfirmSheets(Command, frozen=True):
    """Let the count stand that two people have entered alike."""

    allowed: ClassVar = SECOND_PERSON
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = sheets_to_count(meeting, self.vote, self.room)
        result = differences(vote)
        if result is None:
            raise UserError("entered_once_only")
        if result:
            raise UserError("entries_differ", count=len(result))
        return [SheetsConfirmed(vote=self.vote)]


class SheetsConfirmed(Event, frozen=True):
    """The count stands; a vote still open is closed by it."""

    vote: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        was_open = vote.stage is VoteStage.OPEN
        return with_vote(
            meeting,
            self.vote,
            stage=VoteStage.CLOSED,
            interrupted_at=None,
            closed_at=stamp.at if was_open else vote.closed_at,
            closed_by="count" if was_open else vote.closed_by,
            sheet_tally=next(iter(vote.sheet_entries.values())),
        )


COMMANDS = (EnterSheets, ConfirmSheets)
EVENTS = (SheetsEntered, SheetsConfirmed)

"""What a counted sheet has decided for every person on it."""

from enum import StrEnum

from hub.meeting.base import Event, Stamp
from hub.meeting.kinds import Base, VoteStage
from hub.meeting.personnel.consequences import (
    Limits,
    confidence_vote_consequence,
    is_on_all_delegates,
    limits_by_law,
    rating_consequence,
)
from hub.meeting.personnel.election_results import elected
from hub.meeting.personnel.sheets import (
    PercentBase,
    Sheet,
    SheetKind,
    SheetLine,
    SheetMark,
    sections_of,
)
from hub.meeting.rules.thresholds import passes
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule, SheetResult, Vote
from hub.meeting.votes.votes import frozen_of, sheet_of, tally_of_sheet, with_vote


class Standing(StrEnum):
    """What an election came to for one candidate."""

    ELECTED = "elected"
    TIED = "tied"  # as many votes as another, for one seat too few
    OUTVOTED = "outvoted"  # enough votes, but others had more
    YOUNGER = "younger"  # as many votes as an older one who is elected; recorded as outvoted
    NOT_REACHED = "not_reached"  # not more than half of all delegates


def base_of(vote: Vote) -> int:
    """Return what the shares of this sheet are taken of, as the council has settled."""
    tally = tally_of_sheet(vote)
    figures = {
        PercentBase.TOTAL: frozen_of(vote).total,
        PercentBase.ISSUED: tally.issued,
        PercentBase.RETURNED: tally.returned,
        PercentBase.VALID: tally.valid,
    }
    return figures[sheet_of(vote).base]


def limit_base(vote: Vote, rule: Rule) -> int:
    """Return the number that a threshold of this counted sheet is a share of."""
    return tally_of_sheet(vote).returned if rule.base is Base.RETURNED else frozen_of(vote).base


def outcomes(vote: Vote) -> tuple[str, ...]:
    """Return what follows for every person, in the order of the sheet."""
    if sheet_of(vote).kind is SheetKind.ELECTION:
        lines = tally_of_sheet(vote).lines
        return _elected(vote, [line.counts[SheetMark.CHOSEN] for line in lines])
    return _consequences(vote, Limits.of(vote.limits))


def misjudged(vote: Vote) -> list[tuple[SheetLine, str]]:
    """Return whose declared result followed the repealed rule and differs by law, and how."""
    if vote.sheet_result is None or not is_on_all_delegates(vote.limits):
        return []
    sheet = sheet_of(vote)
    lawful = _consequences(vote, limits_by_law(sheet.kind))
    results = zip(sheet.lines, vote.sheet_result.outcomes, lawful, strict=True)
    return [(line, right) for line, declared, right in results if declared != right]


def _consequences(vote: Vote, limits: Limits) -> tuple[str, ...]:
    counts = [line.counts for line in tally_of_sheet(vote).lines]
    base = limit_base(vote, limits.dismissal)
    if sheet_of(vote).kind is SheetKind.CONFIDENCE_RATING:
        lows = [count[SheetMark.LOW] for count in counts]
        return tuple(rating_consequence(low, base, limits).value for low in lows)
    against = [count[SheetMark.NO_CONFIDENCE] for count in counts]
    return tuple(confidence_vote_consequence(value, base, limits).value for value in against)


def as_told(vote: Vote, recorded: tuple[str, ...]) -> tuple[str, ...]:
    """Return the outcomes for people to read: who lost by age did not have fewer votes.

    The journal has one word for both, and a recount of an older record must find it again.
    """
    if Standing.OUTVOTED not in recorded or vote.sheet_tally is None:
        return recorded
    lines = zip(sheet_of(vote).lines, vote.sheet_tally.lines, strict=True)
    scores = [(line.part, counted.counts[SheetMark.CHOSEN]) for line, counted in lines]
    ends = list(zip(scores, recorded, strict=True))
    won = {score for score, end in ends if end == Standing.ELECTED}
    return tuple(
        Standing.YOUNGER.value if end == Standing.OUTVOTED and score in won else end
        for score, end in ends
    )


def _elected(vote: Vote, votes: list[int]) -> tuple[str, ...]:
    sheet, standings = sheet_of(vote), [Standing.NOT_REACHED.value] * len(votes)
    for part, rows in zip(sheet.parts, sections_of(sheet), strict=True):
        reached = [row for row in rows if passes(vote.rule, votes[row], frozen_of(vote).base)]
        for row in reached:
            standings[row] = _standing(sheet, votes, reached, row, part.seats).value
    return tuple(standings)


def _standing(sheet: Sheet, votes: list[int], reached: list[int], row: int, seats: int) -> Standing:
    ahead = sum(votes[other] > votes[row] for other in reached)
    level = [other for other in reached if votes[other] == votes[row]]
    if ahead + len(level) <= seats:
        return Standing.ELECTED
    if ahead >= seats:
        return Standing.OUTVOTED
    older = [other for other in level if _older(sheet.lines[other], sheet.lines[row])]
    if sheet.tie != "older" or not _by_age(sheet, level, seats - ahead):
        return Standing.TIED
    return Standing.ELECTED if ahead + len(older) < seats else Standing.OUTVOTED


def _older(first: SheetLine, other: SheetLine) -> bool:
    return first.born < other.born


def _by_age(sheet: Sheet, level: list[int], free: int) -> bool:
    """Say whether ages tell who of those level takes the free seats: all known, none twice."""
    born = sorted(sheet.lines[row].born for row in level)
    return all(born) and born[free - 1] < born[free]


def declared_sheet(vote: Vote) -> SheetDeclared:
    """Return what a counted sheet has decided, by its own frozen figures."""
    frozen = frozen_of(vote)
    return SheetDeclared(
        vote=vote.id, outcomes=outcomes(vote), needed=frozen.needed, base=frozen.base
    )


class SheetDeclared(Event, frozen=True):
    """The result of a sheet is declared; it carries the digest of everything recorded before it."""

    vote: str
    outcomes: tuple[str, ...]
    needed: int
    base: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        result = SheetResult(
            outcomes=self.outcomes, needed=self.needed, base=self.base, digest=stamp.previous
        )
        vote = meeting.votes[self.vote]
        meeting = elected(meeting, vote, as_told(vote, self.outcomes))
        return with_vote(
            meeting,
            self.vote,
            stage=VoteStage.DECLARED,
            declared_at=stamp.at,
            sheet_result=result,
        )


COMMANDS = ()
EVENTS = (SheetDeclared,)

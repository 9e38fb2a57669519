"""What follows for a person from low ratings or a lack of confidence."""

from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import Base
from hub.meeting.personnel.sheets import InvalidScope, PercentBase, Sheet, SheetKind
from hub.meeting.rules.thresholds import (
    CONFIDENCE_VOTE_DISMISSAL,
    RATING_DISMISSAL,
    RATING_MAY_RESIGN,
    in_force,
    passes,
)
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule


class Consequence(StrEnum):
    """What a rating or a confidence vote leads to."""

    NONE = "none"
    MAY_RESIGN_ELSE_CONFIDENCE_VOTE = "may_resign_else_confidence_vote"
    MAY_RESIGN_ELSE_DISMISSAL = "may_resign_else_dismissal"  # only in stored results
    DISMISSAL = "dismissal"


class Limits(Struct, frozen=True, kw_only=True):
    """From how many ballots on somebody may resign, and from how many dismissal is submitted.

    A vote stores its `rules`, so that a later change of the law changes no result.
    """

    may_resign: Rule | None = None
    dismissal: Rule

    @property
    def rules(self) -> tuple[Rule, ...]:
        return (self.may_resign, self.dismissal) if self.may_resign else (self.dismissal,)

    @classmethod
    def of(cls, rules: tuple[Rule, ...]) -> Limits:
        return cls(may_resign=rules[0] if len(rules) > 1 else None, dismissal=rules[-1])


RATING = Limits(may_resign=RATING_MAY_RESIGN, dismissal=RATING_DISMISSAL)
CONFIDENCE_VOTE = Limits(dismissal=CONFIDENCE_VOTE_DISMISSAL)


def rating_limits(meeting: Meeting) -> Limits:
    """Return the limits of a confidence rating in force when the session begins."""
    return _in_force(meeting, RATING)


def confidence_vote_limits(meeting: Meeting) -> Limits:
    """Return the limits of a confidence vote in force when the session begins."""
    return _in_force(meeting, CONFIDENCE_VOTE)


def under_the_law(meeting: Meeting, sheet: Sheet) -> tuple[Sheet, tuple[Rule, ...]]:
    """Return a confidence sheet as Resolution 96/2023 counts it, and its limits.

    A wrong line voids only itself (Art. 18(3)). Shares are of the ballots returned (Art. 19(3)),
    unless the council has chosen to publish those of other ballots.
    """
    base = PercentBase.RETURNED if sheet.base is PercentBase.TOTAL else sheet.base
    limits = _in_force(meeting, limits_by_law(sheet.kind))
    return replace(sheet, invalid_scope=InvalidScope.LINE, base=base), limits.rules


def limits_by_law(kind: SheetKind) -> Limits:
    return RATING if kind is SheetKind.CONFIDENCE_RATING else CONFIDENCE_VOTE


def is_on_all_delegates(rules: tuple[Rule, ...]) -> bool:
    """Say whether stored limits are those of the repealed Resolution 85/2014."""
    return any(rule.base is Base.TOTAL for rule in rules)


def rating_consequence(low: int, total: int, limits: Limits = RATING) -> Consequence:
    """Return what follows when so many of `total` ballots rate somebody low."""
    milder = Consequence.MAY_RESIGN_ELSE_CONFIDENCE_VOTE
    return _consequence(low, total, limits, milder)


def confidence_vote_consequence(
    no_confidence: int, total: int, limits: Limits = CONFIDENCE_VOTE
) -> Consequence:
    """Return what follows when so many of `total` ballots have no confidence in somebody."""
    return _consequence(no_confidence, total, limits, Consequence.MAY_RESIGN_ELSE_DISMISSAL)


def _consequence(count: int, total: int, limits: Limits, milder: Consequence) -> Consequence:
    if not count:  # none of no ballots would be "two thirds"
        return Consequence.NONE
    if passes(limits.dismissal, count, total):
        return Consequence.DISMISSAL
    may_resign = limits.may_resign and passes(limits.may_resign, count, total)
    return milder if may_resign else Consequence.NONE


def _in_force(meeting: Meeting, ours: Limits) -> Limits:
    return Limits.of(tuple(_version(meeting, rule) for rule in ours.rules))


def _version(meeting: Meeting, rule: Rule) -> Rule:
    result = in_force(meeting, rule.id)
    if result is None:
        raise UserError("unknown_rule")
    return result

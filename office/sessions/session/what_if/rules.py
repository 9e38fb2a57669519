"""Works out what typed figures would decide, or which field makes them impossible.

A base is the number of which shares are taken, such as all delegates or the returned ballots.
"""

import re
from collections.abc import Mapping

from msgspec import Struct

from hub.meeting.personnel.consequences import (
    Consequence,
    Limits,
    confidence_vote_limits,
    rating_limits,
)
from hub.meeting.rules.outcomes import (
    BallotFigures,
    Impossible,
    PercentBase,
    PersonOutcome,
    Shares,
    VoteFigures,
    confidence_vote_outcome,
    rating_outcome,
    shares,
    vote_outcome,
)
from hub.meeting.rules.thresholds import needed, rules_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule

VOTE, RATING, CONFIDENCE_VOTE = "vote", "confidence_rating", "confidence_vote"
# What is counted of each kind: the figures by the names of their fields on the form.
COUNTED = {
    VOTE: ("for", "against", "abstain"),
    RATING: ("high", "confidence", "low"),
    CONFIDENCE_VOTE: ("trust", "no_confidence"),
}
PAPERS = ("issued", "returned", "valid")
MOST = 1_000_000
_NUMBER = re.compile(r"-?[0-9]{1,9}")


class Mark(Struct, frozen=True):
    """A threshold that is drawn on a bar, at the count from which a consequence follows."""

    name: str
    at: int


class Bar(Struct, frozen=True):
    """One figure as a bar on the scale of all delegates; `of_other` is of the second base."""

    name: str
    count: int
    of_total: int
    of_other: int | None
    marks: tuple[Mark, ...] = ()


class Trial(Struct, frozen=True, kw_only=True):
    """What typed figures would decide; `other` names the second base the shares are of."""

    kind: str
    total: int
    bars: tuple[Bar, ...]
    other: str = ""
    other_base: int = 0
    passed: bool | None = None
    reason: str = ""
    required: int = 0
    base: int = 0
    base_name: str = ""
    rules: tuple[Rule, ...]
    consequence: Consequence | None = None
    returned: int | None = None


Wrong = dict[str, Impossible]
Given = dict[str, int | None]


def simulate_vote(meeting: Meeting, typed: Mapping[str, str]) -> Trial | Wrong:
    """Return what the figures would decide under this session's rules, or the errors by field."""
    kind = typed.get("kind", "")
    if kind not in COUNTED:
        return {"kind": Impossible("missing", "kind")}
    parser = _FigureParser(typed)
    figures = {name: parser.figure(name) for name in ("total", *COUNTED[kind])}
    given = {name: parser.optional_figure(name) for name in ("present", "remaining", *PAPERS)}
    if parser.wrong:
        return parser.wrong
    try:
        if kind == VOTE:
            return _vote(_rule(meeting, typed), figures, given)
        return _person(meeting, kind, _base(typed), figures, given)
    except Impossible as problem:
        return {_field(kind, problem.field): problem}


class _FigureParser:
    def __init__(self, typed: Mapping[str, str]) -> None:
        self._typed = typed
        self.wrong: Wrong = {}

    def figure(self, field: str) -> int:
        """Return a required number. If it is missing or invalid, note the error and return 0."""
        result = self.optional_figure(field)
        if result is None and field not in self.wrong:
            self.wrong[field] = Impossible("missing", field)
        return result or 0

    def optional_figure(self, field: str) -> int | None:
        """Return an optional number. It is None if empty, or if invalid, which is noted."""
        given = self._typed.get(field, "").strip()
        if not given:
            return None
        if not _NUMBER.fullmatch(given) or int(given) > MOST:
            self.wrong[field] = Impossible("no_number", field, value=given[:20])
            return None
        return int(given)


def _rule(meeting: Meeting, typed: Mapping[str, str]) -> Rule:
    """Return the voting rule that the form chose, or raise Impossible."""
    rules = [rule for rule in rules_of(meeting) if rule.id == typed.get("rule")]
    if not rules:
        raise Impossible("missing", "rule")
    return rules[0]


def _base(typed: Mapping[str, str]) -> PercentBase:
    """Return the base that the form chose for percentages, or raise Impossible."""
    if typed.get("base") not in set(PercentBase):
        raise Impossible("missing", "base")
    return PercentBase(typed["base"])


def _field(kind: str, figure: str) -> str:
    """Return the form's field for a figure. Two kinds of ballot each have one for confidence."""
    return "trust" if (kind, figure) == (CONFIDENCE_VOTE, "confidence") else figure


def _vote_figures(figures: Shares, given: Given) -> VoteFigures:
    return VoteFigures(
        total=figures["total"],
        present=given["present"],
        remaining=given["remaining"],
        in_favour=figures["for"],
        against=figures["against"],
        abstain=figures["abstain"],
    )


def _vote(rule: Rule, figures: Shares, given: Given) -> Trial:
    counts = {name: figures[name] for name in COUNTED[VOTE]}
    result = vote_outcome(rule, _vote_figures(figures, given))
    mark = (Mark("required", result.required),)
    return Trial(
        kind=VOTE,
        total=figures["total"],
        bars=_bars(counts, figures["total"], result.of_present, {"for": mark}),
        other="present" if result.of_present else "",
        other_base=given["present"] or 0,
        passed=result.passed,
        reason=result.reason,
        required=result.required,
        base=result.base,
        base_name=rule.base,
        rules=(rule,),
    )


def _person(meeting: Meeting, kind: str, base: PercentBase, figures: Shares, given: Given) -> Trial:
    counts = {name: figures[name] for name in COUNTED[kind]}
    papers = BallotFigures(
        total=figures["total"],
        present=given["present"],
        **{name: given[name] for name in PAPERS},
    )
    if kind == RATING:
        outcome = rating_outcome(base, papers, counts, rating_limits(meeting))
    else:
        trusted = {"confidence": counts["trust"], "no_confidence": counts["no_confidence"]}
        limits = confidence_vote_limits(meeting)
        outcome = confidence_vote_outcome(base, papers, trusted, limits)
    return _person_trial(kind, base, papers, counts, outcome)


def _person_trial(
    kind: str, base: PercentBase, papers: BallotFigures, counts: Shares, outcome: PersonOutcome
) -> Trial:
    other = shares(counts, outcome.base) if base is not PercentBase.TOTAL else None
    total, marks = papers.total, _limit_marks(outcome.limits, papers.decisive)
    return Trial(
        kind=kind,
        total=total,
        bars=_bars(counts, total, other, {COUNTED[kind][-1]: marks}),
        other=base if other else "",
        other_base=outcome.base,
        base=outcome.base,
        base_name=base,
        rules=outcome.limits.rules,
        consequence=outcome.consequence,
        returned=papers.returned,
    )


def _limit_marks(limits: Limits, ballots: int) -> tuple[Mark, ...]:
    named = {"may_resign": limits.may_resign, "dismissal": limits.dismissal}
    return tuple(Mark(name, needed(rule, ballots)) for name, rule in named.items() if rule)


def _bars(
    counts: Shares, total: int, other: Shares | None, marks: Mapping[str, tuple[Mark, ...]]
) -> tuple[Bar, ...]:
    of_total = shares(counts, total)
    return tuple(
        Bar(name, count, of_total[name], other[name] if other else None, marks.get(name, ()))
        for name, count in counts.items()
    )

"""A personnel ballot as screens show it: who stands on it, and what was counted for each."""

from collections import Counter
from itertools import takewhile

from hub.meeting.kinds import Base, VoteStage
from hub.meeting.personnel import sheet_shapes as shapes
from hub.meeting.personnel.sheet_counts import Difference, differences
from hub.meeting.personnel.sheet_results import as_told, base_of, limit_base, outcomes
from hub.meeting.personnel.sheets import LETTERS, MARKS, InvalidScope, LineTally, Sheet
from hub.meeting.rules.citations import citation_pattern
from hub.meeting.rules.thresholds import article_of, needed, percent
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule, Vote
from hub.meeting.votes.votes import frozen_of, sheet_of


def sheet_shape(sheet: Sheet, again: dict[str, int] | None = None) -> shapes.SheetShape:
    """Return a sheet as everybody may see it; `again` is what `rounds` tells."""
    marks = MARKS[sheet.kind]
    lines = (
        shapes.SheetLineShape(
            name=line.name, posts=line.posts, part=line.part or None, person=line.person
        )
        for line in sheet.lines
    )
    return shapes.SheetShape(
        kind=sheet.kind,
        style=sheet.style,
        by_line=sheet.invalid_scope is InvalidScope.LINE,
        none_counts=not sheet.none_chosen_invalid,
        base=sheet.base,
        lines=tuple(lines),
        marks=marks,
        letters="".join(LETTERS[mark] for mark in marks),
        parts=_parts(sheet, again or {}) or None,
        excluded=_excluded(sheet) or None,
    )


def rounds(meeting: Meeting, vote: Vote) -> dict[str, int]:
    """Return the round of each post that was voted on before; only declared ballots count."""
    before = Counter(
        part.id
        for entry in takewhile(lambda entry: entry.id != vote.id, meeting.votes.values())
        if entry.sheet and entry.election == vote.election and entry.stage is VoteStage.DECLARED
        for part in entry.sheet.parts
    )
    return {post: count + 1 for post, count in before.items()}


def _parts(sheet: Sheet, again: dict[str, int]) -> tuple[shapes.SheetPartShape, ...]:
    return tuple(
        shapes.SheetPartShape(
            id=part.id, name=part.name, seats=part.seats, round=again.get(part.id)
        )
        for part in sheet.parts
    )


def _excluded(sheet: Sheet) -> tuple[shapes.ExcludedShape, ...]:
    return tuple(
        shapes.ExcludedShape(name=entry.name, posts=entry.posts, reason=entry.reason)
        for entry in sheet.excluded
    )


def sheet_result(vote: Vote) -> shapes.SheetResultShape | None:
    """Return a counted sheet's figures; what follows for everybody is told with them."""
    tally = vote.sheet_tally
    if tally is None:
        return None
    base, followed = base_of(vote), as_told(vote, outcomes(vote))
    return shapes.SheetResultShape(
        issued=tally.issued,
        returned=tally.returned,
        valid=tally.valid,
        invalid=tally.invalid,
        of=base,
        total=frozen_of(vote).total,
        lines=tuple(
            _line(line, base, outcome) for line, outcome in zip(tally.lines, followed, strict=True)
        ),
        digest=vote.sheet_result.digest if vote.sheet_result else None,
        limits=tuple(_limit(vote, rule) for rule in vote.limits or (vote.rule,)),
    )


def _limit(vote: Vote, rule: Rule) -> shapes.LimitShape:
    base, is_of_ballots = limit_base(vote, rule), rule.base is Base.RETURNED
    return shapes.LimitShape(
        id=rule.id,
        needed=needed(rule, base),
        base=rule.base if is_of_ballots else None,
        needed_with_unissued=needed(rule, base + vote.unissued)
        if is_of_ballots and vote.unissued
        else None,
        citation=rule.citation,
        cited=citation_pattern(rule.citation),
        article=article_of(rule) or None,
        effective_from=rule.effective_from or None,
    )


def committee_shape(meeting: Meeting) -> shapes.CommitteeShape | None:
    """Return who counts the ballots from here on, as the desk sees it before one is open."""
    chosen = meeting.committee
    if chosen is None:
        return None
    return shapes.CommitteeShape(members=chosen.members, vote=chosen.vote)


def entries_shape(vote: Vote) -> shapes.SheetEntriesShape | None:
    """Return who has entered a count; no figure of one shows before there are two."""
    if not vote.sheet_entries:
        return None
    result = differences(vote)
    return shapes.SheetEntriesShape(
        by=tuple(vote.sheet_entries),
        differences=None
        if result is None
        else tuple(_difference(vote, difference) for difference in result),
    )


def _difference(vote: Vote, difference: Difference) -> shapes.DifferenceShape:
    line = None if difference.line is None else sheet_of(vote).lines[difference.line]
    return shapes.DifferenceShape(
        what=difference.what,
        first=difference.first,
        second=difference.second,
        line=None if difference.line is None else difference.line + 1,
        name=line.name if line else None,
    )


def _line(line: LineTally, base: int, outcome: str) -> shapes.LineResultShape:
    return shapes.LineResultShape(
        counts=line.counts,
        percent={mark: percent(count, base) for mark, count in line.counts.items()},
        invalid=line.invalid or None,
        outcome=outcome,
    )

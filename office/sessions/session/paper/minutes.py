"""Writes the counting committee's minutes, with dots where a figure must be added by hand."""

from collections.abc import Callable

from msgspec import Struct

from hub.catalogue import text
from hub.meeting.kinds import Base, Form, VoteStage
from hub.meeting.rules.thresholds import MAJORITY_OF_TOTAL, needed, percent
from hub.meeting.sitting.attendance import present_delegates, total_delegates
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Counted, Rule, Vote
from hub.meeting.votes.unreached import unreached_counts
from office.kit.rendering import format_percent as written
from office.sessions.session.paper.unreached import unreached_rows
from office.sessions.session.paper.verifiable import box_blocks, form_blocks
from office.text.official.citations import format_citation
from office.text.official.document import DOTS, Block, Paragraph, Style, fact_paragraphs

type _Say = Callable[..., str]
type _Rows = tuple[tuple[str, str], ...]


class Figures(Struct, frozen=True):
    """The delegates in total, present and needed: as fixed for the vote, or else as of now."""

    total: int
    present: int
    needed: int | None


def minutes_of(
    meeting: Meeting, vote: Vote | None, language: str, *, counts: bool
) -> tuple[Block, ...]:
    """Return the blocks of the minutes. With `counts`, undeclared figures are included."""
    figures = figures_of(meeting, vote)
    counted = counted_of(vote, counts=counts)

    def say(key: str, **values: object) -> str:
        return text(language, f"office.minutes_{key}", **values)

    hands = vote is not None and vote.form is Form.HANDS
    unreached = unreached_counts(vote) if vote and counted else {}
    return (
        *form_blocks(vote, language),
        *_board(meeting, vote, say),
        Paragraph(say("figures"), Style.HEADING),
        *fact_paragraphs(_ballot_rows(figures, counted, say, hands=hands)),
        *fact_paragraphs(unreached_rows(unreached, language)),
        Paragraph(say("result"), Style.HEADING),
        *fact_paragraphs(_result_rows(figures, counted, say, language)),
        Paragraph(_verdict(vote, figures, language)),
        *box_blocks(meeting, vote, language),
        Paragraph(say("closing")),
    )


_CHOICES = ("in_favour", "against", "abstain")


def _board(meeting: Meeting, vote: Vote | None, t: _Say) -> tuple[Paragraph, ...]:
    people, members = told_apart(meeting), vote.committee.members if vote and vote.committee else ()
    head, *others = [people[member].name for member in members] or [DOTS * 3] * 3
    rows = (("time", DOTS * 3), ("head", head), *(("member", name) for name in others))
    return fact_paragraphs((t(key), value) for key, value in rows)


def figures_of(meeting: Meeting, vote: Vote | None) -> Figures:
    if vote and vote.frozen:
        return Figures(vote.frozen.total, vote.frozen.present, vote.frozen.needed)
    total, present = total_delegates(meeting), len(present_delegates(meeting))
    rule: Rule = vote.rule if vote else MAJORITY_OF_TOTAL
    return Figures(total, present, needed(rule, total) if rule.base is Base.TOTAL else None)


def counted_of(vote: Vote | None, *, counts: bool) -> Counted | None:
    """Return a vote's count if it is declared, or `counts` allows it. Never of an annulled vote."""
    if vote and vote.form is Form.SECRET:
        return _box(vote)
    if vote is None or vote.entry is None or vote.stage is VoteStage.ANNULLED:
        return None
    return vote.entry.counted if counts or vote.stage is VoteStage.DECLARED else None


def _box(vote: Vote) -> Counted | None:
    """Return the count of an electronic secret ballot, or None until it is declared."""
    if vote.stage is not VoteStage.DECLARED or not (vote.tally and vote.frozen):
        return None
    counts = {name: getattr(vote.tally, name) for name in (*_CHOICES, "invalid")}
    issued = vote.frozen.present - vote.unissued
    return Counted(issued=issued, returned=sum(counts.values()), **counts)


def _ballot_rows(figures: Figures, counted: Counted | None, t: _Say, *, hands: bool) -> _Rows:
    rows = [(t("total"), t("delegates", count=figures.total)),
            (t("present"), t("delegates", count=figures.present or DOTS))]  # fmt: skip
    if not hands:
        valid = None if counted is None else counted.returned - counted.invalid
        values = {key: _count_of(counted, key) for key in ("issued", "returned")}
        values |= {"valid": valid, "invalid": _count_of(counted, "invalid")}
        rows += [(t(key), t("ballots", count=_or_dots(values[key]))) for key in values]
    return tuple(rows)


def _result_rows(figures: Figures, counted: Counted | None, t: _Say, language: str) -> _Rows:
    values = [(key, _count_of(counted, key)) for key in _CHOICES]
    rows = [
        (
            t(key),
            t(
                "share",
                count=_or_dots(value),
                share=DOTS if value is None else written(percent(value, figures.total), language),
            ),
        )
        for key, value in values
    ]
    return (*rows, (t("needed"), t("ballots", count=_or_dots(figures.needed))))


def _verdict(vote: Vote | None, figures: Figures, language: str) -> str:
    """Return the concluding sentence. Until the result is declared, it has only dots."""
    if vote is None or vote.result is None or vote.stage is not VoteStage.DECLARED:
        return text(language, "office.minutes_verdict_open", dots=DOTS * 4)
    key = "adopted" if vote.result.passed else "rejected"
    citation = format_citation(vote.rule.citation, language)
    return text(language, f"office.minutes_verdict_{key}", citation=citation, needed=figures.needed)


def _count_of(counted: Counted | None, field: str) -> int | None:
    value: int | None = None if counted is None else getattr(counted, field)
    return value


def _or_dots(value: int | None) -> str:
    return DOTS if value is None else str(value)

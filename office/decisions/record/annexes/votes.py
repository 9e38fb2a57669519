"""Declared votes: all by their totals, and named ones by name, by group and on the seat plan."""

from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from hub.meeting.kinds import VoteStage
from hub.meeting.verifiable.hashes import grouped
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Content,
    Mark,
    Seats,
    Section,
    Spreadsheet,
    TableRow,
    format_time,
)
from office.decisions.record.drafting.repeats import with_status
from office.kit.rendering import format_percent
from office.sessions.session.paper.verifiable import notice
from office.sessions.session.seats.picture import picture_of
from office.text.official.document import Paragraph, Style

ON_ROLL = (Mark.FOR, Mark.AGAINST, Mark.ABSTAIN, Mark.NOT_VOTED)


class RollCallVote(NamedTuple):
    """A named vote, with the mark of each delegate who was present."""

    number: int  # among the session's declared votes
    vote: VoteRecord
    marks: dict[str, Mark]  # of those present, by name

    @property
    def kinds(self) -> tuple[Mark, ...]:
        """The marks that its tables count."""
        return (*ON_ROLL, Mark.UNREACHED) if self.vote.unreached else ON_ROLL


def votes(context: AnnexContext) -> AnnexContents | None:
    """Return the annex on declared votes other than ballots on persons, or None if it is empty."""
    declared = [vote for vote in context.account.export.votes if vote.stage is VoteStage.DECLARED]
    declared = sorted(
        (vote for vote in declared if not vote.sheet), key=lambda v: v.declared_at or ""
    )
    if not declared:
        return None
    numbered = list(enumerate(declared, 1))
    roll_call_votes = [
        RollCallVote(at, vote, _marks(context, vote))
        for at, vote in numbered
        if vote.choices is not None
    ]
    totals = [(at, vote.title, *totals_of(context, vote)) for at, vote in numbered]
    heads = "number matter for against abstain share outcome"
    table = context.table(heads, totals, (11, 65, 15, 16, 16, 20, 22))
    cells = [(at, noted_title(context, vote), *totals_of(context, vote)) for at, vote in numbered]
    data = (
        context.data("ket-qua-bieu-quyet", "results", heads, cells),
        *_data(context, roll_call_votes),
    )
    shown = (table, *box_notes(context, declared))
    sections = (Section(data[0].title, shown), *_sections(context, roll_call_votes))
    return AnnexContents(
        "votes", "bieu-quyet", context.translate("annexes.votes"), sections, data, shown
    )


def noted_title(context: AnnexContext, vote: VoteRecord) -> str:
    """Return a vote's title for a spreadsheet, with any caveats in brackets.

    These say that the result is no longer valid, or give the notice on verifiable votes. A
    spreadsheet has no footnotes to hold them.
    """
    title = with_status(vote.title, vote, context.language)
    return f"{title} ({notice(context.language)})" if vote.box else title


def box_notes(context: AnnexContext, declared: list[VoteRecord]) -> Iterator[Content]:
    """Yield a notice and a table of the verifiable votes among these, if there are any."""
    boxes = ((vote.title, vote.box) for vote in declared if vote.box)
    if rows := [(title, grouped(box.code or ""), box.unissued) for title, box in boxes]:
        yield Paragraph(notice(context.language), Style.BASIS)
        yield context.table("matter box_code unissued", rows, (62, 78, 25))


def _data(context: AnnexContext, roll_call_votes: list[RollCallVote]) -> Iterator[Spreadsheet]:
    if roll_call_votes:
        rows = [row for vote in roll_call_votes for row in _by_name(context, vote)]
        yield context.data(
            "bieu-quyet-theo-ten", "names", "number matter at name group choice", rows
        )
        kinds = max((vote.kinds for vote in roll_call_votes), key=len)
        rows = [
            (vote.number, noted_title(context, vote.vote), *row)
            for vote in roll_call_votes
            for row in _groups(context, vote, kinds)
        ]
        heads = " ".join(("number matter group", *kinds))
        yield context.data("bieu-quyet-theo-to", "groups", heads, rows)


def totals_of(context: AnnexContext, vote: VoteRecord) -> TableRow:
    """Return the three counts, the share of all delegates and the outcome: all that is public."""
    if vote.tally is None or vote.result is None:
        return ("",) * 5
    outcome = context.translate(
        "words.outcome_adopted" if vote.result.passed else "words.outcome_rejected"
    )
    counts = (vote.tally.in_favour, vote.tally.against, vote.tally.abstain)
    return (
        *counts,
        format_percent(vote.result.percent_total),
        with_status(outcome, vote, context.language),
    )


def _marks(context: AnnexContext, vote: VoteRecord) -> dict[str, Mark]:
    marks = dict.fromkeys((vote.frozen and vote.frozen.roll) or (), Mark.NOT_VOTED)
    marks |= dict.fromkeys(vote.unreached_people, Mark.UNREACHED)
    marks |= {choice.person: Mark(choice.choice.value) for choice in vote.choices or ()}
    return {person: marks[person] for person in context.by_name(marks)}


def _word(context: AnnexContext, vote: RollCallVote, mark: Mark) -> str:
    if mark is Mark.UNREACHED:
        (why,) = vote.vote.unreached  # a named vote has no rooms that report
        return context.translate(f"words.unreached.{why}")
    return context.translate(f"annexes.head_{mark}")


def _by_name(context: AnnexContext, roll_call_vote: RollCallVote) -> Iterator[TableRow]:
    vote = (
        roll_call_vote.number,
        noted_title(context, roll_call_vote.vote),
        format_time(roll_call_vote.vote.declared_at),
    )
    for person, mark in roll_call_vote.marks.items():
        yield (
            *vote,
            context.name(person),
            context.group(person),
            _word(context, roll_call_vote, mark),
        )


def _groups(
    context: AnnexContext, vote: RollCallVote, kinds: tuple[Mark, ...]
) -> Iterator[TableRow]:
    for group, people in context.groups(vote.marks).items():
        counts = Counter(vote.marks[person] for person in people)
        yield (group, *(counts[mark] for mark in kinds))


def _sections(context: AnnexContext, roll_call_votes: list[RollCallVote]) -> Iterator[Section]:
    """Yield a section for each named vote.

    On paper, one in which everybody voted as in an earlier one only refers to that. Forty times the
    same list would hide the one that differs.
    """
    first: dict[tuple[tuple[str, Mark], ...], int] = {}
    for vote in roll_call_votes:
        widths = (165 - 22 * len(vote.kinds), *[22] * len(vote.kinds))
        groups = context.table(
            " ".join(("group", *vote.kinds)), _groups(context, vote, vote.kinds), widths
        )
        contents = (*_names(context, vote), *_seats(context, vote), groups)
        alike = first.setdefault(tuple(vote.marks.items()), vote.number)
        brief = (Paragraph(context.translate("annexes.as_before", number=alike)),)
        title = context.translate(
            "annexes.vote",
            number=vote.number,
            title=noted_title(context, vote.vote),
        )
        yield Section(title, contents, brief if alike != vote.number else ())


def _names(context: AnnexContext, vote: RollCallVote) -> Iterator[Content]:
    for mark in vote.kinds:
        if names := [
            context.name(person) for person, their_mark in vote.marks.items() if their_mark is mark
        ]:
            label = f"{_word(context, vote, mark)} ({len(names)}):"
            yield Paragraph(f"{label} {', '.join(names)}.", bold=(label,))


def _seats(context: AnnexContext, vote: RollCallVote) -> Iterator[Seats]:
    people = (context.account.people.get(person) for person in vote.marks)
    marks = {person.seat: vote.marks[person.id] for person in people if person}
    seats = tuple(
        (drawn.x, drawn.y, drawn.seat.label, marks.get(drawn.seat.id, Mark.EMPTY))
        for drawn in picture_of(context.account.plan, ()).seats
    )
    if any(mark is not Mark.EMPTY for *_, mark in seats):
        description = context.translate("annexes.plan_of", number=vote.number)
        legend = {
            mark: context.translate(f"annexes.head_{mark}") for mark in (*vote.kinds, Mark.EMPTY)
        }
        yield Seats(f"so-do-{vote.vote.id}", description, seats, legend)

"""Declared votes: all by their totals, and named ones by name, by group and on the seat plan."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.kinds import VoteStage
from hub.meeting.verifiable.hashes import grouped
from office.kit.rendering import format_percent
from office.official.document import Paragraph, Style
from office.record.annexes.contents import Mark, Seats, Section, Subject, when
from office.record.drafting.repeats import with_status
from office.session.paper.verifiable import notice
from office.session.seats.picture import picture_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.vote_shapes import VoteRecord
    from office.record.annexes.contents import Content, Data, Row, Telling

ON_ROLL = (Mark.FOR, Mark.AGAINST, Mark.ABSTAIN, Mark.NOT_VOTED)


class RollCallVote(NamedTuple):
    number: int  # among the session's declared votes
    vote: VoteRecord
    marks: dict[str, Mark]  # of those present, by name

    @property
    def kinds(self) -> tuple[Mark, ...]:
        """The marks that its tables count."""
        return (*ON_ROLL, Mark.UNREACHED) if self.vote.unreached else ON_ROLL


def votes(told: Telling) -> Subject | None:
    declared = [vote for vote in told.account.export.votes if vote.stage is VoteStage.DECLARED]
    declared = sorted(
        (vote for vote in declared if not vote.sheet), key=lambda v: v.declared_at or ""
    )
    if not declared:
        return None
    numbered = list(enumerate(declared, 1))
    roll_call_votes = [
        RollCallVote(at, vote, _marks(told, vote))
        for at, vote in numbered
        if vote.choices is not None
    ]
    totals = [(at, vote.title, *totals_of(told, vote)) for at, vote in numbered]
    heads = "number matter for against abstain share outcome"
    table = told.table(heads, totals, (11, 65, 15, 16, 16, 20, 22))
    cells = [(at, noted_title(told, vote), *totals_of(told, vote)) for at, vote in numbered]
    data = (told.data("ket-qua-bieu-quyet", "results", heads, cells), *_data(told, roll_call_votes))
    shown = (table, *box_notes(told, declared))
    sections = (Section(data[0].title, shown), *_sections(told, roll_call_votes))
    return Subject("votes", "bieu-quyet", told.say("annexes.votes"), sections, data, shown)


def noted_title(told: Telling, vote: VoteRecord) -> str:
    """Return a vote's title for a spreadsheet, whose rows travel without any note below them."""
    title = with_status(vote.title, vote, told.language)
    return f"{title} ({notice(told.language)})" if vote.box else title


def box_notes(told: Telling, declared: list[VoteRecord]) -> Iterator[Content]:
    """Yield the verifiable votes among these: as a table, which a press sheet can cut short."""
    boxes = ((vote.title, vote.box) for vote in declared if vote.box)
    if rows := [(title, grouped(box.code or ""), box.unissued) for title, box in boxes]:
        yield Paragraph(notice(told.language), Style.BASIS)
        yield told.table("matter box_code unissued", rows, (62, 78, 25))


def _data(told: Telling, roll_call_votes: list[RollCallVote]) -> Iterator[Data]:
    if roll_call_votes:
        rows = [row for vote in roll_call_votes for row in _by_name(told, vote)]
        yield told.data("bieu-quyet-theo-ten", "names", "number matter at name group choice", rows)
        kinds = max((vote.kinds for vote in roll_call_votes), key=len)
        rows = [
            (vote.number, noted_title(told, vote.vote), *row)
            for vote in roll_call_votes
            for row in _groups(told, vote, kinds)
        ]
        heads = " ".join(("number matter group", *kinds))
        yield told.data("bieu-quyet-theo-to", "groups", heads, rows)


def totals_of(told: Telling, vote: VoteRecord) -> Row:
    """Return the three counts, the share of all delegates and the outcome: all that is public."""
    if vote.tally is None or vote.result is None:
        return ("",) * 5
    outcome = told.say("words.outcome_adopted" if vote.result.passed else "words.outcome_rejected")
    counts = (vote.tally.in_favour, vote.tally.against, vote.tally.abstain)
    return (
        *counts,
        format_percent(vote.result.percent_total),
        with_status(outcome, vote, told.language),
    )


def _marks(told: Telling, vote: VoteRecord) -> dict[str, Mark]:
    marks = dict.fromkeys((vote.frozen and vote.frozen.roll) or (), Mark.NOT_VOTED)
    marks |= dict.fromkeys(vote.unreached_people, Mark.UNREACHED)
    marks |= {choice.person: Mark(choice.choice.value) for choice in vote.choices or ()}
    return {person: marks[person] for person in told.by_name(marks)}


def _word(told: Telling, vote: RollCallVote, mark: Mark) -> str:
    if mark is Mark.UNREACHED:
        (why,) = vote.vote.unreached  # a named vote has no rooms that report
        return told.say(f"words.unreached.{why}")
    return told.say(f"annexes.head_{mark}")


def _by_name(told: Telling, roll_call_vote: RollCallVote) -> Iterator[Row]:
    vote = (
        roll_call_vote.number,
        noted_title(told, roll_call_vote.vote),
        when(roll_call_vote.vote.declared_at),
    )
    for person, mark in roll_call_vote.marks.items():
        yield (*vote, told.name(person), told.group(person), _word(told, roll_call_vote, mark))


def _groups(told: Telling, vote: RollCallVote, kinds: tuple[Mark, ...]) -> Iterator[Row]:
    for group, people in told.groups(vote.marks).items():
        counts = Counter(vote.marks[person] for person in people)
        yield (group, *(counts[mark] for mark in kinds))


def _sections(told: Telling, roll_call_votes: list[RollCallVote]) -> Iterator[Section]:
    """Most votes go alike, and forty times the same list would hide the one that differs."""
    first: dict[tuple[tuple[str, Mark], ...], int] = {}
    for vote in roll_call_votes:
        widths = (165 - 22 * len(vote.kinds), *[22] * len(vote.kinds))
        groups = told.table(
            " ".join(("group", *vote.kinds)), _groups(told, vote, vote.kinds), widths
        )
        contents = (*_names(told, vote), *_seats(told, vote), groups)
        alike = first.setdefault(tuple(vote.marks.items()), vote.number)
        brief = (Paragraph(told.say("annexes.as_before", number=alike)),)
        title = told.say(
            "annexes.vote",
            number=vote.number,
            title=noted_title(told, vote.vote),
        )
        yield Section(title, contents, brief if alike != vote.number else ())


def _names(told: Telling, vote: RollCallVote) -> Iterator[Content]:
    for mark in vote.kinds:
        if names := [told.name(person) for person, own in vote.marks.items() if own is mark]:
            label = f"{_word(told, vote, mark)} ({len(names)}):"
            yield Paragraph(f"{label} {', '.join(names)}.", bold=(label,))


def _seats(told: Telling, vote: RollCallVote) -> Iterator[Seats]:
    people = (told.account.people.get(person) for person in vote.marks)
    marks = {person.seat: vote.marks[person.id] for person in people if person}
    seats = tuple(
        (drawn.x, drawn.y, drawn.seat.label, marks.get(drawn.seat.id, Mark.EMPTY))
        for drawn in picture_of(told.account.plan, ()).seats
    )
    if any(mark is not Mark.EMPTY for *_, mark in seats):
        description = told.say("annexes.plan_of", number=vote.number)
        legend = {mark: told.say(f"annexes.head_{mark}") for mark in (*vote.kinds, Mark.EMPTY)}
        yield Seats(f"so-do-{vote.vote.id}", description, seats, legend)

"""Declared votes: all by their totals, and named ones by name, by group and on the seat plan."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.kinds import VoteStage
from hub.meeting.verifiable.hashes import grouped
from office.kit.rendering import percent
from office.official.document import Paragraph, Style
from office.record.annexes.contents import Mark, Seats, Section, Subject, when
from office.session.paper.verifiable import notice
from office.session.seats.picture import picture_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.record.vote_shapes import VoteRecord
    from office.record.annexes.contents import Content, Data, Row, Telling

ON_ROLL = (Mark.FOR, Mark.AGAINST, Mark.ABSTAIN, Mark.NOT_VOTED)
COUNTS = "for against abstain not_voted"


class Named(NamedTuple):
    number: int  # among the session's declared votes
    vote: VoteRecord
    marks: dict[str, Mark]  # of those present, by name


def votes(told: Telling) -> Subject | None:
    declared = [one for one in told.account.export.votes if one.stage is VoteStage.DECLARED]
    declared = sorted((one for one in declared if not one.sheet), key=lambda v: v.declared_at or "")
    if not declared:
        return None
    numbered = list(enumerate(declared, 1))
    named = [Named(at, one, _marks(told, one)) for at, one in numbered if one.choices is not None]
    totals = [(at, one.title, *totals_of(told, one)) for at, one in numbered]
    heads = "number matter for against abstain share outcome"
    table = told.table(heads, totals, (11, 65, 15, 16, 16, 20, 22))
    cells = [(at, noted_title(told, one), *totals_of(told, one)) for at, one in numbered]
    data = (told.data("ket-qua-bieu-quyet", "results", heads, cells), *_data(told, named))
    shown = (table, *box_notes(told, declared))
    sections = (Section(data[0].title, shown), *_sections(told, named))
    return Subject("votes", "bieu-quyet", told.say("annexes.votes"), sections, data, shown)


def noted_title(told: Telling, vote: VoteRecord) -> str:
    """Return a vote's title for a spreadsheet, whose rows travel without any note below them."""
    return f"{vote.title} ({notice(told.language)})" if vote.box else vote.title


def box_notes(told: Telling, declared: list[VoteRecord]) -> Iterator[Content]:
    """Yield the verifiable votes among these: as a table, which a press sheet can cut short."""
    boxes = ((one.title, one.box) for one in declared if one.box)
    if rows := [(title, grouped(box.code or ""), box.unissued) for title, box in boxes]:
        yield Paragraph(notice(told.language), Style.BASIS)
        yield told.table("matter box_code unissued", rows, (62, 78, 25))


def _data(told: Telling, named: list[Named]) -> Iterator[Data]:
    if named:
        rows = [row for one in named for row in _by_name(told, one)]
        yield told.data("bieu-quyet-theo-ten", "names", "number matter at name group choice", rows)
        rows = [(one.number, one.vote.title, *row) for one in named for row in _groups(told, one)]
        yield told.data("bieu-quyet-theo-to", "groups", f"number matter group {COUNTS}", rows)


def totals_of(told: Telling, vote: VoteRecord) -> Row:
    """Return the three counts, the share of all delegates and the outcome: all that is public."""
    if vote.tally is None or vote.result is None:
        return ("",) * 5
    outcome = told.say("words.outcome_adopted" if vote.result.passed else "words.outcome_rejected")
    counts = (vote.tally.in_favour, vote.tally.against, vote.tally.abstain)
    return (*counts, percent(vote.result.percent_total), outcome)


def _marks(told: Telling, vote: VoteRecord) -> dict[str, Mark]:
    marks = dict.fromkeys((vote.frozen and vote.frozen.roll) or (), Mark.NOT_VOTED)
    marks |= {one.person: Mark(one.choice.value) for one in vote.choices or ()}
    return {person: marks[person] for person in told.by_name(marks)}


def _word(told: Telling, mark: Mark) -> str:
    return told.say(f"annexes.head_{mark}")


def _by_name(told: Telling, one: Named) -> Iterator[Row]:
    vote = (one.number, one.vote.title, when(one.vote.declared_at))
    for person, mark in one.marks.items():
        yield (*vote, told.name(person), told.group(person), _word(told, mark))


def _groups(told: Telling, one: Named) -> Iterator[Row]:
    for group, people in told.groups(one.marks).items():
        counts = Counter(one.marks[person] for person in people)
        yield (group, *(counts[mark] for mark in ON_ROLL))


def _sections(told: Telling, named: list[Named]) -> Iterator[Section]:
    """Most votes go alike, and forty times the same list would hide the one that differs."""
    first: dict[tuple[tuple[str, Mark], ...], int] = {}
    for one in named:
        groups = told.table(f"group {COUNTS}", _groups(told, one), (77, 22, 22, 22, 22))
        contents = (*_names(told, one), *_seats(told, one), groups)
        alike = first.setdefault(tuple(one.marks.items()), one.number)
        brief = (Paragraph(told.say("annexes.as_before", number=alike)),)
        title = told.say("annexes.vote", number=one.number, title=one.vote.title)
        yield Section(title, contents, brief if alike != one.number else ())


def _names(told: Telling, one: Named) -> Iterator[Content]:
    for mark in ON_ROLL:
        if names := [told.name(person) for person, own in one.marks.items() if own is mark]:
            label = f"{_word(told, mark)} ({len(names)}):"
            yield Paragraph(f"{label} {', '.join(names)}.", bold=(label,))


def _seats(told: Telling, one: Named) -> Iterator[Seats]:
    people = (told.account.people.get(person) for person in one.marks)
    marks = {person.seat: one.marks[person.id] for person in people if person}
    seats = tuple(
        (drawn.x, drawn.y, drawn.seat.label, marks.get(drawn.seat.id, Mark.EMPTY))
        for drawn in picture_of(told.account.plan, ()).seats
    )
    if any(mark is not Mark.EMPTY for *_, mark in seats):
        description = told.say("annexes.plan_of", number=one.number)
        legend = {mark: _word(told, mark) for mark in Mark}
        yield Seats(f"so-do-{one.vote.id}", description, seats, legend)

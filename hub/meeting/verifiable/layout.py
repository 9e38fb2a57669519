"""Every kind of ballot in one form: columns that hold 0 or 1, and rows that limit their sums."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec import Struct

from hub.meeting.kinds import Choice
from hub.meeting.personnel.sheets import (
    MARKS,
    InvalidScope,
    LineTally,
    Sheet,
    SheetKind,
    SheetMark,
    sections_of,
)

INVALID = "invalid"  # nothing of the ballot counts
BLANK = "blank"  # one person or post does not count, on a ballot that counts elsewhere
MOST_BALLOT_BYTES = 48_000  # in base64 it still fits one frame of the socket


class Column(Struct, frozen=True, omit_defaults=True):
    """What a 1 in a column means: a choice, or a mark at the person on `line` (from 0)."""

    mark: str
    name: str = ""
    line: int | None = None


class Row(Struct, frozen=True, omit_defaults=True):
    """The weighted sum of these columns must be one of `allowed`; an election names the `post`."""

    columns: tuple[int, ...]
    weights: tuple[int, ...]
    allowed: tuple[int, ...]
    post: str = ""


class Layout(NamedTuple):
    columns: tuple[Column, ...]
    rows: tuple[Row, ...]

    @property
    def ballot_bytes(self) -> int:
        proofs = sum(2 * len(row.allowed) - 1 for row in self.rows)
        return 32 * (3 + 5 * len(self.columns) + proofs)


CHOICES = Layout(
    tuple(Column(choice.value) for choice in Choice), (Row((0, 1, 2), (1, 1, 1), (1,)),)
)


def layout_of(sheet: Sheet | None) -> Layout:
    """Return the columns and rows of a vote; a sheet's first column says that it is invalid."""
    if sheet is None:
        return CHOICES
    sections = sections_of(sheet)
    apart = sheet.invalid_scope is InvalidScope.LINE and len(sections) > 1
    columns, rows, blanks = [Column(INVALID)], [], list[int]()
    for number, lines in enumerate(sections):
        first = len(columns)
        columns += _marks(sheet, lines)
        marks = range(first, len(columns))
        if apart:
            blanks.append(len(columns))
            columns.append(Column(BLANK, (sheet.parts or sheet.lines)[number].name))
        rows.append(_row(sheet, number, marks, (*blanks[-1:], 0)))
    if apart:  # a ballot that is blank everywhere has to call itself invalid
        rows.append(Row(tuple(blanks), (1,) * len(blanks), tuple(range(len(blanks)))))
    return Layout(tuple(columns), tuple(rows))


def _marks(sheet: Sheet, lines: Sequence[int]) -> list[Column]:
    marks = (SheetMark.CHOSEN,) if sheet.kind is SheetKind.ELECTION else MARKS[sheet.kind]
    return [Column(mark.value, sheet.lines[line].name, line) for line in lines for mark in marks]


def _row(sheet: Sheet, section: int, marks: Sequence[int], voids: Sequence[int]) -> Row:
    columns = (*marks, *voids)
    if sheet.kind is not SheetKind.ELECTION:
        return Row(columns, (1,) * len(columns), (1,))
    seats, post = sheet.parts[section].seats, sheet.parts[section].name
    least = int(seats > 1 and sheet.none_chosen_invalid)
    heavy = len(marks) + 1  # outweighs all names, so "void and a name" is no allowed sum
    weights = (1,) * len(marks) + (heavy,) * len(voids)
    return Row(columns, weights, (*range(least, min(seats, len(marks)) + 1), heavy), post)


def lines_of(sheet: Sheet, counts: Sequence[int], valid: int) -> tuple[LineTally, ...]:
    """Return each person's figures from the counts of the columns."""
    counted = list(zip(layout_of(sheet).columns, counts, strict=True))
    blanks = [count for column, count in counted if column.mark == BLANK]
    tallies = {}
    for number, lines in enumerate(sections_of(sheet)):
        blank = blanks[number] if blanks else 0
        for line in lines:
            marks = {
                SheetMark(column.mark): count for column, count in counted if column.line == line
            }
            if sheet.kind is SheetKind.ELECTION:
                marks[SheetMark.NOT_CHOSEN] = valid - blank - marks[SheetMark.CHOSEN]
            tallies[line] = LineTally(counts=marks, invalid=blank)
    return tuple(tallies[line] for line in sorted(tallies))

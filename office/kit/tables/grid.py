"""A sheet as it is seen on paper, whichever format it came in."""

from __future__ import annotations

from datetime import date, datetime, time

from msgspec import Struct


class Moment(Struct, frozen=True, array_like=True):
    """A cell that the file marks as a day, an hour or both; stored, it stays apart from text."""

    day: date | None = None
    hour: time | None = None

    def native(self) -> date | time | None:
        if self.day and self.hour:
            return datetime.combine(self.day, self.hour)
        return self.day or self.hour


Value = str | int | float | bool | Moment | None


class GridRow(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A row that holds something. Rows count from 1, as people do; columns from 0.

    Texts are Unicode and keep their line breaks. A formula stands with its saved result.
    `prose` is a paragraph of a document, outside its tables.
    """

    number: int
    values: tuple[Value, ...]
    hidden: bool = False
    prose: bool = False
    formulas: tuple[int, ...] = ()
    struck: tuple[int, ...] = ()


class Area(Struct, frozen=True, array_like=True):
    """Merged cells, edges included; the value stands in the top left one alone."""

    top: int
    left: int
    bottom: int
    right: int


class Grid(Struct, frozen=True, kw_only=True):
    """A sheet, or a whole document with its tables one below the other.

    `recoded` names the old encodings that its texts were converted from.
    """

    name: str
    rows: tuple[GridRow, ...]
    merged: tuple[Area, ...] = ()
    hidden: bool = False
    hidden_columns: tuple[int, ...] = ()
    recoded: tuple[str, ...] = ()


def letter(column: int) -> str:
    """Return what a spreadsheet calls a column."""
    before, last = divmod(column, 26)
    return (letter(before - 1) if before else "") + chr(ord("A") + last)

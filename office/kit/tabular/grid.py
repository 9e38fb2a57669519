"""A format-independent model of a sheet."""

from datetime import date, datetime, time

from msgspec import Struct


class Moment(Struct, frozen=True, array_like=True):
    """A date, a time or both. The wrapper keeps it distinct from text when serialised."""

    day: date | None = None
    hour: time | None = None

    def native(self) -> date | time | None:
        """Return the value as a `datetime`, `date` or `time`."""
        if self.day and self.hour:
            return datetime.combine(self.day, self.hour)
        return self.day or self.hour


Value = str | int | float | bool | Moment | None


class GridRow(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A non-empty row. Rows count from 1 and columns from 0.

    Texts are Unicode and keep their line breaks. A formula holds its cached result. `prose` marks a
    paragraph outside any table.
    """

    number: int
    values: tuple[Value, ...]
    hidden: bool = False
    prose: bool = False
    formulas: tuple[int, ...] = ()
    struck: tuple[int, ...] = ()


class Area(Struct, frozen=True, array_like=True):
    """An inclusive range of merged cells. Only the top left cell holds the value."""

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


def column_letter(column: int) -> str:
    before, last = divmod(column, 26)
    return (column_letter(before - 1) if before else "") + chr(ord("A") + last)

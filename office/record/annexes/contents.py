"""What an annex holds. The page, the paper and the spreadsheets show the same."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.catalogue import text
from hub.meeting.sitting.names import sort_key
from office.official.document import Paragraph, Table
from office.record.account import to_local_time

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from office.record.account import Account

Row = tuple[str | int, ...]


class Mark(StrEnum):
    """What a seat shows of a named vote. The first three are the choices."""

    FOR = auto()
    AGAINST = auto()
    ABSTAIN = auto()
    NOT_VOTED = auto()
    UNREACHED = auto()
    EMPTY = auto()


class Seats(Struct, frozen=True):
    """The hall's plan with a mark on each seat: x, y, label, mark."""

    name: str
    description: str
    seats: tuple[tuple[float, float, str, Mark], ...]
    legend: dict[Mark, str]


class Chart(Struct, frozen=True):
    """Bars: label, value, and the value in words."""

    name: str
    description: str
    bars: tuple[tuple[str, int, str], ...]


Drawing = Seats | Chart
Content = Paragraph | Table | Drawing


class Section(Struct, frozen=True):
    """`brief` stands on paper in place of contents that would only repeat themselves."""

    title: str
    contents: tuple[Content, ...]
    brief: tuple[Content, ...] = ()


class Data(Struct, frozen=True):
    """A table for a spreadsheet; `name` is that of its files."""

    name: str
    title: str
    heads: tuple[str, ...]
    rows: tuple[Row, ...]


class Subject(Struct, frozen=True):
    """One annex. `press` holds only what the public may see; its last table may be cut short."""

    key: str
    name: str  # of its files
    title: str
    sections: tuple[Section, ...]
    data: tuple[Data, ...]
    press: tuple[Content, ...]


class Telling:
    """An account in one language."""

    def __init__(self, account: Account, language: str) -> None:
        self.account, self.language = account, language
        self._groups = {group.id: group.name for group in account.export.groups}

    def say(self, key: str, /, **values: object) -> str:
        return text(self.language, key, **values)

    def heads(self, names: str) -> tuple[str, ...]:
        return tuple(self.say(f"annexes.head_{name}") for name in names.split())

    def table(self, heads: str, rows: Iterable[Row], widths: Sequence[float] = ()) -> Table:
        written = tuple(tuple(map(str, row)) for row in rows)
        return Table(self.heads(heads), written, tuple(widths))

    def data(self, name: str, key: str, heads: str, rows: Iterable[Row]) -> Data:
        return Data(name, self.say(f"annexes.table_{key}"), self.heads(heads), tuple(rows))

    def name(self, person: str) -> str:
        return self.account.distinct_name(person)

    def by_name(self, people: Iterable[str]) -> list[str]:
        return sorted(people, key=lambda person: (sort_key(self.account.name_of(person)), person))

    def group(self, person: str) -> str:
        known = self.account.people.get(person)
        return self._groups.get(known.group or "", "") if known else ""

    def groups(self, people: Iterable[str]) -> dict[str, list[str]]:
        """Return people by their groups, in the council's order; those without one come last."""
        result: dict[str, list[str]] = {name: [] for name in (*self._groups.values(), "")}
        for person in people:
            result[self.group(person)].append(person)
        return {name or self.say("annexes.no_group"): own for name, own in result.items() if own}


def when(moment: str | None) -> str:
    return f"{to_local_time(moment):%H:%M %d/%m/%Y}" if moment else ""


def number_rows(rows: Iterable[Row]) -> list[Row]:
    return [(number, *row) for number, row in enumerate(rows, 1)]

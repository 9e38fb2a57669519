"""What an annex holds. The page, the paper and the spreadsheets show the same."""

from collections.abc import Iterable, Sequence
from enum import StrEnum, auto

from msgspec import Struct

from hub.catalogue import text
from hub.meeting.sitting.names import sort_key
from office.decisions.record.account import Account, to_local_time
from office.text.official.document import Paragraph, Table

TableRow = tuple[str | int, ...]


class Mark(StrEnum):
    """What a seat shows of a named vote. The first three are the choices."""

    FOR = auto()
    AGAINST = auto()
    ABSTAIN = auto()
    NOT_VOTED = auto()
    UNREACHED = auto()
    EMPTY = auto()


class Seats(Struct, frozen=True):
    """The hall's seat plan. Each seat is its x, y, label and mark."""

    name: str
    description: str
    seats: tuple[tuple[float, float, str, Mark], ...]
    legend: dict[Mark, str]


class Chart(Struct, frozen=True):
    """A bar chart. Each bar is its label, its value, and the value in words."""

    name: str
    description: str
    bars: tuple[tuple[str, int, str], ...]


Drawing = Seats | Chart
Content = Paragraph | Table | Drawing


class Section(Struct, frozen=True):
    """A part of an annex. On paper, `brief` replaces contents that repeat an earlier part."""

    title: str
    contents: tuple[Content, ...]
    brief: tuple[Content, ...] = ()


class Spreadsheet(Struct, frozen=True):
    """A table that is offered as a spreadsheet. `name` is that of its files."""

    name: str
    title: str
    heads: tuple[str, ...]
    rows: tuple[TableRow, ...]


class AnnexContents(Struct, frozen=True):
    """One annex. `press` holds only what the public may see; its last table may be cut short."""

    key: str
    name: str  # of its files
    title: str
    sections: tuple[Section, ...]
    data: tuple[Spreadsheet, ...]
    press: tuple[Content, ...]


class AnnexContext:
    """An account and a language, with the helpers that all annexes use."""

    def __init__(self, account: Account, language: str) -> None:
        self.account, self.language = account, language
        self._groups = {group.id: group.name for group in account.export.groups}

    def translate(self, key: str, /, **values: object) -> str:
        return text(self.language, key, **values)

    def heads(self, names: str) -> tuple[str, ...]:
        return tuple(self.translate(f"annexes.head_{name}") for name in names.split())

    def table(self, heads: str, rows: Iterable[TableRow], widths: Sequence[float] = ()) -> Table:
        """Return a table for paper. `heads` is as for `heads`, and `widths` are relative."""
        written = tuple(tuple(map(str, row)) for row in rows)
        return Table(self.heads(heads), written, tuple(widths))

    def data(self, name: str, key: str, heads: str, rows: Iterable[TableRow]) -> Spreadsheet:
        """Return a spreadsheet with the file name `name`, and the title for `key`."""
        return Spreadsheet(
            name, self.translate(f"annexes.table_{key}"), self.heads(heads), tuple(rows)
        )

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
        return {
            name or self.translate("annexes.no_group"): own for name, own in result.items() if own
        }


def format_time(moment: str | None) -> str:
    return f"{to_local_time(moment):%H:%M %d/%m/%Y}" if moment else ""


def number_rows(rows: Iterable[TableRow]) -> list[TableRow]:
    return [(number, *row) for number, row in enumerate(rows, 1)]

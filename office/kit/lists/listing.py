"""What a list shows of a table, and which part of it an address asks for."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qsl, urlencode

from sqlalchemy import Date, and_, func, select, true

from hub.catalogue import text
from office.kit.lists.position import Position
from office.kit.tables.cells import as_date, tidy, written
from office.kit.tables.words import plain
from office.kit.written import number

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from sqlalchemy import ColumnElement, Connection, Select, Table

SIZES = (20, 50, 200)
MOST_OPTIONS = 100
MOST_WORDS = 12


@dataclass(frozen=True)
class ListColumn:
    """`label` and the values of `choices` are keys of the catalogue; `states` name shapes."""

    name: str
    label: str
    choices: Mapping[str, str] = field(default_factory=dict)
    states: Mapping[str, str] = field(default_factory=dict)

    def show(self, value: Any, language: str) -> str:
        if value in self.choices:
            return text(language, self.choices[value])
        if type(value) is int:
            return number(language, value)
        return value if isinstance(value, str) else written(value)


@dataclass(frozen=True)
class TitledColumn(ListColumn):
    """A filter whose address holds ids, shown by their `titles`."""

    titles: Mapping[str, str] = field(default_factory=dict)

    def show(self, value: Any, language: str) -> str:
        return self.titles.get(value, str(value))


@dataclass(frozen=True)
class Selection:
    """Search, filters, order and page. A filter of dates holds the first and last day, as typed."""

    words: str = ""
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    sort: str = ""  # a column, with `-` before it for descending
    page: int = 1
    size: int = 50

    @property
    def conditions(self) -> int:
        return len(self.filters) + bool(self.words)

    def query(self, **changes: Any) -> str:
        """Return the query of this selection with some changes, on page 1 unless told."""
        new = replace(self, **{"page": 1, **changes})
        pairs = {f"{it}.{at}": one for it, its in new.filters.items() for at, one in enumerate(its)}
        pairs |= {"q": new.words, "sort": new.sort}
        pairs |= {it: str(n) for it in ("page", "size") if (n := vars(new)[it]) != vars(_ALL)[it]}
        return urlencode({name: value for name, value in pairs.items() if value})

    def without(self, name: str) -> str:
        return self.query(filters={it: its for it, its in self.filters.items() if it != name})


_ALL = Selection()


@dataclass(frozen=True, kw_only=True)
class Listing:
    """A table with an `id` as a list at `path`; its first column sorts it and opens `path/id`.

    `views` are tabs that everybody has: a key of the catalogue, and a query like `reply=yes`.
    `named_views` are more of them, under names that come from the data.
    """

    path: str
    table: Table
    columns: tuple[ListColumn, ...]
    filters: tuple[ListColumn, ...] = ()
    views: Mapping[str, str] = field(default_factory=dict)
    named_views: Mapping[str, str] = field(default_factory=dict)
    sort: str = ""  # another order than the first column's, until the reader chooses one

    def selection(self, query: Mapping[str, str] | str) -> Selection:
        """Read an address's query; what the list does not know is ignored."""
        sent = dict(parse_qsl(query)) if isinstance(query, str) else query
        sent = {name: tidy(value) for name, value in sent.items()}
        sort, page = sent.get("sort", ""), sent.get("page", "")
        picked = {it.name: self._picked(it.name, sent) for it in self.filters}
        return Selection(
            words=sent.get("q", "")[:200] if self.searchable else "",
            filters={name: values for name, values in picked.items() if any(values)},
            sort=sort if any(sort in (it.name, f"-{it.name}") for it in self.columns) else "",
            page=max(1, int(page[:9])) if page.isdecimal() else 1,
            size=next((it for it in SIZES if str(it) == sent.get("size")), _ALL.size),
        )

    @property
    def searchable(self) -> bool:
        return "words" in self.table.c

    def is_dated(self, name: str) -> bool:
        return isinstance(self.table.c[name].type, Date)

    def describe(self, column: ListColumn, selection: Selection, language: str) -> str:
        """Return a filter that is set in words: `Cơ quan: Sở Y tế, Sở Nội vụ`."""
        values = (column.show(it, language) or "…" for it in selection.filters[column.name])
        said = (" – " if self.is_dated(column.name) else ", ").join(values)
        return f"{text(language, column.label)}: {said}"

    def where(self, selection: Selection) -> ColumnElement[bool]:
        return and_(true(), *self._conditions(selection))

    def rows(self, selection: Selection) -> Select[Any]:
        """Select the rows of all pages, in order; empty cells come last either way."""
        sort = selection.sort or self.sort or self.columns[0].name
        key = self._key(sort.removeprefix("-"))
        order = (key.desc() if sort.startswith("-") else key).nulls_last()
        ties = self._key(self.columns[0].name), self.table.c.id
        return select(self.table).where(self.where(selection)).order_by(order, *ties)

    def counts(
        self, connection: Connection, selections: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Count all selections in one pass. Override this where indexes are faster."""
        counts = select(*(func.count().filter(self.where(it)) for it in selections))
        return list(connection.execute(counts.select_from(self.table).where(visible)).one())

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        """Return the commonest texts of a column, in the order of the alphabet."""
        column = self.table.c[name]
        texts = select(func.min(self._key(name)), column).where(visible, column != "")
        commonest = texts.group_by(column).order_by(func.count().desc(), column)
        return [it for _, it in sorted(connection.execute(commonest.limit(MOST_OPTIONS)))]

    def _key(self, name: str) -> ColumnElement[Any]:
        column = self.table.c.get(f"{name}_order", self.table.c[name])
        return func.nullif(column, "") if column.type.python_type is str else column

    def _picked(self, name: str, sent: Mapping[str, str]) -> tuple[str, ...]:
        if self.is_dated(name):
            return sent.get(f"{name}.0", ""), sent.get(f"{name}.1", "")
        values = {value for key, value in sent.items() if value and key.partition(".")[0] == name}
        return tuple(sorted(values)[:MOST_OPTIONS])

    def _conditions(self, selection: Selection) -> Iterator[ColumnElement[bool]]:
        for word in plain(selection.words).split()[:MOST_WORDS]:
            # Words are found by their beginning, a number also by its last figures.
            yield Position(self.table.c.words, word if word.isdecimal() else f" {word}") > 0
        for name, values in selection.filters.items():
            yield self.condition(name, values)

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Override this and `is_dated` for a filter that is no column."""
        if self.is_dated(name):
            first, last = map(day_of, values)
            return self.table.c[name].between(first or date.min, last or date.max)
        return self.table.c[name].in_(values)


def day_of(typed: str) -> date | None:
    return as_date(typed)[0]

"""Define a list's columns and filters, and turn a query string into SQL."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import lru_cache
from typing import Any
from urllib.parse import parse_qsl, urlencode

from sqlalchemy import (
    ColumnElement,
    Connection,
    Date,
    Integer,
    Select,
    Table,
    and_,
    false,
    func,
    or_,
    select,
    true,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement

from hub.catalogue import text
from office.kit.council.cached_sql import cached_sql
from office.kit.formats import format_number
from office.kit.tabular.cells import as_date, format_value, tidy
from office.kit.tabular.words import normalize_text

PAGE_SIZES = (20, 50, 200)
MAX_OPTIONS = 100
MAX_SEARCH_WORDS = 12


class Position(FunctionElement[int]):
    """The 1-based position of a normalized word in a text, or 0. A space may precede the word."""

    type = Integer()
    inherit_cache = True


@compiles(Position)
def _compile_position(element: Position, compiler: SQLCompiler, **kwargs: Any) -> str:
    words, word = (compiler.process(clause, **kwargs) for clause in element.clauses)
    if compiler.dialect.name == "postgresql":
        return f"strpos({words}, {word})"
    # `GLOB` skips to the word's first letter, so it rules rows out faster than `instr` or `LIKE`.
    has_letters = f"{words} GLOB '*' || ltrim({word}) || '*'"
    return f"CASE WHEN {has_letters} THEN instr({words}, {word}) ELSE 0 END"


@dataclass(frozen=True)
class ListColumn:
    """A column. `label` and the values of `choices` are catalogue keys; `states` selects icons."""

    name: str
    label: str
    choices: Mapping[str, str] = field(default_factory=dict)
    states: Mapping[str, str] = field(default_factory=dict)

    def show(self, value: Any, language: str) -> str:
        if value in self.choices:
            return text(language, self.choices[value])
        if type(value) is int:
            return format_number(language, value)
        return value if isinstance(value, str) else format_value(value)


@dataclass(frozen=True)
class TitledColumn(ListColumn):
    """A filter whose values are ids, displayed by their `titles`."""

    titles: Mapping[str, str] = field(default_factory=dict)

    def show(self, value: Any, language: str) -> str:
        return self.titles.get(value, str(value))


@dataclass(frozen=True)
class Selection:
    """Search, filters, order and page. A date filter holds its first and last day as entered."""

    words: str = ""
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    sort: str = ""  # a column, with `-` before it for descending
    page: int = 1
    size: int = 50

    @property
    def conditions(self) -> int:
        """The number of active filters. The search counts as one."""
        return len(self.filters) + bool(self.words)

    def query(self, **changes: Any) -> str:
        """Return the query string with `changes` applied. The page defaults to 1."""
        new = replace(self, **{"page": 1, **changes})
        pairs = {
            f"{name}.{index}": value
            for name, values in new.filters.items()
            for index, value in enumerate(values)
        }
        pairs |= {"q": new.words, "sort": new.sort}
        if new.page != _DEFAULT.page:
            pairs["page"] = str(new.page)
        if new.size != _DEFAULT.size:
            pairs["size"] = str(new.size)
        return "&".join(_encode_pair(name, value) for name, value in pairs.items() if value)

    def without(self, name: str) -> str:
        """Return the query string without one filter."""
        return self.query(
            filters={key: values for key, values in self.filters.items() if key != name}
        )


_DEFAULT = Selection()


@lru_cache(maxsize=256)  # a page has dozens of links with the same filters
def _encode_pair(name: str, value: str) -> str:
    return urlencode({name: value})


@dataclass(frozen=True, kw_only=True)
class Listing:
    """A table shown as a list at `path`. The first column sorts it and links to `path/id`.

    `views` are tabs for all users, mapping a catalogue key to a query such as `reply=yes`.
    `named_views` are further tabs whose labels come from the data.
    """

    path: str
    table: Table
    columns: tuple[ListColumn, ...]
    filters: tuple[ListColumn, ...] = ()
    views: Mapping[str, str] = field(default_factory=dict)
    named_views: Mapping[str, str] = field(default_factory=dict)
    sort: str = ""  # the default order, if not by the first column

    def selection(self, query: Mapping[str, str] | str) -> Selection:
        params = dict(parse_qsl(query)) if isinstance(query, str) else query
        params = {name: tidy(value) for name, value in params.items()}
        sort = params.get("sort", "")
        page = params.get("page", "")
        filters = {column.name: self._filter_values(column.name, params) for column in self.filters}
        is_sortable = any(sort in (column.name, f"-{column.name}") for column in self.columns)
        sizes = {str(size): size for size in PAGE_SIZES}
        return Selection(
            words=params.get("q", "")[:200] if self.searchable else "",
            filters={name: values for name, values in filters.items() if any(values)},
            sort=sort if is_sortable else "",
            page=max(1, int(page[:9])) if page.isdecimal() else 1,
            size=sizes.get(params.get("size", ""), _DEFAULT.size),
        )

    @property
    def searchable(self) -> bool:
        return "words" in self.table.c

    def is_dated(self, name: str) -> bool:
        return isinstance(self.table.c[name].type, Date)

    def describe(self, column: ListColumn, selection: Selection, language: str) -> str:
        """Describe an active filter: `Cơ quan: Sở Y tế, Sở Nội vụ`."""
        values = (column.show(value, language) or "…" for value in selection.filters[column.name])
        summary = (" – " if self.is_dated(column.name) else ", ").join(values)
        return f"{text(language, column.label)}: {summary}"

    def where(self, selection: Selection) -> ColumnElement[bool]:
        return all_of(*self._conditions(selection))

    def rows(self, selection: Selection) -> Select[Any]:
        """Select the rows of all pages, in order; empty cells come last either way."""
        sort = selection.sort or self.sort or self.columns[0].name
        key = self._key(sort.removeprefix("-"))
        order = _direction(key, descending=sort.startswith("-"))
        tie_breakers = self._key(self.columns[0].name), self.table.c.id
        return ordered_rows(self.table, self.where(selection), order, *tie_breakers)

    def counts(
        self, connection: Connection, selections: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Count all selections in one pass. Override this where indexes are faster."""
        conditions = [self.where(selection) for selection in selections]
        distinct = dict.fromkeys(conditions)  # the selection is often one of the tabs
        row = connection.execute(_counts(self.table, visible, *distinct)).one()
        counted = dict(zip(distinct, row, strict=True))
        return [counted[condition] for condition in conditions]

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        query = _commonest(self.table.c[name], self._key(name), visible)
        return [value for _, value in sorted(connection.execute(query))]

    def _key(self, name: str) -> ColumnElement[Any]:
        return _sort_key(self.table, name)

    def _filter_values(self, name: str, params: Mapping[str, str]) -> tuple[str, ...]:
        """Return a filter's values in a query. A date filter has its first and last day."""
        if self.is_dated(name):
            return params.get(f"{name}.0", ""), params.get(f"{name}.1", "")
        values = {value for key, value in params.items() if value and key.partition(".")[0] == name}
        return tuple(sorted(values)[:MAX_OPTIONS])

    def _conditions(self, selection: Selection) -> Iterator[ColumnElement[bool]]:
        for name, values in selection.filters.items():  # first, since they are cheaper to test
            yield self.condition(name, values)
        for word in normalize_text(selection.words).split()[:MAX_SEARCH_WORDS]:
            # Words match by prefix, and numbers anywhere.
            yield Position(self.table.c.words, word if word.isdecimal() else f" {word}") > 0

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Return a filter's condition. Override this and `is_dated` if it is not a column."""
        if self.is_dated(name):
            return is_between(self.table.c[name], *map(parse_filter_date, values))
        return _is_among(self.table, name, values)


@cached_sql
def all_of(*conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    """Join conditions with AND.

    The same conditions give the same object, so that what is built on it is cached too.
    """
    return and_(true(), *conditions)


@cached_sql
def any_of(*conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    return or_(false(), *conditions)


@cached_sql
def _is_among(table: Table, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
    # SQLAlchemy rewrites a statement with `IN` each time it runs.
    return table.c[name] == values[0] if len(values) == 1 else table.c[name].in_(values)


@cached_sql
def is_between(
    day: ColumnElement[Any], first: date | None, last: date | None
) -> ColumnElement[bool]:
    return day.between(first or date.min, last or date.max)


@cached_sql
def _sort_key(table: Table, name: str) -> ColumnElement[Any]:
    """Return what to sort a column by: its `_order` column if it has one. Empty text is NULL."""
    column = table.c.get(f"{name}_order", table.c[name])
    return func.nullif(column, "") if column.type.python_type is str else column


@cached_sql
def _direction(key: ColumnElement[Any], *, descending: bool) -> ColumnElement[Any]:
    return (key.desc() if descending else key).nulls_last()


@cached_sql
def ordered_rows(
    table: Table, where: ColumnElement[bool], *order: ColumnElement[Any]
) -> Select[Any]:
    return select(table).where(where).order_by(*order)


@cached_sql
def _counts(
    table: Table, visible: ColumnElement[bool], *conditions: ColumnElement[bool]
) -> Select[*tuple[Any, ...]]:
    counts = (func.count().filter(condition) for condition in conditions)
    return select(*counts).select_from(table).where(visible)


@cached_sql
def _commonest(
    column: ColumnElement[Any], key: ColumnElement[Any], visible: ColumnElement[bool]
) -> Select[Any, Any]:
    texts = select(func.min(key), column).where(visible, column != "")
    return texts.group_by(column).order_by(func.count().desc(), column).limit(MAX_OPTIONS)


def parse_filter_date(raw_value: str) -> date | None:
    return as_date(raw_value)[0]

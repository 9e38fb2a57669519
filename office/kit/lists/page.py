"""One page of a list, as rendered by `lists/parts.html`, and the rows selected on it."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from math import ceil
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, Integer, Select, Table, bindparam

from hub.catalogue import is_offered, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.lists.listing import PAGE_SIZES, ListColumn, Listing, Selection, parse_filter_date
from office.kit.lists.saved_views import get_saved_views, may_share_views

MAX_FORM_FIELDS = max(PAGE_SIZES) + 10  # of the form that submits the selected rows
MAX_SELECTED = 20_000


class Tab(NamedTuple):
    name: str
    query: str
    saved: int = 0  # the id of a saved view


class ListPage:
    """A page of a list. Its rows, counts and filter options come only from `visible` rows."""

    sizes = PAGE_SIZES

    def __init__(
        self,
        connection: Connection,
        request: PageRequest,
        listing: Listing,
        visible: ColumnElement[bool],
    ) -> None:
        self.listing = listing
        self.selection = listing.selection(request.query)
        self.tabs = _tabs(connection, request, listing)
        self.shares = may_share_views(request)
        views = [listing.selection(tab.query) for tab in self.tabs]
        self.total, *self.counts = self.count(connection, views, visible)
        self.empty = not self.counts[0]
        self.pages = max(1, ceil(self.total / self.selection.size))
        self.page = min(self.selection.page, self.pages)
        self.skipped = (self.page - 1) * self.selection.size
        self.rows = self._read(connection, visible)
        self._options = {
            column.name: [value for value, key in column.choices.items() if is_offered(key)]
            or listing.options(connection, column.name, visible)
            for column in listing.filters
            if not listing.is_dated(column.name)
        }

    def count(
        self, connection: Connection, tabs: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Return how many rows match the current selection, then how many each tab has."""
        return self.listing.counts(connection, [self.selection, *tabs], visible)

    def ids(self, connection: Connection, visible: ColumnElement[bool]) -> Sequence[Any]:
        ids = _page_of_ids(self.listing.rows(self.selection), self.listing.table, visible)
        # Lets the scan stop at the last match.
        limit = min(self.selection.size, self.total - self.skipped)
        return connection.scalars(ids, {"size": limit, "skipped": self.skipped}).all()

    def around_ids(self) -> Selection:
        """Return the selection with which the page's rows are loaded, once their ids are known.

        It drops the search but keeps the filters, since one may include rows that are otherwise
        hidden.
        """
        return replace(self.selection, words="")

    def _read(
        self, connection: Connection, visible: ColumnElement[bool]
    ) -> Sequence[Mapping[Any, Any]]:
        """Return the rows of this page.

        They are loaded by id, because sorting whole rows takes five times as long.
        """
        rows = _with_ids(self.listing.rows(self.around_ids()), self.listing.table)
        return connection.execute(rows, {"ids": self.ids(connection, visible)}).mappings().all()

    @property
    def tab(self) -> Tab | None:
        """The active tab, even if the user has changed its order."""
        queries = self.selection.query(), self.selection.query(sort="", size=PAGE_SIZES[1])
        return next(
            (tab for query in queries for tab in reversed(self.tabs) if tab.query == query), None
        )

    @property
    def unread_days(self) -> list[str]:
        """The values of the date filters that could not be parsed."""
        dated = (
            values for name, values in self.selection.filters.items() if self.listing.is_dated(name)
        )
        return [value for pair in dated for value in pair if value and not parse_filter_date(value)]

    def options(self, column: ListColumn) -> list[str]:
        selected = self.selection.filters.get(column.name, ())
        return list(dict.fromkeys((*self._options[column.name], *selected)))


@cached_sql
def _page_of_ids(rows: Select[Any], table: Table, visible: ColumnElement[bool]) -> Select[Any]:
    ids = rows.with_only_columns(table.c.id).where(visible)
    return ids.limit(bindparam("size", type_=Integer)).offset(bindparam("skipped", type_=Integer))


@cached_sql
def _with_ids(rows: Select[Any], table: Table) -> Select[Any]:
    return rows.where(table.c.id.in_(bindparam("ids", expanding=True)))


def _tabs(connection: Connection, request: PageRequest, listing: Listing) -> list[Tab]:
    tabs = []
    for key, query in {"parts.all": "", **listing.views}.items():
        tabs.append(Tab(text(request.user.language, key), listing.selection(query).query()))
    for name, query in listing.named_views.items():
        tabs.append(Tab(name, listing.selection(query).query()))
    saved = get_saved_views(connection, request, listing)
    return tabs + [Tab(view.name, view.query, view.id) for view in saved]


def parse_ids(texts: Iterable[str]) -> list[int]:
    return [int(value) for value in texts if re.fullmatch(r"[0-9]{1,9}", value)]


def chosen_ids(
    connection: Connection, request: PageRequest, listing: Listing, visible: ColumnElement[bool]
) -> list[int]:
    """Return the ids of the checked rows in list order, or of every page if `all` was sent."""
    selection = listing.selection(request.form.get("query", ""))
    key = listing.table.c.id
    rows = listing.rows(selection).with_only_columns(key).where(visible)
    if "all" not in request.form:
        rows = rows.where(key.in_(parse_ids(request.form_lists.get("row", ()))))
    ids = list(connection.scalars(rows.limit(MAX_SELECTED + 1)))
    if len(ids) > MAX_SELECTED:
        raise UserError("parts.too_many_chosen", limit=MAX_SELECTED)
    return ids

"""One page of a list as the macros of `lists/parts.html` draw it, and the rows chosen on it."""

from __future__ import annotations

import re
from dataclasses import replace
from math import ceil
from typing import TYPE_CHECKING, Any, NamedTuple

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.lists.listing import SIZES, day_of
from office.kit.lists.views import shares_views, views_of

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection

    from hub.web.asking import Ask
    from office.kit.lists.listing import ListColumn, Listing, Selection

FIELDS = max(SIZES) + 10  # of the form with the chosen rows
MOST_CHOSEN = 20_000


class Tab(NamedTuple):
    name: str
    query: str
    saved: int = 0  # the id of a saved view


class ListPage:
    """Rows, counts and the choices of filters all come from the `visible` rows alone."""

    sizes = SIZES

    def __init__(
        self, connection: Connection, ask: Ask, listing: Listing, visible: ColumnElement[bool]
    ) -> None:
        self.listing, self.selection = listing, listing.selection(ask.query)
        self.tabs, self.shares = _tabs(connection, ask, listing), shares_views(ask)
        views = [listing.selection(it.query) for it in self.tabs]
        self.total, *self.counts = self.count(connection, views, visible)
        self.empty = not self.counts[0]
        self.pages = max(1, ceil(self.total / self.selection.size))
        self.page = min(self.selection.page, self.pages)
        self.skipped = (self.page - 1) * self.selection.size
        self.rows = self._read(connection, visible)
        self._options = {
            it.name: list(it.choices) or listing.options(connection, it.name, visible)
            for it in listing.filters
            if not listing.is_dated(it.name)
        }

    def count(
        self, connection: Connection, tabs: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Return how many rows are selected, then how many each tab has."""
        return self.listing.counts(connection, [self.selection, *tabs], visible)

    def ids(self, connection: Connection, visible: ColumnElement[bool]) -> Sequence[Any]:
        """Return the ids of this page, in any order."""
        ids = self.listing.rows(self.selection).with_only_columns(self.listing.table.c.id)
        most = min(self.selection.size, self.total - self.skipped)  # it stops at the last match
        return connection.scalars(ids.where(visible).limit(most).offset(self.skipped)).all()

    def around_ids(self) -> Selection:
        """Return where the page's ids are looked up. A filter may show what is otherwise hidden."""
        return replace(self.selection, words="")

    def _read(
        self, connection: Connection, visible: ColumnElement[bool]
    ) -> Sequence[Mapping[Any, Any]]:
        """Sorting whole rows to keep a page of them takes five times as long as sorting ids."""
        rows = self.listing.rows(self.around_ids())
        shown = self.listing.table.c.id.in_(self.ids(connection, visible))
        return connection.execute(rows.where(shown)).mappings().all()

    @property
    def tab(self) -> Tab | None:
        """The view that is shown, also where it has been sorted differently since."""
        queries = self.selection.query(), self.selection.query(sort="", size=SIZES[1])
        return next((it for one in queries for it in reversed(self.tabs) if it.query == one), None)

    @property
    def unread_days(self) -> list[str]:
        dated = (its for it, its in self.selection.filters.items() if self.listing.is_dated(it))
        return [typed for pair in dated for typed in pair if typed and not day_of(typed)]

    def options(self, column: ListColumn) -> list[str]:
        picked = self.selection.filters.get(column.name, ())
        return list(dict.fromkeys((*self._options[column.name], *picked)))


def _tabs(connection: Connection, ask: Ask, listing: Listing) -> list[Tab]:
    fixed = {"parts.all": "", **listing.views}.items()
    return [
        *(Tab(text(ask.here.language, key), listing.selection(it).query()) for key, it in fixed),
        *(Tab(name, listing.selection(it).query()) for name, it in listing.named_views.items()),
        *(Tab(it["name"], it["query"], it["id"]) for it in views_of(connection, ask, listing)),
    ]


def ids_in(texts: Iterable[str]) -> list[int]:
    return [int(it) for it in texts if re.fullmatch(r"[0-9]{1,9}", it)]


def chosen_ids(
    connection: Connection, ask: Ask, listing: Listing, visible: ColumnElement[bool]
) -> list[int]:
    """Return the ticked rows, or with `all` those of every page, in the order of the list."""
    selection, key = listing.selection(ask.form.get("query", "")), listing.table.c.id
    rows = listing.rows(selection).with_only_columns(key).where(visible)
    if "all" not in ask.form:
        rows = rows.where(key.in_(ids_in(ask.ticked.get("row", ()))))
    found = list(connection.scalars(rows.limit(MOST_CHOSEN + 1)))
    if len(found) > MOST_CHOSEN:
        raise Refused("parts.too_many_chosen", limit=MOST_CHOSEN)
    return found

"""Which tasks a board or a calendar shows: whose they are, and the table's other filters."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from office.tasks.records import PATH
from office.tasks.tables import tasks
from office.tasks.views.conditions import visible
from office.tasks.views.listing import listing_for

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.kit.lists.listing import Selection

EVERYBODY = "all"


class Scope:
    """Without a query it is what the visitor follows, or else their work, or else everything."""

    def __init__(self, connection: Connection, ask: Ask, query: Mapping[str, str] | str) -> None:
        self.listing = listing = listing_for(connection, ask, query)
        self.selection = listing.selection(query)
        self.tabs = {it: self._narrowed(whose=(it,)) for it in ("mine", "followed")}
        self.tabs[EVERYBODY] = self._narrowed(whose=())
        counts = select(*(func.count().filter(listing.where(it)) for it in self.tabs.values()))
        found = connection.execute(counts.select_from(tasks).where(visible(ask))).one()
        self.counts = dict(zip(self.tabs, found, strict=True))
        if not query:
            own = (it for it in ("followed", "mine") if self.counts[it])
            self.selection = self.tabs[next(own, EVERYBODY)]
        self.where = visible(ask) & listing.where(self.selection)
        self.said = self._said(ask.here.language)

    def link(self, **filters: tuple[str, ...]) -> str:
        """Return the table of those among these tasks that have some more values."""
        return f"{PATH}?{self._narrowed(**filters).query()}"

    def _narrowed(self, **filters: tuple[str, ...]) -> Selection:
        every = {**self.selection.filters, **filters}
        return replace(self.selection, filters={it: its for it, its in every.items() if its})

    def _said(self, language: str) -> list[str]:
        picked = self.selection.filters.keys() - {"whose"}
        columns = (it for it in self.listing.filters if it.name in picked)
        words = [f"“{self.selection.words}”"] if self.selection.words else []
        return [*words, *(self.listing.describe(it, self.selection, language) for it in columns)]

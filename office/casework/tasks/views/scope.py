"""Which tasks a board or a calendar shows: whose they are, and the table's other filters."""

from collections.abc import Mapping
from dataclasses import replace

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.casework.tasks.store import PATH
from office.casework.tasks.views.conditions import visible
from office.casework.tasks.views.lists import listing_for
from office.kit.lists.listing import Selection, all_of

EVERYBODY = "all"


class Scope:
    """The tasks that the query chooses.

    Without a query they are those that the user follows, or else their own work, or else all.
    """

    def __init__(
        self, connection: Connection, request: PageRequest, query: Mapping[str, str] | str
    ) -> None:
        self.listing = listing = listing_for(connection, request, query)
        self.selection = listing.selection(query)
        self.tabs = {name: self._narrowed(whose=(name,)) for name in ("mine", "followed")}
        self.tabs[EVERYBODY] = self._narrowed(whose=())
        row = listing.counts(connection, list(self.tabs.values()), visible(request))
        self.counts = dict(zip(self.tabs, row, strict=True))
        if not query:
            own = (name for name in ("followed", "mine") if self.counts[name])
            self.selection = self.tabs[next(own, EVERYBODY)]
        shown = (name for name, tab in self.tabs.items() if tab.filters == self.selection.filters)
        self.whose = next(shown, EVERYBODY)
        self.where = all_of(visible(request), listing.where(self.selection))
        self.descriptions = self._describe_filters(request.user.language)

    def link(self, **filters: tuple[str, ...]) -> str:
        """Return the address of the table that lists these tasks, narrowed by further filters."""
        return f"{PATH}?{self._narrowed(**filters).query()}"

    def _narrowed(self, **filters: tuple[str, ...]) -> Selection:
        """Return the selection with some filters replaced. An empty tuple removes a filter."""
        every = {**self.selection.filters, **filters}
        return replace(
            self.selection, filters={name: values for name, values in every.items() if values}
        )

    def _describe_filters(self, language: str) -> list[str]:
        """Return a phrase for the search words, and for each filter other than "whose"."""
        picked = self.selection.filters.keys() - {"whose"}
        columns = (column for column in self.listing.filters if column.name in picked)
        words = [f"“{self.selection.words}”"] if self.selection.words else []
        return [
            *words,
            *(self.listing.describe(column, self.selection, language) for column in columns),
        ]

"""Finds a page among years of cases, with at most one pass over them."""

from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import ColumnElement, Connection, Text, cast, func, select

from office.casework.feedback.tables import cases
from office.kit.lists import ListPage
from office.kit.lists.listing import Selection

NEAR_START = 2000  # rows; a few recent cases would be the last that the other end reaches


class CasePage(ListPage):
    _found: Sequence[str] = ()

    def count(
        self, connection: Connection, tabs: list[Selection], visible: ColumnElement[bool]
    ) -> list[int]:
        """Return the number of matching cases, then that of each tab.

        No index finds words, so a search remembers the ids that it found while counting.
        """
        if not self.selection.words:
            return super().count(connection, tabs, visible)
        ids = self.listing.rows(self.selection).with_only_columns(cases.c.id).where(visible)
        # As one text: 50,000 rows of one id would take longer to fetch than to find.
        joined = func.aggregate_strings(cast(ids.subquery().c.id, Text), " ")
        self._found = (connection.scalar(select(joined)) or "").split()
        return [len(self._found), *self.listing.counts(connection, tabs, visible)]

    def ids(self, connection: Connection, visible: ColumnElement[bool]) -> Sequence[int]:
        """Return the ids on this page. A page near the end is read in reverse order."""
        end = min(self.skipped + self.selection.size, self.total)
        if self.selection.words:
            return [*map(int, self._found[self.skipped : end])]
        if self.skipped <= max(self.total - end, NEAR_START):
            return super().ids(connection, visible)
        sort = self.selection.sort or self.listing.sort
        turned = replace(self.selection, sort=f"-{sort}".removeprefix("--"))
        ids = self.listing.rows(turned).with_only_columns(cases.c.id).where(visible)
        return connection.scalars(ids.offset(self.total - end).limit(end - self.skipped)).all()

    def around_ids(self) -> Selection:
        """Return the selection with which this page's rows are loaded by their ids.

        It has no filters, or the database would prefer their index to the ids.
        """
        return replace(self.selection, words="", filters={})

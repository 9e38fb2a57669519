"""A staged office and a newer one, and the proof that a row is the same in both."""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from sqlalchemy import Column, ColumnElement, Connection, Engine, Row, Table

from db.any_release import read_rows
from hub.auth.restores import HUB
from hub.settings import Settings
from office.casework.feedback.tables import reporters
from office.kit.changes import Change, change
from office.kit.database.tables import changed_rows
from office.public.submissions.tables import submissions
from office.public.submissions.targets import REPORTER, SUBMISSION, name_of

type Rows = Sequence[Row[Any]]


@dataclass(frozen=True)
class Offices:
    """`continued` says that the newer office went on from the backup itself.

    Only then is a row with the same id the same row, and a missing row a deleted one.
    """

    staged: Engine
    settings: Settings  # of the staged folder
    newer: Connection
    continued: bool
    now: int
    shared: int  # the id of the last change that both logs have, or 0

    def ours(self, *columns: Column[Any], where: ColumnElement[bool] | None = None) -> Rows:
        with self.staged.connect() as connection:
            return read_rows(connection, *columns, where=where)

    def theirs(self, *columns: Column[Any], where: ColumnElement[bool] | None = None) -> Rows:
        return read_rows(self.newer, *columns, where=where)

    def deleted(self, *columns: Column[Any], where: ColumnElement[bool] | None = None) -> Rows:
        """Return the staged rows whose values the newer office has provably deleted."""
        if not self.continued:
            return []
        kept = set(self.theirs(*columns))
        return [row for row in self.ours(*columns, where=where) if row not in kept]

    def knows(self, table: Table) -> Callable[[int], bool]:
        """Return a test whether the newer office once had a logged row just as the staged has it.

        It is then the same row there, and any difference is that office's later doing.
        """
        if self.continued or not self.shared:
            return lambda _: self.continued
        own = {row.row_id for row in self.ours(changed_rows.c.row_id, where=self._since(table))}
        return lambda id: str(id) not in own

    def changed_there(self, table: Table) -> set[int]:
        """Return the ids of the logged rows that the newer office has written on its own."""
        rows = self.theirs(changed_rows.c.row_id, where=self._since(table))
        return {int(row.row_id) for row in rows}

    def _since(self, table: Table) -> ColumnElement[bool]:
        return (changed_rows.c.table_name == table.name) & (changed_rows.c.change > self.shared)

    def change(self) -> AbstractContextManager[Change]:
        return change(self.staged, HUB, self.now)

    @cached_property
    def senders(self) -> dict[str, str]:
        """The staged name of each submission and reporter, by its name in the newer office.

        Each has the digest of a random key. A clerk can replace a reporter's.
        """
        same = {}
        for kind, table in ((SUBMISSION, submissions), (REPORTER, reporters)):
            columns = table.c["id", "key", "at"]
            ours = self.ours(*columns)
            by_key = {row.key: row.id for row in ours}
            may_differ = self.continued and kind == REPORTER
            by_id = {(row.id, row.at): row.id for row in ours if may_differ}
            for row in self.theirs(*columns):
                if id := by_key.get(row.key) or by_id.get((row.id, row.at)):
                    same[name_of(kind, row.id)] = name_of(kind, id)
        return same

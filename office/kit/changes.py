"""The way to write to an office table: who, when, before and after are logged with the change.

    with change(ask.site.office, ask.by, ask.now) as c:
        c.expect(guests, guest, shown)  # `version(connection, guests, guest)` when the form opened
        c.update(guests, guest, name="Lê Thị Hoa")

Bookkeeping that nobody answers for (a job's progress, a notice that was read, the search index)
is written with `db.engine.write(engine)` or `c.connection`, in tables of its own.
"""

from __future__ import annotations

from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import func, select
from sqlalchemy.exc import IntegrityError

from db.engine import write
from hub.meeting.base import Refused
from office.kit.database.migrate import declared
from office.kit.database.rows import Values, decode, digest_of, encode, key_of
from office.kit.database.tables import changed_rows, changes
from office.kit.search.index import index, index_new

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection, Engine, RowMapping, Table

    from hub.auth.audit import By

Id = int | str
_LATEST = select(changes.c.id, changes.c.digest).order_by(changes.c.id.desc()).limit(1)


class Stale(Refused):
    """Somebody else has changed or deleted the row in the meantime."""


class Revision(Struct, frozen=True, kw_only=True):
    """What one change did to one row; no `before`: inserted, no `after`: deleted."""

    change: int
    at: int
    actor: str
    undoes: int | None
    table: str
    id: Any
    before: Values | None
    after: Values | None


class Change:
    """One transaction of one person. If it changes no row it is not logged, and `id` becomes 0."""

    def __init__(self, connection: Connection, by: By, now: int) -> None:
        last = connection.execute(_LATEST).first()
        self._previous: str = last.digest if last else ""
        self.connection, self.by, self.now = connection, by, now
        self.id: int = last.id + 1 if last else 1
        self._undoes: int | None = None
        self._rows: list[tuple[int, int, str, str, str | None, str | None]] = []

    @property
    def logged_id(self) -> int:
        """What `id` will be if the change ends now."""
        return self.id if self._rows else 0

    def insert(self, table: Table, /, **values: object) -> Any:
        """Add a row and return its id."""
        statement = table.insert().returning(table)
        row = self.connection.execute(statement, _storable(values)).mappings().one()
        self._note(table, row[key_of(table)], None, encode(row))
        return row[key_of(table)]

    def insert_all(self, table: Table, rows: Sequence[Values]) -> list[RowMapping]:
        """Add rows with the same columns in one statement, and return them in the order of ids."""
        if not rows:
            return []
        key, statement = key_of(table), table.insert().returning(table)
        made = self.connection.execute(statement, [_storable(it) for it in rows]).all()
        added = sorted((it._mapping for it in made), key=lambda it: it[key])
        for row in added:
            self._log(table, row[key], None, encode(row))
        index_new(self.connection, table, made)
        return added

    def update(self, table: Table, id: Id, /, **values: object) -> None:
        """Set some columns of a row; Stale if it is gone."""
        before = self._read(table, id)
        statement = table.update().where(key_of(table) == id).values(_storable(values))
        row = self.connection.execute(statement.returning(table)).mappings().one()
        self._note(table, id, before, encode(row))

    def delete(self, table: Table, id: Id, /) -> None:
        """Remove a row; Stale if it is gone."""
        before = self._read(table, id)
        self.connection.execute(table.delete().where(key_of(table) == id))
        self._note(table, id, before, None)

    def expect(self, table: Table, id: Id, shown: int, /) -> None:
        """Raise Stale unless the row still has the `version` that the person was shown."""
        if version(self.connection, table, id) != shown:
            raise Stale("data.stale")

    def undo(self, change_id: int) -> list[Revision]:
        """Take back a whole change of the same person and return what it had done.

        Stale if one of its rows is no longer as it left it, or other rows stand in the way.
        """
        done = revisions(self.connection, change_id)
        if not done or done[0].actor != self.by.actor:
            raise Refused("data.not_yours")
        if self.connection.scalar(select(changes.c.id).where(changes.c.undoes == change_id)):
            raise Refused("data.undone")
        try:
            for revision in reversed(done):
                self._revert(revision)
        except (IntegrityError, Stale) as conflict:
            raise Stale("data.changed_since") from conflict
        self._undoes = change_id
        return done

    def _revert(self, revision: Revision) -> None:
        table = declared().tables[revision.table]
        if revision.after is None:
            self.insert(table, **revision.before or {})
        elif not revision.after.items() <= decode(table, self._read(table, revision.id)).items():
            raise Stale("data.stale")
        elif revision.before is None:
            self.delete(table, revision.id)
        else:
            self.update(table, revision.id, **revision.before)

    def _read(self, table: Table, id: Id) -> str:
        row = self.connection.execute(select(table).where(key_of(table) == id)).mappings().first()
        if row is None:
            raise Stale("data.gone")
        return encode(row)

    def _note(self, table: Table, id: Id, before: str | None, after: str | None) -> None:
        if before != after:
            self._log(table, id, before, after)
            index(self.connection, table, id)

    def _log(self, table: Table, id: Id, before: str | None, after: str | None) -> None:
        self._rows.append((self.id, len(self._rows), table.name, str(id), before, after))

    def _write_log(self) -> None:
        if not self._rows:
            self.id = 0
            return
        head = (self.id, self.now, self.by.actor, self.by.address, self._undoes)
        digest = digest_of(self._previous, head, self._rows)
        logged = dict(zip(changes.c.keys(), (*head, digest), strict=True))
        self.connection.execute(changes.insert(), logged)
        rows = [dict(zip(changed_rows.c.keys(), row, strict=True)) for row in self._rows]
        self.connection.execute(changed_rows.insert(), rows)


@contextmanager
def change(engine: Engine, by: By, now: int) -> Iterator[Change]:
    """Hold the office's write lock for one change: committed at the end, rolled back on error."""
    with write(engine) as connection, change_within(connection, by, now) as made:
        yield made


@contextmanager
def change_within(connection: Connection, by: By, now: int) -> Iterator[Change]:
    """Log a change in a transaction that has the write lock already, as a migration's has."""
    made = Change(connection, by, now)
    yield made
    made._write_log()


def version(connection: Connection, table: Table, id: Id) -> int:
    """Return the last change of a row, for a form to carry to `Change.expect`."""
    return connection.scalar(select(func.max(changed_rows.c.change)).where(_row(table, id))) or 0


def history(connection: Connection, table: Table, id: Id) -> list[Revision]:
    """Return all that was done to a row, oldest first."""
    return _revisions(connection, _row(table, id))


def revisions(connection: Connection, change_id: int) -> list[Revision]:
    """Return all that one change did, in its order."""
    return _revisions(connection, changes.c.id == change_id)


def _storable(values: Values) -> Values:
    """Drop NUL, which comes with text pasted from a PDF and which PostgreSQL refuses."""
    return {k: v.replace("\0", "") if isinstance(v, str) else v for k, v in values.items()}


def _row(table: Table, id: Id) -> ColumnElement[bool]:
    return (changed_rows.c.table_name == table.name) & (changed_rows.c.row_id == str(id))


def _revisions(connection: Connection, which: ColumnElement[bool]) -> list[Revision]:
    logged = select(changed_rows.join(changes)).where(which).order_by(*changed_rows.primary_key)
    found = []
    for row in connection.execute(logged).all():
        table = declared().tables[row.table_name]
        before, after = (line and decode(table, line) for line in (row.before, row.after))
        id = (after or before)[key_of(table).name]
        who = {"change": row.change, "at": row.at, "actor": row.actor, "undoes": row.undoes}
        found.append(Revision(**who, table=table.name, id=id, before=before, after=after))
    return found

"""Write to office tables, logging the user, the time, and each row before and after.

    with change(request.site.office, request.acting_user, request.now) as tx:
        tx.expect(guests, guest_id, form_version)  # the row's `version` when the form opened
        tx.update(guests, guest_id, name="Lê Thị Hoa")

Data that needs no audit trail (job progress, read notices, the search index) belongs in separate
tables, written with `db.engine.write(engine)` or `tx.connection`.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Engine, RowMapping, Table, Text, func, select
from sqlalchemy.exc import IntegrityError

from db.engine import write
from db.reader import forget_reads
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.database.migrate import load_metadata
from office.kit.database.rows import Values, change_digest, decode, encode, primary_key_of
from office.kit.database.tables import changed_rows, changes
from office.kit.doubles import check_new_row
from office.kit.edit_conflicts import check_overwrite, choice_name, editing
from office.kit.hooks import Hook
from office.kit.registry import implementations_of, secrecy_slices
from office.kit.search.index import index, index_new

Id = int | str
_LATEST_CHANGE = select(changes.c.id, changes.c.digest).order_by(changes.c.id.desc()).limit(1)
# Called at the end of every change, whose `touched` says what it wrote.
CHANGED: Hook[Callable[[Change], None]] = Hook()


class Stale(UserError):
    """Somebody else has changed or deleted the row in the meantime."""


class Revision(Struct, frozen=True, kw_only=True):
    """One change to one row. `before` is None for an insert, and `after` for a delete."""

    change: int
    at: int
    actor: str
    undoes: int | None
    table: str
    id: Any
    before: Values | None
    after: Values | None


class Change:
    """A logged transaction by one user. If no row changes, nothing is logged and `id` becomes 0."""

    def __init__(self, connection: Connection, acting_user: ActingUser, now: int) -> None:
        last = connection.execute(_LATEST_CHANGE).first()
        self._previous_digest: str = last.digest if last else ""
        self.connection = connection
        self.by = acting_user
        self.now = now
        self.id: int = last.id + 1 if last else 1
        self._undoes: int | None = None
        self._rows: list[tuple[int, int, str, str, str | None, str | None]] = []
        self.request: PageRequest | None = None  # set if a form makes the change
        self.touched: dict[str, dict[Id, bool]] = {}  # by table and id: whether the row is new
        self.settings: Settings | None = None  # set for a bulk action, which may run in a job
        # Each runs afterwards as a change of its own in the same transaction. Undo skips them.
        self.follow_ups: list[Callable[[Change], None]] = []

    @property
    def choice(self) -> str:
        """The user's answer on what becomes of the tasks that this change affects, or ""."""
        return self.request.form.get("dependents", "") if self.request else ""

    def touch(self, table: Table, *ids: Id) -> None:
        """Note rows that were written without the log, so that the `changed` hooks see them too."""
        self.touched[table.name] = dict.fromkeys(ids, False) | self.touched.get(table.name, {})

    @property
    def logged_id(self) -> int:
        """The id that this change will have in the log, or 0 if it has changed no row yet."""
        return self.id if self._rows else 0

    def insert(self, table: Table, /, **values: object) -> Any:
        statement = table.insert().returning(table)
        row = self.connection.execute(statement, _strip_nul(values)).mappings().one()
        check_new_row(self.connection, table, row)
        self._log_and_index(table, row[primary_key_of(table)], None, encode(row))
        return row[primary_key_of(table)]

    def insert_all(self, table: Table, rows: Sequence[Values]) -> list[RowMapping]:
        """Insert rows with the same columns in one statement, and return them ordered by id."""
        if not rows:
            return []
        key = primary_key_of(table)
        statement = table.insert().returning(table)
        inserted = self.connection.execute(statement, [_strip_nul(row) for row in rows]).all()
        added = sorted((row._mapping for row in inserted), key=lambda row: row[key])
        for row in added:
            self._log(table, row[key], None, encode(row))
        index_new(self.connection, table, inserted)
        return added

    def update(self, table: Table, id: Id, /, **values: object) -> None:
        """Update a row. Raise Stale if it no longer exists."""
        before = self._read(table, id)
        self._check_conflict(table, id, before, values)
        statement = table.update().where(primary_key_of(table) == id).values(_strip_nul(values))
        row = self.connection.execute(statement.returning(table)).mappings().one()
        self._log_and_index(table, id, before, encode(row))

    def update_or_insert(self, table: Table, key: Values, /, **values: object) -> None:
        """Update the row that has the values of `key`, or add one with them.

        The key is empty for a table of one row.
        """
        id = self.connection.scalar(select(primary_key_of(table)).filter_by(**key))
        if id is None:
            self.insert(table, **key, **values)
        else:
            self.update(table, id, **values)

    def delete(self, table: Table, id: Id, /) -> None:
        """Delete a row. Raise Stale if it no longer exists."""
        before = self._read(table, id)
        self.connection.execute(table.delete().where(primary_key_of(table) == id))
        self._log_and_index(table, id, before, None)

    def expect(self, table: Table, id: Id, expected_version: int, /) -> None:
        """Raise Stale unless the row still has the `version` that the user saw."""
        if version(self.connection, table, id) != expected_version:
            raise Stale("data.stale")

    def undo(self, change_id: int, *, own_only: bool = True) -> list[Revision]:
        """Undo a whole change made by the same user, and return its revisions.

        A caller that checks rights itself may undo a colleague's, with `own_only=False`.
        Raise Stale if one of its rows has changed since, or if a constraint prevents the undo.
        """
        undone = revisions(self.connection, change_id)
        if not undone or (own_only and undone[0].actor != self.by.actor):
            raise UserError("data.not_yours")
        if self.connection.scalar(select(changes.c.id).where(changes.c.undoes == change_id)):
            raise UserError("data.undone")
        try:
            for revision in reversed(undone):
                self._revert(revision)
        except (IntegrityError, Stale) as conflict:
            raise Stale("data.changed_since") from conflict
        self._undoes = change_id
        return undone

    def rewrite_lines(
        self, table: Table, ids: Collection[str], rewrite: Callable[[str | None], str | None]
    ) -> None:
        """Pass the JSON that this change will log about some rows through `rewrite`.

        Only a redaction, which erases personal data from the log, may do that.
        """
        for at, (change_id, position, name, id, before, after) in enumerate(self._rows):
            if name == table.name and id in ids:
                self._rows[at] = (change_id, position, name, id, rewrite(before), rewrite(after))

    def _check_conflict(self, table: Table, id: Id, stored: str, values: Values) -> None:
        """Raise EditConflict if a form would overwrite what was saved elsewhere since it opened."""
        if (edit := editing.get()) is None:
            return
        elsewhere = (changes.c.actor != self.by.actor) | changes.c.at.in_(edit.sent_elsewhere)
        by_others = elsewhere & (changes.c.address != "")  # the hub's own changes have no address
        since = _row_condition(table, id) & by_others & (changes.c.at > edit.opened)
        columns = {
            column
            for revision in _load_revisions(self.connection, since)
            for column in values
            if (revision.before or {}).get(column) != (revision.after or {}).get(column)
        }
        if columns:
            name_choice = partial(choice_name, self.connection, table)
            check_overwrite(edit.form, sorted(columns), decode(table, stored), values, name_choice)

    def _revert(self, revision: Revision) -> None:
        """Restore a row to what it was before a revision. Raise Stale if it has changed since."""
        table = load_metadata().tables[revision.table]
        if revision.after is None:
            self.insert(table, **revision.before or {})
        elif not revision.after.items() <= decode(table, self._read(table, revision.id)).items():
            raise Stale("data.stale")
        elif revision.before is None:
            self.delete(table, revision.id)
        else:
            self.update(table, revision.id, **revision.before)

    def _read(self, table: Table, id: Id) -> str:
        """Return a row as the log encodes it. Raise Stale if it does not exist."""
        query = select(table).where(primary_key_of(table) == id)
        row = self.connection.execute(query).mappings().first()
        if row is None:
            raise Stale("data.gone")
        return encode(row)

    def _log_and_index(self, table: Table, id: Id, before: str | None, after: str | None) -> None:
        if before != after:
            self._log(table, id, before, after)
            index(self.connection, table, id)

    def _log(self, table: Table, id: Id, before: str | None, after: str | None) -> None:
        """Note a row's JSON before and after. It is written to the log when the change ends."""
        self.touched.setdefault(table.name, {}).setdefault(id, before is None)
        self._rows.append((self.id, len(self._rows), table.name, str(id), before, after))

    def _write_log(self) -> None:
        """Write this change and its rows to the log, chained to the previous change's digest."""
        if not self._rows:
            self.id = 0
            return
        header = (self.id, self.now, self.by.actor, self.by.address, self._undoes)
        digest = change_digest(self._previous_digest, header, self._rows)
        entry = dict(zip(changes.c.keys(), (*header, digest), strict=True))
        self.connection.execute(changes.insert(), entry)
        rows = [dict(zip(changed_rows.c.keys(), row, strict=True)) for row in self._rows]
        self.connection.execute(changed_rows.insert(), rows)


@contextmanager
def change(engine: Engine, acting_user: ActingUser, now: int) -> Iterator[Change]:
    """Open a change under the office's write lock. Commit on exit, or roll back on error."""
    secrecy_slices()  # importing them takes seconds, and would otherwise happen under the lock
    with write(engine) as connection:
        with change_within(connection, acting_user, now) as tx:
            yield tx
            _call_hooks(tx)
        for follow_up in tx.follow_ups:
            with change_within(connection, acting_user, now) as following:
                following.request = tx.request
                follow_up(following)
    forget_reads(tx.touched)


def _call_hooks(tx: Change) -> None:
    for changed in implementations_of(CHANGED) if tx.touched else ():
        changed(tx)


@contextmanager
def change_within(connection: Connection, acting_user: ActingUser, now: int) -> Iterator[Change]:
    """Open a change in a transaction that already holds the write lock, such as a migration."""
    tx = Change(connection, acting_user, now)
    yield tx
    tx._write_log()


def version(connection: Connection, table: Table, id: Id) -> int:
    """Return the id of a row's latest change, which a form passes to `Change.expect`."""
    return (
        connection.scalar(select(func.max(changed_rows.c.change)).where(_row_condition(table, id)))
        or 0
    )


def created_at(connection: Connection, table: Table, id: Id) -> int:
    """Return when a logged row was inserted, without reading what it said."""
    query = select(func.min(changes.c.at)).join_from(changed_rows, changes)
    return connection.scalar(query.where(_row_condition(table, id))) or 0


def history(connection: Connection, table: Table, id: Id) -> list[Revision]:
    """Return a row's revisions, oldest first."""
    return _load_revisions(connection, _row_condition(table, id))


def revisions(connection: Connection, change_id: int) -> list[Revision]:
    return _load_revisions(connection, changes.c.id == change_id)


def deleted_rows(connection: Connection, table: Table) -> list[Values]:
    """Return what a table's rows held when they were deleted, even if an undo has restored them."""
    deletions = (changed_rows.c.table_name == table.name) & changed_rows.c.after.is_(None)
    return [logged.before for logged in _load_revisions(connection, deletions) if logged.before]


def _strip_nul(values: Values) -> Values:
    """Drop NUL, which comes with text pasted from a PDF and which PostgreSQL refuses."""
    return {
        name: value.replace("\0", "") if isinstance(value, str) else value
        for name, value in values.items()
    }


def version_column(table: Table) -> ColumnElement[int]:
    """Return `version` as a column, for a query that reads many rows of the table."""
    latest = select(func.coalesce(func.max(changed_rows.c.change), 0)).where(
        changed_rows.c.table_name == table.name, changed_rows.c.row_id == table.c.id.cast(Text)
    )
    return latest.label("version")


def has_changed(person: str, table: Table) -> ColumnElement[bool]:
    theirs = select(changes.c.id).join_from(changed_rows, changes).where(changes.c.actor == person)
    return theirs.where(
        changed_rows.c.table_name == table.name, changed_rows.c.row_id == table.c.id.cast(Text)
    ).exists()


def _row_condition(table: Table, id: Id) -> ColumnElement[bool]:
    return (changed_rows.c.table_name == table.name) & (changed_rows.c.row_id == str(id))


def _load_revisions(connection: Connection, condition: ColumnElement[bool]) -> list[Revision]:
    query = select(changed_rows.join(changes)).where(condition).order_by(*changed_rows.primary_key)
    result = []
    for row in connection.execute(query).all():
        table = load_metadata().tables[row.table_name]
        before, after = (line and decode(table, line) for line in (row.before, row.after))
        id = (after or before)[primary_key_of(table).name]
        revision = Revision(
            change=row.change,
            at=row.at,
            actor=row.actor,
            undoes=row.undoes,
            table=table.name,
            id=id,
            before=before,
            after=after,
        )
        result.append(revision)
    return result

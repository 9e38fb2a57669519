"""Redact logged rows and their history, for data that the law forbids keeping.

A redacted change keeps its digest, so the hash chain and any recorded head stay valid. The digest
of what remains is stored in a logged row, and `verify` reports the redaction.
"""

from collections.abc import Callable, Collection, Iterable
from typing import Any

import msgspec
from sqlalchemy import Column, Connection, Table, select

from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.database.rows import Values, change_digest, encode, primary_key_of
from office.kit.database.tables import ChangedRow, changed_rows, changes, redactions
from office.kit.derived_columns import derived_values
from office.kit.search.index import index


def redact_rows(
    tx: Change, column: Column[int], values: Collection[int], /, **replacements: object
) -> set[int]:
    """Overwrite columns in the rows whose `column` ever held one of `values`. Return their ids.

    This includes deleted rows, and what the running change has written to those rows so far.
    """
    table = column.table
    connection = tx.connection
    # The search column repeats the text.
    if "words" in table.c and "derive" in table.c.words.info:
        replacements = {"words": "", **replacements}
    query = select(changed_rows).filter_by(table_name=table.name)
    if column.primary_key:  # avoids reading a large table's whole history
        query = query.where(changed_rows.c.row_id.in_([*map(str, values)]))
    revisions = fetch_all(connection, ChangedRow, query)
    ids = {
        revision.row_id for revision in revisions if _last_values(revision)[column.name] in values
    }
    affected = (revision for revision in revisions if revision.row_id in ids)
    _redact_revisions(tx, affected, lambda _: replacements)
    tx.rewrite_lines(table, ids, lambda line: _redact_line(line, lambda _: replacements))
    for id in map(int, ids):
        _overwrite(connection, table, id, replacements)
    return set(map(int, ids))


def redact_texts(
    tx: Change, table: Table, id: int, names: Collection[str], mask: Callable[[str], str]
) -> None:
    """Pass text columns through `mask`, in a row, even a deleted one, and in its revisions.

    Unlike `redact_rows`, this keeps the differences between revisions.
    """

    def replacements_for(row: Values) -> Values:
        masked: Values = {name: mask(row[name]) for name in names if row.get(name)}
        if masked.items() <= row.items():
            return {}
        return masked | derived_values(table, row | masked)

    connection = tx.connection
    revisions = select(changed_rows).filter_by(table_name=table.name, row_id=str(id))
    _redact_revisions(tx, fetch_all(connection, ChangedRow, revisions), replacements_for)
    tx.rewrite_lines(table, [str(id)], lambda line: _redact_line(line, replacements_for))
    current = connection.execute(select(table).where(primary_key_of(table) == id)).first()
    if current and (replacements := replacements_for(current._asdict())):
        _overwrite(connection, table, id, replacements)


def redact_matching(
    tx: Change,
    key: Column[Any],
    values: Collection[Any],
    names: Collection[str],
    mask: Callable[[Any], Any],
) -> None:
    """Pass columns through `mask` in each row whose `key` is one of `values`, and in its revisions.

    It serves any table, logged or not, so it also masks the reasons in a log of looks:

        redact_matching(tx, looks.c.feedback, [case], ["reason"], mask)
    """
    for id in ids_ever(tx.connection, key, values):
        redact_texts(tx, key.table, id, names, mask)


def ids_ever(connection: Connection, key: Column[Any], values: Collection[Any]) -> list[int]:
    """Return the ids of the rows whose `key` is one of `values`, deleted ones too.

    An undo deletes a row, but the change log keeps its words.
    """
    if not values:
        return []
    id = primary_key_of(key.table)
    found = set(connection.scalars(select(id).where(key.in_(values))))
    deleted = select(changed_rows.c.before).filter_by(table_name=key.table.name, after=None)
    rows = map(msgspec.json.decode, connection.scalars(deleted))
    return sorted(found | {row[id.name] for row in rows if row.get(key.name) in values})


def _overwrite(connection: Connection, table: Table, id: int, replacements: Values) -> None:
    connection.execute(table.update().where(primary_key_of(table) == id).values(replacements))
    index(connection, table, id)


def _redact_revisions(
    tx: Change, revisions: Iterable[ChangedRow], replacements_for: Callable[[Values], Values]
) -> None:
    """Rewrite logged revisions, and log the new digest of each change that this alters."""
    connection = tx.connection
    change_ids = set()
    for revision in revisions:
        redacted = {
            "before": _redact_line(revision.before, replacements_for),
            "after": _redact_line(revision.after, replacements_for),
        }
        if redacted != {"before": revision.before, "after": revision.after}:
            statement = changed_rows.update().filter_by(
                change=revision.change, position=revision.position
            )
            connection.execute(statement.values(redacted))
            change_ids.add(revision.change)
    for change_id in sorted(change_ids):
        tx.insert(redactions, change=change_id, digest=_redacted_digest(connection, change_id))


def _last_values(revision: ChangedRow) -> Values:
    line = revision.after or revision.before
    assert line is not None  # the log has every row on at least one side
    return _decode(line)


def _decode(line: str) -> Values:
    return msgspec.json.decode(line, type=Values)


def _redact_line(line: str | None, replacements_for: Callable[[Values], Values]) -> str | None:
    """Redact a logged row, keeping its set of columns, which may be from an older schema."""
    if not line:
        return line
    row = _decode(line)
    replacements = replacements_for(row)
    return encode({name: replacements.get(name, value) for name, value in row.items()})


def _redacted_digest(connection: Connection, change_id: int) -> str:
    previous = connection.scalar(select(changes.c.digest).filter_by(id=change_id - 1)) or ""
    *header, _ = connection.execute(select(changes).filter_by(id=change_id)).one()
    rows = select(changed_rows).filter_by(change=change_id).order_by(changed_rows.c.position)
    return change_digest(previous, header, connection.execute(rows))

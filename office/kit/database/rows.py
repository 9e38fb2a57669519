"""Rows as JSON and back, the same on both databases."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import Date, DateTime, LargeBinary, Numeric, Time, Uuid

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from sqlalchemy import ColumnElement, Table

Values = dict[str, Any]
_NOT_IN_JSON = (Date, DateTime, LargeBinary, Numeric, Time, Uuid)
_json = msgspec.json.Encoder(enc_hook=str.__str__).encode  # SQLAlchemy's names are a kind of str


def encode(row: Mapping[Any, Any]) -> str:
    """Return a row as one line of JSON."""
    return _json(dict(row)).decode()


def decode(table: Table, line: str | bytes) -> Values:
    """Return what `encode` was given, without the columns that the table has lost since."""
    values = msgspec.json.decode(line, type=Values)
    return {one.name: _typed(one, values[one.name]) for one in table.c if one.name in values}


def _typed(column: ColumnElement[Any], value: object) -> object:
    if value is not None and isinstance(column.type, _NOT_IN_JSON):
        return msgspec.convert(value, column.type.python_type)
    return value


def key_of(table: Table) -> ColumnElement[Any]:
    """Return the primary key; a table whose changes are logged has one of a single column."""
    (key,) = table.primary_key
    return key


def digest_of(previous: str, change: Sequence[object], rows: Iterable[Sequence[object]]) -> str:
    """Return the digest that ties a change and its rows to all changes before it."""
    return sha256(_json([previous, [*change], [[*row] for row in rows]])).hexdigest()

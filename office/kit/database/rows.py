"""Encode and decode rows as JSON, identically for SQLite and PostgreSQL."""

from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256
from typing import Any

import msgspec
from sqlalchemy import ColumnElement, Date, DateTime, LargeBinary, Numeric, Table, Time, Uuid

Values = dict[str, Any]
_NOT_IN_JSON = (Date, DateTime, LargeBinary, Numeric, Time, Uuid)
_encode_json = msgspec.json.Encoder(enc_hook=str.__str__).encode  # SQLAlchemy's names subclass str


def encode(row: Mapping[Any, Any]) -> str:
    return _encode_json(dict(row)).decode()


def decode(table: Table, line: str | bytes) -> Values:
    """Decode a row, omitting columns that have since been dropped."""
    values = msgspec.json.decode(line, type=Values)
    return {
        column.name: _convert(column, values[column.name])
        for column in table.c
        if column.name in values
    }


def _convert(column: ColumnElement[Any], value: object) -> object:
    if value is not None and isinstance(column.type, _NOT_IN_JSON):
        return msgspec.convert(value, column.type.python_type)
    return value


def primary_key_of(table: Table) -> ColumnElement[Any]:
    """Return the primary key column. Logged tables have exactly one."""
    (key,) = table.primary_key
    return key


def change_digest(previous: str, change: Sequence[object], rows: Iterable[Sequence[object]]) -> str:
    """Return the digest that chains a change and its rows to all earlier changes."""
    return sha256(_encode_json([previous, [*change], [[*row] for row in rows]])).hexdigest()

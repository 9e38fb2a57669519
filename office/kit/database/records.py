"""Typed, frozen records for stored rows, and the functions that load them.

A record only holds values. It loads no related rows and saves nothing; write with `Change`.
`tests/office/kit/database/test_records.py` compares every record with its table.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any, ClassVar, Self

from msgspec import Struct
from msgspec.structs import asdict
from sqlalchemy import Connection, Executable, Row, Table, select

from hub.errors import NotFound
from office.kit.database.rows import Values, primary_key_of


class Record(Struct, frozen=True):
    """A row whose fields are named after its columns.

    A record of a whole row names its table in `stored_in`. One that holds the result of a join or
    a few columns names none, or extends the record of its main table with further fields.
    """

    stored_in: ClassVar[Table]

    @classmethod
    def from_row(cls, row: Row[*tuple[Any, ...]]) -> Self:
        """Build a record from a row that has a column for each field. Others are ignored."""
        return cls(*[row[position] for position in _positions(cls, row._fields)])

    @classmethod
    def from_mapping(cls, row: Mapping[Any, Any]) -> Self:
        """Build a record from a mapping that has a key for each field. Others are ignored."""
        return cls(*[row[field] for field in cls.__struct_fields__])

    def as_dict(self) -> Values:
        return asdict(self)


def fetch_all[RecordT: Record](
    connection: Connection, kind: type[RecordT], query: Executable
) -> list[RecordT]:
    result = connection.execute(query)
    positions = _positions(kind, tuple(result.keys()))
    return [kind(*[row[position] for position in positions]) for row in result]


def fetch_first[RecordT: Record](
    connection: Connection, kind: type[RecordT], query: Executable
) -> RecordT | None:
    """Run a query and return its first row as a record, or None if it has no row."""
    row = connection.execute(query).first()
    return None if row is None else kind.from_row(row)


def fetch_one[RecordT: Record](
    connection: Connection, kind: type[RecordT], query: Executable
) -> RecordT:
    """Run a query that must have exactly one row, and return that as a record."""
    return kind.from_row(connection.execute(query).one())


def get_or_404[RecordT: Record](
    connection: Connection, kind: type[RecordT], id: int | str
) -> RecordT:
    """Return the record with this id, or raise NotFound. The caller checks the user's rights."""
    query = select(kind.stored_in).where(primary_key_of(kind.stored_in) == id)
    if (record := fetch_first(connection, kind, query)) is None:
        raise NotFound
    return record


@lru_cache(maxsize=1024)
def _positions(kind: type[Record], columns: tuple[str, ...]) -> tuple[int, ...]:
    if missing := [field for field in kind.__struct_fields__ if field not in columns]:
        raise TypeError(f"The query has no column for {kind.__name__}'s fields {missing}")
    return tuple(columns.index(field) for field in kind.__struct_fields__)

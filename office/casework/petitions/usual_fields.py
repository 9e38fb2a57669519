"""The built-in fields (policy areas) that a council has until it keeps a list of its own.

Each has keywords, the body that usually answers its petitions, and a supervising committee.
"""

import csv
from functools import cache
from pathlib import Path

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.catalogue import for_level
from office.casework.petitions.tables import fields
from office.kit.changes import Change
from office.kit.database.tables import changed_rows
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit


class PolicyField(Struct, frozen=True):
    """A field of work, such as transport.

    Without `committee_unit`, its committee is the unit with that name.
    """

    name: str
    keywords: str
    body: str
    committee: str
    committee_unit: int | None = None


def usual_fields() -> list[dict[str, str]]:
    return [{name: for_level(value) for name, value in line.items()} for line in _read_fields()]


@cache
def _read_fields() -> tuple[dict[str, str], ...]:
    lines = Path(__file__).with_name("fields.csv").read_text("utf-8").splitlines()
    return tuple(csv.DictReader(lines))


def is_untouched(connection: Connection) -> bool:
    """Return whether the council has never changed its list of fields.

    A list that the council has emptied counts as changed, and so stays empty.
    """
    logged = select(changed_rows.c.change).filter_by(table_name=fields.name)
    return connection.scalar(logged.limit(1)) is None


def list_fields(connection: Connection) -> list[PolicyField]:
    """Return the council's own fields, or the built-in ones if it has never stored any."""
    columns = select(*fields.c[PolicyField.__struct_fields__]).order_by(fields.c.id)
    stored = [PolicyField(*row) for row in connection.execute(columns)]
    if stored or not is_untouched(connection):
        return stored
    return [PolicyField(**line, committee_unit=None) for line in usual_fields()]


def store_usual_fields(tx: Change) -> None:
    """Insert the built-in fields for the council to edit, unless it has its own list."""
    if is_untouched(tx.connection):
        units = committees(tx.connection)
        for line in usual_fields():
            committee = units.get(line["committee"])
            tx.insert(fields, **line, **derived_values(fields, line), committee_unit=committee)


def committees(connection: Connection) -> dict[str, int]:
    """Return the committees by name; of two with one name, the one that still exists."""
    query = select(unit.c.name, unit.c.id).filter_by(kind="committee")
    return {
        row.name: row.id for row in connection.execute(query.order_by(unit.c.last_day.nulls_last()))
    }

"""The directory's table, with one row for each body under one name.

A code is a body's identifier there, and `also` lists other names that mean it.
"""

from datetime import date

from sqlalchemy import Column, Date, Integer, Table

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, text_columns, words_column

organs = Table(
    "exchange_organ",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("name", "code", "former_code", "successor_code", "also"),
    Column("first_day", Date),
    Column("last_day", Date),
    order_column("name"),
    words_column("name", "code", "former_code", "also"),
    identity_column("code", "first_day"),
    sqlite_autoincrement=True,
)


class DirectoryEntry(Record, frozen=True):
    """A body in the council's directory, under one name. Both of its days are inclusive."""

    stored_in = organs

    id: int
    name: str
    code: str
    former_code: str
    successor_code: str
    also: str
    first_day: date | None
    last_day: date | None

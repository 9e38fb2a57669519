"""Villages, one outline for each commune, and the one vector map."""

from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Double, ForeignKey, Integer, Table

from db.tables import office
from office.council.places.tables import communes
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, text_columns, words_column
from office.kit.files.tables import files

villages = Table(
    "village",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("name", "place"),  # "Thôn Đông", "xã Ưu Lộc"
    Column("commune", ForeignKey(communes.c.id), nullable=False, index=True),
    order_column("name"),
    order_column("place"),
    words_column("name", "place"),
    identity_column("name", "place"),
    sqlite_autoincrement=True,
)

# Not logged: they are large, and all of them come from the file that `map_source` names.
outlines = Table(
    "map_outline",
    office,
    Column("commune", ForeignKey(communes.c.id), primary_key=True, autoincrement=False),
    *(Column(value, Double, nullable=False) for value in ("west", "south", "east", "north")),
    *(Column(value, Double, nullable=False) for value in ("lat", "lon")),  # a point well inside
    *(Column(value, Integer, nullable=False) for value in ("x", "y")),  # the same in the drawing
    *text_columns("path"),  # empty for what lies in the inset
    Column("rings", JSON, nullable=False),
)

sources = Table(
    "map_source",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("kind", "name"),  # "tiles" or "outlines"
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
    Column("facts", JSON, nullable=False),
    Column("added_at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)


class MapSource(Record, frozen=True):
    stored_in = sources

    id: int
    kind: str
    name: str
    file: str
    facts: dict[str, Any]
    added_at: int

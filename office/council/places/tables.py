"""One row for each commune under one name. Both ends of its days count."""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, words_column

KINDS = {"commune": "xã", "ward": "phường", "zone": "đặc khu", "town": "thị trấn"}

communes = Table(
    "commune",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),  # without its kind: "Ưu Lộc"
    Column("district", Text, nullable=False),  # until July 2025
    Column("group_name", Text, nullable=False),  # the delegates who meet its voters
    Column("first_day", Date),
    Column("last_day", Date),
    Column("successor", ForeignKey("commune.id")),
    Column("successor_name", Text, nullable=False, server_default=""),  # as it was written
    order_column("name"),
    words_column("name", "district"),
    identity_column("kind", "name", "district", "first_day"),
    sqlite_autoincrement=True,
)


class StoredCommune(Record, frozen=True):
    stored_in = communes

    id: int
    kind: str
    name: str
    district: str
    group_name: str
    first_day: date | None
    last_day: date | None
    successor: int | None
    successor_name: str

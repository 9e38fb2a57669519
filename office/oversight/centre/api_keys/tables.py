"""The table of API keys. Only a digest of each is stored, and a revoked key stays listed."""

from datetime import date

from sqlalchemy import Column, Date, Index, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns

api_keys = Table(
    "api_key",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("name", "purpose", "digest", "ending"),
    Column("an_hour", Integer, nullable=False),
    Column("made_on", Date, nullable=False),
    Column("revoked_on", Date),
    # Who answers for it. An older key has nobody here, and its maker is in the change log.
    Column("owner", Text),
    Column("owner_unit", Integer),  # the Office, if they hold it only as its head
    Index("ix_api_key_digest", "digest", unique=True),
    sqlite_autoincrement=True,
)


class ApiKey(Record, frozen=True):
    stored_in = api_keys

    id: int
    name: str
    purpose: str
    digest: str
    ending: str
    an_hour: int
    made_on: date
    revoked_on: date | None
    owner: str | None
    owner_unit: int | None

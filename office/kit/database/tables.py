"""The change log, the numbers given, and file contents for hubs that share a database."""

from sqlalchemy import BigInteger, Column, ForeignKey, Index, Integer, LargeBinary, Table, Text

from db.tables import office
from office.kit.database.records import Record

changes = Table(
    "office_change",
    office,
    Column("id", BigInteger, primary_key=True, autoincrement=False),  # without gaps
    Column("at", BigInteger, nullable=False),
    Column("actor", Text, nullable=False),
    Column("address", Text, nullable=False),
    Column("undoes", BigInteger, index=True),
    Column("digest", Text, nullable=False),  # of the previous digest, this change and its rows
)

changed_rows = Table(
    "office_change_row",
    office,
    Column("change", BigInteger, ForeignKey(changes.c.id), primary_key=True),
    Column("position", Integer, primary_key=True),
    Column("table_name", Text, nullable=False),
    Column("row_id", Text, nullable=False),
    Column("before", Text),  # the whole row as JSON; NULL where it was inserted
    Column("after", Text),  # NULL where it was deleted
    Index(None, "table_name", "row_id", "change"),
)


class ChangedRow(Record, frozen=True):
    stored_in = changed_rows

    change: int
    position: int
    table_name: str
    row_id: str
    before: str | None
    after: str | None


# Redacted changes, each with the digest of what remains of it. This table is itself logged.
redactions = Table(
    "office_strike",
    office,
    Column("id", Integer, primary_key=True),
    Column("change", BigInteger, nullable=False),
    Column("digest", Text, nullable=False),
    sqlite_autoincrement=True,
)

# Not logged, so that an undo does not take a number back.
given_numbers = Table(
    "given_number",
    office,
    Column("series", Text, primary_key=True),  # such as `letter.number year=2027`
    Column("last", Integer, nullable=False),
)

# Backups and `copy` skip this table and transfer files through the stores.
file_chunks = Table(
    "file_chunk",
    office,
    Column("key", Text, primary_key=True),
    Column("position", Integer, primary_key=True),
    Column("written_at", BigInteger, nullable=False),  # Unix time
    Column("content", LargeBinary, nullable=False),
)

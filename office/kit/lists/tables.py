"""The views of lists that people have saved."""

from sqlalchemy import Boolean, Column, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record

saved_views = Table(
    "saved_view",
    office,
    Column("id", Integer, primary_key=True),
    Column("path", Text, nullable=False),
    Column("owner", Text, nullable=False),
    Column("shared", Boolean, nullable=False),
    Column("name", Text, nullable=False),
    Column("query", Text, nullable=False),
    sqlite_autoincrement=True,
)


class SavedView(Record, frozen=True):
    stored_in = saved_views

    id: int
    path: str
    owner: str
    shared: bool
    name: str
    query: str


citizen_words.copied(saved_views, "name", "query")

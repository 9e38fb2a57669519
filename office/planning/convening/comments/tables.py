"""The delegates' comments: one for each delegate and session, item or version of a document.

The table is not written to the change log, so a withdrawn comment is gone.
"""

from sqlalchemy import BigInteger, Boolean, Column, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.database.records import Record

comments = Table(
    "convening_comment",
    office,
    Column("id", Integer, primary_key=True),  # a changed comment gets a new one
    Column("session", Integer, nullable=False),
    Column("item", Text, nullable=False),  # "" for the session as a whole, and for a document
    Column("version", Integer, nullable=False),  # of a document; 0 for an item
    Column("person", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("read", Boolean, nullable=False, default=False),  # by the office
    UniqueConstraint("session", "item", "version", "person"),
    sqlite_autoincrement=True,
)


class DelegateComment(Record, frozen=True):
    stored_in = comments

    id: int
    session: int
    item: str
    version: int
    person: str
    text: str
    at: int
    read: bool

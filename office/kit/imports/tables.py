"""Unfinished imports, and the column layouts remembered from earlier ones."""

from sqlalchemy import BigInteger, Boolean, Column, Integer, LargeBinary, Table, Text, false

from db.tables import office
from office.kit import citizen_words

drafts = Table(
    "import_draft",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("owner", Text, nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("packed", LargeBinary, nullable=False),
    Column("nothing_new", Boolean, nullable=False, server_default=false()),
    sqlite_autoincrement=True,
)

# Like the layouts of session imports, but written without locking the live database.
layouts = Table(
    "import_layout",
    office,
    Column("kind", Text, primary_key=True),
    Column("signature", Text, primary_key=True),
    Column("layout", Text, nullable=False),
    Column("used_at", BigInteger, nullable=False),
)

citizen_words.exempt(drafts, "name", "packed")  # a copy of the clerk's own file, which expires

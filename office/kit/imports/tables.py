"""Imports that wait for their clerk, and the layouts that earlier ones settled."""

from sqlalchemy import BigInteger, Column, Integer, LargeBinary, Table, Text

from db.tables import office

drafts = Table(
    "import_draft",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("owner", Text, nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("packed", LargeBinary, nullable=False),
    sqlite_autoincrement=True,
)

# As for a session's import, but where writing takes no lock of the live record.
layouts = Table(
    "import_layout",
    office,
    Column("kind", Text, primary_key=True),
    Column("signature", Text, primary_key=True),
    Column("layout", Text, nullable=False),
    Column("used_at", BigInteger, nullable=False),
)

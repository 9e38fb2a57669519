"""The log of lost codes that a clerk has replaced."""

from sqlalchemy import BigInteger, Column, Integer, Table, Text

from db.tables import office

# Only ever added to: the number of a subject's rows says which of its codes is valid.
reissues = Table(
    "code_reissue",
    office,
    Column("id", Integer, primary_key=True),
    Column("subject", Text, nullable=False, index=True),  # `submission:1`, `reporter:1`, `letter:1`
    Column("person", Text, nullable=False),
    Column("identity_check", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    sqlite_autoincrement=True,
)

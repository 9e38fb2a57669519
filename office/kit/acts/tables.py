"""The forms that were acted on lately: a row for each portion of the work."""

from sqlalchemy import JSON, BigInteger, Column, Integer, Table, Text

from db.tables import office

portions = Table(
    "act_portion",
    office,
    Column("act", Text, primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("at", BigInteger, nullable=False, index=True),
    Column("pending", Text),  # its items as JSON, until they are done
    Column("change", BigInteger),
    Column("result", JSON),
)

"""One row for each letter, so that nobody gets one twice and the clerk sees who got none."""

from sqlalchemy import JSON, Column, Date, Integer, Table, Text, UniqueConstraint

from db.tables import office

letters = Table(
    "delegate_letter",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),  # the name of the job that words it
    Column("matter", Integer, nullable=False),  # the id of the notice or the form
    Column("occasion", Text, nullable=False),
    Column("person", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("batch", Text, nullable=False, index=True),  # only one job has it
    Column("state", Text, nullable=False),
    Column("trouble", JSON(none_as_null=True)),  # an `Outcome`
    UniqueConstraint("kind", "matter", "occasion", "person"),
    sqlite_autoincrement=True,
)

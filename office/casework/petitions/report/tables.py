"""The passages that release 0.3 stored for a report on petitions. New drafts start from them."""

from sqlalchemy import Column, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words

PASSAGES = ("opening", "assessment", "proposals", "recipients")

wordings = Table(
    "petition_report",
    office,
    Column("id", Integer, primary_key=True),
    Column("round", Text, nullable=False, unique=True),
    *(Column(name, Text, nullable=False) for name in PASSAGES),
    sqlite_autoincrement=True,
)


citizen_words.copied(wordings, "opening", "assessment", "proposals")

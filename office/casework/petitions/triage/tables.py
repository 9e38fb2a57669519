"""What the office has asked the voters' delegates before it can classify a petition."""

from datetime import date

from sqlalchemy import Column, Date, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record

# Not logged, so that it can go with a denunciation. Without a foreign key, which would keep a
# clerk from undoing the line that added the petition.
questions = Table(
    "petition_question",
    office,
    Column("petition", Integer, primary_key=True, autoincrement=False),
    Column("owner", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("question", Text, nullable=False),
    Column("reply", Text, nullable=False),
)


class Clarification(Record, frozen=True):
    """The office's question about a petition, and the reply to it."""

    stored_in = questions

    petition: int
    owner: str
    day: date
    question: str
    reply: str


citizen_words.masked(questions.c.petition, Whose.PETITION, "question", "reply")

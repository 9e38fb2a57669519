"""What the office has asked the voters' delegates before it can classify a petition."""

from sqlalchemy import Column, Date, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.citizen_words import Whose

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

citizen_words.masked(questions.c.petition, Whose.PETITION, "question", "reply")

"""The links that people have judged, and a copy of the journals' public questions and promises.

A question or promise is named `session:id`. The copy is not logged, so that it can be erased.

`watched` notes how far each journal has been copied.
"""

from datetime import date

from sqlalchemy import Boolean, Column, Date, Float, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.petitions.tables import petitions
from office.casework.tasks.tables import tasks
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns

# In the id of a promise that comes from a hearing's issued record, not from a journal.
FROM_HEARING = ":note-"

# Either a question and a petition, or a promise and an article of a resolution.
links = Table(
    "ledger_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("spoken", Text, nullable=False, index=True),  # the question or the promise
    Column("petition", ForeignKey(petitions.c.id), index=True),
    *text_columns("resolution", "article"),  # `session:item`, and the article's number
    Column("agreed", Boolean, nullable=False),  # a refusal is kept, not to be proposed again
    sqlite_autoincrement=True,
)

# What the voters of a place say of a task. It holds no voter's name.
words = Table(
    "ledger_word",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    *text_columns("place", "word", "remark"),
    Column("day", Date, nullable=False),
    sqlite_autoincrement=True,
)


class TaskFeedback(Record, frozen=True):
    stored_in = words

    id: int
    task: int
    place: str
    word: str
    remark: str
    day: date


proposals = Table(
    "ledger_proposal",
    office,
    Column("id", Integer, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("spoken", Text, nullable=False),
    Column("petition", Integer),
    *text_columns("resolution", "article"),
    Column("score", Float, nullable=False),
    sqlite_autoincrement=True,
)

questions = Table(
    "ledger_question",
    office,
    Column("id", Text, primary_key=True),
    Column("session", Integer, nullable=False),
    *text_columns("asker", "respondent", "topic", "text"),
    Column("heard", Boolean, nullable=False),  # asked in the hall, and so known to all
    Column("day", Date, nullable=False),
    Column("owed_by", Date),  # while an answer in writing is owed
)


class AskedQuestion(Record, frozen=True):
    stored_in = questions

    id: str
    session: int
    asker: str
    respondent: str
    topic: str
    text: str
    heard: bool
    day: date
    owed_by: date | None


promises = Table(
    "ledger_promise",
    office,
    Column("id", Text, primary_key=True),
    Column("session", Integer, nullable=False),
    Column("question", Text),
    *text_columns("body", "text"),
    Column("day", Date, nullable=False),
    Column("due", Date),
)


class Promise(Record, frozen=True):
    stored_in = promises

    id: str
    session: int
    question: str | None
    body: str
    text: str
    day: date
    due: date | None


watched = Table(
    "ledger_watched",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the session
    Column("number", Integer, nullable=False),  # of the last event looked at
    *text_columns("secrets", "proposed"),  # fingerprints of what the copy and the proposals rest on
)

citizen_words.masked(words.c.task, Whose.TASK, "remark", places=("place",))
citizen_words.exempt(questions, "text")  # the journal keeps what a delegate has asked
citizen_words.exempt(promises, "text")  # and what was answered

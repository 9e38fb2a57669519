"""The steps that were taken, the explanations that were asked for, and the letters' wording."""

from datetime import date

from sqlalchemy import Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.tasks.tables import tasks
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.papers.outgoing.tables import outgoing

steps = Table(
    "task_step",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    Column("rung", Text, nullable=False),
    Column("owner", Text, nullable=False),
    Column("body", Text, nullable=False),  # the lead at that time
    Column("paper", ForeignKey(outgoing.c.id), index=True),  # none: it was written elsewhere
    # These three are empty until the paper is issued.
    Column("day", Date),
    Column("notation", Text, nullable=False),
    Column("wait_until", Date),  # the last day for an answer to it
    sqlite_autoincrement=True,
)


class EscalationStep(Record, frozen=True):
    stored_in = steps

    id: int
    task: int
    rung: str
    owner: str
    body: str
    paper: int | None
    day: date | None
    notation: str
    wait_until: date | None


explanations = Table(
    "task_explanation",
    office,
    Column("id", Integer, primary_key=True),
    Column("task", ForeignKey(tasks.c.id), nullable=False, index=True),
    Column("owner", Text, nullable=False),  # who asked
    Column("body", Text, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("question", Text, nullable=False),
    Column("asked_on", Date, nullable=False),
    Column("due", Date, nullable=False),
    Column("basis", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("notation", Text, nullable=False),
    Column("on_paper", Boolean, nullable=False),
    Column("given_by", Text, nullable=False),
    Column("given_on", Date),
    Column("verdict", Text, nullable=False),
    Column("judged_by", Text, nullable=False),
    Column("judged_on", Date),
    sqlite_autoincrement=True,
)


class DelayExplanation(Record, frozen=True):
    stored_in = explanations

    id: int
    task: int
    owner: str
    body: str
    state: str
    question: str
    asked_on: date
    due: date
    basis: str
    text: str
    notation: str
    on_paper: bool
    given_by: str
    given_on: date | None
    verdict: str
    judged_by: str
    judged_on: date | None


wordings = Table(
    "task_step_wording",
    office,
    Column("id", Text, primary_key=True),
    Column("words", Text, nullable=False),
)

citizen_words.masked(explanations.c.task, Whose.TASK, "question", "text", "verdict")

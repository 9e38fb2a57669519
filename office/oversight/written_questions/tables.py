"""Written questions, and each answer with the delegate's objection and the ruling on it."""

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.casework.tasks.tables import reports, tasks
from office.kit import citizen_words
from office.kit.derived_columns import text_column, text_columns
from office.kit.doubles import listed_once

# A question of a meeting has a `session`. Its topic and text stay in that meeting's journal.
questions = Table(
    "written_question",
    office,
    Column("id", Integer, primary_key=True),
    text_column("person", index=True),
    *text_columns("asker", "respondent", "body", "topic", "text"),
    Column("day", Date, nullable=False),
    text_column("stage", index=True),
    text_column("remark"),  # why it was withdrawn
    # The delegate who gets the answer once the asker's mandate has ended.
    Column("recipient", Text, nullable=False, server_default=""),
    Column("session", Integer),
    *text_columns("journal_id", "item"),
    UniqueConstraint("session", "journal_id"),
    sqlite_autoincrement=True,
    info=listed_once(
        "text",
        same=("person", "respondent"),
        unless=lambda table: table.c.stage.in_(("closed", "withdrawn")),
    ),
)

# An answer to a task refers to its `report`, and a refusal to its `task`. Both hold only while that
# task stays ended. Any other answer has its own notation, text and files.
answers = Table(
    "written_question_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("question", ForeignKey(questions.c.id), nullable=False, index=True),
    Column("report", ForeignKey(reports.c.id)),
    Column("task", ForeignKey(tasks.c.id)),  # that ended without an answer
    *text_columns("notation", "text"),
    Column("day", Date, nullable=False),  # on which it reached the delegate
    Column("object_by", Date, nullable=False),
    Column("replied_on", Date),
    *text_columns("objection", "wish"),
    Column("ruled_on", Date),
    *text_columns("ruling", "ruling_text"),
    sqlite_autoincrement=True,
)


citizen_words.copied(questions, "topic", "text", "remark")
citizen_words.copied(answers, "text", "objection", "ruling_text")

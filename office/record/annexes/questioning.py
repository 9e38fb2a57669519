"""Questions to office-holders, and what they promised."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.state.question_state import QuestionStage
from office.kit.rendering import format_iso_date
from office.record.annexes.contents import Section, Subject, number_rows
from office.record.drafting.floor import respondent

if TYPE_CHECKING:
    from hub.record.question_shapes import PromiseRecord, QuestionRecord
    from office.official.document import Table
    from office.record.annexes.contents import Row, Telling

QUESTIONS = "number asker respondent matter outcome"
PROMISES = "number body promise due"


def questioning(told: Telling) -> Subject | None:
    export = told.account.export
    put = [
        question for question in export.questions if question.stage is not QuestionStage.WITHDRAWN
    ]
    result = [promise for promise in export.promises if not promise.withdrawn]
    if not put and not result:
        return None
    questions = number_rows(_question(told, question) for question in put)
    promises = number_rows(
        (promise.body, promise.text, format_iso_date(promise.due)) for promise in result
    )
    data = (
        told.data("chat-van", "questions", QUESTIONS, questions),
        told.data("loi-hua", "promises", PROMISES, promises),
    )
    table = told.table(QUESTIONS, questions, (12, 28, 35, 64, 26))
    promised = told.table(PROMISES, promises, (12, 42, 86, 25))
    tables = zip(data, (table, promised), strict=True)
    sections = tuple(Section(entry.title, (table,)) for entry, table in tables if entry.rows)
    press = tuple(table for table in (_heard(told, put, result), promised) if table.rows)
    title, filled = told.say("annexes.questioning"), tuple(entry for entry in data if entry.rows)
    return Subject("questioning", "chat-van", title, sections, filled, press)


def _respondent(told: Telling, question: QuestionRecord) -> str:
    return respondent(told.name(question.to), question)


def _question(told: Telling, question: QuestionRecord) -> Row:
    stage = told.say(f"words.question_stage.{question.stage}", due=format_iso_date(question.due))
    matter = ": ".join(filter(None, (question.topic, question.text)))
    ended = " ".join(filter(None, (stage, question.document)))
    return (told.name(question.person), _respondent(told, question), matter, ended)


def _heard(told: Telling, put: list[QuestionRecord], promises: list[PromiseRecord]) -> Table:
    """The public knows of a question only once it was asked in the hall."""
    heard = [question for question in put if question.asked]
    rows = [
        (
            name,
            sum(question.to == person for question in heard),
            sum(question.to == person and question.answered_aloud for question in heard),
            sum(promise.person == person for promise in promises),
        )
        for person, name in {question.to: _respondent(told, question) for question in heard}.items()
    ]
    return told.table("respondent asked answered promised", rows, (90, 25, 25, 25))

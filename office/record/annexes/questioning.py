"""Questions to office-holders, and what they promised."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from hub.meeting.state.question_state import QuestionStage
from office.record.annexes.contents import Section, Subject, numbered
from office.record.drafting.floor import respondent

if TYPE_CHECKING:
    from hub.record.question_shapes import PromiseRecord, QuestionRecord
    from office.official.document import Table
    from office.record.annexes.contents import Row, Telling

QUESTIONS = "number asker respondent matter outcome"
PROMISES = "number body promise due"


def questioning(told: Telling) -> Subject | None:
    export = told.account.export
    put = [one for one in export.questions if one.stage is not QuestionStage.WITHDRAWN]
    made = [one for one in export.promises if not one.withdrawn]
    if not put and not made:
        return None
    questions = numbered(_question(told, one) for one in put)
    promises = numbered((one.body, one.text, _day(one.due)) for one in made)
    data = (
        told.data("chat-van", "questions", QUESTIONS, questions),
        told.data("loi-hua", "promises", PROMISES, promises),
    )
    asked = told.table(QUESTIONS, questions, (12, 28, 35, 64, 26))
    promised = told.table(PROMISES, promises, (12, 42, 86, 25))
    tables = zip(data, (asked, promised), strict=True)
    sections = tuple(Section(one.title, (table,)) for one, table in tables if one.rows)
    press = tuple(table for table in (_heard(told, put, made), promised) if table.rows)
    title, filled = told.say("annexes.questioning"), tuple(one for one in data if one.rows)
    return Subject("questioning", "chat-van", title, sections, filled, press)


def _day(iso: str) -> str:
    return iso and f"{date.fromisoformat(iso):%d/%m/%Y}"


def _respondent(told: Telling, one: QuestionRecord) -> str:
    return respondent(told.name(one.to), one)


def _question(told: Telling, one: QuestionRecord) -> Row:
    stage = told.say(f"words.question_stage.{one.stage}", due=_day(one.due))
    matter = ": ".join(filter(None, (one.topic, one.text)))
    ended = " ".join(filter(None, (stage, one.document)))
    return (told.name(one.person), _respondent(told, one), matter, ended)


def _heard(told: Telling, put: list[QuestionRecord], made: list[PromiseRecord]) -> Table:
    """The public knows of a question only once it was asked in the hall."""
    heard = [one for one in put if one.asked]
    rows = [
        (
            name,
            sum(one.to == person for one in heard),
            sum(one.to == person and bool(one.answered) for one in heard),
            sum(one.person == person for one in made),
        )
        for person, name in {one.to: _respondent(told, one) for one in heard}.items()
    ]
    return told.table("respondent asked answered promised", rows, (90, 25, 25, 25))

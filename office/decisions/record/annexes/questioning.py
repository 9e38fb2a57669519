"""Questions to office-holders, and what they promised."""

from hub.meeting.state.question_state import QuestionStage
from hub.record.question_shapes import PromiseRecord, QuestionRecord
from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Section,
    TableRow,
    number_rows,
)
from office.decisions.record.drafting.floor import respondent
from office.kit.rendering import format_iso_date
from office.text.official.document import Table

QUESTIONS = "number asker respondent matter outcome"
PROMISES = "number body promise due"


def questioning(context: AnnexContext) -> AnnexContents | None:
    export = context.account.export
    submitted = [
        question for question in export.questions if question.stage is not QuestionStage.WITHDRAWN
    ]
    result = [promise for promise in export.promises if not promise.withdrawn]
    if not submitted and not result:
        return None
    questions = number_rows(_question(context, question) for question in submitted)
    promises = number_rows(
        (promise.body, promise.text, format_iso_date(promise.due)) for promise in result
    )
    data = (
        context.data("chat-van", "questions", QUESTIONS, questions),
        context.data("loi-hua", "promises", PROMISES, promises),
    )
    table = context.table(QUESTIONS, questions, (12, 28, 35, 64, 26))
    promised = context.table(PROMISES, promises, (12, 42, 86, 25))
    tables = zip(data, (table, promised), strict=True)
    sections = tuple(Section(entry.title, (table,)) for entry, table in tables if entry.rows)
    press = tuple(
        table for table in (_press_table(context, submitted, result), promised) if table.rows
    )
    title, filled = (
        context.translate("annexes.questioning"),
        tuple(entry for entry in data if entry.rows),
    )
    return AnnexContents("questioning", "chat-van", title, sections, filled, press)


def _respondent(context: AnnexContext, question: QuestionRecord) -> str:
    return respondent(context.name(question.to), question)


def _question(context: AnnexContext, question: QuestionRecord) -> TableRow:
    stage = context.translate(
        f"words.question_stage.{question.stage}", due=format_iso_date(question.due)
    )
    matter = ": ".join(filter(None, (question.topic, question.text)))
    ended = " ".join(filter(None, (stage, question.document)))
    return (context.name(question.person), _respondent(context, question), matter, ended)


def _press_table(
    context: AnnexContext, submitted: list[QuestionRecord], promises: list[PromiseRecord]
) -> Table:
    """Return the counts of questions, answers and promises for each respondent.

    The public knows of a question only once it was asked in the hall, so only those count.
    """
    heard = [question for question in submitted if question.asked]
    rows = [
        (
            name,
            sum(question.to == person for question in heard),
            sum(question.to == person and question.answered_aloud for question in heard),
            sum(promise.person == person for promise in promises),
        )
        for person, name in {
            question.to: _respondent(context, question) for question in heard
        }.items()
    ]
    return context.table("respondent asked answered promised", rows, (90, 25, 25, 25))

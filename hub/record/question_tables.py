"""Questions and promises as tables people open: one CSV file of either, or a workbook of both."""

import csv
import io
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.record.question_shapes import PromiseRecord, QuestionRecord, Questions

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet


QUESTIONS = ("number", "asker", "to", "office", "body", "topic", "text", "form", "handed_in",
             "stage", "due", "received", "document", "late")  # fmt: skip
PROMISES = ("number", "body", "to", "promise", "due", "said_at", "answer", "question", "late",
            "withdrawn", "verdict")  # fmt: skip
TABLES = ("questions", "promises")
WIDE = {"text": 60, "promise": 60, "topic": 40, "body": 32, "stage": 32, "verdict": 40}
_FORMULA = ("=", "+", "-", "@", "\t", "\r")

Rows = list[list[str]]


def rows_of(table: str, questions: Questions, meeting: Meeting, language: str) -> Rows:
    """Return a table with its head, in the words of the language, people by their names."""
    names = {person.id: person.name for person in told_apart(meeting).values()}
    if table == "questions":
        body = [
            [
                *_question(question, names, language),
                _late(question.id in questions.overdue, language),
            ]
            for question in questions.questions
        ]
        return [_heads(QUESTIONS, language), *body]
    body = [
        [
            *_promise(promise, names),
            _late(promise.id in questions.late, language),
            promise.withdrawn,
            questions.verdicts[promise.id].text if promise.id in questions.verdicts else "",
        ]
        for promise in questions.promises
    ]
    return [_heads(PROMISES, language), *body]


def _late(late: bool, language: str) -> str:
    return text(language, "cli.questions_late") if late else ""


def _heads(keys: tuple[str, ...], language: str) -> list[str]:
    return [text(language, f"cli.questions_head_{key}") for key in keys]


def _question(question: QuestionRecord, names: dict[str, str], language: str) -> list[str]:
    stage = text(language, f"words.question_stage.{question.stage}", due=question.due)
    form = text(language, f"cli.questions_{'form' if question.form else 'aloud'}")
    people = (names.get(question.person, question.person), names.get(question.to, question.to))
    said = (
        question.office,
        question.body,
        question.topic,
        question.text,
        form,
        question.handed_in_on,
        stage,
    )
    return [question.id, *people, *said, question.due, question.received, question.document]


def _promise(promise: PromiseRecord, names: dict[str, str]) -> list[str]:
    where = (promise.due, promise.said_at, str(promise.answer_number), promise.question or "")
    return [
        promise.id,
        promise.body,
        names.get(promise.person, promise.person),
        promise.text,
        *where,
    ]


def as_csv(rows: Rows) -> bytes:
    """Return a file a spreadsheet opens with its Vietnamese letters; no cell becomes a formula."""
    written = io.StringIO()
    csv.writer(written).writerows([[_plain(cell) for cell in row] for row in rows])
    return written.getvalue().encode("utf-8-sig")


def _plain(cell: str) -> str:
    return f"'{cell}" if cell.startswith(_FORMULA) else cell


def as_workbook(tables: dict[str, Rows], language: str) -> bytes:
    """Return one sheet for each table."""
    # It takes 20 MB, and the portal needs this module only for CSV.
    from openpyxl import Workbook
    from openpyxl.utils import get_column_letter

    book = Workbook(write_only=False)
    for index, (name, rows) in enumerate(tables.items()):
        sheet = book.create_sheet(text(language, f"cli.questions_{name}"), index)
        _fill(sheet, rows)
        keys = QUESTIONS if name == "questions" else PROMISES
        for place, key in enumerate(keys, 1):
            sheet.column_dimensions[get_column_letter(place)].width = WIDE.get(key, 18)
        sheet.freeze_panes = "A2"
    del book[book.sheetnames[-1]]  # the one every new workbook has
    written = io.BytesIO()
    book.save(written)
    return written.getvalue()


def _fill(sheet: Worksheet, rows: Rows) -> None:
    from openpyxl.styles import Alignment, Font

    for number, row in enumerate(rows, 1):
        for place, content in enumerate(row, 1):
            cell = sheet.cell(number, place, content)
            cell.data_type = "s"  # what somebody wrote is never a formula
            cell.alignment = Alignment(wrap_text=True, vertical="top")
            cell.font = Font(bold=number == 1)

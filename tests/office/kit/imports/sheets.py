"""Reads made-up registers as the imports do, without a database."""

from datetime import date

import msgspec

from office.casework.letters.importing import forms as letter_forms
from office.casework.letters.importing.reader import LetterReader
from office.casework.tasks.importing import forms as task_forms
from office.casework.tasks.importing.reader import TaskReader
from office.kit.imports.draft import ImportDraft
from office.kit.tabular.review import Decisions

TODAY = date(2027, 1, 4)
TASK_HEADINGS = "Nhiệm vụ", "Cơ quan chủ trì", "Ngày giao", "Thời hạn", "Tình trạng"
LETTER_HEADINGS = "Nội dung", "Ngày nhận", "Loại đơn", "Cơ quan", "Hạn trả lời", "Tình trạng"


def task(title, status="", due="30/06/2027"):
    return title, "Sở Y tế", "01/09/2026", due, status


def letter(summary, state="", due="30/06/2027", kind="Phản ánh"):
    return summary, "01/09/2026", kind, "Sở Y tế", due, state


def read_tasks(content, **answers):
    reader = TaskReader(task_forms.schema(), task_forms.RowForm, "vi", set(), {}, TODAY)
    return reader.read(ImportDraft(name="so", decisions=Decisions(answers=answers)), content)


def read_letters(content):
    reader = LetterReader(letter_forms.schema(), letter_forms.RowForm, "vi", [], TODAY, b"key")
    return reader.read(ImportDraft(name="so"), content)


def stored(draft, *fields):
    records = (msgspec.json.decode(record.values) for record in draft.records.values())
    return [tuple(record[field] for field in fields) for record in records]


def left_out(draft):
    return [row.why.rpartition(".")[2] for row in draft.review.rows if row.why]


def asked(draft):
    return [question.key.rpartition(".")[2] for question in draft.review.questions]

"""A phrase that is put into an understood cell changes the result or raises a doubt."""

from random import Random

import msgspec
import pytest

from office.kit.tabular.problems import Severity
from tests.office.casework.petitions.importing import files
from tests.office.kit.imports import sheets
from tests.support.limiting_phrases import with_limit

TRIES = 40  # for each cell
DEADLINES = (
    *("30/06/2027", "Trước ngày 30/6/2027", "ngày 15 tháng 3 năm 2027", "Tháng 3/2027"),
    *("Quý II/2027", "Trong quý II năm 2027", "Quý I-II/2027", "Trong năm 2027"),
)
TASK_STATES = (
    *("Hoàn thành", "Đã hoàn thành", "Đã xong", "Hoàn thành đúng hạn", "Đang thực hiện"),
    *("Chưa hoàn thành", "Hoàn thành 60%", "Cơ bản hoàn thành", "Chưa đạt yêu cầu", "Quá hạn"),
    *("Đã thu hồi", "Không thực hiện"),
)
LETTER_STATES = (
    *("Đã kết thúc", "Lưu đơn", "Đã trả lời", "Đã chuyển Sở Y tế", "Đang giải quyết"),
    *("Đã chuyển, chưa có kết quả", "Đã thông báo cho công dân", "Đã hướng dẫn"),
)
PETITION_STATES = (
    *("Đã giải quyết", "Đã giải quyết xong", "Đang giải quyết", "Chưa giải quyết", "Đã trả lời"),
    *("Đã chuyển", "Sẽ giải quyết", "Đã giải trình", "Đã giải quyết 70%"),
)
PETITION_HEADINGS = "Nội dung kiến nghị", "Ngày tiếp nhận", "Hạn trả lời", "Tình trạng"


def _petition(text, state="", due="30/06/2027"):
    return text, "01/09/2026", due, state


TASKS = sheets.read_tasks, sheets.TASK_HEADINGS, sheets.task
LETTERS = sheets.read_letters, sheets.LETTER_HEADINGS, sheets.letter
PETITIONS = files.read, PETITION_HEADINGS, _petition


def _outcomes(importer, field, cells):
    """Return what becomes of each cell's row, or None for a doubt."""
    read, headings, row_of = importer
    rows = [
        row_of(f"Sửa cầu số {number}", *(("", cell) if field == "due" else (cell,)))
        for number, cell in enumerate(cells)
    ]
    draft = read(files.as_csv([headings, *rows]))
    doubted = {question.at for question in draft.review.questions}
    doubted |= {problem.at for problem in draft.problems if problem.severity is Severity.ERROR}
    assert len(draft.review.rows) == len(cells)
    return [
        None
        if row.id in doubted
        else row.why or msgspec.json.decode(draft.records[row.id].values)[field]
        for row in draft.review.rows
    ]


@pytest.mark.parametrize(
    ("importer", "field", "cells"),
    [
        pytest.param(TASKS, "status", TASK_STATES, id="states of tasks"),
        pytest.param(LETTERS, "state", LETTER_STATES, id="states of letters"),
        pytest.param(PETITIONS, "state", PETITION_STATES, id="states of petitions"),
        pytest.param(TASKS, "due", DEADLINES, id="deadlines of tasks"),
        pytest.param(LETTERS, "due", DEADLINES[:3], id="deadlines of letters"),
        pytest.param(PETITIONS, "due", DEADLINES[:3], id="deadlines of petitions"),
    ],
)
def test_a_limiting_phrase_is_never_dropped(importer, field, cells):
    dice = Random(96)
    plain = dict(zip(cells, _outcomes(importer, field, cells), strict=True))
    assert None not in plain.values()
    limited = {with_limit(cell, dice): cell for cell in cells for _ in range(TRIES)}
    outcomes = zip(limited, _outcomes(importer, field, limited), strict=True)
    same = [cell for cell, outcome in outcomes if outcome == plain[limited[cell]]]
    assert not same, f"{len(same)} of {len(limited)} stayed the same"

"""Every cell of a list of delegates is understood, or the preview asks."""

import pytest

from office.council.roster.rules import Delegate, Position
from office.kit.tabular.review import Decisions
from office.sessions.session.membership.reader import read_list
from office.sessions.session.membership.rules import merge_list
from office.sessions.session.reading.commands import plan_of

LEGAL, CULTURE, BUDGET = "Ban Pháp chế", "Ban Văn hóa - Xã hội", "Ban Kinh tế - Ngân sách"
MEMBER, HEAD, DEPUTY = "Ủy viên", "Trưởng ban", "Phó Trưởng ban"
TITLE = "DANH SÁCH ĐẠI BIỂU HĐND TỈNH MẪU BÌNH KHÓA X"
BEFORE = {"Ban Đô thị": MEMBER}


def read(cell, heading="Ban", **answers):
    content = f'{TITLE},,\nSTT,Họ và tên,{heading}\n1,Lê Văn An,"{cell}"\n'.encode()
    return read_list((), [("a.csv", content)], Decisions(answers=answers))[1]


def committees(reading):
    (row,) = reading.plan.delegates
    posts = tuple(Position("committee", *post) for post in BEFORE.items())
    stored = {row.id: Delegate(person=row.id, name=row.name, positions=posts)}
    (after,) = merge_list(plan_of(reading.plan), stored, {}, {row.id: row.committee})
    return {held.body: held.title for held in after.positions if held.kind == "committee"}


@pytest.mark.parametrize(
    ("cell", "posts", "questions"),
    [
        ("Ban KT-NS", {BUDGET: MEMBER}, 0),
        ("Ban Văn hóa, Xã hội", {CULTURE: MEMBER}, 0),
        ("Ban Pháp chế (Trưởng ban)", {LEGAL: HEAD}, 0),
        ("Pháp chế - Phó trưởng ban chuyên trách", {LEGAL: DEPUTY}, 0),
        ("Phó ban: Văn hoá và Xã hội", {CULTURE: DEPUTY}, 0),
        ("Ban PC (Trưởng ban), Ban VH-XH", {LEGAL: HEAD, CULTURE: MEMBER}, 0),
        ("Ban Pháp chế HĐND tỉnh và Ban KTNS", {LEGAL: MEMBER, BUDGET: MEMBER}, 0),
        ("Ban Pháp chế\nTrưởng Ban Kinh tế -\nNgân sách", {LEGAL: MEMBER, BUDGET: HEAD}, 0),
        ("Không", {}, 0),
        ("Ban Kinh tế - Ngân sác", {BUDGET: MEMBER}, 1),
        ("Ban Pháp chế, Ban Thi đua", {LEGAL: MEMBER} | BEFORE, 1),
        ("Ban PC, Trưởng ban, Ban KTNS", {LEGAL: MEMBER, BUDGET: MEMBER} | BEFORE, 1),
        ("Nguyên Trưởng ban Pháp chế", BEFORE, 1),
        ("Nguyên Trưởng ban Kinh tế - Ngân sách", BEFORE, 1),
        ("Trưởng Ban Pháp chế HĐND xã An", BEFORE, 1),
        ("x", BEFORE, 1),
    ],
)
def test_a_committee_is_understood_or_asked_about(cell, posts, questions):
    reading = read(cell)
    assert len(reading.review.questions) == questions
    assert committees(reading) == posts


def test_an_answer_names_the_committee_and_keeps_the_post():
    cell = "Ban Luật (Phó ban)"
    (question,) = read(cell).review.questions
    assert committees(read(cell, **{question.id: "ban phap che"})) == {LEGAL: DEPUTY}


def test_a_groups_cell_may_say_two_things():
    (row,) = read("Tổ 2 (Tổ trưởng)", "Tổ đại biểu").plan.delegates
    assert (row.delegation_no, row.role_vi) == (2, "Tổ trưởng")
    (question,) = read("Tổ 2, Tổ 3", "Tổ đại biểu").review.questions
    assert read("Tổ 2, Tổ 3", "Tổ đại biểu", **{question.id: "3"}).plan.groups[0].no == 3


@pytest.mark.parametrize(
    ("cell", "heading", "key"),
    [
        ("Trưởng Ban Văn hóa, Xã hội", "Chức vụ", "membership.title_unclear"),
        ("Đã nghỉ hưu", "Ghi chú", "office.import.not_in_roster"),
        ("Kinh", "Quê quán", "office.import.column_unknown"),
    ],
)
def test_what_is_not_stored_is_named(cell, heading, key):
    assert key in [problem.key for problem in read(cell, heading).problems]


def test_a_list_without_names_says_which_column_it_lacks():
    content = "STT,Chức vụ,Tổ đại biểu,Ban\n1,Chủ tịch HĐND tỉnh,Tổ 1,\n2,Bác sĩ,Tổ 2,Ban KT-NS\n"
    _, reading = read_list((), [("a.csv", content.encode())], Decisions())
    first = reading.problems[0]
    assert (first.key, first.column) == ("office.import.column_missing", "Họ và tên")
    assert [table.table for table in reading.review.tables] == ["delegates"]

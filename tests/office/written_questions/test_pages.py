"""A written question on its way from the delegate's phone to the objection."""

import re

import pytest

from hub.auth.service import Door
from hub.catalogue import text
from office.kit.rights.tables import unit
from office.tasks.tables import tasks
from office.written_questions import hooks
from office.written_questions.tables import questions
from tests.hub.auth.hall import CLERK, HA, SON
from tests.office.kit.files.sending import PDF
from tests.office.paperwork.issuing import issue_paper
from tests.office.written_questions.asking import ASKED, OFFICE, OWN, Asking, read, send


@pytest.mark.both_databases
def test_a_question_is_forwarded_answered_and_contested(backoffice):
    shop = Asking(backoffice)
    delegate, clerk = shop.delegate, shop.clerk
    shop.ask()
    assert "Chuyển 1 chất vấn của đại biểu" in read(clerk, "/office")
    issue_paper(backoffice, "question-letter:1")
    [(owner, lead, due, quote)] = backoffice.rows(tasks, "owner", "unit", "due", "quote")
    # The twentieth day is a Sunday.
    assert (owner, lead, str(due), quote) == (CLERK, shop.health.unit, "2026-12-21", ASKED["text"])

    report = shop.report(1, text="Cấp đủ trong tháng 12.")
    assert "Cấp đủ" not in read(delegate, f"{OWN}/1")
    shop.judge(report)
    assert "Giám đốc Sở Y tế đã trả lời chất vấn" in read(delegate, "/my")
    assert "Bao giờ <b>trạm có thuốc?" in read(delegate, f"{OWN}/1")
    assert "Cấp đủ trong tháng 12." in delegate.text()
    [file] = re.findall(rf'href="({OWN}/1/files/\d+)"', delegate.page)
    assert delegate.open(file).content == PDF

    other = backoffice.signed_in(SON, Door.SEAT)
    for path in (f"{OWN}/1", file, f"{OWN}/1/object", f"{OWN}/9-9", f"{OWN}/x"):
        assert other.open(path).status_code == 404
    send(delegate, f"{OWN}/1/object", objection="Chưa nêu trách nhiệm.", wish="clarify")
    assert delegate.open(f"{OWN}/1/rule").status_code == 303
    assert "Chưa nêu trách nhiệm." in read(clerk, f"{OFFICE}/1")
    assert "Chờ Thường trực xem xét" in read(clerk, OFFICE)
    shown = ["q=giam+doc+y+te", "tab=written_questions.tab_objected", "body=Sở Y tế"]
    hidden = ["q=giao+thong", "tab=written_questions.stage_owed", "body=Sở Nội vụ"]
    assert [it for it in shown + hidden if "CV-0001" in read(clerk, f"{OFFICE}?{it}")] == shown


def test_a_question_on_paper_needs_a_respondent_and_a_past_day(backoffice):
    clerk, new = Asking(backoffice).clerk, f"{OFFICE}/new"
    fields = ASKED | {"person": HA, "day": "27/11/2026"}
    send(clerk, new, 400, **fields | {"body": ""})
    send(clerk, new, 400, **fields | {"day": "01/12/2026"})
    assert "Ngày này không được sau 30/11/2026." in clerk.text()
    send(clerk, new, **fields | {"body": "", "respondent": " Chánh án  Tòa án nhân dân tỉnh"})
    send(clerk, new, 400, **fields | {"body": "", "respondent": "Chánh án Tòa án nhân dân tỉnh"})
    assert backoffice.rows(questions, "asker", "body") == [
        ("Nguyễn Minh Kim Hà", "Tòa án nhân dân tỉnh")
    ]


def test_a_merged_bodys_heir_gets_its_question(backoffice):
    shop = Asking(backoffice)
    shop.ask()
    with shop.change() as tx:
        health, roads = tx.connection.execute(unit.select().order_by(unit.c.id)).all()
        assert hooks.merged(tx, health, roads) == {"written_questions.moved": 1}
    assert text("vi", "written_questions.moved") == "Chất vấn bằng văn bản"  # beside its count
    assert "Kính gửi: Giám đốc Sở Xây dựng" in read(shop.clerk, "/office/papers/question-letter/1")

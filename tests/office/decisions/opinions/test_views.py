"""An opinion form from its draft to its result, at a real hub."""

import pytest

from hub.auth.service import Door
from office.decisions.opinions.tables import forms
from tests.office.planning.convening.views_helpers import opened, page
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import words_of
from tests.support.days import day_ahead

NEW, FORM, OWN = "/office/opinions/new", "/office/opinions/1", "/my/opinions/1"


def draft_and_send(clerk, five):
    page(clerk, NEW)
    typed = {"question": "Chất vấn gì?", "options": "- Đất\n\nThuốc\nRác", "day": day_ahead(-2)}
    clerk.fill_in(NEW, **typed, most="4", proposed="9", hour="chiều")
    assert clerk.page.count("aria-invalid") == 3
    clerk.follow(clerk.fill_in(NEW, most="2", proposed="1", hour="17h"))
    assert five.open(OWN).status_code == 404, "a draft is the office's alone"
    assert "Hạn trả lời đã qua" in clerk.text()
    assert "Gửi 6 đại biểu" not in clerk.text()
    clerk.send(FORM, act="send")
    assert "Hạn trả lời đã qua" in clerk.refusal()
    page(clerk, f"{FORM}/edit")
    clerk.follow(clerk.fill_in(f"{FORM}/edit", day=day_ahead(3)))
    clerk.follow(clerk.send(FORM, act="send"))
    assert clerk.open(f"{FORM}/edit").status_code == 400


def answer_twice(five):
    assert "Xin ý kiến: Chất vấn gì?" in page(five, "/my")
    assert "đọc được tên người trả lời" in page(five, OWN)
    five.fill_in(OWN, chosen=["0", "1", "2"], remark="Mời cả xã")
    assert "tối đa 2" in five.refusal()
    five.follow(five.fill_in(OWN, chosen=["0"]))
    five.follow(five.fill_in(OWN, chosen=["1"]))


def pass_on(clerk, chair, four):
    assert "Thuốc" not in page(chair, OWN)
    clerk.follow(clerk.send(FORM, act="submit"))
    assert "Mời cả xã Nguyễn Văn A5" in page(chair, OWN)
    assert "Thuốc" not in page(four, OWN)
    clerk.send(FORM, act="share")
    assert "Thuốc 1" in page(four, OWN)
    paper = words_of(clerk.browser.get(f"{FORM}/file").content)
    assert "Thuốc\n1\nDự kiến chọn" in paper
    assert "Văn A5" not in four.text()
    assert "Văn A6" not in paper + chair.text() + four.text()


@pytest.mark.timeout(60)
def test_a_form_is_answered_locked_and_passed_on_outside_the_journal(office):
    clerk = opened(office)
    journal = office.meeting().number
    chair, four, five = (office.visitor(one, Door.SEAT) for one in ("A2", "A4", "A5"))
    draft_and_send(clerk, five)
    answer_twice(five)
    page(clerk, FORM)
    assert clerk.send(FORM, act="share").status_code == 400, "no result before the deadline"
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        tx.update(forms, 1, deadline=tx.now)
    five.fill_in(OWN, chosen=["2"])
    assert "Đã khóa phiếu" in five.refusal()
    assert "Trình kết quả" in page(clerk, "/office")
    for words in ("1 trong 6 đại biểu", "Thuốc 1 Dự kiến chọn 1", "Nguyễn Văn A6, Tổ 6", "cả xã"):
        assert words in page(clerk, FORM)
    pass_on(clerk, chair, four)
    assert "Đã khóa" in page(four, "/my")
    assert "Đã khóa" in page(clerk, "/office/decisions")
    assert office.meeting().number == journal


@pytest.mark.long
def test_a_draft_is_deleted_and_a_form_sent_by_mistake_withdrawn(office):
    clerk, five = opened(office), office.visitor("A5", Door.SEAT)
    for acts in (["send", "withdraw"], ["delete"]):
        page(clerk, NEW)
        path = clerk.follow(clerk.fill_in(NEW, question=f"Để {acts[0]}", day=day_ahead(3)))
        for act in acts:
            clerk.follow(clerk.send(path, act=act))
    assert "Để delete" not in clerk.text()
    assert "đã thu hồi" in page(five, OWN)
    assert five.browser.get("/shelf/waiting").json() == []

"""From proposals to the respondents' reports, and from promises to the filed draft."""

from datetime import date

import pytest

from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR
from hub.meeting.questioning.promises import RewordPromise, WithdrawPromise
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session_changes import DeleteSession
from office.casework.tasks.tables import tasks
from office.decisions.opinions.tables import forms
from office.kit.database.tables import changed_rows
from office.oversight.questioning_plan.secrecy import ERASE
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.tables import documents, renditions, versions
from tests.hub.auth.hall import CLERK, HA, SON
from tests.office.oversight.questioning_plan.council import DRAFT, PAGE


@pytest.mark.both_databases
def test_the_chosen_topics_stay_and_their_reports_follow_the_session(council):
    house = council.house
    assert "14/12/2026 Công văn đề nghị đề xuất vấn đề chất vấn" in council.read()
    council.press("add", author=" Tổ  1 ", proposal="Rác <b>thải\r\nnông thôn")
    assert "1. Tổ 1: Rác <b>thải nông thôn." in council.read("/office/papers/topics_compile/1")
    council.list_topics()
    form = council.press("choice_form")
    council.send_form(form)
    council.answer(HA, form, chosen=["0", "1"])
    council.answer(SON, form, chosen=["1"])
    council.go_to("2027-01-02")
    assert council.next_step() == "Giữ các nhóm được chọn"
    council.press("apply")
    stages = [group.stage for group in council.meeting().questioning.groups.values()]
    assert stages == ["proposed", "proposed", "dropped"]

    council.press("reports")
    assert house.rows(tasks, "body", "due") == [
        ("Sở Y tế", date(2027, 1, 8)),
        ("Sở Xây dựng", date(2027, 1, 8)),
    ]
    council.move("2027-01-19", "2027-01-20")
    council.run()
    assert house.rows(tasks, "due") == [(date(2027, 1, 15),)] * 2
    council.shop.judge(council.shop.report(1))
    assert house.rows(documents, "item", "kind", "body") == [("q", "report", "Sở Y tế")]
    assert council.next_step() == "Phát hành trong hồ sơ"


def test_the_chair_reads_and_a_delegate_does_not(council):
    chair, delegate = (council.house.signed_in(person, Door.DESK) for person in (HA, SON))
    for path in (PAGE, DRAFT, "/office/papers/topics_call/1"):
        assert chair.open(path).status_code == 200
        assert not any(part in chair.page for part in ("/plan/", "/assessment", "/submit"))
        assert delegate.open(path).status_code in (403, 404)
    assert council.clerk.open("/office/papers/topics_call/2").status_code == 404


@pytest.mark.slow
def test_a_deleted_session_asks_nothing_more(council):
    council.list_topics()
    council.press("consult")
    council.send_form(council.press("proposal_form"))
    council.tell(HUB_ACTOR, DeleteSession(person=CLERK))
    council.run()
    assert council.house.rows(tasks, "status") == [("withdrawn",)]
    assert council.house.rows(forms, "withdrawn_at") == [(council.house.now,)]


@pytest.mark.slow
def test_the_draft_follows_the_open_promises_and_goes_with_a_secret(council):
    house = council.house
    council.list_topics()
    council.press("consult")
    council.press("choice_form")
    council.open_questioning()
    kept = council.promise("Cấp đủ thuốc;", "2027-06-30")
    mistaken = council.promise("Xây thêm trạm")
    council.tell(HA, DecidePrivacy(sitting="B1", closed=True, reason="Quốc phòng"))
    council.promise("Di dời kho đạn")
    council.tell(HA, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    council.file_draft()
    draft = council.read(DRAFT)
    assert "1. Sở Y tế: Cấp đủ thuốc. Thời hạn: ngày 30 tháng 6 năm 2027. 2. Sở Y tế: Xây" in draft
    assert "đạn" not in draft
    item = council.meeting().agenda[-2]
    assert house.rows(documents, "item", "kind") == [(item, "draft_resolution")]

    council.tell(CLERK, WithdrawPromise(promise=mistaken, reason="Ghi nhầm"))
    assert council.next_step() == "Cập nhật dự thảo"
    assert "đã thay đổi sau khi dự thảo nghị quyết" in council.read("/office")
    council.read(DRAFT)
    council.tell(CLERK, RewordPromise(promise=kept, text="Cấp thuốc", body="Sở Y tế", reason="Sửa"))
    assert council.clerk.fill_in(f"{DRAFT}/file").status_code == 400, "nobody has read these words"
    council.file_draft()
    assert house.rows(versions, "document", "number") == [(1, 1), (1, 2)]
    assert len(council.meeting().agenda) == 3

    with council.shop.change() as tx:
        mark_paper_item(tx, 1, council.meeting(), "q")
    council.run(ERASE, queued=True)
    assert house.rows(renditions, "state") == [("erased",)] * 2
    assert "thuốc" not in council.read(DRAFT).lower()
    with house.office.connect() as connection:
        assert "Thuốc" not in str(connection.execute(changed_rows.select()).all())

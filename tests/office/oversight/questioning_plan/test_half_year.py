"""A session's questioning from the call for topics to the tasks of its issued resolution."""

from datetime import date

import pytest
from sqlalchemy import select

from hub.meeting.agenda.agenda import FinishItem
from hub.meeting.kinds import Choice
from hub.meeting.questioning.promises import RewordPromise
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.casework.tasks.tables import tasks
from office.decisions.record.resolutions.submission import SUBMIT
from office.decisions.record.resolutions.sync import WATCH
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import links
from office.oversight.questioning_plan.secrecy import ERASE
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.operations import issue, mark_paper_item
from office.sessions.documents.tables import versions
from tests.hub.auth.hall import CLERK, HA, SON
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.oversight.questioning_plan.council import DELEGATES, DRAFT
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper
from tests.office.secretariat import read_pdf

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]


def issued(council, step: str) -> str:
    issue_paper(council.house, f"topics_{step}:1")
    content = council.clerk.open(f"/office/papers/topics_{step}/1/file").content
    return " ".join(read_pdf(content, "-raw").split())


def issue_newest_document(council) -> None:
    council.house.work()
    with council.shop.change() as tx:
        issue(tx, council.house.rows(versions, "id")[-1][0])


def test_from_the_call_to_the_tasks(council):
    the_call_is_late_and_then_corrected(council)
    a_form_is_withdrawn_and_the_topics_are_chosen(council)
    one_report_comes_and_one_is_late(council)
    the_draft_is_corrected_and_adopted(council)
    each_promise_gets_one_task(council)
    a_secret_withholds_the_issued_papers(council)


def the_call_is_late_and_then_corrected(council):
    council.go_to("2026-12-15")
    assert "14/12/2026 Quá hạn" in council.read()
    assert "Công văn đề nghị đề xuất vấn đề chất vấn" in council.read("/office")
    letter = issued(council, "call")
    assert "khai mạc ngày 13 tháng 01 năm 2027" in letter
    assert "chậm nhất ngày 23 tháng 12 năm 2026" in letter
    council.move("2027-01-20", "2027-01-21")
    assert "Hồ sơ đã thay đổi" in council.read("/office/papers/topics_call/1")
    annul_paper(council.house, "topics_call:1")
    assert "chậm nhất ngày 30 tháng 12 năm 2026" in issued(council, "call")
    assert council.next_step() == "Tạo phiếu đề xuất"
    council.send_form(form := council.press("proposal_form"))
    council.answer(SON, form, remark="Trạm y tế thiếu thuốc")
    council.press("add", author="Ban Pháp chế", proposal="Xe quá tải")
    council.go_to("2026-12-31")
    assert council.next_step() == "Soạn báo cáo"
    report = issued(council, "compile")
    assert "1. Ban Pháp chế: Xe quá tải. 2. Quốc Sơn: Trạm y tế thiếu thuốc." in report


def a_form_is_withdrawn_and_the_topics_are_chosen(council):
    assert council.next_step() == "Nhập nhóm vấn đề dự kiến"
    council.list_topics()
    council.press("consult")
    assert council.house.rows(tasks, "body", "due") == [("Ban Pháp chế", date(2027, 1, 7))]
    report = council.shop.report(1, body=council.committee)
    assert council.next_step() == "Xem văn bản đã gửi"
    council.shop.judge(report)
    council.go_to("2027-01-08")
    council.send_form(first := council.press("choice_form"))
    council.read(first)
    assert council.clerk.fill_in(first, act="withdraw").status_code == 303
    assert council.next_step() == "Tạo phiếu lựa chọn"
    council.send_form(form := council.press("choice_form"))
    council.answer(SON, form, chosen=["0", "1"])
    council.go_to("2027-01-11")
    council.press("apply")


def one_report_comes_and_one_is_late(council):
    letter = issued(council, "reports")
    assert "2. Kè sông Trầm (người trả lời: Giám đốc Sở Xây dựng)." in letter
    assert "chậm nhất ngày 15 tháng 01 năm 2027" in letter
    assert "Xe quá tải" not in letter
    council.press("reports")
    official = council.shop.official()
    assert official.open("/office/work/2/paper").content.startswith(b"%PDF")
    council.go_to("2027-01-18")
    assert "Sở Xây dựng · 15/01/2027 Quá hạn 3 ngày" in council.read()
    assert council.next_step() == "Soạn chương trình"
    assert "08:00 - 11:30, ngày 21 tháng 01 năm 2027" in issued(council, "programme")
    assert council.next_step() == "Đưa vào chương trình"
    council.press("agenda")
    assert council.next_step() == ""


def the_draft_is_corrected_and_adopted(council):
    council.go_to("2027-01-20")
    council.open_questioning()
    promise = council.promise("Cấp đủ thuốc cho trạm y tế", "2027-03-31")
    council.promise("Hoàn thành kè sông Trầm", "2027-06-30", "Sở Xây dựng")
    council.tell(HA, FinishItem(item="q"))
    council.read(DRAFT)
    council.clerk.fill_in(f"{DRAFT}/assessment", assessment="Việc cấp thuốc còn chậm.")
    council.file_draft()
    issue_newest_document(council)
    wording = {"text": "Cấp đủ thuốc cho trạm y tế xã", "body": "Sở Y tế", "due": "2027-04-29"}
    council.tell(CLERK, RewordPromise(promise=promise, reason="Nghe lại", **wording))
    assert council.next_step() == "Cập nhật dự thảo"
    council.file_draft()
    issue_newest_document(council)
    council.house.later(60)
    item = council.meeting().items[council.meeting().agenda[-2]]
    council.tell(HA, PrepareVote(title=item.title, item=item.id))
    vote = council.meeting().rooms["hall"].vote
    council.tell(HA, OpenVote(vote=vote))
    for person in DELEGATES:
        council.tell(person, CastBallot(vote=vote, choice=Choice.FOR))
    council.tell(HA, CloseVote(vote=vote))
    council.tell(HA, DeclareResult(vote=vote))
    assert "Hội đồng đã biểu quyết dự thảo này" in council.read(DRAFT)


def each_promise_gets_one_task(council):
    house, item = council.house, council.meeting().agenda[-2]
    follow(house.office, house.doors.settings)
    council.run(WATCH)
    house.work()
    with council.shop.change() as tx:
        args = {"session": 1, "items": [item], "address": ""}
        enqueue_stored(tx.connection, SUBMIT, args, owner="S1")
    house.work()
    with council.shop.change() as tx:
        paper = tx.connection.execute(select(outgoing).filter_by(series="resolution")).one()
        number = next_number(tx.connection, paper.series, date(2027, 1, 20))
        operations.number_on_paper(tx, paper.id, number)
        operations.issue_scan(tx, paper.id, paper.pdf)
    assert house.rows(links, "article", "agreed") == [("2", True)] * 2

    articles = f"/office/tasks/new?subject=resolution:1:{item}"
    sheet = council.read(articles)
    assert "Việc cấp thuốc còn chậm." in sheet
    assert "Cấp đủ thuốc cho trạm y tế xã. Thời hạn: ngày 29 tháng 4 năm 2027." in sheet
    assert "Giao nhiệm vụ theo các lời hứa" in sheet
    for path in (articles, "/office/tasks/new?subject=promise:1"):
        council.read(path)
        assert council.clerk.fill_in(path).status_code == 303
    given = house.rows(tasks, "source", "body", "due")[3:]
    assert [row for row in given if row[1].startswith("Sở")] == [
        ("promise", "Sở Y tế", date(2027, 4, 29)),
        ("promise", "Sở Xây dựng", date(2027, 6, 30)),
    ]


def a_secret_withholds_the_issued_papers(council):
    with council.shop.change() as tx:
        mark_paper_item(tx, 1, council.meeting(), "q")
    council.run(ERASE, queued=True)
    for step, status in (("call", 200), ("reports", 400), ("programme", 400)):
        assert council.clerk.open(f"/office/papers/topics_{step}/1/file").status_code == status

"""A body's paper is finished in Word, and its recipients follow its conclusions."""

import pytest

from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from office.papers.outgoing.recall import recall
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import texts
from office.sessions.documents.operations import mark_paper_item
from tests.office.oversight.proceedings.papers_helpers import Clerk, path_of
from tests.office.papers.paperwork import in_word
from tests.office.sessions.meetings.council import LEGAL, STANDING

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


@pytest.fixture
def clerk(office):
    with office.tables() as engine:
        yield Clerk(office, engine)


def upload(clerk, path, changes):
    return in_word.upload(clerk.web, path, in_word.edited(download(clerk, path), changes))


def download(clerk, path):
    return clerk.web.browser.get(f"{path}/file?docx").content


def test_minutes_are_finished_in_word_but_keep_their_counts(clerk, office):
    number = clerk.council.held(LEGAL)
    path = path_of(number, "minutes")
    clerk.start()
    assert in_word.preview(clerk.web, path, b"no file of Word").is_client_error
    title = office.meeting(number).session.name
    changes = {
        "(5/5)": "(4/5)",
        "Phòng họp 1": "Phòng họp 1, nhà khách",
        "Thành viên Ban": "Các ủy viên Ban",
    }
    assert "cannot be changed" in upload(clerk, path, changes | {title: "Phiên họp bất thường"})
    assert "still differs" in clerk.post(path, "submit")
    clerk.web.follow(in_word.answer(clerk.web, path, "keep", "record"))
    assert clerk.post(path, "submit") == ""
    [paper] = clerk.rows(outgoing)
    assert paper.title == "Biên bản phiên họp bất thường"
    assert paper.recipients[0] == "Các ủy viên Ban Pháp chế"
    assert all(words in clerk.read(path) for words in ("nhà khách", "(5/5)"))
    clerk.web.open(path)
    assert f"{path}#differences" in clerk.web.page  # the note beside the signing steps
    assert f"{path}/word" not in clerk.web.page


def test_minutes_state_no_reason_even_from_a_word_file(clerk):
    member = next(one for one in reversed(clerk.council.plan(LEGAL).people) if one.mandate)
    left = RecordAttendance(
        sitting="B1", people=(member.id,), kind=AttendanceKind.LEFT_EARLY, reason="Đi chạy thận"
    )
    path = path_of(clerk.held(LEGAL, left), "minutes")
    clerk.start()
    upload(clerk, path, {"Phòng họp 1": "Phòng họp 1 (Đi chạy thận), nhà khách"})
    printed = clerk.read(path)
    assert ("Về sớm (1)" in printed, "nhà khách" in printed) == (True, True)
    assert "chạy thận" not in printed


def test_a_task_that_is_typed_into_a_line_of_the_page_is_asked_about(clerk, office):
    path = path_of(clerk.council.held(STANDING), "conclusions")
    clerk.start()
    assert clerk.post(path, "note", "new", text="Thống nhất kế hoạch") == ""
    typed = "Giao Sở Xây dựng rà soát.\nXin thông báo để biết./."
    assert clerk.post(path, "line", "conclusions_end", text=typed) == ""
    assert "still differs" in clerk.post(path, "submit")
    clerk.web.open(path)
    work = [
        choices for words, choices in in_word.questions(clerk.web).values() if "rà soát" in words
    ]
    assert work == [["record", "ask", "keep"]]
    clerk.web.follow(in_word.answer(clerk.web, path, "record"))
    assert "rà soát" not in clerk.web.text()
    assert clerk.post(path, "submit") == ""


def test_an_uploaded_notice_names_its_annulled_edition_and_goes_with_a_secret(clerk, office):
    number = clerk.council.held(STANDING)
    path = path_of(number, "conclusions")
    clerk.start()
    assert clerk.post(path, "note", "new", text="Đề nghị UBND xã Phú Trầm báo cáo lại") == ""
    upload(clerk, path, {"biết, thực hiện": "biết và báo cáo bằng văn bản"})
    first = clerk.issue(path)
    assert "UBND xã Phú Trầm" in first.recipients
    with clerk.change() as tx:
        recall(tx, first, "Sai ngày")
    clerk.issue(path)
    words = clerk.read(path)
    assert "báo cáo bằng văn bản" in words
    assert f"thay thế Thông báo số {first.notation}" in words

    with clerk.change() as tx:  # no line of the record tells of this item
        mark_paper_item(tx, number, office.meeting(number), "2")
    assert clerk.rows(texts) == []
    assert clerk.web.browser.get(f"{path}/file").is_client_error


def test_a_new_tasks_body_and_deadline_stand_only_in_its_fields(clerk, office):
    path = path_of(clerk.council.held(STANDING), "conclusions")
    clerk.start()
    assert clerk.post(path, "note", "new", text="Thống nhất kế hoạch") == ""
    line = "Giao Ban Pháp chế báo cáo việc này, hoàn thành trước ngày 30/03/2099."
    in_word.upload(clerk.web, path, in_word.with_line(download(clerk, path), "Thống nhất", line))
    in_word.answer(clerk.web, path, "ask", text=line, due="20/04/2099")
    assert "another body or deadline" in clerk.web.refusal()
    clerk.web.follow(in_word.answer(clerk.web, path, "ask", due="20/04/2099"))
    words = "Báo cáo việc này. Giao Ban Pháp chế thực hiện, hoàn thành trước ngày 20/04/2099."
    assert words in clerk.web.text()
    assert "– → 20/04/2099. Task: “Báo cáo việc này.”" in clerk.web.text()

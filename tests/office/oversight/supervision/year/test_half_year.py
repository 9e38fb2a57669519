"""From 30 November 2026 to next summer: a committee's and the Standing Committee's year."""

from datetime import date

import pytest

from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.kinds import Convener, ItemKind
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.host_state import Body, BodyKind, Host, MeetingPurpose
from hub.meeting.state.meeting import Item, Session
from hub.web.sessions import NoSessions
from office.kit.changes import change
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.year.slice import SLICE
from office.oversight.written_questions.tables import questions
from office.papers.registers.tables import years
from tests.hub.auth.hall import CLERK, SON, THE_HUB
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.legal_review import samples
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    ONE,
    PATH,
    numbering,
    said,
    send,
)
from tests.office.oversight.supervision.year.helpers import (
    COUNCIL,
    STANDING,
    WATER,
    YEAR,
    decide,
    propose,
)
from tests.office.oversight.written_questions.asking import Asking
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper, submit_paper
from tests.office.secretariat import read_pdf

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]

PAPERS = "/office/papers"
STANDING_BODY = Body(kind=BodyKind.STANDING, unit=99, name="Thường trực HĐND")


def meeting(name, starts, **more):
    session = Session(name=name, starts=starts)
    return Outline(session=session, convener=Convener.COUNCIL, delegates=50, **more)


@pytest.fixture
def house(backoffice, monkeypatch):
    """The office has no journals here, so its calendar is given, and others' to-dos left out."""
    hearing = Host(bodies=(STANDING_BODY,), purpose=MeetingPurpose.HEARING)
    outlines = {
        1: meeting("Kỳ họp thứ 4", "2026-12-09"),
        2: meeting("Họp riêng về nhân sự", "2027-04-14", host=hearing),
        3: meeting("Kỳ họp thứ 5", "2027-07-07"),
        4: meeting("Kỳ họp thứ 8", "2028-07-05"),
    }
    questioning = [Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING)]
    monkeypatch.setattr(
        NoSessions, "schedule", lambda _: Schedule(outlines, localtime(backoffice.now))
    )
    monkeypatch.setattr(NoSessions, "items", lambda _, number: questioning)
    monkeypatch.setattr("office.home.today.views.active_slices", lambda: [SLICE])
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for year in (2027, 2028):  # or the register doubts a clock that leaps
            tx.insert(years, id=year)
    return backoffice


def go_to(house, year, month, day):
    house.later((date(year, month, day) - localtime(house.now).date()).days * 24 * 3600)
    house.work()
    house.clerk = house.signed_in(CLERK, Door.DESK)
    return house.clerk


def printed(clerk, path):
    return " ".join(read_pdf(clerk.open(f"{PAPERS}/{path}/file").content, "-raw").split())


def test_a_committee_adopts_corrects_changes_and_reports(house):
    shop, clerk = Workshop(house), house.clerk
    key = shop.found("Ban Pháp chế", SON, "committee").unit
    path, first = f"{YEAR}/{key}", f"programme:2027-{key}-0"
    for title in ("Cấp nước sach", "Phòng cháy ở chợ", "Hộ tịch"):
        propose(shop.official(), path, title=title)
    decide(shop.official(), path, 3, "withdrawn")
    for id in (1, 2):
        decide(clerk, path, id)
    assert "Chương trình giám sát năm 2027: Ban Pháp chế" in said(clerk, "/office")

    clerk = go_to(house, 2026, 12, 22)
    assert 'class="st late"' in clerk.open(f"{PATH}?year=2027").text
    submit_paper(house, first)
    assert send(clerk, f"{path}/proposals/1", title=WATER).status_code == 400
    clerk.open(f"{PAPERS}/programme/2027-{key}-0")
    clerk.fill_in(f"{PAPERS}/programme/2027-{key}-0/take-back")
    assert issue_paper(house, first).notation == "01/CTr-BPC"
    annul_paper(house, first)
    assert send(clerk, f"{path}/proposals/1", title=WATER).status_code == 303
    issue_paper(house, first)
    assert house.rows(supervisions, "title") == [(WATER,), ("Phòng cháy ở chợ",)]
    words = printed(clerk, f"programme/2027-{key}-0")
    assert f"1. Giám sát chuyên đề: “{WATER}”. Đối tượng: Sở Xây dựng." in words
    assert "Hộ tịch" not in words
    assert "Chương trình giám sát năm 2027: Ban" not in said(clerk, "/office")

    clerk = go_to(house, 2027, 1, 21)
    assert "Báo cáo giám sát tháng" not in said(clerk, "/office")
    send(clerk, f"{path}/proposals/1/change", last_day="31/5/2027", reason="Trùng kỳ họp")
    send(clerk, f"{path}/proposals/2/change", change="drop", reason="Thanh tra đang làm")
    propose(clerk, path, title="Thi hành án", first_day="1/9/2027", last_day="1/11/2027")
    decide(clerk, path, 6)
    assert house.rows(supervisions, "last_day", "closed_on") == [(date(2027, 6, 30), None)] * 2
    issue_paper(house, f"programme:2027-{key}-1")
    annul_paper(house, f"programme:2027-{key}-1")
    assert house.rows(supervisions, "last_day", "closed_on") == [
        (date(2027, 6, 30), None),
        (date(2027, 6, 30), None),
        (date(2027, 11, 1), date(2027, 1, 21)),
    ]
    issue_paper(house, f"programme:2027-{key}-1")
    assert house.rows(supervisions, "last_day", "closed_on") == [
        (date(2027, 5, 31), None),
        (date(2027, 6, 30), date(2027, 1, 21)),
        (date(2027, 11, 1), None),
    ]
    words = printed(clerk, f"programme/2027-{key}-1")
    assert "Căn cứ Chương trình số 02/CTr-BPC ngày 22/12/2026" in words
    assert "sang thời gian 01/03/2027 – 31/05/2027. Lý do: Trùng kỳ họp." in words
    report_on_the_year(house, shop, key)


def report_on_the_year(house, shop, key):
    clerk = go_to(house, 2027, 2, 26)
    assert "Báo cáo giám sát tháng 2/2027" in said(clerk, "/office")
    issue_paper(house, f"supervision_report:2027-{key}-2")
    assert "Báo cáo giám sát tháng" not in said(clerk, "/office")
    this, following = printed(clerk, f"supervision_report/2027-{key}-2").split("THÁNG TIẾP THEO")
    assert ("Cấp nước" in this, "Cấp nước" in following) == (False, True)
    assert "Phòng cháy" not in following

    clerk = go_to(house, 2027, 5, 20)
    send(clerk, f"{ONE}/delegation", head=CLERK)
    send(clerk, f"{CONCLUSION}/text", text=f"{CONCLUDED}\n2. Sở Xây dựng sửa trạm trong 90 ngày.")
    send(clerk, numbering(CONCLUSION), notation="07/KL", day="20/5/2027")
    send(clerk, "/office/tasks/new?subject=conclusion:1", act="give")
    shop.judge(shop.report(1))

    clerk = go_to(house, 2028, 6, 1)
    assert "Báo cáo giám sát năm 2027" in said(clerk, "/office")
    assert "hạn 20/06/2028" in said(clerk, f"{YEAR}/{key}")
    words = said(clerk, f"{PAPERS}/supervision_report/2027-{key}-0")
    assert "01/03/2027 – 31/05/2027 Kết luận số 07/KL ngày 20/05/2027" in words
    assert "Lý do: Thanh tra đang làm." in words
    assert f"{WATER} 2 1 0 1 0" in words
    assert "Phiên giải trình" not in words
    words = said(clerk, f"{PAPERS}/supervision_report/2027-standing-0")
    assert "14/04/2027 Phiên giải trình Thường trực HĐND 07/07/2027 Chất vấn Kỳ họp thứ 5" in words
    assert "nhân sự" not in words
    assert issue_paper(house, "supervision_report:2027-standing-0").notation == "01/BC-TTHĐND"


def test_the_standing_committee_follows_the_council_and_changes_its_programme(house):
    clerk = house.clerk
    propose(clerk, COUNCIL)
    propose(clerk, STANDING, title="Giá vật liệu", activity="hearing", received_on="2/11/2026")
    propose(clerk, STANDING, title="Chợ dân sinh", received_on="2/11/2026")
    assert "năm sau 09/11/2026" in said(clerk, COUNCIL)
    assert "gửi sau hạn" in clerk.text()
    assert "gửi sau hạn" not in said(clerk, STANDING)
    decide(clerk, COUNCIL, 1)
    decide(clerk, STANDING, 2)
    assert decide(clerk, STANDING, 3, "declined").status_code == 400
    decide(clerk, STANDING, 3, "declined", reason="Để năm sau")
    assert issue_paper(house, "programme:2027-council-0").notation == "01/TTr-TTHĐND"
    assert "Sự cần thiết: Cử tri nêu / nhiều lần." in printed(clerk, "programme/2027-council-0")
    assert house.rows(supervisions, "title") == []

    clerk = go_to(house, 2026, 12, 10)
    send(clerk, f"{COUNCIL}/issued", notation="54/NQ-HĐND", day="9/12/2026")
    clerk.open(COUNCIL)
    clerk.fill_in(f"{COUNCIL}/unrecord")
    assert house.rows(supervisions, "closed_on") == [(date(2026, 12, 10),)]
    send(clerk, f"{COUNCIL}/issued", notation="45/NQ-HĐND", day="9/12/2026")
    assert house.rows(supervisions, "closed_on") == [(None,)]
    assert "Thường trực thông qua chương trình 16/12/2026" in said(clerk, STANDING)
    assert issue_paper(house, "programme:2027-standing-0").notation == "01/NQ-TTHĐND"
    assert house.rows(supervisions, "title") == [(WATER,)]
    words = printed(clerk, "programme/2027-standing-0")
    assert "114/2025/UBTVQH15 ngày 24 tháng 12 năm 2025 của Ủy ban Thường vụ" in words
    assert "Kế hoạch thực hiện chương trình giám sát" in said(clerk, "/office")
    issue_paper(house, "programme_plan:2027-standing-0")
    assert "Căn cứ Nghị quyết số 45/NQ-HĐND" in printed(clerk, "programme_plan/2027-standing-0")
    assert "Kế hoạch thực hiện chương trình giám sát" not in said(clerk, "/office")

    clerk = go_to(house, 2027, 2, 1)
    send(clerk, f"{COUNCIL}/proposals/1/change", change="drop", reason="Bão số 3")
    issue_paper(house, "programme:2027-council-1")
    assert "tại kỳ họp gần nhất" in printed(clerk, "programme/2027-council-1")
    assert house.rows(supervisions, "remark") == [("Đưa ra khỏi chương trình: Bão số 3",)]
    annul_paper(house, "programme:2027-council-1")
    decide(clerk, COUNCIL, 4, "withdrawn")
    assert house.rows(supervisions, "closed_on") == [(None,)]


@pytest.mark.slow
def test_a_programme_whose_adoption_was_taken_back_cannot_be_amended(house):
    clerk = go_to(house, 2026, 12, 10)
    propose(clerk, COUNCIL)
    decide(clerk, COUNCIL, 1)
    send(clerk, f"{COUNCIL}/issued", notation="54/NQ-HĐND", day="9/12/2026")
    propose(clerk, COUNCIL, title="Chợ dân sinh")
    decide(clerk, COUNCIL, 2)
    issue_paper(house, "programme:2027-council-1")
    clerk.open(change := f"{COUNCIL}/proposals/2/change")
    form = clerk.page
    clerk.open(COUNCIL)
    clerk.fill_in(f"{COUNCIL}/unrecord")
    assert change not in clerk.open(COUNCIL).text
    clerk.page = form
    assert clerk.fill_in(change, change="drop", reason="Bão số 3").status_code == 400
    assert "chưa được thông qua" in clerk.text()


def test_reports_list_issued_findings_and_answered_questions(backoffice):
    shop, clerk = Asking(backoffice), backoffice.clerk
    shop.ask()
    [(asker,)] = backoffice.rows(questions, "person")
    legal = shop.found("Ban Pháp chế", asker, "committee").unit
    group = shop.found("Tổ đại biểu số 1", asker, "group").unit
    samples.record(clerk, samples.add(backoffice.office), reviewer=f"committee:{legal}")
    finding = "30/11/2026 Kết luận số 01/KL-BPC về giám sát Nghị quyết số 01/2026/NQ-HĐND"
    answer = "30/11/2026 Chất vấn bằng văn bản đã được Giám đốc Sở Y tế trả lời"

    def listed(key):
        words = said(clerk, f"{PAPERS}/supervision_report/2026-{key}")
        return [line for line in (finding, answer) if line in words]

    issue_paper(backoffice, "question-letter:1")
    assert listed("standing-11") == []
    shop.judge(shop.report(1))
    issue_paper(backoffice, "legal-finding:1")
    assert listed(f"{legal}-11") == [finding]
    assert listed(f"{group}-11") == [answer]
    assert listed("standing-0") == [finding, answer]
    assert listed("standing-10") == []
    words = said(clerk, f"{PAPERS}/supervision_report/2026-standing-11")
    assert "TRONG THÁNG 1. Thẩm tra, giám sát văn bản, chất vấn bằng văn bản Ngày" in words
    assert "Nơi nhận Đại biểu HĐND" in words
    annul_paper(backoffice, "legal-finding:1")
    assert listed("standing-11") == [answer]

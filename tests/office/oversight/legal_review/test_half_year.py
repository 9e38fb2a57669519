"""Findings are withdrawn, corrected, answered and left unanswered, and reach the agendas."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from hub.auth.audit import ActingUser
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item, Session, Sitting
from office.casework.tasks.tables import tasks
from office.kit.changes import change
from office.oversight.legal_review.rules import PATH
from office.sessions.documents.tables import documents, versions
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.casework.tasks.doing.helpers import link_in
from tests.office.kit.files.sending import PDF
from tests.office.oversight.legal_review.samples import COMMUNE, add, record
from tests.office.papers.paperwork.issuing import annul_paper, issue_paper
from tests.office.papers.registers.desk import clerk_on, fill, read
from tests.office.secretariat import read_pdf
from tests.office.sessions.meetings.council import LEGAL, STANDING, Council

pytestmark = pytest.mark.long
CITED = "Nghị quyết số 01/2026/NQ-HĐND ngày 20/07/2026 của Hội đồng nhân dân xã Tân Phú"
ITEM = f"Xem xét {CITED} có dấu hiệu trái pháp luật"
ACT, PAPER = "/office/library/n1", "/office/papers/legal-finding"


def printed(visitor, path: str) -> str:
    return " ".join(read_pdf(visitor.open(f"{path}/file").content, "-raw").split())


def test_half_a_year_on_an_empty_installation(backoffice):
    clerk, key = backoffice.clerk, add(backoffice.office)
    record(clerk, key)
    clerk.follow(fill(clerk, f"{PATH}/findings/1/close", reason="Ghi nhầm văn bản"))
    assert "01/2026/NQ-HĐND" in read(clerk, PATH)

    clerk = clerk_on(backoffice, date(2027, 1, 4))
    record(clerk, key, request="Bãi bỏ Điều 7.")
    issue_paper(backoffice, "legal-finding:2", clerk)
    annul_paper(backoffice, "legal-finding:2")
    clerk = clerk_on(backoffice, date(2027, 2, 23))
    fill(clerk, f"{PATH}/findings/2/edit", request="Bãi bỏ Điều 1.")
    assert issue_paper(backoffice, "legal-finding:2", clerk).notation == "02/KL-TTHĐND"
    for words in (CITED, "Điều 32", "Kiến nghị: Bãi bỏ Điều 1.", "trong thời hạn 30 ngày"):
        assert words in printed(clerk, f"{PAPER}/2")
    assert backoffice.rows(tasks, "status", "due") == [
        ("withdrawn", date(2027, 2, 3)),
        ("not_done", date(2027, 3, 25)),
    ]
    assert "Chờ trả lời" in read(clerk_on(backoffice, date(2027, 3, 25)), ACT)
    clerk = clerk_on(backoffice, date(2027, 3, 26))
    assert "Quá hạn trả lời" in read(clerk, ACT)
    assert "phiên họp tới của Thường trực" in clerk.text()

    clerk.open("/office/tasks/2/link")
    clerk.fill_in("/office/tasks/2/link?copy")
    commune, link = backoffice.guest(), link_in(clerk.page)
    assert commune.open(f"{link}/paper").content.startswith(b"%PDF")
    assert "Bãi bỏ Điều 1." in read(commune, link)
    commune.hand_in(link, "a.pdf", PDF, text="Giữ nguyên.", claim="done", act="send")
    clerk.open(ACT)
    page, judge = clerk.page, f"{PATH}/findings/2/judge"
    assert clerk.fill_in(judge, act="refuse").status_code == 400
    clerk.page = page
    clerk.fill_in(judge, act="refuse", remark="Chưa bãi bỏ.")
    assert "Chưa được khắc phục" in read(clerk, ACT)

    clerk = clerk_on(backoffice, date(2027, 5, 31))
    repeal = "Điều 1. Bãi bỏ Nghị quyết số 01/2026/NQ-HĐND."
    other = add(backoffice.office, COMMUNE, 2, repeal, (20, 5, 2027))
    assert "Văn bản đã hết hiệu lực" in read(clerk, ACT)
    assert "Thư viện đã xác nhận: Bị bãi bỏ bởi 02/2027/NQ-HĐND" in clerk.text()
    commune.open(link)
    commune.hand_in(link, "b.pdf", PDF, text="Đã bãi bỏ.", claim="done", act="send")
    clerk.open(ACT)
    clerk.fill_in(judge, act="accept")
    assert "Đã giải quyết" in read(clerk, ACT)
    record(clerk, other, verdict="lawful", passage="", grounds="", request="")
    issue_paper(backoffice, "legal-finding:3", clerk)
    assert "Chưa phát hiện nội dung trái" in printed(clerk, f"{PAPER}/3")
    assert len(backoffice.rows(tasks, "id")) == 2


def coming_session(day: date) -> Plan:
    return plan(
        session=Session(name="Kỳ họp thứ 5", council="HĐND tỉnh Nghệ An", starts=str(day)),
        sittings=(Sitting(id="B1", title="Sáng", starts=f"{day}T08:00", ends=f"{day}T11:00"),),
        items=(Item(id="a", title="Khai mạc", sitting="B1"),),
    )


def test_an_overdue_finding_reaches_both_agendas(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    council = Council(office, coming_session(date.today() + timedelta(days=40)))
    planned = council.planned(STANDING, starts=council.now + timedelta(days=5))
    office.hub.start()
    clerk, agenda = office.visitor(CLERK), f"{PATH}/findings/1/agenda"
    with office.tables() as engine:
        house = SimpleNamespace(office=engine, clerk=clerk, now=office.hub.clock.now())
        record(clerk, add(engine), reviewer=LEGAL)
        issue_paper(house, "legal-finding:1")
        assert agenda not in clerk.open(ACT).text
        with change(engine, ActingUser(CLERK, ""), house.now) as tx:
            tx.update(tasks, 1, due=date(2026, 8, 31))
        assert "Đưa 1 văn bản chưa được khắc phục" in read(clerk, "/office")

        day = f"{council.now + timedelta(days=9):%d/%m/%Y}"
        fill(clerk, "/office/meetings/new", body=STANDING, day=day, venue="P1", agenda="Khác")
        assert ITEM in [item.title for item in office.meeting(planned + 1).items.values()]
        for session in (planned, 1):
            for page in [clerk.open(ACT).text for _ in range(2)]:
                clerk.page = page
                assert clerk.fill_in(f"{agenda}/{session}").status_code == 303, clerk.refusal()
            assert [item.title for item in office.meeting(session).items.values()].count(ITEM) == 1
        assert "chưa được khắc phục" not in read(clerk, "/office")

        assert "/office/papers/legal-submission/1-1" in clerk.open(ACT).text
        for _ in range(2):
            issue_paper(house, "legal-submission:1-1")
            words = printed(clerk, "/office/papers/legal-submission/1-1")
            annul_paper(house, "legal-submission:1-1")
        for part in (CITED, "01/KL-BPC", "31/08/2026", "chưa nhận được", "quyết định bãi bỏ"):
            assert part in words
        with engine.connect() as connection:
            [document] = connection.execute(documents.select()).all()
            assert len(connection.execute(versions.select()).all()) == 2
        assert office.meeting().items[document.item].title == ITEM

        assert "khỏi chương trình" not in read(clerk, ACT)
        fill(clerk, f"{PATH}/findings/1/close", reason="Xã đã tự bãi bỏ")
        assert "Rút 1 văn bản không còn phải xem xét" in read(clerk, "/office")
        for session in (1, planned, planned + 1):
            clerk.open(ACT)
            assert clerk.fill_in(f"{agenda}/{session}", remove="1").status_code == 303
            items = office.meeting(session).items.values()
            assert ITEM not in [item.title for item in items]
        assert "khỏi chương trình" not in read(clerk, ACT) + read(clerk, "/office")
    assert (document.number, document.kind) == ("02/TTr-TTHĐND", "submission")

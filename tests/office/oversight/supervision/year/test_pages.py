"""From a proposal to a supervision, and who may do what. Today is 30 November 2026."""

from datetime import date

import pytest

from hub.auth.service import Door
from office.casework.tasks.tables import tasks
from office.decisions.record.life.rules import LIFE
from office.kit.rights.tables import unit
from office.kit.unit_merge import select_rows
from office.oversight.supervision.tables import bodies, members, supervisions
from office.oversight.supervision.year import operations
from office.oversight.supervision.year.slice import SLICE
from office.oversight.supervision.year.tables import proposals
from tests.hub.auth.hall import HA, SON
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.draft_board.council import Council
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    NOTICE,
    ONE,
    PATH,
    numbering,
    plan,
    record,
    said,
    send,
)
from tests.office.oversight.supervision.year.helpers import (
    COUNCIL,
    OWN,
    STANDING,
    TYPED,
    WATER,
    YEAR,
    decide,
    propose,
)
from tests.office.papers.paperwork.issuing import issue_paper


@pytest.mark.both_databases
def test_accepted_proposals_become_supervisions_and_others_only_propose(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    legal = shop.found("Ban Pháp chế", SON, "committee")
    member = shop.official()
    plan(
        shop,
        title="Các công trình nước sạch ở nông thôn",
        last_day="15/3/2027",
        bodies="Sở Xây dựng",
    )
    assert propose(member, COUNCIL, first_day="1/3/2026").status_code == 400
    assert (
        propose(member, COUNCIL, speaks_for="Ban Pháp chế", lead=str(legal.unit)).status_code == 303
    )
    assert "Có thể trùng nội dung, trong 24 tháng" in said(member, COUNCIL)
    assert "Trùng thời gian tại Sở Xây dựng" in member.text()
    assert decide(member, COUNCIL, 1).status_code == 404
    for path in (
        f"{COUNCIL}/issued",
        f"{YEAR}/delegate/new",
        f"{YEAR}/99",
        "/office/papers/supervision_report/2027-standing-0",
    ):
        assert member.open(path).status_code == 404
    assert "Ban Pháp chế" in said(clerk, "/office/papers/programme/2027-council-0")
    assert (
        send(clerk, f"{COUNCIL}/issued", notation="45/NQ-HĐND", day="30/11/2026").status_code == 400
    )

    decide(clerk, COUNCIL, 1)
    assert member.open(f"{COUNCIL}/proposals/1").status_code == 404
    clerk.follow(send(clerk, f"{COUNCIL}/issued", notation="45/nq-hđnd", day="30/11/2026"))
    made = backoffice.rows(supervisions, "title", "kind", "unit", "first_day")[1:]
    assert made == [(WATER, "committee", legal.unit, date(2027, 3, 1))]
    assert backoffice.rows(bodies, "supervision", "unit")[-1] == (2, shop.roads.unit)
    assert "Nghị quyết số 45/NQ-HĐND ngày 30/11/2026" in said(clerk, f"{PATH}?year=2027")
    assert "Thường trực thông qua chương trình 07/12/2026" in said(clerk, STANDING)
    assert "Có thể trùng nội dung" in said(member, f"{PATH}/2")
    assert member.open(f"{COUNCIL}/proposals/1/change").status_code == 404
    assert WATER in said(member, f"/office/papers/supervision_report/2027-{legal.unit}-2")


@pytest.mark.slow
def test_a_delegate_supervises_alone(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    group = shop.found("Tổ đại biểu số 1", SON, "group")
    delegate, other = (backoffice.signed_in(person, Door.SEAT) for person in (SON, HA))
    for programme in ("delegate", "standing"):
        assert send(delegate, OWN, **TYPED, programme=programme).status_code == 303
    assert WATER not in said(other, OWN)
    delegate.open(OWN)
    delegate.fill_in(f"{OWN}/2/withdraw")
    decide(clerk, f"{YEAR}/delegate", 1)
    assert backoffice.rows(proposals, "state") == [("accepted",), ("withdrawn",)]
    assert backoffice.rows(supervisions, "kind", "overseer") == [
        ("delegate", "Đại biểu Cao Đình Quốc Sơn")
    ]
    assert backoffice.rows(members, "person", "name", "rank") == [
        (SON, "Cao Đình Quốc Sơn", "head")
    ]
    assert "Thông báo trước 19/2/2027" in said(delegate, OWN)
    assert "Cao Đình Quốc Sơn: Đại biểu tiến hành giám sát" in said(clerk, NOTICE)
    assert "Đoàn giám sát" not in clerk.page.partition("<article")[2].partition("</article>")[0]
    assert send(clerk, f"{ONE}/edit", scope="Xã Ưu Lộc").status_code == 303
    assert backoffice.rows(members, "person") == [(SON,)]
    assert WATER in said(clerk, f"/office/papers/supervision_report/2027-{group.unit}-3")
    assert f"{YEAR}/{group.unit}" in clerk.open(f"{PATH}?year=2027").text


@pytest.mark.slow
def test_bodies_answer_recommendations_in_fifteen_or_thirty_days(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    plan(shop, by="standing")
    send(clerk, f"{ONE}/delegation", head="thuky")
    send(clerk, f"{CONCLUSION}/text", text=f"{CONCLUDED}\n2. Sở Xây dựng sửa trạm trong 90 ngày.")
    record(shop, CONCLUSION)
    send(clerk, "/office/tasks/new?subject=conclusion:1", act="give")
    clerk.open(ONE)
    assert clerk.fill_in(f"{ONE}/replies", received_on="1/11/2026").status_code == 400
    clerk.open(ONE)
    clerk.fill_in(f"{ONE}/replies", **{f"reply:1:2:{shop.roads.unit}": "supervision_reply_complex"})
    asked = backoffice.rows(tasks, "body", "due")[2:]
    assert asked == [("Sở Y tế", date(2026, 12, 15)), ("Sở Xây dựng", date(2026, 12, 30))]
    assert "Trả lời kiến nghị tại Kết luận giám sát 07/ĐGS" in said(
        shop.official(), "/office/work/3"
    )
    send(clerk, numbering(CONCLUSION, "unrecord"))
    assert backoffice.rows(tasks, "status")[2:] == [("withdrawn",), ("withdrawn",)]


@pytest.mark.slow
def test_a_merged_committee_hands_over_its_proposals(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    old, heir = (shop.found(name, SON, "committee") for name in ("Ban Dân tộc", "Ban Văn hóa"))
    propose(clerk, f"{YEAR}/{old.unit}")
    with shop.change() as tx:
        operations.merged(tx, *select_rows(tx, unit, unit.c.kind == "committee"))
    assert backoffice.rows(proposals, "programme", "overseer") == [(str(heir.unit), heir.body)]


@pytest.fixture
def council(backoffice, monkeypatch):
    """Only this slice's to-dos are shown."""
    monkeypatch.setattr("office.home.today.views.active_slices", lambda: [SLICE])
    return Council(backoffice)


@pytest.mark.slow
def test_the_office_reports_on_coordination_in_december(council):
    todo, paper = "Báo cáo điều hòa hoạt động giám sát năm 2026", "coordination/2026-standing-0"
    plan(council)
    plan(council, title=WATER, bodies="Sở Y tế")
    assert todo not in council.said("/office")
    council.go_to("2026-12-01")
    assert todo in council.said("/office")
    assert todo in council.said(f"{PATH}/programmes/2026/standing")
    words = council.said(f"/office/papers/{paper}")
    assert "Số cuộc giám sát Sở Y tế 2" in words
    assert "Hội Đông y" not in words
    council.found("Ban Đô thị", SON, "committee")
    assert council.official().open(f"/office/papers/{paper}").status_code == 404
    assert issue_paper(council.house, paper.replace("/", ":")).notation == "01/BC-VP"
    assert todo not in council.said("/office")


def test_the_draft_is_sent_for_opinions_and_a_change_goes_to_the_next_session(council):
    clerk, title = council.clerk, "Báo cáo việc điều chỉnh chương trình giám sát năm 2027"
    council.plan_session("Kỳ họp thứ 5", "2027-07-07")
    council.plan_session("Kỳ họp thứ 4", "2026-12-09")
    propose(clerk, COUNCIL)
    decide(clerk, COUNCIL, 1)
    assert "Công văn lấy ý kiến" in council.said(COUNCIL)
    letter = council.said("/office/papers/programme_letter/2027-council-0")
    assert all(words in letter for words in (WATER, "thanh tra", "khai mạc ngày 09/12/2026"))

    council.send(f"{COUNCIL}/issued", notation="45/NQ-HĐND", day="30/11/2026")
    council.send(f"{COUNCIL}/proposals/1/change", change="drop", reason="Bão số 3")
    assert title not in council.said("/office")
    council.send(f"{COUNCIL}/issued", notation="2/NQ-TTHĐND", day="30/11/2026")
    assert title in council.said("/office")
    for page in [clerk.open(COUNCIL).text for _ in range(2)]:
        clerk.page = page
        assert clerk.fill_in(f"{COUNCIL}/changes").status_code == 303
    meeting = council.sessions.meeting(2)
    assert [meeting.items[key].title for key in meeting.agenda] == [title, "Bế mạc"]
    assert title not in council.said("/office")


@pytest.mark.parametrize(("since", "warns"), [("01/12/2025", True), ("30/11/2025", False)])
def test_supervising_an_act_in_its_first_twelve_months_gets_a_warning(backoffice, since, warns):
    clerk = backoffice.clerk
    send(clerk, f"{LIFE}/new", title="Phí", notation="05/2025/NQ-HĐND", day="1/11/2025")
    assert send(clerk, f"{LIFE}/n1/stages/in_force", day=since).status_code == 303
    assert plan(Workshop(backoffice), resolution="n1").status_code == 303
    assert (f"mới có hiệu lực từ {since}, chưa đủ 12 tháng" in said(clerk, ONE)) == warns

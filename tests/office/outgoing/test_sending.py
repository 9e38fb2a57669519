"""Sending follows the issue of a paper, and only a copy that reached its recipient is recorded."""

from datetime import date, timedelta

import pytest

from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.kinds import Mark
from hub.meeting.sitting.outline import Outline
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import last_day_before
from office.exchange.tables import inbox
from office.kit.changes import change
from office.kit.notices.tables import notice
from office.kit.rights.tables import post, unit
from office.outgoing import in_accounts, operations
from office.outgoing.own_people import OwnPeople
from office.outgoing.tables import deliveries, outgoing
from office.paperwork.tables import withheld
from office.roster.tables import mandates, terms
from tests.hub.auth.hall import HA, SON, THE_HUB
from tests.office.exchange.councils import rounds
from tests.office.exchange.test_post import both
from tests.office.kit.register.stock import on_sqlite
from tests.office.outgoing.papers import CHAIR, on, submitted
from tests.office.registers.desk import OUT, attach, do, pdf_of, read

__all__ = ["both"]
SINCE, LAW, CHORE = date(2020, 1, 1), "Ban Pháp chế", "Gửi 1 văn bản đã ban hành"
OWN = "/my/outgoing/1"


@pytest.fixture(autouse=True)
def unread_scans(monkeypatch):
    monkeypatch.setattr("office.registers.secrecy.is_stamped", lambda *_: False)


def found_council(tx):
    term = tx.insert(terms, name="XI", years="2020-2030", first_day=SINCE)
    for person, name, kind, body in (
        (HA, "Lê Thu Hà", "committee", LAW),
        (SON, "Vũ Sơn", "standing", "Thường trực HĐND tỉnh"),
    ):
        own = {"person": person, "first_day": SINCE}
        tx.insert(mandates, term=term, name=name, sex="", reason="", **own)
        id = tx.insert(unit, kind=kind, name=body, name_order="", words="", identity=body)
        tx.insert(post, unit=id, rank="member", title="", **own)


@pytest.fixture
def council(backoffice):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        found_council(tx)
    return backoffice


def numbered(house, *recipients, subject="paper", **more):
    with change(house.office, THE_HUB, house.now) as tx:
        paper = submitted(tx, subject, signers=(CHAIR,), recipients=recipients, **more)
    do(house.clerk, paper, "number")
    return paper


def upload(house, paper, tick=""):
    attach(house, f"{OUT}/{paper}", scan := pdf_of(str(paper)), purpose="issue", tick=tick)
    house.work()
    return scan


def sent(house):
    return [name for name, day in house.rows(deliveries, "name", "sent_on") if day]


def test_a_line_means_the_councils_own_people_or_nobody(office_db):
    with on(office_db) as tx:
        found_council(tx)
        own = OwnPeople(tx.connection, tx.now)
    expected = {
        "Thường trực HĐND (để báo cáo)": [{SON}],
        "Các thành viên Thường trực Hội đồng nhân dân tỉnh": [{SON}],
        "Các Ban của HĐND": [{HA}],
        "Thường trực HĐND, Ban Pháp chế": [{SON}, {HA}],
        "Các đại biểu HĐND": [{HA}, {SON}],
        "Đại biểu Lê Thu Hà": [{HA}],
        "Thường trực HĐND xã": [],
        "Thường trực HĐND tỉnh Nghệ An": [],
        "Thường trực HĐND, UBND xã Ưu Lộc": [],
        "Ban Pháp chế HĐND xã Ưu Lộc": [],
        "Trưởng Ban Pháp chế": [],
        "Các đại biểu Quốc hội": [],
        "Các sở, ban, ngành": [],
    }
    assert {line: own.meant_by(line) for line in expected} == expected


@pytest.mark.slow
@on_sqlite
def test_the_scan_is_the_last_step(council):
    council.staff(HA)
    member, other = council.signed_in(HA, Door.DESK), council.signed_in(SON, Door.DESK)
    paper = numbered(council, LAW, "Chính phủ", "Lưu: VT")
    page = read(council.clerk, f"{OUT}/{paper}")
    assert f"Nhận ngay trong tài khoản: {LAW}" in page
    assert "qua bưu điện: Chính phủ" in page
    assert member.browser.get(OWN).status_code == 404
    scan = upload(council, paper, tick="1")
    assert sent(council) == [LAW, "Chính phủ"]
    assert CHORE not in read(council.clerk, "/office")
    assert "Có văn bản mới: số 01/NQ-HĐND" in read(member, "/my/notices")
    assert member.browser.get("/my/notices/1").headers["location"] == OWN
    assert member.browser.get(OWN).content == scan
    assert other.browser.get(OWN).status_code == 404


@pytest.mark.slow
@on_sqlite
def test_who_cannot_sign_in_and_is_not_ticked_stays_unsent(council):
    council.staff(HA)
    upload(council, numbered(council, "Đại biểu HĐND", "Thường trực HĐND", "Chính phủ"))
    assert sent(council) == []
    assert council.rows(notice, "person") == [(HA,)]
    assert CHORE in read(council.clerk, "/office")


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize("end", ["annulled", "withheld"])
def test_a_delivered_paper_closes_again(council, end):
    council.staff(HA)
    member = council.signed_in(HA, Door.DESK)
    upload(council, paper := numbered(council, LAW))
    assert member.browser.get(OWN).status_code == 200
    with change(council.office, THE_HUB, council.now) as tx:
        if end == "annulled":
            operations.annul(tx, paper, "Ký nhầm")
        else:
            tx.connection.execute(withheld.insert().values(paper=paper))
    assert member.browser.get(OWN).status_code == 404


@pytest.mark.parametrize(
    ("subject", "series", "follows"),
    [
        ("paper", "notice", True),
        ("letter:1", "transfer", False),
        ("minutes:1", "minutes", False),
        ("bill:1", "delegation/report", False),
    ],
)
def test_some_papers_and_their_corrections_never_follow(office_db, subject, series, follows):
    with on(office_db) as tx:
        paper = submitted(tx, subject, series)
        for id in (paper, submitted(tx, f"correction:{paper}", "notice")):
            assert in_accounts.may_send_automatically(tx.connection, id) == follows


@pytest.mark.slow
@on_sqlite
@pytest.mark.parametrize(
    ("meeting", "people"),
    [({}, {HA, SON}), ({"host": "a committee"}, {HA}), ({"mark": Mark.REHEARSAL}, set())],
)
def test_a_private_meetings_paper_stays_with_its_list(council, monkeypatch, meeting, people):
    outline = Outline(roles={HA: frozenset()}, **meeting)
    monkeypatch.setattr(in_accounts, "outline_from_rows", lambda _: outline)
    council.staff(HA)
    council.staff(SON)
    with change(council.office, THE_HUB, council.now) as tx:
        paper, lines = submitted(tx, "paper", session=7), [LAW, "Thường trực HĐND"]
        reach = in_accounts.find_reach(tx.connection, council.doors.settings, paper, lines, tx.now)
    assert reach == (people, lines[: len(people)])


@pytest.mark.slow
@pytest.mark.parametrize(("tick", "arrived"), [("channel", 1), ("", 0)])
def test_the_scan_goes_over_the_exchange_if_that_is_ticked(both, tick, arrived):
    us, them = both
    paper = numbered(us, us.other, "Chính phủ")
    assert f"qua trục liên thông: {us.other}" in read(us.clerk, f"{OUT}/{paper}")
    upload(us, paper, tick)
    rounds(us, them)
    assert us.rows(outgoing, "state") == [("issued",)]
    assert (len(them.rows(inbox, "id")), sent(us)) == (arrived, [us.other] * arrived)


@pytest.mark.slow
@on_sqlite
def test_a_paper_is_late_only_after_the_next_working_day(council):
    upload(council, paper := numbered(council, "Chính phủ"))
    today = localtime(council.now).date()
    with change(council.office, THE_HUB, council.now) as tx:
        before = last_day_before(today, 1, working=True, works=Deadlines(tx.connection).works)
    for day, is_late in ((before, False), (before - timedelta(days=7), True)):
        with change(council.office, THE_HUB, council.now) as tx:
            tx.update(outgoing, paper, day=day)
        page = read(council.clerk, "/office")
        assert (CHORE in page, "Quá hạn" in page) == (True, is_late)

"""Each kind of work falls into the four classes, and every way of counting it agrees."""

import json
import re
import subprocess
import sys
from datetime import date, timedelta
from html import unescape
from io import BytesIO
from pathlib import Path

import pytest
from msgspec.structs import replace
from openpyxl import load_workbook

from hub.auth.service import Door
from hub.meeting.state.meeting import Sitting
from office.casework.feedback import answers, dispatch, store
from office.casework.feedback.rules import Reason
from office.casework.letters import operations
from office.casework.letters import store as letters
from office.casework.letters.identity import Writer
from office.casework.letters.rules import Act
from office.casework.petitions import store as petitions
from office.casework.tasks import extensions
from office.casework.tasks.kpi import figures as kpi
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.oversight.centre.decisions import decisions
from office.oversight.centre.figures import Figures
from office.oversight.centre.links import DECISIONS, DESK, LIST, RATINGS, list_link
from office.oversight.centre.milestones import REMEMBER, remember
from office.oversight.centre.periods import YEAR, Period, Scope
from office.oversight.centre.rules import Count, Work
from office.papers.incoming import book
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import paper_items
from tests.hub.auth.hall import SON
from tests.hub.meeting.sentences import plan
from tests.office.papers.registers.desk import read
from tests.office.secretariat import secretariat
from tests.office.sessions.documents.papers import Papers

DAY = timedelta(days=1)
RECOUNT = Path(__file__).parents[4] / "scripts" / "recount.py"


@pytest.fixture
def year(street) -> Period:
    """Begin on the next first of March, so that all happens within one year."""
    start = date(street.today.year + 1, 3, 1)
    street.pass_days((start - street.today).days)
    return Period.around(start, YEAR)


def counted(street, work: Work, period: Period) -> Count:
    remember(street.house.office, street.house.engine)
    with street.house.office.connect() as connection:
        return Figures(connection, street.today).total(work, period)


def kpi_of(street, measure: str) -> tuple[int, int]:
    with street.house.office.connect() as connection:
        sheet = kpi.Figures(connection, kpi.Period(street.today.year), street.today, "vi")
        return sheet.total(measure)[1:3]


def agrees(street, work: Work, year: Period, expected: Count) -> None:
    """The count, a script that knows only the export, and the title of each list say the same."""
    assert counted(street, work, year) == expected
    clerk, file = street.house.clerk, street.house.doors.settings.data_dir / "export.csv"
    file.write_bytes(clerk.open(f"{LIST}/file?work={work}&period={year}&klass=received").content)
    command = [sys.executable, "-I", "-S", RECOUNT, *map(str, year.days), file]
    told = subprocess.run(command, capture_output=True, check=True, timeout=60).stdout
    assert json.loads(told) == expected._asdict()
    for klass, count in expected._asdict().items():
        page = clerk.open(list_link(work, year, klass)).text
        assert re.search(rf"<h1[^>]*>{count} ", page)
        assert page.count('<th scope="row">') == count


@pytest.mark.slow
def test_feedback(street, year):
    good, bare, late, extended, owed, stopped, spam = (street.routed() for _ in range(7))
    street.do(dispatch.reject, spam, Reason.SPAM, "")
    street.do(dispatch.ask, stopped, "Ở đâu?")
    street.do(store.amend, owed, title="=1+1")
    street.do(answers.ask_extension, extended, street.today + 60 * DAY, "Chờ vốn")
    street.do(answers.decide_extension, extended, granted=True)
    for case, wait in ((good, 0), (bare, 0), (late, 45), (extended, 0)):
        street.pass_days(wait)
        street.answer(case, proof=case != bare)
        street.do(answers.publish, case)
    street.do(answers.confirm, good, 5)
    street.reported(), street.routed()
    agrees(street, Work.FEEDBACK, year, Count(8, 5, 1, 1, 2, 1, 1, 3))
    lists_tell(street.house.clerk, year, (street.today - street.case(owed).first_due).days)
    desk_tells(street, year)


def lists_tell(clerk, year: Period, days: int) -> None:
    overdue = read(clerk, list_link("feedback", year, "overdue", body="Sở Y tế", commune=None))
    assert f"trong 5 phản ánh đến hạn năm {year}" in overdue
    assert f"lâu nhất {days} ngày" in overdue
    assert "'=1+1" in clerk.open(f"{LIST}/file").text
    cell = load_workbook(BytesIO(clerk.open(f"{LIST}/file?kind=xlsx").content)).active["B4"]
    assert (cell.value, cell.data_type) == ("=1+1", "s")
    assert "Hố" not in read(clerk, list_link("feedback", year, "received", sort="body"))
    clerk.follow(clerk.open(RATINGS))
    assert "Sở Y tế dưới 20 đánh giá 1 5 1 0 0 0 0 0" in clerk.text()
    assert "1 phản ánh đến hạn" in read(clerk, list_link("feedback", year, "due", word=5))
    clerk.open(DECISIONS)
    assert "1 phản ánh quá hạn trên 30 ngày" in clerk.text()
    decided = unescape(re.findall(r'href="([^"]+step=escalate)', clerk.page)[0])
    assert "1 phản ánh chưa xong" in read(clerk, decided)


def desk_tells(street, year: Period) -> None:
    clerk = street.house.clerk
    assert "1 việc của các kỳ trước còn quá hạn" in (table := read(clerk, f"{DESK}?period="))
    assert "Còn 1 việc quá hạn từ các kỳ trước." in table
    older = unescape(re.findall(r'href="([^"]+before=[^"]+)', clerk.page)[0])
    assert "1 phản ánh quá hạn, chưa xong" in read(clerk, older)
    desk = read(clerk, f"{DESK}?period={year}&scope=body:Sở Y tế")
    assert "Phản ánh hiện trường 7 5 1 1 2 1 1 2 1/5" in desk
    assert "Văn bản phải trả lời" not in desk
    assert "Bốn nhóm cộng lại đủ" in desk
    assert f"{year},feedback,8,5,1,1,2,1,1,3," in clerk.open(f"{DESK}/file?period={year}").text
    sheets = load_workbook(BytesIO(clerk.open(f"{DESK}/file?period={year}&kind=xlsx").content))
    assert [it.value for it in sheets["Phản ánh hiện trường"][4]][:3] == ["Sở Y tế", 7, 5]
    with street.house.office.connect() as connection:
        figures = Figures(connection, street.today)
        assert [it.due for it in figures.by_month(Work.FEEDBACK, year).values()][2:4] == [5, 0]
        assert figures.by_commune(Work.FEEDBACK, year)[None].missed == 1
        elsewhere = Figures(connection, street.today, Scope(commune=1))
        assert elsewhere.totals(year) == {Work.FEEDBACK: Count(), Work.PETITIONS: Count()}


def add_petitions(tx, today: date) -> None:
    timely = {"state": "evaluated", "answered_on": today}
    for fate in (
        timely,
        timely | {"confirmation": "not_done"},
        timely | {"answered_on": today + DAY},
        timely | {"state": "answered"},
        {"state": "answered", "answered_on": today + DAY},
        {"state": "sent"},
        {"state": "sent", "source": "archive"},
        {"state": "merged"},
    ):
        petitions.add(tx, **{"text": "Nước", "received": today, "source": "file"} | fate, due=today)


@pytest.mark.slow
def test_tasks_and_petitions_beside_the_kpi_sheet(street, year):
    good, dropped, extended, owed = (street.give(days=5) for _ in range(4))
    street.give(days=90)
    street.judge(street.report(good))
    street.judge(street.report(dropped, "not_implemented"))
    later = street.today + 60 * DAY
    with street.change() as tx:
        extensions.decide(tx, extensions.ask(tx, extended, later, "Mưa"), later)
        extensions.ask(tx, owed, later, "Mưa")
        add_petitions(tx, street.today)
    street.pass_days(10)
    street.judge(street.report(extended))
    agrees(street, Work.TASKS, year, Count(5, 4, 1, 1, 1, 1, 1, 1))
    agrees(street, Work.PETITIONS, year, Count(7, 6, 2, 1, 2, 0, 1, 0))
    assert (kpi_of(street, "tasks"), kpi_of(street, "petitions")) == ((1, 4), (3, 6))
    with street.house.office.connect() as connection:
        (one,) = decisions(connection, street.today)
    assert (one.who("en"), one.when("en")) == ("Whoever assigned the task", "days late: 5")
    assert one.named("en").endswith(": grant more time?")


@pytest.mark.slow
def test_letters_keep_their_first_limit_and_their_secrets(street, year):
    def take(letter: int, *acts: Act) -> None:
        for act in acts:
            street.do(
                operations.take,
                letter,
                operations.NewStep(act=act, day=street.today, body="Thanh tra"),
            )

    said = {"writer": Writer(name="Kiều Thị Xuyến"), "summary": "Nhận hối lộ"}
    new = letters.NewLetter(kind="denunciation", received=street.today, **said)
    with street.change() as tx:
        made = [letters.receive(tx, street.house.doors.settings, new) for _ in range(6)]
    guided, accepted, unchecked, filed, passed_on_late, _ = made
    take(guided, Act.GUIDE)
    take(filed, Act.FILE)
    take(accepted, Act.TRANSFER)
    take(unchecked, Act.TRANSFER, Act.ANSWER)
    street.pass_days(15)
    take(accepted, Act.ANSWER, Act.ACCEPT)
    take(passed_on_late, Act.TRANSFER)
    agrees(street, Work.LETTERS, year, Count(5, 5, 3, 0, 0, 0, 2, 0))
    for path in (LIST, f"{LIST}/file"):
        shown = street.house.clerk.open(f"{path}?work=letters&klass=received&period={year}").text
        assert "Tố cáo" in shown
        assert not re.search("Xuyến|hối lộ", shown)


@pytest.mark.slow
def test_an_incoming_paper_keeps_its_first_deadline(street, year):
    def amend(paper: int, act=book.amend, **values) -> None:
        with street.change() as tx:
            act(tx, book.read_paper(tx.connection, paper), **values)

    paper = {"sender": "Sở", "title": "Ngân sách", "arrived": street.today}
    with street.change() as tx:
        days = (street.today + DAY,) * 3 + (None,)
        good, moved, _, _ = (
            book.enter(tx, book.ReceivedPaper(**paper, due=it), "thuky") for it in days
        )
    amend(good, state="done", outcome="Đã trả lời")
    assert counted(street, Work.INCOMING, year) == Count(3, 1, 1, waiting=2)
    street.pass_days(3)
    amend(
        moved,
        book.assign,
        assignee="",
        handler="Hoa",
        due=street.today + DAY,
    )
    amend(moved, state="done", outcome="Đã trả lời")
    amend(good, note="Sửa sau")
    agrees(street, Work.INCOMING, year, Count(3, 3, 1, 0, 1, 1, 1, 0))
    street.found("Văn phòng", SON, "office")
    member = street.house.signed_in(SON, Door.DESK)
    for path in (f"{LIST}?work=incoming", f"{LIST}/file?work=incoming"):
        assert "Ngân sách" in street.house.clerk.open(path).text
        assert "Ngân sách" not in member.open(path).raise_for_status().text


@pytest.mark.slow
def test_documents_are_due_before_the_opening_and_show_no_title(street, year, tmp_path):
    house, opening = street.house, street.today + 10 * DAY
    papers = Papers(house.office, house.doors.settings)
    papers.change = street.change
    papers.add(["a"], kind=Kind.VERIFICATION)
    papers.add(["b"], issued=False)
    papers.add(["c"], kind=Kind.RESOLUTION)
    papers.add(["d"], item="secret")
    papers.withdraw(papers.add(["e"]))
    street.pass_days(6)
    papers.add(["f"])
    with street.change() as tx:
        tx.insert(paper_items, session=1, item="secret")
    (folder := tmp_path / "hall").mkdir()
    with secretariat(folder) as hall:
        sitting = Sitting(id="B1", title="Sáng", starts=f"{opening}T08:00", ends="")
        hall.hub.prepare(plan(sittings=(sitting, replace(sitting, id="B2"))))
        with street.change() as tx:
            enqueue(tx.connection, REMEMBER)
        Worker(house.office, hall.hub.doors.settings, [REMEMBER]).run_due()
    agrees(street, Work.DOCUMENTS, year, Count(3, 3, 1, 0, 1, 0, 1, 0))
    assert "sau bão" not in read(house.clerk, list_link("documents", year, "due"))
    assert "1 tài liệu kỳ họp chưa gửi đại biểu" in read(house.clerk, f"{DESK}?show=decisions")
    assert not re.search('id="(decisions|ratings)"', house.clerk.open(DESK).text)


def test_an_address_that_names_nothing_is_refused_in_words(backoffice):
    for query in ("work=x", "klass=x", "step=x", "commune=9", "work=tasks&word=5", "body=%00"):
        assert "Không có danh sách này" in backoffice.clerk.open(f"{LIST}?{query}").text
    assert "Không có phạm vi này" in backoffice.clerk.open(f"{DESK}?scope=commune:9").text
    assert backoffice.clerk.open(f"{DESK}/file?kind=exe").status_code == 404
    assert "Không có việc nào" in read(backoffice.clerk, f"{LIST}?page=99&print=1&klass=late")


@pytest.mark.both_databases
def test_figures_are_right_after_other_days_were_looked_at(street):
    """The cached counts outlive the cached shapes, and must still select from the same source."""
    street.routed()
    period = Period.around(street.today)
    with street.house.office.connect() as connection:
        before = Figures(connection, street.today).totals(period)
        for days in range(1, 4):
            for work in Work:
                Figures(connection, street.today + days * DAY).backlog(work)
        assert Figures(connection, street.today).totals(period) == before


@pytest.mark.slow
def test_an_answer_without_text_is_on_time_but_not_called_proven(street, year):
    days = dict.fromkeys(("received", "answered_on", "due"), street.today)
    with street.change() as tx:
        petitions.add(tx, text="Nước", source="file", state="answered", **days)
    agrees(street, Work.PETITIONS, year, Count(1, 1, 1))
    for path in (f"{DESK}?", f"{LIST}?work=petitions&klass=on_time&"):
        shown = street.house.clerk.open(f"{path}period={year}").text.lower()
        assert "xong đúng hạn" in shown
        assert not re.search("đúng hạn,? có minh chứng", shown)


def test_no_decisions_names_what_it_leaves_out(street):
    clerk, path = street.house.clerk, f"{DESK}?show=decisions"
    street.report(street.give())
    assert "Không tính văn bản chờ ký và kết quả chờ duyệt" in read(clerk, path)
    street.reported(said="Nhà đang cháy")
    assert "Không tính văn bản chờ ký" not in read(clerk, path)

"""Promises, owed answers and conclusions come back to the council's next session."""

from datetime import date

import pytest
from sqlalchemy import select

from db.engine import write
from hub.app.operations import enrol
from hub.clock import localtime
from hub.meeting.kinds import Convener, Mark
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.meeting import Session
from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.passages import Origin
from office.casework.tasks.tables import tasks
from office.kit.derived_columns import empty_text_values
from office.kit.files.content import read_stored_file
from office.kit.rights.bodies import Body
from office.oversight.ledger.followup.operations import ERASE, is_follow_up
from office.oversight.ledger.followup.queries import session_report
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises, questions
from office.oversight.supervision.hooks import note_annulment
from office.oversight.supervision.rules import Kind
from office.oversight.supervision.store import set_paper
from office.oversight.supervision.tables import supervisions
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.tables import documents, renditions, versions
from tests.hub.meeting.sentences import CLERK
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.ledger import hall
from tests.office.oversight.ledger.followup.helpers import plan_meeting
from tests.office.secretariat import read_pdf
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in

NEXT = "/office/sessions/2"
PAGE = f"{NEXT}/follow-up"
USUAL = "Báo cáo kết quả thực hiện Nghị quyết về hoạt động chất vấn"


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        (USUAL, True),
        ("BÁO CÁO VIỆC THỰC HIỆN KẾT LUẬN CHẤT VẤN TẠI KỲ HỌP THỨ 2", True),
        ("UBND tỉnh báo cáo việc thực hiện các lời hứa", True),
        ("Kết quả giải quyết các vấn đề sau chất vấn", True),
        ("Thực hiện chất vấn và trả lời chất vấn", False),
        ("Báo cáo thẩm tra việc thực hiện kết luận chất vấn", False),
        ("Thông qua nghị quyết về thực hiện kết luận chất vấn", False),
        ("Báo cáo việc thực hiện nghị quyết về ngân sách", False),
    ],
)
def test_an_item_is_recognised_by_its_title(title, expected):
    assert is_follow_up(title) is expected


def outline(month: int, convener: Convener = Convener.COUNCIL, **more) -> Outline:
    session = Session(name="Kỳ họp", starts=f"2025-{month:02}-01")
    return Outline(session=session, convener=convener, delegates=50, **more)


def finish_task(shop: Workshop, subject: str, month: int) -> None:
    task = shop.give(origin=Origin(source=subject.split(":")[0], subject=subject, source_title="A"))
    with shop.change() as tx:
        tx.update(tasks, task, status="done", done_on=date(2025, month, 9))


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_report_covers_what_was_not_settled_before_the_last_questioning(backoffice):
    shop = Workshop(backoffice)
    assert "Chưa có gì để báo cáo" in backoffice.clerk.open("/office/ledger/report").text
    # A meeting's number is its month. Session 4 had no questioning.
    outlines = {1: outline(1), 2: outline(2, mark=Mark.DEMONSTRATION)}
    outlines |= {3: outline(3, Convener.OTHER), 4: outline(4)}
    outlines |= {5: outline(5, mark=Mark.REHEARSAL), 6: outline(6, begun=False)}
    with shop.change() as tx:
        for id in ("1:kept", "1:since", "1:open", "2:kept", "3:open", "5:open"):
            row = {"id": id, "session": int(id[0]), "day": date(2025, int(id[0]), 1)}
            tx.connection.execute(promises.insert().values(empty_text_values(promises) | row))
            row |= {"heard": True, "owed_by": shop.today if "open" in id else None}
            tx.connection.execute(questions.insert().values(empty_text_values(questions) | row))
        for title in ("done", "since", "no task"):
            day = date(2025, 1, 1)
            row = empty_text_values(supervisions) | {"title": title, "kind": "council"}
            made = tx.insert(supervisions, **row, first_day=day, last_day=day)
            set_paper(tx, made, Kind.CONCLUSION, notation=f"{made}/KL", day=day)
    for subject in ("promise:1:kept", "conclusion:1"):
        finish_task(shop, subject, 1)
    for subject in ("promise:1:since", "promise:2:kept", "conclusion:2"):
        finish_task(shop, subject, 2)
    schedule = Schedule(outlines, localtime(backoffice.now))
    with backoffice.office.connect() as connection:
        report = session_report(connection, shop.today, schedule, 6)
        assert session_report(connection, shop.today, schedule, 1).promises == []
    assert report.session == 2
    assert [it.promise.id for it in report.promises] == ["1:open", "1:since", "2:kept", "3:open"]
    assert [it.id for it in report.answers] == ["1:open", "3:open"]
    assert [it.row.title for it in report.conclusions] == ["since", "no task"]
    then_tasks_outlast_the_number_of_their_conclusion(shop, schedule)


def then_tasks_outlast_the_number_of_their_conclusion(shop: Workshop, schedule: Schedule) -> None:
    with shop.change() as tx:
        for id in (1, 2, 3):
            note_annulment(tx, id, Kind.CONCLUSION, f"{id}/KL")
        report = session_report(tx.connection, shop.today, schedule, 6)
    assert [it.row.title for it in report.conclusions] == ["since"]
    assert "chưa ban hành lại: since" in shop.house.clerk.open("/office/ledger/report").text


@pytest.fixture
def papers(office, first_item):
    hall.hold(office.hub.engine)
    plan_meeting(office, "Kỳ họp thứ 32", "2099-07-01", first_item)
    plan_meeting(office, "Họp Ban Pháp chế", "2099-03-01", "Khai mạc")
    enrol(office.hub.doors, office.meeting(), office.hub.clock.now())
    with papers_in(office.hub.data) as papers:
        follow(papers.office, papers.settings)
        with write(papers.office) as connection:
            connection.execute(questions.update().values(owed_by=date(2026, 1, 1)))
        office.hub.start()
        yield papers


def filed(papers) -> list:
    query = select(documents.c.id, documents.c.item, *renditions.c["source", "state"])
    with papers.office.connect() as connection:
        return connection.execute(
            query.select_from(versions.join(documents).join(renditions))
        ).all()


@pytest.mark.slow
@pytest.mark.parametrize(("first_item", "added"), [("Khai mạc", 1), (USUAL, 0)])
def test_the_next_session_gets_one_item_and_one_paper(office, papers, added):
    clerk = office.visitor(CLERK)
    for path in ("/office", NEXT, f"{NEXT}/questioning"):
        assert PAGE in clerk.open(path).text
        assert "1 promise, 2 written answers owed" in clerk.text()
    for other in (1, 3):
        assert "/follow-up" not in clerk.open(f"/office/sessions/{other}").text
    assert clerk.open(f"{PAGE}?as=docx").content.startswith(b"PK")
    for page in [clerk.open(PAGE).text for _ in range(2)]:
        assert "Thiếu bác sĩ" in page
        clerk.page = page
        assert clerk.fill_in(f"{PAGE}/agenda").status_code == 303
    agenda = office.meeting(2).agenda
    [paper] = filed(papers)
    assert (len(agenda), agenda[-2:]) == (2 + added, (paper.item, "q"))
    printed = " ".join(read_pdf(read_stored_file(papers.settings, paper.source), "-raw").split())
    for words in ("chất vấn tại Kỳ họp thứ 31", "Hoàn thành kè", "Đang theo dõi: 1"):
        assert words in printed
    assert "đạn" not in printed
    assert "bác sĩ" not in printed
    assert PAGE not in clerk.open("/office").text


@pytest.mark.slow
@pytest.mark.parametrize("first_item", [USUAL])
def test_new_figures_make_a_version_and_a_secret_erases_them_all(office, papers):
    clerk = office.visitor(CLERK)
    clerk.open(PAGE)
    clerk.fill_in(f"{PAGE}/agenda")
    with papers.change() as tx:
        subject = f"promise:{tx.connection.scalar(select(promises.c.id))}"
        task = NewTask(title="Làm kè", lead=Body("Sở Y tế", None), due=date(2099, 1, 1))
        give(tx, Origin(source="promise", subject=subject, source_title="Lời hứa"), task)
    assert "is older than this one" in clerk.open(PAGE).text
    clerk.fill_in(f"{PAGE}/agenda")
    for session, erased in ((2, False), (1, True)):
        with papers.change() as tx:
            mark_paper_item(tx, session, office.meeting(session), "q")
        work_off(papers, ERASE)
        assert [(row.id, row.state == "erased") for row in filed(papers)] == [(1, erased)] * 2

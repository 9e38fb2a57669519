"""From each kind of source to its tasks, through the pages."""

import re
from datetime import date
from html import unescape

import pytest
from sqlalchemy import select

from nghitruong.demo.office import tasks_sources
from office.casework.petitions import store as petitions
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.operations import set_status
from office.casework.tasks.passages import Origin
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import helpers, tasks
from office.council.deadlines.calculator import Deadlines
from office.kit.database.tables import changed_rows
from office.kit.rights.tables import unit
from office.kit.search.tables import search_terms
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from office.oversight.ledger.thread import threads
from office.papers.incoming import book
from office.papers.incoming.book import assign
from office.papers.incoming.tables import incoming
from office.sessions.documents.operations import mark_paper_item
from office.slices import SECRECY_SLICES
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.tasks.giving.helpers import NEW, UNDO, edit, instruct
from tests.office.casework.tasks.workshop import DAY
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.oversight.ledger import hall


def give(clerk, address):
    clerk.open(address)
    return clerk.follow(clerk.fill_in(address))


@pytest.mark.both_databases
def test_an_instruction_is_split_given_once_and_the_rest_is_kept(shop):
    clerk = shop.house.clerk
    address = instruct(clerk)
    assert "thành 4 nhiệm vụ, còn 1 nhiệm vụ chưa rõ ai làm" in clerk.text()
    assert "Nhiệm vụ 3, 4 giữ lại" in clerk.text()
    assert "Hạn 30/09/2020 đã qua" in clerk.text()
    assert "trạm <b>" not in clerk.page
    page = clerk.page
    for _ in range(2):
        clerk.page = page
        done = clerk.fill_in(address)
    clerk.page = page
    assert clerk.fill_in(address, ask="another tab").status_code == 400
    the_ready_ones_went(shop, address, done)


def test_a_deadline_that_is_not_understood_is_left_to_a_person(shop):
    instruct(shop.house.clerk, "Sở Y tế sửa trạm trước Tết.")
    assert "còn 1 nhiệm vụ chưa có hạn" in shop.house.clerk.text()


def the_ready_ones_went(shop, address, done):
    house, clerk = shop.house, shop.house.clerk
    by_rule = Deadlines(None).due("task_instruction", shop.today).day
    assert house.rows(tasks, "title", "unit", "due", "amount", "product") == [
        ("Rà soát 19 trạm <b>", shop.health.unit, date(2098, 6, 30), 19, "Báo cáo kết quả"),
        ("Báo cáo Ủy ban nhân dân tỉnh", shop.health.unit, by_rule, None, "Báo cáo"),
    ]
    assert shop.read(1, "due_basis") == ("Theo lời văn: “trong quý II năm 2098”",)
    assert shop.read(2, "quote") == ("báo cáo Ủy ban nhân dân tỉnh.",)
    assert house.rows(helpers, "task", "unit") == [(1, shop.roads.unit)]
    assert shop.notices(SON) == ["given", "given"]
    clerk.open("/office")
    assert "2 nhiệm vụ đang giữ" in clerk.text()
    assert clerk.open(f"{NEW}?instruction=1").status_code == 400

    clerk.follow(done)
    clerk.follow(clerk.fill_in(UNDO))
    assert (house.rows(tasks, "id"), shop.notices(SON)) == ([], [])
    assert "Giao 2 nhiệm vụ cho 1 cơ quan" in clerk.text()
    the_held_ones_follow(shop, address)


def the_held_ones_follow(shop, address):
    house, clerk = shop.house, shop.house.clerk
    assert edit(clerk, address, "Công khai", due="31/9/2020", product="Bảng").status_code == 400
    assert 'value="Bảng"' in clerk.page
    assert edit(clerk, address, "Công khai", due="1/1/2020").status_code == 400
    edit(clerk, address, "Công khai", due="30/9/2020")
    clerk.open(address)
    choose = unescape(re.search(r'action="([^"]+choose)"', clerk.page)[1])
    assert 'value="Sở Xây dựng"' in clerk.page
    clerk.fill_in(choose, lead="Sở Xây dựng")
    give(clerk, address)
    late, road = house.rows(tasks, "body", "given_on", "due_basis")[2:]
    assert late == ("UBND tỉnh", date(2020, 9, 1), "Hạn do người giao ấn định")
    assert road[:2] == ("Sở Xây dựng", shop.today)
    clerk.open("/office")
    assert "đang giữ" not in clerk.text()


@pytest.mark.slow
def test_a_person_corrects_adds_and_leaves_out(shop):
    clerk = shop.house.clerk
    address, again = instruct(clerk, "Sở Y tế mua xe"), f"{NEW}?instruction=1"
    clerk.open(again)
    assert clerk.fill_in(again, day="1/1/2099").status_code == 400
    clerk.follow(clerk.fill_in(again, day="1/9/2020", text="Sở Y tế mua thuốc. Lập kế hoạch."))
    unseen = clerk.page
    leave = edit(clerk, address, "Lập") + "&leave"
    clerk.fill_in(leave)
    clerk.page = unseen
    assert clerk.fill_in(address).status_code == 400
    assert "vừa được sửa" in clerk.refusal()
    only_sound_lines_go(shop, address)


def only_sound_lines_go(shop, address):
    house, clerk = shop.house, shop.house.clerk
    with shop.change() as tx:
        tx.update(unit, shop.roads.unit, last_day=shop.today - DAY)
    assert edit(clerk, address, "Mua", helping="so xay dung").status_code == 400
    assert edit(clerk, address, "Mua", person="nobody").status_code == 400
    edit(clerk, address, "Mua", person=SON)
    clerk.open(f"{address}&line=new")
    first = re.search(r'<option value="(\w+)">Sở Y tế mua', clerk.page)[1]
    clerk.fill_in(f"{address}&line=new#editor", title="Phát thuốc", piece=first, lead="so y te")
    give(clerk, address)
    assert house.rows(tasks, "title", "body", "person", "quote") == [
        ("Mua thuốc", "Sở Y tế", SON, "Sở Y tế mua thuốc."),
        ("Phát thuốc", "Sở Y tế", "", "Sở Y tế mua thuốc."),
    ]
    shop.report(1)
    assert clerk.fill_in(UNDO).status_code == 400
    assert len(house.rows(tasks, "id")) == 2
    assert shop.official().open(address).status_code == 403


@pytest.mark.slow
@pytest.mark.parametrize("withdrawn", [(), SECRECY_SLICES], ids=["listed", "withdrawn"])
def test_articles_and_promises_reach_the_ledger_and_leave_with_a_secret(
    shop, withdraw_slices, withdrawn
):
    house, clerk = shop.house, shop.house.clerk
    held, resolution = hall.hold(house.doors.engine), hall.issue(house.office, "q")
    hall.issue(house.office, "b", closed=True)
    follow(house.office, house.doors.settings)
    for subject in ("resolution:1:b", "resolution:1:q:9", "promise:1:0", "x", "petition:%00"):
        assert clerk.open(f"{NEW}?subject={subject}").status_code == 400
    whole = f"{NEW}?subject=resolution:1:q"
    edit(clerk, whole, "Hoàn thành kè", lead="Sở Xây dựng", due="1/1/2099")
    give(clerk, whole)
    clerk.open(f"{whole}:2")
    assert "Điều này đã giao thành 1 nhiệm vụ" in clerk.text()
    ((promise,),) = house.rows(promises, "id")
    edit(clerk, f"{NEW}?subject=promise:{promise}", "Hoàn thành kè", due="1/1/2099")
    give(clerk, f"{NEW}?subject=promise:{promise}")
    assert house.rows(tasks, "subject", "unit", "session") == [
        ("resolution:1:q:2", shop.roads.unit, 1),
        (f"promise:{promise}", shop.roads.unit, 1),
    ]
    assert shop.read(1, "source_title") == (f"Điều 2, Nghị quyết {resolution}/NQ-HĐND",)
    with house.office.connect() as connection:
        assert [it.path for it in threads(connection, promise=promise)[0].tasks] == [
            "/office/tasks/2"
        ]
    assert "hoan thanh ke" in str(house.rows(search_terms, "terms"))
    withdraw_slices(*withdrawn)
    with shop.change() as tx:
        mark_paper_item(tx, 1, held.meeting, "q")
    house.work()
    assert "hoan thanh ke" not in str(house.rows(search_terms, "terms"))
    assert house.rows(tasks, "status") == [("withdrawn",)] * 2
    with house.office.connect() as connection:
        assert "sông Trầm" not in str(connection.execute(select(changed_rows)).all())


def two_papers(shop):
    with shop.change() as tx:
        paper = {"sender": "Sở Tài chính", "title": "Về kho đạn", "arrived": shop.today}
        first, _ = (book.enter(tx, book.ReceivedPaper(**paper), CLERK) for _ in range(2))
        row = book.read_paper(tx.connection, first)
        order = {"assignee": CLERK, "handler": "Chị Lan", "due": shop.today + 3 * DAY}
        assign(tx, row, **order, instruction="Dự thảo trả lời.")
    return order


@pytest.mark.slow
def test_a_paper_with_tasks_is_no_second_todo(shop):
    house, clerk = shop.house, shop.house.clerk
    own = shop.found("Phòng Tổng hợp", CLERK, "office")
    order = two_papers(shop)

    def is_todo():
        clerk.open("/office")
        return 'href="/office/incoming/1"' in clerk.page

    assert is_todo()
    assert house.committee(SON)[0].open(f"{NEW}?subject=document:1").status_code == 400
    give(clerk, f"{NEW}?subject=document:1")
    assert shop.read(1, "unit", "person", "due") == (own.unit, CLERK, order["due"])
    assert not is_todo()
    clerk.open("/office/incoming/1")
    assert "NV-0001" in clerk.text()
    assert "/assign" not in clerk.page
    with shop.change() as tx:
        set_status(tx, 1, Status.WITHDRAWN, "Nhầm")
    assert is_todo()
    a_new_paper_follows_its_task(shop)


def a_new_paper_follows_its_task(shop):
    house, clerk = shop.house, shop.house.clerk
    edit(clerk, f"{NEW}?subject=document:2", "Giải quyết: Về kho", lead="Sở Y tế")
    give(clerk, f"{NEW}?subject=document:2")
    assert house.rows(incoming, "state", "handler")[1] == ("assigned", "Sở Y tế")
    clerk.open("/office/incoming/2/secret")
    clerk.fill_in("/office/incoming/2/secret")
    assert "kho đạn" not in str(house.rows(tasks, "title", "quote") + house.rows(drafts, "quote"))


@pytest.mark.slow
def test_a_petition_is_not_given_twice_and_what_is_held_can_be_dropped(shop):
    house, clerk = shop.house, shop.house.clerk
    petition = raised(house.office, "Đề nghị sửa cầu; xây kè.", body="Sở Xây dựng")
    address = f"{NEW}?subject=petition:{petition}"
    clerk.open(f"/office/petitions/{petition}")
    assert f'href="{address}"' in clerk.page
    give(clerk, address)
    shop.give(origin=Origin(source="petition", subject=f"petition:{petition}", source_title=""))
    with shop.change() as tx:
        petitions.amend(tx, petition, text="Đề nghị sửa cầu treo.")
    clerk.open(address)
    assert "đã giao thành 2 nhiệm vụ" in clerk.text()
    assert shop.read(1, "title") == ("Sửa cầu; xây kè",)
    clerk.open(f"{address}&line=new")
    clerk.fill_in(f"{address}&line=new#editor", title="Cắm biển", lead="")
    with shop.change() as tx:
        petitions.amend(tx, petition, state="split")
    assert clerk.open(address).status_code == 400
    clerk.follow(clerk.fill_in(address))
    assert "đang giữ" not in clerk.text()


def test_the_demonstration_gives_once(shop):
    raised(shop.house.office, f"{tasks_sources.PETITIONED[0]}.", body="Sở Y tế")
    for _ in range(2):
        with shop.change() as tx:
            enqueue_stored(tx.connection, tasks_sources.MAKE, {"session": 1})
        shop.house.work()
    assert shop.house.rows(tasks, "subject") == [("petition:1",)]


def test_the_sheet_counts_what_is_given_and_does_not_call_it_all(shop):
    clerk = shop.house.clerk
    address = instruct(clerk, "1. Giao Sở Y tế rà soát trạm.\n2. Giao Sở Xây dựng sửa cầu.")
    give(clerk, address)
    with shop.change() as tx:
        set_status(tx, 2, Status.WITHDRAWN, "Nhầm")
    clerk.open(address)
    assert "Đã giao hết" not in clerk.text()
    assert "Đã giao 1 nhiệm vụ" in clerk.text()

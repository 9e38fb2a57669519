"""Table, board, calendar, records and today agree on the same tasks."""

import io
import re
from datetime import date
from html import unescape

import pytest
from msgspec.structs import replace
from openpyxl import load_workbook

from hub.auth.service import Door
from office.casework.tasks import extensions, operations, store
from office.casework.tasks.links import body_link, list_link
from office.casework.tasks.rules import Status
from office.casework.tasks.views.calendar import monday_of
from office.casework.tasks.views.slice import BY_BODY
from office.kit.rights.bodies import Body
from office.kit.rights.tables import deputy, post
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON
from tests.office.casework.tasks.workshop import DAY, SAID
from tests.office.kit.register.stock import on_sqlite

ARTICLE = replace(SAID, source="resolution", subject="resolution:1:i_5:2", source_title="Điều 2")
BOARD, CALENDAR = "/office/tasks/board", "/office/tasks/calendar"
REMIND = "/office/tasks/remind"


def tasks_in(html: str) -> list[int]:
    return [*dict.fromkeys(map(int, re.findall(r'href="/office/tasks/(\d+)"', html)))]


def listed(visitor, path: str) -> list[int]:
    assert visitor.open(unescape(path)).status_code == 200, path
    return tasks_in(visitor.page)


def part(page: str, key: object, tag: str) -> str:
    return re.search(rf'data-key="{key}".*?</{tag}>', page, re.S)[0]


@pytest.fixture
def eight(shop):
    """1 overdue, 2 reported, 3 extended, 4 on time, 5 late, 6 withdrawn, 7 ours, 8 returned."""
    own = shop.found("Phòng Công tác", CLERK, "office")
    shop.give("=Trạm <b>y tế", -4, ARTICLE)
    shop.report(shop.give("Lấy mẫu nước", 7, amount=340, amount_of="hộ"), "partly_done")
    shop.give("Kè sông", 3, replace(ARTICLE, subject="resolution:1:ix5:2"), lead=shop.roads)
    shop.judge(shop.report(shop.give("Niêm yết giá", 0)))
    shop.judge(shop.report(shop.give("Kiểm định", -9, helping=(shop.roads,))))
    shop.give("Giao nhầm", -2)
    with shop.change(HA) as tx:
        operations.give(tx, SAID, operations.NewTask(title="Quy chế", lead=own, due=shop.today))
    shop.judge(shop.report(shop.give("Cầu treo", 10)), accepted=False)
    with shop.change() as tx:
        extensions.decide(
            tx, extensions.ask(tx, 3, shop.today + 9 * DAY, "Mưa"), shop.today + 9 * DAY
        )
        extensions.ask(tx, 8, shop.today + 20 * DAY, "Thiếu ván")
        operations.set_status(tx, 6, Status.WITHDRAWN, "Nhầm")
        store.amend(tx, 2, amount_done=120)
    return shop


@pytest.mark.both_databases
def test_a_link_lists_exactly_its_tasks(eight):
    clerk, today = eight.house.clerk, eight.today
    for filters, wanted in [
        ({}, [1, 7, 2, 3, 8, 5, 4]),
        ({"status": "not_done"}, [7, 2, 3]),
        ({"status": ("overdue", "withdrawn")}, [1, 6]),
        ({"status": "unknown"}, []),
        ({"body": []}, []),
        ({"subject": "", "open": "no", "timely": "yes"}, [4]),
        ({"timely": "no"}, [1, 5]),
        ({"extended": "yes", "source": "resolution"}, [3]),
        ({"first_due": (today + DAY, today + 3 * DAY)}, [3]),
        ({"due": (None, today - DAY), "body": "Sở Y tế"}, [1, 5]),
        ({"owner": HA, "whose": "mine"}, [7]),
        ({"whose": "followed", "waiting": ("report", "extension")}, [2, 8]),
        ({"helping": "Sở Xây dựng"}, [5]),
        ({"subject_begins": "resolution:1:i_5:"}, [1]),
    ]:
        assert listed(clerk, list_link(**filters)) == wanted, filters
    assert "Căn cứ: Điều 2" in clerk.text()
    assert "<b>y tế" not in clerk.page
    assert listed(clerk, "/office/tasks?q=ke+song") == [3]
    assert listed(clerk, "/office/tasks?sort=-code") == [8, 7, 5, 4, 3, 2, 1]


@pytest.mark.slow
@on_sqlite
def test_a_view_is_saved_and_its_export_says_what_is_overdue(eight):
    clerk = eight.house.clerk
    clerk.open(list_link(whose="followed", timely="no"))
    clerk.follow(clerk.send("/office/tasks", name="Trễ"))
    assert "Trễ 2" in clerk.text()
    back = clerk.follow(clerk.send("/office/tasks/export", all="2"))
    eight.house.work()
    clerk.open(back)
    made = clerk.browser.get(re.search(r'href="(/office/tasks/export\?[^"]+)', clerk.page)[1])
    late, done = list(load_workbook(io.BytesIO(made.content)).active.rows)[-2:]
    assert (late[2].value, late[2].data_type) == ("=Trạm <b>y tế", "s")
    assert (late[10].value, done[10].value) == ("Quá hạn", "Hoàn thành")


@pytest.mark.slow
def test_every_figure_of_the_board_and_of_a_body_opens_that_many_tasks(eight):
    clerk = eight.house.clerk
    assert listed(clerk, BOARD) == [1, 2, 3, 8]
    assert "Nhiệm vụ của tôi 1 Tôi theo dõi 6 Cả văn phòng 7" in clerk.text()
    assert "120/340 hộ, còn 7 ngày, báo cáo chờ xem" in part(clerk.page, "not_done", "section")
    assert "còn 10 ngày, xin gia hạn" in part(clerk.page, "unsatisfactory", "section")
    assert "quá hạn 4 ngày" in part(clerk.page, "overdue", "section")
    figures = re.findall(r'href="(/office/tasks\?[^"]+)">(?:<b>)?(\d+)<', clerk.page)
    clerk.open(f"{BOARD}?body=Sở Y tế&open=yes&due.0={eight.today}")
    assert 'key gold" href="/office/tasks/2">Xem báo cáo' in clerk.page
    assert "Cơ quan chủ trì: Sở Y tế" in clerk.text()
    assert 'id="bodies"' not in clerk.page
    clerk.open(BY_BODY)
    assert re.search(r"Sở Y tế 5 3 1 0 1 / 3 \(33\s%\) Phòng Công tác", clerk.text())
    assert listed(clerk, body_link("Sở Y tế")) == [1, 2, 8, 4, 5]
    figures += re.findall(r'href="(/office/tasks\?[^"]+)">(\d+)<', clerk.page)
    assert len(set(figures)) > 15
    for link, count in set(figures):
        assert len(listed(clerk, link)) == int(count), link
    clerk.open(body_link("Sở khác"))
    assert "chưa được giao nhiệm vụ nào" in clerk.text()


@pytest.mark.slow
def test_the_calendar_shows_three_a_day_and_reminds_the_silent_once(shop):
    clerk, today = shop.house.clerk, shop.today
    late = [shop.give(days=-it) for it in (1, 2, 300)]
    due, far = shop.give(days=0, lead=Body("Hội ngoài")), shop.give(days=40)
    silent, reported = shop.give(days=2), shop.give(days=2)
    shop.report(reported, "partly_done")
    assert listed(clerk, CALENDAR) == [due, *late[:2], silent, reported]
    rest = re.search(r'href="([^"]+)">1 nữa', part(clerk.page, today, "li"))[1]
    assert re.search("có 2 nhiệm vụ đến hạn Trong đó 1 nhiệm vụ.*Nhắc 1 cơ quan", clerk.text())
    page = clerk.page
    for more in ({}, {}, {"ask": "a colleague's"}):
        clerk.page = page
        clerk.follow(clerk.send(REMIND, **more))
        assert "Đã nhắc 1 trong 1 cơ quan" in clerk.text()
    assert shop.notices(SON).count("by_hand") == 1
    assert f'action="{REMIND}"' not in clerk.open(CALENDAR).text
    assert sorted(listed(clerk, rest)) == [*late, due]
    assert listed(clerk, f"{CALENDAR}?week={today + 14 * DAY}") == [far]
    assert listed(clerk, f"{CALENDAR}?week={today - 300 * DAY}") == []
    clerk.open(BOARD)
    assert "đã nhắc" in part(clerk.page, silent, "li")


@pytest.mark.parametrize("typed", ["", "mai", "0001-01-01", "9999-12-31", "1/8/2027"])
def test_a_week_that_cannot_be_read_is_this_one(typed):
    assert monday_of(typed, date(2027, 7, 30)) == date(2027, 7, 26)


@pytest.mark.slow
@pytest.mark.both_databases
def test_today_and_search_lead_whoever_assigned_and_their_deputy(eight):
    house, clerk = eight.house, eight.house.clerk
    eight.give(days=-1)
    clerk.open("/office")
    for said in (
        "Sở Y tế đã báo cáo: Lấy mẫu",
        "xin gia hạn: Cầu treo",
        "2 nhiệm vụ đã giao đang quá",
    ):
        assert said in clerk.text()
    assert clerk.browser.get("/office/counts").json()["/office/tasks"] == 4
    assert listed(clerk, "/office/search?q=ke+song") == [3]
    assert listed(eight.official(), "/office/search?q=ke+song") == []
    with eight.change() as tx:
        extensions.refer(tx, 2)
        (held, unit, _), *_ = (it for it in house.rows(post, "id", "unit", "person") if CLERK in it)
        tx.insert(post, unit=unit, person=ADMIN, rank="member", title="", first_day=eight.today)
        tx.insert(deputy, post=held, person=ADMIN, first_day=eight.today, last_day=eight.today)
    chair = house.signed_in(HA, Door.DESK)
    assert listed(chair, "/office") == [8]
    stand_in = house.signed_in(ADMIN, Door.DESK)
    assert stand_in.browser.get("/office/counts").json()["/office/tasks"] == 3


@pytest.mark.slow
@on_sqlite
def test_an_empty_office_says_how_to_begin_and_a_long_column_ends_after_twenty(shop):
    clerk = shop.house.clerk
    for path in (BOARD, "/office/tasks", f"{BOARD}?show=bodies"):
        clerk.open(path)
        assert "Chưa có nhiệm vụ nào được giao" in clerk.text()
    made = [shop.give(days=30 - at) for at in range(22)]
    for path in (BOARD, body_link("Sở Y tế")):
        assert listed(clerk, path) == made[:1:-1]
        assert "Xem 2 nhiệm vụ nữa" in clerk.text()


def test_a_task_that_was_done_late_says_so(shop):
    task = shop.give(days=-3)
    shop.judge(shop.report(task))
    assert "trễ 3 ngày" in shop.house.clerk.open(body_link(shop.health.body)).text

"""The open tasks of an earlier register. The hall's day is Monday 30 November 2026."""

from datetime import date

import pytest
from lxml.html import fromstring

from hub.auth.audit import ActingUser
from nghitruong.demo.office import backlog
from office.casework.tasks.importing.forms import STATUSES
from office.casework.tasks.tables import helpers, tasks
from office.kit.imports.tables import drafts
from office.kit.notices.tables import notice
from tests.hub.auth.hall import CLERK
from tests.office.casework.petitions.importing.files import as_csv, as_xlsx
from tests.office.casework.tasks.importing_helpers import IMPORT, REGISTER
from tests.office.casework.tasks.reminders.helpers import live


def _preview(clerk, content: bytes, name: str = "nhiem-vu.csv") -> str:
    clerk.open(IMPORT)
    return clerk.follow(clerk.hand_in(IMPORT, name, content))


def _import(clerk) -> str:
    return clerk.follow(clerk.fill_in(_preview(clerk, as_csv(REGISTER))))


@pytest.mark.both_databases
def test_tasks_keep_their_status_bodies_and_days(shop):
    house = shop.house
    _import(house.clerk)
    assert "Đã thêm 3 nhiệm vụ" in house.clerk.text()
    assert house.rows(tasks, "body", "unit", "status") == [
        (*shop.health, "not_done"),
        (*shop.roads, "partly_done"),
        ("Hợp tác xã An Bình", None, "not_done"),
    ]
    assert house.rows(tasks, "given_on", "first_due", "due") == [
        (date(2026, 8, 3), date(2026, 11, 27), date(2026, 11, 27)),
        (date(2026, 8, 5), date(2026, 9, 30), date(2026, 12, 10)),
        (date(2026, 9, 1), date(2027, 3, 31), date(2027, 3, 31)),
    ]
    assert house.rows(helpers, "task", "body", "unit") == [(2, *shop.health)]
    house.clerk.open("/office/tasks/2")
    assert "Còn 300 m" in house.clerk.text()


def test_old_work_is_one_line_and_only_coming_reminders_go_out(shop):
    clerk = shop.house.clerk
    _import(clerk)
    assert shop.house.rows(notice, "id") == []
    clerk.open("/office")
    assert "Đôn đốc 1 nhiệm vụ quá hạn" in clerk.text()
    assert "Bố trí bác sĩ" not in clerk.text()
    assert "escalation?view=due" not in clerk.page
    clerk.open("/office/tasks?backlog=yes")
    assert "Bố trí bác sĩ" in clerk.text()
    assert "Xây kè" not in clerk.text()
    assert clerk.open("/office/tasks/1").status_code == 200
    # The first task's steps would fall on days 0 and 4. The second is due on day 10.
    assert live(shop, 0, 1, 3, 4) == [3]


def test_a_second_import_adds_nothing_and_the_first_can_be_undone(shop):
    clerk = shop.house.clerk
    done = _import(clerk)
    _preview(clerk, as_xlsx(Sổ=REGISTER), "lai.xlsx")
    assert "3 dòng trùng" in clerk.text()
    clerk.open(done)
    clerk.follow(clerk.send(f"{IMPORT}?undo"))
    assert shop.house.rows(tasks, "id") == shop.house.rows(helpers, "id") == []


def test_a_task_that_was_typed_is_asked_about(shop):
    shop.give("Bố trí bác sĩ")
    _preview(shop.house.clerk, as_csv(REGISTER))
    assert "NV-0001" in shop.house.clerk.text()


def test_the_words_of_offices():
    statuses = {
        "Đang thực hiện": "not_done",
        "chua hoan thanh": "not_done",
        "Cơ bản hoàn thành": "partly_done",
        "Hoàn thành 80%": "partly_done",
        "Hoàn thành (quá hạn)": "done",
        "Chưa đạt yêu cầu": "unsatisfactory",
        "Trễ hạn": "overdue",
        "Xem sau": "",
    }
    assert {words: STATUSES.read(words).status for words in statuses} == statuses


def test_a_file_of_questions_alone_is_not_discarded_by_the_gold_button(shop):
    shop.give("Bố trí bác sĩ")
    clerk = shop.house.clerk
    preview = _preview(clerk, as_csv(REGISTER[:3]))
    page = fromstring(clerk.page)
    assert shop.house.rows(drafts, "nothing_new") == [(False,)]
    (answer,) = page.xpath("//input[@type='radio'][@value='keep']/@name")
    (gold,) = page.xpath("//button[@form='preview'][contains(@class, 'gold')]/@value")
    clerk.follow(clerk.fill_in(preview, do=gold, **{answer: "keep"}))
    clerk.follow(clerk.fill_in(preview))
    assert len(shop.house.rows(tasks, "id")) == 2


@pytest.mark.both_databases
def test_an_import_is_found_and_undone_later(shop):
    clerk = shop.house.clerk
    _import(clerk)
    links = "//a[contains(@href, 'done=')]/@href"
    assert not fromstring(clerk.open("/office/petitions/import").text).xpath(links)
    (link,) = fromstring(clerk.open(IMPORT).text).xpath(links)
    clerk.open(link)
    clerk.follow(clerk.send(f"{IMPORT}?undo"))
    assert shop.house.rows(tasks, "id") == []
    assert not fromstring(clerk.open(IMPORT).text).xpath(links)


def test_a_past_deadline_that_was_imported_wrongly_is_corrected(shop):
    clerk, path = shop.house.clerk, "/office/tasks/1/decide/redate"
    _import(clerk)
    assert path in clerk.open("/office/tasks/1").text
    clerk.open(path)
    clerk.follow(clerk.fill_in(path, due="27/10/2026", remark="Tệp ghi nhầm"))
    assert shop.house.rows(tasks, "first_due", "due")[0] == (date(2026, 10, 27),) * 2


def test_the_preview_warns_of_a_body_that_is_not_listed(shop):
    _preview(shop.house.clerk, as_csv(REGISTER))
    assert shop.house.clerk.text().count("chưa có trong danh sách cơ quan") == 1
    assert "“Hợp tác xã An Bình” chưa có" in shop.house.clerk.text()


def test_the_history_says_that_a_task_was_imported(shop):
    _import(shop.house.clerk)
    (story,) = fromstring(shop.house.clerk.open("/office/tasks/1").text).find_class("story")
    (entry,) = story
    assert "nhập từ tệp" in entry.text_content()


@pytest.mark.both_databases
def test_a_file_with_nothing_new_does_not_wait(shop):
    clerk = shop.house.clerk
    preview = _preview(clerk, as_csv(REGISTER[:6]))
    assert "Nhập nốt" in clerk.open("/office").text
    clerk.open(preview)
    clerk.follow(clerk.fill_in(preview))
    for name in ("lai.csv", "lai-nua.csv"):
        _preview(clerk, as_csv(REGISTER[:6]), name)
        assert "3 dòng trùng" in clerk.text()
        assert "Nhập nốt" not in clerk.open("/office").text
    assert shop.house.rows(drafts, "name") == [("lai-nua.csv",)]
    _preview(clerk, as_csv(REGISTER))  # its last row needs mending
    assert "Nhập nốt" in clerk.open("/office").text


def test_the_demonstration_has_a_backlog(shop, monkeypatch):
    monkeypatch.setattr(backlog, "CLERK", ActingUser(CLERK, ""))
    backlog.add_demo_backlog(shop.house.site)
    shop.house.clerk.open("/office")
    assert "Đôn đốc 2 nhiệm vụ quá hạn" in shop.house.clerk.text()
    assert "Xử lý 2 đơn thư quá hạn" in shop.house.clerk.text()


def test_the_preview_counts_what_comes_in_and_what_does_not(shop):
    _preview(shop.house.clerk, as_csv((*REGISTER, REGISTER[2], ("Tổng cộng", "6"))))
    tally = fromstring(shop.house.clerk.page).get_element_by_id("tally")
    assert [" ".join(line.text_content().split()) for line in tally.xpath("p|ul/li")] == [
        "3 dòng sẽ nhập, 1 dòng chờ sửa hoặc trả lời, 3 dòng không nhập.",
        "1 dòng: Đã kết thúc.",
        "1 dòng trùng với dòng đã có. Thông tin đã có được giữ nguyên.",
        "1 dòng: Dòng tổng số.",
    ]

"""The demonstration's resolution, promise and petition run to the end in four browsers."""

import time
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from typing import NamedTuple

import pytest
from PIL import Image
from playwright.sync_api import Browser, Locator, Page, expect

from hub.clock import localtime
from office.kit.tabular.cells import format_value
from tests.nghitruong.cli.demo_helpers import demo
from tests.nghitruong.cli.running import running
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]

GOLD = ".next .gold"
COMMITTEE, COMMUNE, HEALTH = "Ban Kinh tế - Ngân sách", "UBND xã Ưu Lộc", "Sở Y tế"
PROMISED, PETITIONED = "Giao đất cho 42 hộ", "Trạm y tế thường xuyên hết thuốc"
WATCH = "Giám sát việc thực hiện nghị quyết về kiến nghị cử tri"
LAND = "Cắm mốc và bàn giao thực địa 42 lô đất"
MEDICINE = "Cấp đủ thuốc huyết áp và tiểu đường cho trạm y tế"
RETURNED = "Chưa có phiếu nhập kho của trạm."
MORE_TIME = "Mưa kéo dài, còn 12 lô chưa cắm được mốc."


class People(NamedTuple):
    clerk: Page
    official: Page
    commune: Page
    committee: Page


class Task(NamedTuple):
    title: str
    path: str


@pytest.fixture
def people(chromium: Browser, tmp_path: Path) -> Iterator[People]:
    started = demo(tmp_path / "data", "--json")
    with running(*started, NGHITRUONG_LANGUAGE="vi", NGHITRUONG_MEDIA="off") as served:
        ways = served.told()
        links = {one["role"]: one["sign_in"] for one in ways["people"]}
        pages = People(*(entered(chromium, ways["url"], links[role]) for role in People._fields))
        yield pages
        for role, page in pages._asdict().items():
            page.screenshot(path=tmp_path / f"last-{role}.png")
            page.context.close()
        assert "Traceback" not in served.stop()[1]


def entered(browser: Browser, url: str, link: str) -> Page:
    page = browser.new_page(base_url=url, viewport={"width": 1366, "height": 768}, locale="vi")
    page.set_default_timeout(PATIENCE_MS)
    page.goto(link)
    press(page.locator("form[action='/in'] button"))
    return page


def press(key: Locator) -> None:
    with key.page.expect_navigation():
        key.click()


def key(within: Page | Locator, label: str) -> Locator:
    return within.locator(".key:visible", has_text=label).first


def shows(where: Locator, *phrases: str) -> None:
    for phrase in phrases:
        expect(where).to_contain_text(phrase, timeout=PATIENCE_MS)


def promise_row(clerk: Page) -> Locator:
    """Wait for the last job of the demonstration, which reports on its tasks and publishes."""
    published = clerk.locator("form[action$='/withdraw']")
    deadline = time.monotonic() + 5 * PATIENCE
    while clerk.goto("/office/publishing/editions/petitions/KN-0001") and not published.count():
        assert time.monotonic() < deadline
        clerk.wait_for_timeout(2000)
    clerk.goto("/office/sessions/1/questioning")
    return clerk.locator("tr", has_text=PROMISED).filter(has_text="Giao thêm")


def gives(page: Page, title: str, lead: str, due: date) -> Task:
    """Fill in the line that is open, and give it."""
    for name, typed in {"title": title, "lead": lead, "due": format_value(due)}.items():
        page.fill(f"#form [name={name}]", typed)
    press(key(page, "Lưu nhiệm vụ này"))
    press(key(page, "Giao 1 nhiệm vụ cho 1 cơ quan"))
    given = page.locator(".proposed a[href^='/office/tasks/']", has_text=title)
    path = given.get_attribute("href") or ""
    assert path.rpartition("/")[2].isdigit()
    return Task(title, path)


def from_promise(clerk: Page, due: date) -> Task:
    press(key(promise_row(clerk), "Giao thêm"))
    press(key(clerk, "Thêm nhiệm vụ"))
    return gives(clerk, LAND, COMMUNE, due)


def from_resolution(clerk: Page, due: date) -> Task:
    clerk.goto("/office/sessions/1/resolutions/items/i35")
    press(key(clerk, "Giao nhiệm vụ: Điều 3"))
    press(clerk.locator(".giving a[href$='#editor']").first)
    return gives(clerk, WATCH, COMMITTEE, due)


def from_petition(head: Page, due: date) -> Task:
    head.goto("/office/petitions?q=" + PETITIONED)
    press(head.locator("tbody tr", has_text=PETITIONED).get_by_role("link").first)
    press(key(head.locator("#tasks"), "Giao nhiệm vụ"))
    shows(head.locator(".proposed"), HEALTH)
    press(head.locator(".proposed a[href$='#editor']").first)
    return gives(head, MEDICINE, HEALTH, due)


def opens_work(page: Page, task: Task, view: str = "Đang chờ") -> None:
    page.goto("/office/work")
    press(page.locator(".views a", has_text=view))
    press(page.get_by_role("link", name=task.title))


def reports(page: Page, words: str, proof: Path) -> None:
    Image.new("RGB", (320, 240), (len(words), 120, 90)).save(proof)
    page.get_by_label("Nội dung báo cáo").fill(words)
    page.get_by_label("Đã hoàn thành").check()
    with page.expect_navigation(), page.expect_file_chooser() as asked:
        page.locator("#evidence label").click()
        asked.value.set_files(proof)
    shows(page.locator("#evidence"), proof.name)
    press(page.locator(GOLD))
    shows(page.locator("main"), "Báo cáo đã được gửi đến người giao nhiệm vụ.")


def accepts(page: Page, task: Task, proof: Path) -> None:
    page.goto(task.path)
    shown = page.locator(".reports .now a", has_text=proof.name)
    assert page.request.get(shown.get_attribute("href") or "").body() == proof.read_bytes()
    press(key(page, "Chấp nhận báo cáo"))
    shows(page.locator("main"), "Đã chấp nhận báo cáo.")


def is_returned(people: People, task: Task, proof: Path) -> None:
    opens_work(people.official, task)
    reports(people.official, "Sở đã chỉ đạo cấp thuốc.", proof)
    people.committee.goto(task.path)
    press(key(people.committee, "Trả lại"))
    people.committee.get_by_label("Lý do").fill(RETURNED)
    press(people.committee.locator(GOLD))
    opens_work(people.official, task, "Bị trả lại")
    shows(people.official.locator(".note.danger"), RETURNED)
    people.official.screenshot(path=proof.with_name("returned.png"))


def is_extended(people: People, task: Task, until: date) -> None:
    opens_work(people.commune, task)
    press(key(people.commune, "Xin gia hạn"))
    people.commune.get_by_label("Xin gia hạn đến ngày").fill(format_value(until))
    people.commune.get_by_label("Lý do").fill(MORE_TIME)
    press(people.commune.locator(GOLD))
    people.clerk.goto(task.path)
    shows(people.clerk.locator("main"), MORE_TIME)
    press(key(people.clerk, "Đồng ý gia hạn"))
    opens_work(people.commune, task)
    shows(people.commune.locator("main"), f"Được gia hạn đến {until:%d/%m/%Y}")


def done_on_board(page: Page) -> int:
    page.goto("/office/tasks/board?all=1")
    return int(page.locator(".board [data-key=done] b").inner_text())


def on_time(page: Page, year: int) -> int:
    page.goto(f"/office/kpi?period={year}")
    fraction = page.locator("#tasks td .nb").all_inner_texts()  # none while nothing is due
    return int(fraction[0].split("/")[0]) if fraction else 0


def opens_list(figure: Locator, count: int, tasks: tuple[Task, ...]) -> None:
    press(figure)
    rows = figure.page.locator("main tbody tr")
    expect(rows).to_have_count(count)
    for task in tasks:
        shows(rows.filter(has_text=task.title), "Hoàn thành")


def in_ledger(page: Page, task: Task, *phrases: str) -> None:
    page.goto("/office/ledger")
    line = page.locator(".thread", has=page.locator(f"a[href='{task.path}']"))
    shows(line.locator("p", has_text=task.title), "xong ")
    press(line.locator("a.name"))
    shows(page.locator(".sides", has_text=task.title), "Hoàn thành", "Chấp nhận", *phrases)


def ends(lead: Page, judge: Page, task: Task, words: str, proof: Path) -> None:
    opens_work(lead, task)
    reports(lead, words, proof)
    accepts(judge, task, proof)
    judge.screenshot(path=proof.with_name(f"accepted-{proof.name}"))
    opens_work(lead, task, "Đã xong")


def test_three_decisions_become_tasks_that_end_and_every_screen_agrees(
    people: People, tmp_path: Path
) -> None:
    clerk, official, commune, head = people
    due = localtime(time.time_ns() // 1000).date() + timedelta(days=10)
    land = from_promise(clerk, due)
    tasks = _, watch, medicine = land, from_resolution(clerk, due), from_petition(head, due)
    timely, done = on_time(clerk, due.year), done_on_board(clerk)
    shows(clerk.locator(".board [data-key=not_done]"), WATCH, LAND, MEDICINE)
    is_returned(people, medicine, tmp_path / "cong-van.png")
    is_extended(people, land, due + timedelta(days=20))
    assert (on_time(clerk, due.year), done_on_board(clerk)) == (timely, done)
    shows(clerk.locator(".board [data-key=unsatisfactory]"), MEDICINE)
    clerk.screenshot(path=tmp_path / "board.png")
    ends(official, head, medicine, "Trạm đã nhập đủ thuốc.", tmp_path / "phieu-nhap.png")
    ends(commune, clerk, land, "Đã bàn giao đủ 42 lô.", tmp_path / "moc-gioi.png")
    ends(head, clerk, watch, "Ban đã giám sát tại bốn xã.", tmp_path / "bien-ban.png")
    assert done_on_board(clerk) == done + 3
    opens_list(clerk.locator(".board [data-key=done]"), done + 3, tasks)
    assert on_time(head, due.year) == timely + 3
    opens_list(head.locator("#tasks td .count").first, timely + 3, tasks)
    in_ledger(clerk, land, "Đã bàn giao đủ 42 lô.", "moc-gioi.png", "đã gia hạn đến")
    in_ledger(head, medicine, "Trạm đã nhập đủ thuốc.", "phieu-nhap.png")

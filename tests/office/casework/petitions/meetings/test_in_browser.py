"""A clerk types a whole meeting in a real browser, while network and sign-in come and go."""

import statistics

import pytest
from playwright.sync_api import sync_playwright
from sqlalchemy import select

from hub.auth.service import Door
from office.casework.petitions.tables import petitions
from tests.office.casework.petitions.meetings.planning import (
    BRIDGE,
    ONE,
    TYPING,
    add_communes,
    plan,
)
from tests.office.typing_page import says
from tests.support.browsing import QUICK, faults
from tests.support.machine import needs
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]

SAID = [f"Kiến nghị thứ {number}: đề nghị sửa mương số {number}." for number in range(1, 31)]
# From the press of Enter until the frame that shows the empty box has been drawn.
STOPWATCH = """window.took = [];
addEventListener("keydown", (event) => event.key === "Enter" && requestAnimationFrame(
  () => setTimeout(() => took.push(performance.now() - event.timeStamp))), true);"""
STORED = "async () => (await (await import('/static/office/bundle/unsent-store.js')).everything())"
CACHED = """async () => { const texts = [];
  for (const name of await caches.keys())
    for (const one of await (await caches.open(name)).matchAll())
      if (one.headers.get("content-type").includes("html")) texts.push(await one.text());
  return texts.join(); }"""
LEFT = (
    """async () => [...await caches.keys(), ...await navigator.serviceWorker.getRegistrations()]"""
)


@pytest.fixture
def hub(office):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens()
    with office.tables() as tables:
        add_communes(tables)
    plan(office.visitor("C1"))
    return office.hub


def saved(office, column="text"):
    with office.tables() as tables, tables.connect() as connection:
        return list(connection.scalars(select(petitions.c[column]).order_by(petitions.c.id)))


def sign_in(context, hub):
    cookies = hub.cookies("C1", Door.DESK)
    context.add_cookies([{"name": n, "value": v, "url": hub.url} for n, v in cookies.items()])


def opened(context, hub):
    context.set_default_timeout(PATIENCE_MS)
    page = context.new_page()
    page.add_init_script(STOPWATCH)
    page.goto(hub.url + TYPING)
    page.get_by_text("kiến nghị tiếp theo").wait_for()
    return page


def enter(page, *texts):
    for text in texts:
        page.keyboard.insert_text(text)
        page.keyboard.press("Enter")


def lose_the_hub_and_reload(page, hub):
    page.get_by_text("Trang này đã sẵn trên máy").wait_for()
    enter(page, *SAID[:12])
    says(page, "12 kiến nghị đã ghi")
    hub.kill()
    enter(page, *SAID[12:17], "Gõ nhầm")
    page.get_by_text("Không tới được máy chủ").wait_for()
    took = page.evaluate("took")
    page.keyboard.insert_text(SAID[18][:9])
    assert len(page.evaluate(STORED)) == 7
    page.reload()
    says(page, "18 kiến nghị đã ghi, 6 câu mới chỉ có trên máy này")
    for key in ("Home", "ArrowUp", "Control+a"):
        page.keyboard.press(key)
    enter(page, SAID[17], SAID[18][9:], *SAID[19:24])
    assert len(page.evaluate(STORED)) == 12
    assert not faults(page)
    return took + page.evaluate("took")


def go_on_until_signed_in_again(page, hub):
    enter(page, *SAID[24:29])
    page.get_by_role("button", name="Xong cuộc tiếp xúc này").click()
    page.get_by_text("Chưa kết thúc được").wait_for()
    says(page, "29 kiến nghị đã ghi, 17 câu mới chỉ có trên máy này")
    hub.start()
    page.reload()
    page.get_by_text("Trang này đã được che").wait_for()
    assert "mương" not in page.content()
    sign_in(page.context, hub)
    says(page, "29 kiến nghị đã ghi")
    return page.evaluate("took")


@needs("chromium")
def test_thirty_petitions_outlast_the_network_a_restart_and_the_sign_in(office, hub, tmp_path):
    with sync_playwright() as playwright:
        with playwright.chromium.launch_persistent_context(tmp_path / "laptop", **QUICK) as laptop:
            sign_in(laptop, hub)
            page = opened(laptop, hub)
            took = lose_the_hub_and_reload(page, hub)
        with playwright.chromium.launch_persistent_context(tmp_path / "laptop", **QUICK) as laptop:
            laptop.clear_cookies()
            page = opened(laptop, hub)
            took += go_on_until_signed_in_again(page, hub)
            assert page.evaluate(STORED) == []
            assert "mương" not in (copy := page.evaluate(CACHED))
            assert "Ưu Lộc" in copy
            page.get_by_role("textbox", name="Kiến nghị 30").fill(SAID[29])
            page.get_by_role("button", name="Xong cuộc tiếp xúc này").click()
            page.wait_for_url(f"**{ONE}?done=*")
            assert page.evaluate(STORED) == page.evaluate(LEFT) == []
    assert saved(office) == SAID
    print(f"\nA line adds {statistics.median(took):.0f} ms, at most {max(took):.0f} ms")


def remove_restore_and_merge(page):
    enter(page, BRIDGE, "Thừa")
    says(page, "2 kiến nghị đã ghi")
    for key in ("ArrowUp", "Control+a", "Delete", "Enter"):
        page.keyboard.press(key)
    says(page, "1 kiến nghị đã ghi")
    page.get_by_role("button", name="Hoàn tác").click()
    page.keyboard.insert_text(BRIDGE)
    page.get_by_role("button", name="Cùng một việc").click()
    assert "Máy đoán: Giao thông" in page.locator("[name=field] option").first.inner_text()
    assert not faults(page)
    page.keyboard.press("Enter")
    says(page, "3 kiến nghị đã ghi")


def test_hints_removing_and_a_browser_without_a_service_worker(office, hub, chromium):
    with chromium.new_context() as context:
        context.add_init_script("delete Navigator.prototype.serviceWorker")  # as on plain HTTP
        sign_in(context, hub)
        page = opened(context, hub)
        page.get_by_text("Trình duyệt không cho giữ trang này").wait_for()
        remove_restore_and_merge(page)
        context.set_offline(True)
        page.keyboard.press("Control+d")
        enter(page, "Khi mất mạng")
        assert len(page.evaluate(STORED)) == 1
        page.close()
        context.set_offline(False)
        page = context.new_page()
        page.goto(hub.url + ONE)
        page.get_by_role("link", name="Máy này còn 1 câu chưa gửi").click()
        page.get_by_text("KN-0004").wait_for()
    assert saved(office) == [BRIDGE, "Thừa", BRIDGE, "Khi mất mạng"]
    assert saved(office, "merged_into") == [None, None, 1, None]
    assert saved(office, "field") == ["", "", "", "Giao thông, xây dựng"]

"""Two people in two browsers see each other's changes, and those of another process."""

import time
from datetime import timedelta

import pytest
from playwright.sync_api import expect

from hub.clock import localtime
from office.casework.tasks import operations, reports, store
from office.casework.tasks.operations import NewTask
from office.kit.rights.bodies import Body
from tests.office.casework.tasks.views.helpers import elsewhere
from tests.office.casework.tasks.workshop import SAID
from tests.office.in_browser_helpers import context, signed_in
from tests.support.pace import PATIENCE_MS

__all__ = ["context"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]
HEALTH = Body("Sở Y tế")


def give(tx, title: str, days: int) -> int:
    due = localtime(tx.now).date() + timedelta(days=days)
    return operations.give(tx, SAID, NewTask(title=title, lead=HEALTH, due=due))


def opened(context, office, person: str, path: str):
    page = signed_in(context, office, person)
    with page.expect_websocket():
        page.goto(f"/office/tasks{path}")
    return page


def shows(locator, words: str) -> None:
    expect(locator).to_contain_text(words, timeout=PATIENCE_MS)


def report_and_give_more(office) -> None:
    with elsewhere(office) as tx:
        said = {"claim": "partly_done", "text": "Đã có 7 bác sĩ.", "on_paper": True}
        reports.send(tx, reports.draft(tx, 1, HEALTH, **said))
        give(tx, "Kè sông", 1)
        store.amend(tx, 2, title="Lấy mẫu <b>giếng")


def accept_while_watched(one, board) -> None:
    board.focus('.card[href$="/1"]')
    one.click(".next .gold")
    pressed = time.monotonic()
    board.wait_for_selector('[data-key=partly_done] .card[href$="/1"]')
    print(f"the other browser showed it after {time.monotonic() - pressed:.2f} s")
    expect(board.locator('.card[href$="/1"]')).to_be_focused()


def go_on_choosing(table) -> None:
    shows(table.locator("tr.chosen"), "Hoàn thành một phần")
    expect(table.locator("tbody tr")).to_have_count(2)
    expect(table.locator(".finder [name=q]")).to_have_value("đang gõ")
    expect(table.locator(".finder [name=q]")).to_be_focused()
    table.click(".next [type=reset]")
    shows(table.locator("tbody tr").first, "Kè sông")
    table.check("[data-page]")
    shows(table.locator("section.next:visible"), "3 nhiệm vụ")


def test_changes_arrive_and_leave_typing_ticks_and_focus_alone(chromium, context, office):
    office.opens()
    with elsewhere(office) as tx:
        give(tx, "Bố trí bác sĩ", 5)
        give(tx, "Lấy mẫu nước", 6)
    with chromium.new_context(base_url=office.hub.url) as other:
        one, paths = opened(other, office, "C1", "/1"), ("/board", "", "/calendar")
        board, table, calendar = (opened(context, office, "A1", it) for it in paths)
        table.check('[name=row][value="1"]')
        table.fill(".finder [name=q]", "đang gõ")
        report_and_give_more(office)
        shows(one.locator("main"), "Đã có 7 bác sĩ.")
        shows(calendar.locator(".month"), "Kè sông")
        shows(table.locator("tbody"), "Lấy mẫu <b>giếng")
        accept_while_watched(one, board)
        go_on_choosing(table)
        for page in (board, table, calendar):
            page.close()
        office.hub.stop()
        shows(one.locator("main"), "không tự cập nhật")

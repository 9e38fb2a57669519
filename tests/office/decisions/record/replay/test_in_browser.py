"""Looking back in a real browser: the screens' own bundles draw the past and can do nothing."""

import pytest
from playwright.sync_api import BrowserContext, Locator, Page, expect

from db.engine import write
from hub.app.operations import enrol
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HUB_ACTOR, SECOND
from hub.meeting.sitting.presentations import Present
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.state.presentation_state import Capacity
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.record.records import AGAINST, PRESENT, Recorded
from tests.office.decisions.record.archive.sessions import append_record
from tests.office.decisions.record.replay.helpers import REPLAY
from tests.office.in_browser_helpers import context, look_at, signed_in
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import papers_in
from tests.support.pace import PATIENCE_MS

__all__ = ["context"]
pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]
MINUTE = 60 * SECOND


def discussed(record: Recorded) -> None:
    record.opened()
    record.ask(CHAIR, StartItem(item="2"))
    for who in PRESENT[4:12]:
        record.now += MINUTE
        speech = record.ask(CHAIR, GiveFloorTo(person=who))
        record.now += 5 * MINUTE
        record.ask(CHAIR, EndSpeech(speech=speech))
    record.ask(CHAIR, FinishItem(item="2"), StartItem(item="3"))


def a_morning(office: Secretariat) -> dict[str, int]:
    """Start the hub on a past morning, and return some of its events."""
    record, events = Recorded(), {}
    discussed(record)
    with papers_in(office.hub.data) as papers:
        shown = Present(
            version=papers.add(), pages=3, person=SECRETARY, capacity=Capacity.SECRETARY
        )
    events["page"] = int(record.ask(HUB_ACTOR, shown))
    record.now += 10 * MINUTE
    vote = record.voting(title="Nghị quyết về mức hỗ trợ sau bão")
    events["opened"] = record.meeting.number
    record.pressed(vote, PRESENT[:8], AGAINST)
    record.pressed(vote, PRESENT[8:])
    record.over(vote)
    record.now += 10 * MINUTE
    record.ask(CHAIR, FinishItem(item="3"))
    with write(office.hub.engine) as connection:
        append_record(connection, record)
    enrol(office.hub.doors, record.meeting, office.hub.clock.now())
    office.hub.start()
    return events


def screen(page: Page) -> Locator:
    return page.frame_locator("iframe").locator("#screen")


def shows(page: Page, words: str) -> None:
    expect(screen(page)).to_contain_text(words, ignore_case=True, timeout=PATIENCE_MS)


def look_at_the_hall(page: Page, events: dict[str, int]) -> None:
    page.goto(REPLAY)
    shows(page, "thông qua")
    look_at(page, "replay-hall")
    page.get_by_label("Lúc", exact=True).fill("7h56")
    page.keyboard.press("Enter")
    shows(page, "Nguyễn Văn A5")
    page.keyboard.press("ArrowRight")
    page.wait_for_url("**/replay?at=*T07:59*")
    page.goto(f"{REPLAY}?event={events['page']}")
    shows(page, "Mức hỗ trợ sau bão")
    expect(screen(page).locator("[href^='blob:'], [src^='blob:']").first).to_be_visible()
    look_at(page, "replay-page")
    page.get_by_role("link", name="Máy đại biểu").click()
    expect(page.get_by_role("link", name="Đang trình chiếu trang 1")).to_be_visible()
    look_at(page, "replay-tablet-page")


def test_the_past_is_drawn_stepped_through_and_touches_nothing(
    office: Secretariat, context: BrowserContext
) -> None:
    events = a_morning(office)
    page, sockets = signed_in(context, office, SECRETARY), []
    page.on("websocket", lambda socket: sockets.append(socket.url))
    look_at_the_hall(page, events)
    page.goto(f"{REPLAY}?event={events['opened']}&screen=tablet&person=A5")
    shows(page, "mức hỗ trợ sau bão")
    page.get_by_role("link", name="Sự kiện sau").click()
    shows(page, "Đã ghi nhận")
    look_at(page, "replay-tablet")
    page.keyboard.press("ArrowLeft")
    expect(screen(page)).not_to_contain_text("Đã ghi nhận", timeout=PATIENCE_MS)
    before, last = screen(page).inner_text(), office.meeting().number
    screen(page).get_by_role("button", name="Không tán thành").dispatch_event("click")
    assert screen(page).inner_text() == before
    page.get_by_role("link", name="Bàn chủ tọa").click()
    shows(page, "mức hỗ trợ sau bão")
    look_at(page, "replay-desk")
    kept = page.evaluate("Object.keys({...localStorage, ...sessionStorage})")
    on_every_page = {f"nt-counts {SECRETARY}", "nghitruong.owner", "nghitruong.last-page"}
    assert {key.partition(" /office")[0] for key in kept} <= on_every_page
    assert (sockets, office.meeting().number) == ([], last)

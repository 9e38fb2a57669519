"""One person holds a body's meeting in a browser, signed in with a PIN on an unknown laptop."""

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import pytest
import pytest_asyncio
from playwright.async_api import Browser, Page, expect

from hub.auth.service import Door
from hub.meeting.kinds import Stage
from hub.meeting.state.host_state import MeetingPurpose
from office.sessions.meetings.rules import Guest
from tests.chair_console import laptop
from tests.chair_console.budgets_helpers import Watched
from tests.chair_console.page import gold, press_gold, sound
from tests.delegate_ui.wire import Wire
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.secretariat import Secretariat
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.meetings.council import AGENDA, LEGAL, STANDING, Council
from tests.support.pace import PATIENCE_MS

pytestmark = pytest.mark.slow

PLENARY_WORDS = re.compile("kỳ họp|chủ tọa|hội trường|bế mạc|kỹ thuật viên", re.IGNORECASE)
GUESTS = (Guest(person="X6", title="Giám đốc Sở Tài chính"),)


class Room:
    def __init__(
        self, council: Council, browser: Browser, wire: Wire, stack: AsyncExitStack
    ) -> None:
        self.council = council
        self.wire = wire
        self._browser = browser
        self._stack = stack

    async def start(self) -> None:
        hub = self.council.hub
        hub.environment["NGHITRUONG_ORIGINS"] = f"{self.wire.url},{hub.url}"
        await asyncio.to_thread(hub.start)

    async def enter(self, person: str, number: int, door: Door = Door.SEAT) -> Page:
        view = {"width": 1366, "height": 768}
        context = await self._browser.new_context(viewport=view, reduced_motion="reduce")
        self._stack.push_async_callback(context.close)
        cookies = (self.council.hub.cookies(person, door) | {"nt-language": "vi"}).items()
        url = self.wire.url
        await context.add_cookies([{"name": k, "value": v, "url": url} for k, v in cookies])
        page = await context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(f"{url}/meetings/{number}")
        await page.locator(".edge").wait_for()
        return page

    def notes(self, number: int) -> list[tuple[str, ...]]:
        notes = self.council.office.meeting(number).notes.values()
        return [(n.item, n.kind, n.speaker, n.text, n.assignee, n.due) for n in notes]


@pytest_asyncio.fixture(loop_scope="session")
async def room(office: Secretariat, browser: Browser) -> AsyncIterator[Room]:
    async with Wire(office.hub.port) as wire, AsyncExitStack() as stack:
        yield Room(Council(office), browser, wire, stack)


async def check(page: Page, name: str) -> None:
    await sound(page, f"body-{name}")
    assert PLENARY_WORDS.findall(await page.locator("body").inner_text()) == []


async def test_a_head_holds_a_committee_meeting_alone(office: Secretariat, room: Room) -> None:
    number = room.council.planned(LEGAL, guests=GUESTS, agenda=AGENDA[:1])
    with papers_in(office.hub.data) as papers:
        papers.add(session=number, item="1")
    await room.start()
    page = await room.enter("A10", number)
    await page.get_by_label("Cán bộ 6 có mặt").click()
    await check(page, "planned")
    await laptop.open_meeting(page)
    await laptop.follow_gold(page, "start:")
    await press_gold(page, "Mời thành viên thảo luận")
    await press_gold(page, "Mời khách mời phát biểu")
    await page.locator(".notes textarea").fill("Mức thu giữ nguyên")
    await check(page, "speech")
    await press_gold(page, "Cảm ơn")
    await page.locator(".shelf li .key").click()
    await page.get_by_label("Trang sau").click()
    await page.locator(".leaf[data-page='2'] img").wait_for()
    await expect(gold(page)).to_contain_text("Ghi kết luận")
    await laptop.follow_gold(page, "step:conclude")
    await page.keyboard.insert_text("Báo cáo số thu")
    await page.get_by_label("Cơ quan thực hiện").fill("Sở Tài chính")
    await page.get_by_label("Thời hạn").fill("5/3/2099")
    await check(page, "conclusion")
    await press_gold(page, "Lưu kết luận")
    await expect(page.get_by_label("Thời hạn")).to_have_value("")
    await page.get_by_label("Đóng tài liệu").click()
    await laptop.vote_by_hands(page)
    await check(page, "result")
    await laptop.close_meeting(page)
    await check(page, "closed")

    meeting = office.meeting(number)
    assert meeting.session.stage is Stage.CLOSED
    assert [(vote.form, vote.tally.in_favour) for vote in meeting.votes.values()] == [("hands", 5)]
    assert room.notes(number) == [
        ("1", "note", "X6", "Mức thu giữ nguyên", "", ""),
        ("1", "conclusion", "", "Báo cáo số thu", "Sở Tài chính", "2099-03-05"),
    ]
    await laptop.to_papers(page)
    await page.locator("#papers").get_by_role("link", name="Biên bản").wait_for()


@pytest.mark.timeout(240)
async def test_a_bodys_desk_keeps_the_budget(room: Room) -> None:
    number = room.council.planned(LEGAL, guests=GUESTS, agenda=AGENDA[:1])
    await room.start()
    page = await room.enter("A10", number)
    desk = Watched(page, "vi", least_lines=1)
    await desk.look("body-planned", ".edge .gold")
    await laptop.open_meeting(page)
    await laptop.follow_gold(page, "start:")
    await press_gold(page, "Mời thành viên thảo luận")
    await desk.look("body-discussion", ".notes textarea")
    await laptop.vote_by_hands(page)
    await desk.look("body-result", ".vd")
    assert not desk.faults, "\n".join(desk.faults)


async def test_a_hearing_records_a_promise(room: Room) -> None:
    hearing = MeetingPurpose.HEARING
    number = room.council.planned(STANDING, guests=GUESTS, purpose=hearing, agenda=AGENDA[:1])
    await room.start()
    topic = laptop.Topic("Thống nhất", "Sở Tài chính", "05/03/2099", "Vì sao?", "Sẽ trình")
    await laptop.hold_meeting(await room.enter(CHAIR, number), [topic])
    assert [(kind, *rest) for _, kind, _, *rest in room.notes(number)] == [
        ("note", "Vì sao?", "", ""),
        ("promise", "Sẽ trình", "Sở Tài chính", "2099-03-05"),
        ("conclusion", "Thống nhất", "", ""),
    ]


async def test_notes_survive_a_lost_link_and_a_reload(room: Room) -> None:
    number = room.council.running(LEGAL)
    await room.start()
    page = await room.enter("A10", number)
    text = page.locator(".notes textarea")
    room.wire.cut()
    await page.locator(".desk.stale").wait_for()
    await text.fill("Ghi khi mất mạng")
    await text.press("Control+Enter")
    await text.fill("Đang gõ dở")
    await check(page, "offline")
    stored = await page.evaluate("({ ...localStorage })")
    room.wire.mend()
    await page.locator(".notes li:not(.unsent)").wait_for()
    await page.locator(".unsent").wait_for(state="detached")
    # As if the hub's answer had been lost just before the reload.
    await page.evaluate("stored => Object.assign(localStorage, stored)", stored)
    await page.reload()
    await expect(text).to_have_value("Đang gõ dở")
    await page.get_by_label("Sửa: Ghi khi mất mạng").click()
    await laptop.write(page, "Ý kiến", "Đã sửa")
    assert [note[3] for note in room.notes(number)] == ["Đã sửa", "Đang gõ dở"]


async def test_the_chair_votes_and_a_member_follows_on_a_tablet(room: Room) -> None:
    number = room.council.running(LEGAL)
    await room.start()
    desk = await room.enter("A10", number)
    tablet = await room.enter("A12", number)
    await expect(tablet.locator(".top")).to_contain_text("Ban Pháp chế")
    assert PLENARY_WORDS.findall(await tablet.locator("body").inner_text()) == []
    await desk.locator(".edge .menu > button").click()
    await check(desk, "other-acts")
    await desk.keyboard.press("Escape")
    await desk.locator(".roster").get_by_role("button", name="Biểu quyết").click()
    await expect(desk.get_by_role("radio", name="Giơ tay")).to_be_checked()
    await desk.get_by_role("radio", name="Công khai, ghi tên").check()
    await desk.locator("dialog [type=submit]").click()
    await press_gold(desk, "Mở biểu quyết")
    await desk.locator(".own-ballot").get_by_role("button", name="Tán thành", exact=True).click()
    await desk.locator(".own-ballot [aria-pressed=true]").wait_for()
    await tablet.get_by_text("1/5 thành viên có mặt đã biểu quyết").wait_for(state="attached")
    await check(desk, "vote")


async def test_the_clerk_holds_a_meeting_for_its_chair(office: Secretariat, room: Room) -> None:
    number = room.council.planned(LEGAL, agenda=AGENDA[:1])
    await room.start()
    people = office.meeting(number).people
    page = await room.enter(CLERK, number, Door.DESK)
    await page.locator(".top .menu > button").click()
    await expect(page.get_by_role("menuitem").last).to_contain_text(f"{people[CLERK].name} · ")
    await page.keyboard.press("Escape")
    await check(page, "secretary")
    await laptop.hold_meeting(page, [laptop.Topic("Thống nhất", vote=True)])
    await laptop.to_papers(page)
    await page.locator("#papers").get_by_role("link", name="Biên bản").click()
    await page.get_by_text(re.compile(f"^Chủ trì:.*{people['A10'].name}")).wait_for()

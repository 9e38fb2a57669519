"""What a delegate must not lose from sight: the ballot, the result, an open microphone."""

import asyncio
import re

import pytest
from msgspec.structs import replace
from playwright.async_api import expect

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import RequestKind
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.vote_end import CloseVote, ContinueVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import LANDSCAPE, PHONE, Hall, Tablet
from tests.delegate_ui.look_helpers import ARTEFACTS, TALKING, VOTING, looked_over
from tests.delegate_ui.sitting import (
    CHAIR,
    DISCUSSION,
    HA,
    INVITEE,
    RESOLUTION,
    RESOLUTION_TITLE,
    SITTING,
    council,
)
from tests.support.browsing import pictured
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

SMALL = ((360, 640), PHONE, (844, 390), (768, 1024), (1024, 600), (1024, 768))
# Back, and until the page has come forward again.
BACK = """() => new Promise((stays) => {
  addEventListener('popstate', ({ state }) => state && stays());
  history.back();
})"""


async def in_sight(tablet: Tablet, selector: str, name: str) -> None:
    for width, height in SMALL:
        await tablet.page.set_viewport_size({"width": width, "height": height})
        await pictured(tablet.page, ARTEFACTS / f"sight-{name}-{width}-{height}.png")
        await expect(tablet.page.locator(selector)).to_be_in_viewport(
            ratio=0.99, timeout=PATIENCE_MS
        )


async def test_neither_title_nor_banner_pushes_a_choice_or_the_result_away(hall: Hall) -> None:
    await hall.open(*VOTING, demonstration=True)
    tablet = await hall.tablet()
    asked = PrepareVote(title=f"{RESOLUTION_TITLE}; {RESOLUTION_TITLE}", seconds=600)
    vote = str((await hall.ask(asked))["number"])
    await hall.ask(OpenVote(vote=vote))
    await in_sight(tablet, ".ch.abstain", "open")
    hall.hub.kill()
    hall.leave_desk()
    await tablet.page.locator(".cover .away").wait_for()
    await tablet.choice("for").click()
    await tablet.mine("Tự gửi khi có kết nối")
    await in_sight(tablet, ".ch.abstain", "away")
    await asyncio.to_thread(hall.hub.start)
    await tablet.mine("Tự gửi nếu chủ tọa cho biểu quyết tiếp")
    await tablet.page.get_by_text("gián đoạn. Chờ").wait_for()
    await in_sight(tablet, ".ch.abstain", "halted")
    await hall.ask(ContinueVote(vote=vote))
    await tablet.mine("Đã ghi nhận lúc")
    await hall.ask(CloseVote(vote=vote))
    await hall.ask(DeclareResult(vote=vote))
    await in_sight(tablet, ".vd", "result")


async def test_the_back_key_leaves_the_ballot_and_my_choice_stays_on_the_list(hall: Hall) -> None:
    await hall.open(*VOTING, (CHAIR, DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự")))
    tablet = await hall.tablet()
    page, vote = tablet.page, await hall.vote(seconds=600)
    await page.locator(".cover").get_by_text("Họp kín").wait_for()
    for _ in range(3):
        await page.evaluate(BACK)
    await tablet.choice("against").click()
    await tablet.mine("Đã ghi nhận lúc")
    await hall.ask(CloseVote(vote=vote))
    await hall.ask(DeclareResult(vote=vote))
    await page.locator(".votes:has(.vd)").get_by_text("Họp kín").wait_for()
    await hall.vote(opened=False, repeats=vote)
    await tablet.other("Kết quả các lần biểu quyết")
    await page.locator(".past .my", has_text="Phiếu của tôi: Không tán thành").wait_for()
    assert re.search(r":\d\d \d\d/\d\d/\d{4}Họp kín", await page.locator(".past .k").inner_text())
    await on_both(tablet, "past")
    await page.evaluate(BACK)
    await page.locator(".going").wait_for()


async def on_both(tablet: Tablet, name: str) -> None:
    for width, height in (PHONE, LANDSCAPE):
        await tablet.page.set_viewport_size({"width": width, "height": height})
        await looked_over(tablet, f"sight-{name}-{width}")


async def test_an_open_microphone_shows_on_any_page(hall: Hall) -> None:
    await hall.open(*TALKING)
    tablet, guest = await hall.tablet(), await hall.tablet(INVITEE)
    await guest.says("Quý vị chưa được ghi nhận có mặt")
    await tablet.other("Cài đặt máy này")
    await hall.ask(GiveFloorTo(person=HA, kind=RequestKind.DISCUSSION))
    live = tablet.page.get_by_text("Micro đang mở", exact=True)
    await live.wait_for()
    await tablet.key("Về mục đang họp").wait_for()
    await on_both(tablet, "microphone")
    await tablet.other("Báo về sớm")
    await tablet.page.locator(".page:has(.form) .edge").get_by_role("timer").wait_for()
    assert await live.is_visible()
    await hall.ask(GiveFloorTo(person=INVITEE, kind=RequestKind.EXPLANATION))
    await guest.says("Mời quý vị phát biểu")
    await live.wait_for(state="detached")


async def test_a_phone_says_whose_it_is_and_of_which_vote_its_seats_tell(hall: Hall) -> None:
    plan = council(demonstration=False)
    alike = (replace(one, name="Lê Hà") if one.id in (HA, "D15") else one for one in plan.people)
    await hall.open(*VOTING, plan=replace(plan, people=tuple(alike)))
    tablet = await hall.tablet(size=PHONE)
    page, vote = tablet.page, await hall.vote(seconds=600)
    await tablet.choice("for").click()
    await tablet.mine("Đã ghi nhận lúc")
    await hall.ask(CloseVote(vote=vote))
    await hall.ask(DeclareResult(vote=vote))
    await page.locator(".vd").wait_for()
    assert re.fullmatch(r"Lê Hà \(S\d+\)", await page.locator(".top .who > b").inner_text())
    await tablet.other("Sơ đồ chỗ ngồi")
    assert RESOLUTION_TITLE in await page.locator(".seats-of").inner_text()
    await looked_over(tablet, "seats-of-vote")
    assert await page.locator(".view .ph small").evaluate("e => e.scrollWidth <= e.clientWidth")
    await hall.ask(FinishItem(item=RESOLUTION))
    await hall.ask(StartItem(item=DISCUSSION))
    await page.locator(".keys").get_by_text("Có mặt").wait_for()

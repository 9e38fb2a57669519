"""Desk, ballot and wall name the version voted on, and the ballot leads to its changes."""

import asyncio

import pytest
from playwright.async_api import expect

from hub.auth.service import Door
from hub.meeting.kinds import Form, SubjectKind
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.hands import EnterHands
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from office.sessions.documents.compare.summary import COUNT_CHANGES
from office.sessions.documents.rules import Kind
from tests.delegate_ui.conftest import RESTED, Hall, Tablet
from tests.delegate_ui.reading import (
    DRAFT,
    at_page,
    from_contents,
    paperless,
)
from tests.delegate_ui.sitting import CHAIR, RESOLUTION, SECRETARY, TECHNICIAN
from tests.delegate_ui.vote_texts_helpers import PICTURES, screen
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.support.browsing import grave, pictured

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

SECOND = [text.replace("10.000", "12.000").replace(" từ ngày ký", "") for text in DRAFT]
IS_WHOLE = "(it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 2"
# The hub of these tests records nothing, so the mark is put where it would stand.
RECORDING = """(it) => it.insertAdjacentHTML(
  'afterbegin', '<em class="tag rec"><span class="rec-long">Đang ghi âm, ghi hình</span>' +
  '<span class="rec-short">Đang ghi</span></em>')"""


async def test_a_vote_keeps_its_version_on_every_screen(hall: Hall) -> None:
    async with paperless(hall, demonstration=True) as papers:
        first = papers.add(DRAFT, item=RESOLUTION, kind=Kind.DRAFT_RESOLUTION)
        papers.revise(first, SECOND)
        await asyncio.to_thread(work_off, papers, COUNT_CHANGES)
        vote = await hall.vote(600, opened=False)
        hall.hub.cookies(CHAIR, Door.SEAT)  # the chair's tablet must not lock the desk out
        desk = await screen(hall, CHAIR, "/desk")
        await desk.get_by_text("Dự thảo lần 2 chưa có đại biểu nào mở").wait_for()
        await hall.ask(OpenVote(vote=vote))
        papers.revise(first, DRAFT)
        await desk.get_by_text("lần 3. Biểu quyết này vẫn tính cho Dự thảo lần 2").wait_for()
        await desk.locator(".own-ballot .key", has_text="Không tán thành").click()
        await desk.locator(".own-ballot [aria-pressed=true]", has_text="Không tán").wait_for()
        await pictured(desk, PICTURES / "desk.png")
        await desk.close()
        wall = await screen(hall, TECHNICIAN, "/display")
        await wall.locator(".w-kind", has_text="Dự thảo lần 2").wait_for()
        await pictured(wall, PICTURES / "wall.png")
        await wall.close()

        tablet = await hall.tablet(size=(1024, 768))
        await tablet.page.locator(".cover .k", has_text="Dự thảo lần 2").wait_for()
        await pictured(tablet.page, PICTURES / "ballot.png")
        await tablet.key("Đọc dự thảo lần 2").click()
        await step_through_changes(tablet)
        await tablet.key("Về lá phiếu").click()
        await tablet.page.evaluate(RESTED)
        await tablet.page.locator(".ch.for").click()
        await tablet.page.locator(".cover .bs.recorded").wait_for()
        hall.wire.cut()
        await tablet.page.locator(".ch.against").click()
        await hall.ask(CloseVote(vote=vote))
        hall.wire.mend()
        await tablet.says("Đổi phiếu quá muộn. Phiếu được tính: Tán thành")
        marks = tablet.page.locator(".top .marks-line")
        await marks.evaluate(RECORDING)
        await pictured(tablet.page, PICTURES / "late.png")
        assert await marks.evaluate("(it) => it.firstChild.offsetWidth <= it.clientWidth")


async def test_the_final_vote_shows_its_adopted_amendment_on_every_screen(hall: Hall) -> None:
    wording = "Thay “10.000.000 đồng” bằng “25.000.000 đồng” cho mỗi hộ gia đình."
    async with paperless(hall, hands_confirmed_by_second=False) as papers:
        papers.add(DRAFT[:2], item=RESOLUTION, kind=Kind.DRAFT_RESOLUTION)
        amendment = ProposeAmendment(item=RESOLUTION, text=wording, place="Điều 2", body="Ban")
        about = Subject(kind=SubjectKind.AMENDMENT, of=str((await hall.ask(amendment))["number"]))
        vote = await hall.vote(about=about, form=Form.HANDS)
        await hall.ask(EnterHands(vote=vote, in_favour=50, against=0, abstain=0), SECRETARY)
        await hall.ask(DeclareResult(vote=vote))
        vote = await hall.vote(600)

        wall = await screen(hall, TECHNICIAN, "/display")
        await wall.locator(".w-drafts", has_text="25.000.000").wait_for()
        await pictured(wall, PICTURES / "amended-wall.png")
        await wall.close()
        tablet = await hall.tablet(size=(1024, 768))
        await tablet.page.locator(".cover .listed", has_text=wording).wait_for()
        await pictured(tablet.page, PICTURES / "amended-ballot.png")
        await tablet.key("Đọc dự thảo lần 1").click()
        await tablet.page.locator(".rd-amendments", has_text=wording).click()
        await tablet.page.locator(".rd-amended", has_text=wording).wait_for()
        await at_page(tablet, 1)
        await pictured(tablet.page, PICTURES / "amended-reader.png")
        assert await grave(tablet.page) == []
        desk = await screen(hall, CHAIR, "/desk")
        await desk.locator(".matter-line", has_text=wording).wait_for()
        await pictured(desk, PICTURES / "amended-desk.png")
        await hall.ask(CloseVote(vote=vote))
        await hall.ask(DeclareResult(vote=vote))
        await desk.locator(".aloud", has_text="lần 1, kèm 1 sửa đổi đã thông qua)").wait_for()
        await pictured(desk, PICTURES / "amended-aloud.png")


@pytest.mark.long
async def test_the_ballot_returns_for_the_last_seconds_from_any_of_its_texts(hall: Hall) -> None:
    async with paperless(hall) as papers:
        for kind in (Kind.DRAFT_RESOLUTION, Kind.ANNEX):
            papers.add(DRAFT[:1], item=RESOLUTION, kind=kind)
        tablet = await hall.tablet()
        await hall.vote(30)
        await tablet.page.locator(".cover .key", has_text="Đọc 2 văn bản").click()
        await tablet.key("Văn bản sau (1/2)").click()
        await tablet.says("Đang biểu quyết: Phụ lục lần 1")
        await tablet.page.locator(".cover .hurry").wait_for()


async def step_through_changes(tablet: Tablet) -> None:
    page = tablet.page
    strip = page.locator(".rd-changes")
    await from_contents(tablet, "2 chỗ đã sửa so với lần 1")
    await tablet.key("Chỗ trước").click()
    await strip.get_by_text("2/2 · Sửa: từ ngày ký").wait_for()
    await expect((await at_page(tablet, 5)).locator(".rd-change.removal")).to_have_count(1)
    await tablet.key("Chỗ sau").click()
    await strip.get_by_text("1/2 · Sửa: 10.000.000").wait_for()
    await expect((await at_page(tablet, 2)).locator(".rd-change.current")).to_have_count(1)
    await page.locator(".marks-line").evaluate(RECORDING)
    await pictured(page, PICTURES / "reader.png")
    name = page.locator(".rd-bar .who > b", has_text="Dự thảo nghị quyết, lần 2")
    assert await name.evaluate(IS_WHOLE)
    assert await grave(page) == []

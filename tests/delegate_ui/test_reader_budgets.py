"""The page gets three quarters of every tablet's screen, under one header line and one toolbar."""

import asyncio
import re

import pytest
from playwright.async_api import Page, expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form, SubjectKind
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.hands import EnterHands
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from office.sessions.documents.rules import Kind
from tests.delegate_ui.conftest import RESTED, Hall
from tests.delegate_ui.reader_budgets_helpers import (
    ARTEFACTS,
    faults_of,
)
from tests.delegate_ui.reading import LONG_PAGES, paperless, revise_and_compare
from tests.delegate_ui.sitting import HA, RESOLUTION, SECRETARY
from tests.support.budgets import PHONE, TABLETS
from tests.support.layout import Size, faults_at

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]

DOUBLED_TEXT = (Size(1180, 820, 32), Size(820, 1180, 32), Size(844, 390), Size(390, 844, 32))
LINES = "(one) => Math.round(one.offsetHeight / parseFloat(getComputedStyle(one).lineHeight))"


async def faults_with_doubled_text(page: Page, phase: str) -> list[str]:
    faults = await faults_at(page, DOUBLED_TEXT, ARTEFACTS / phase)
    return faults + await faults_at(page, TABLETS[:1], ARTEFACTS / phase)


@pytest.mark.parametrize(("language", "theme"), [("vi", "light"), ("en", "dark")])
async def test_the_page_keeps_its_share_while_the_sitting_goes_on(
    hall: Hall, language: str, theme: str
) -> None:
    async with paperless(hall, demonstration=True) as papers:
        first = await asyncio.to_thread(papers.add, LONG_PAGES, title="Đường ven biển " * 12)
        changed = [text.replace("1.120", "1.145") for text in LONG_PAGES]
        second = await asyncio.to_thread(revise_and_compare, papers, first, changed)
        context = await hall.context(HA)
        chosen = {"nghitruong.language": language, "nghitruong.theme": theme}
        await context.add_init_script(f"Object.assign(localStorage, {chosen})")
        page = (await hall.page(context)).page
        await page.goto(f"{hall.wire.url}/tablet?version={second}")
        await page.locator(".rd-change").first.wait_for()
        faults = await faults_of(page, f"reading-{language}", one_row=True)
        faults += await faults_with_doubled_text(page, f"reading-{language}")
        await hall.ask(AskFor(person=HA), SECRETARY)
        await page.locator(".edge .big").wait_for(state="attached")
        faults += await faults_of(page, f"queued-{language}", one_row=True)
        faults += await faults_with_doubled_text(page, f"queued-{language}")
        await hall.ask(GiveFloorTo(person=HA))
        await page.locator(".edge .drum").wait_for()
        faults += await faults_of(page, f"called-{language}")
        await page.evaluate(RESTED)
        await page.locator(".edge .gold").click()
        await page.locator(".edge .gold[data-act^=finish]").wait_for()
        faults += await faults_of(page, f"speaking-{language}")
        hall.wire.cut()
        await page.get_by_text(re.compile("vẫn đọc tiếp được|keep reading")).wait_for()
        faults += await faults_of(page, f"away-{language}")
    assert not faults, "\n".join(faults)


async def verdict_faults(page: Page, phase: str) -> list[str]:
    """Return the budget's faults, and the sizes at which the verdict wraps."""
    faults = []
    for size in (*TABLETS, PHONE):
        faults += await faults_of(page, f"reading-{phase}", (size,))
        lines = await page.locator(".rd-verdict .say b").evaluate(LINES)
        if lines > 1:
            faults.append(f"{phase}-{size.width}: the verdict takes {lines} lines")
    return faults


async def test_amendments_and_verdicts_leave_the_page_its_share(hall: Hall) -> None:
    async with paperless(hall, hands_confirmed_by_second=False) as papers:
        draft = papers.add(LONG_PAGES, item=RESOLUTION, kind=Kind.DRAFT_RESOLUTION)
        await hall.ask(StartItem(item=RESOLUTION))
        await hall.ask(OpenRegistration())
        tablet = await hall.tablet()
        page = tablet.page
        await page.goto(f"{hall.wire.url}/tablet?version={draft}")
        await page.locator(".rd-pages [data-word]").first.wait_for(state="attached")
        wording = "Tăng tổng vốn lên 13.000 triệu đồng. " * 4
        amendment = ProposeAmendment(item=RESOLUTION, text=wording, place="Điều 1", body="Ban")
        about = Subject(kind=SubjectKind.AMENDMENT, of=str((await hall.ask(amendment))["number"]))

        async def decide(in_favour: int, about: Subject | None = None) -> None:
            vote = await hall.vote(about=about, form=Form.HANDS)
            desk = await hall.desk()  # a vote that is over gets no texts any more
            await desk.until(lambda parts: parts.get("vote", {}).get("id") == vote)
            await desk.until(lambda parts: parts["vote"].get("texts"))
            hands = EnterHands(vote=vote, in_favour=in_favour, against=0, abstain=0)
            await hall.ask(hands, SECRETARY)
            await hall.ask(DeclareResult(vote=vote))

        await decide(50, about)
        await tablet.says("Mục 46 · THÔNG QUA SỬA ĐỔI")
        await decide(50)
        await tablet.says("Mục 46 · THÔNG QUA NGHỊ QUYẾT")
        await page.locator(".rd-amendments").wait_for()
        faults = await verdict_faults(page, "amended")
        faults += await faults_with_doubled_text(page, "amended")
        await hall.ask(AnnulVote(vote=(await hall.desk()).parts["vote"]["id"], reason="Đếm nhầm"))
        vote = await hall.vote()
        await tablet.choice("against").wait_for()
        await page.evaluate(RESTED)
        await tablet.choice("against").click()
        await tablet.mine("Đã ghi nhận")
        await hall.ask(CloseVote(vote=vote))
        await hall.ask(DeclareResult(vote=vote))
        await tablet.says("Mục 46 · KHÔNG THÔNG QUA NGHỊ QUYẾT")
        await expect(page.locator(".rd-amendments")).to_have_count(0)
        faults += await verdict_faults(page, "rejected")
    assert not faults, "\n".join(faults)

"""A delegate at home reads a document, still hears the hall, and takes a turn from the reader."""

import asyncio

import pytest

from hub.auth.service import Door
from hub.meeting.speaking.floor import GiveFloorTo
from tests.delegate_ui.conftest import Tablet
from tests.delegate_ui.reader_budgets_helpers import faults_of
from tests.delegate_ui.reading import DRAFT, at_page, reads
from tests.delegate_ui.sitting import CHAIR, DISCUSSION, REMOTE, SECRETARY
from tests.media.at_home import reaches
from tests.media.screens.afar_helpers import (
    SIZES,
    Screens,
    entered,
    hall,
    let_in,
    picture,
    screens,
    talking,
)
from tests.office.sessions.documents.papers import papers_in
from tests.support.browsing import grave
from tests.support.budgets import TABLETS

__all__ = ["hall", "screens", "talking"]  # fixtures

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
    pytest.mark.asyncio(loop_scope="session"),
]


async def test_the_reader_keeps_the_sound_and_the_turn(screens: Screens) -> None:
    with papers_in(screens.hall.hub.data) as papers:
        await asyncio.to_thread(papers.add, DRAFT, item=DISCUSSION, kind="draft_resolution")
    chair = await screens.hall.screen(CHAIR, "desk")
    page = await screens.open("/tablet", REMOTE, Door.SEAT, SIZES["tablet"])
    desk = await screens.open("/desk", SECRETARY, Door.DESK, (1366, 768))
    await entered(page)
    await let_in(desk)
    await reaches(page, "listening")
    await picture(page, "documents")
    voice = await page.locator(".voices audio").first.element_handle()
    tablet = Tablet(page)
    await reads(tablet, 2)
    assert await voice.evaluate("(one) => one.isConnected")
    for name, (width, height) in SIZES.items():
        await page.set_viewport_size({"width": width, "height": height})
        await picture(page, f"reader-{name}")
        assert await grave(page) == []
        assert await page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    faults = await faults_of(page, "home")
    await page.set_viewport_size({"width": 1180, "height": 820})
    await chair.ask(GiveFloorTo(person=REMOTE))
    await tablet.due("Mở micro, phát biểu")
    await tablet.gold.get_by_text("Kết thúc phát biểu").wait_for()
    await at_page(tablet, 2)
    await picture(page, "reader-speaking")
    faults += await faults_of(page, "home-speaking", TABLETS)
    assert not faults, "\n".join(faults)

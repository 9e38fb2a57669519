"""A citizen reads along on a phone, through a lost edge and a closed sitting."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.sync_api import Browser, Page, ViewportSize, expect

from hub.meeting.base import Command
from tests.hub.captions_helpers import CLOSE, SPEAKING, captioning
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.served import Hub
from tests.nghitruong.edge.conftest import Halls, halls
from tests.office.decisions.record.recordings.in_browser_helpers import look_at
from tests.office.decisions.record.transcripts.conftest import model
from tests.support.pace import PATIENCE_MS

__all__ = ["halls", "model"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]
PHONE: ViewportSize = {"width": 390, "height": 844}


def chair_asks(hub: Hub, command: Command) -> None:
    """Ask from another thread: Playwright's loop has this one."""

    async def ask() -> None:
        async with hub.screen(CHAIR, "desk") as desk:
            await desk.ask(command)

    with ThreadPoolExecutor() as pool:
        pool.submit(asyncio.run, ask()).result()


def shows(page: Page, where: str, words: str) -> None:
    expect(page.locator(where).first).to_contain_text(words, timeout=PATIENCE_MS)


def closes_and_opens(hub: Hub, page: Page) -> None:
    item = page.inner_text("h2")
    chair_asks(hub, CLOSE)
    shows(page, "main", "đang họp kín")
    assert page.locator("h2, .speaker, .captions").count() == 0
    assert not [one for one in (item, CLOSE.reason) if one in page.content()]
    look_at(page, "public-closed")
    chair_asks(hub, replace(CLOSE, closed=False))
    page.get_by_role("button", name="English").click()
    shows(page, ".machine", "s behind")


def test_a_citizen_reads_along(chromium: Browser, halls: Halls, model: Path) -> None:
    hub, edge = halls.hubs[0], halls.edges[0]
    edge.environment |= {"NGHITRUONG_PUBLIC_PAGE": "true", "NGHITRUONG_LANGUAGE": "vi"}
    edge.start(ready=False)
    with chromium.new_context(viewport=PHONE) as context:
        page = context.new_page()
        page.goto(edge.url)
        shows(page, "main", "Chưa kết nối được")
        hub.prepare(None, *SPEAKING)
        captioning(hub, model)
        shows(page, ".speaker", next(one.name for one in plan().people if one.id == "A5"))
        shows(page, ".machine", "do máy ghi, có thể sai · chậm ")
        look_at(page, "public-captions")
        page.set_viewport_size({"width": 1366, "height": 768})
        look_at(page, "public-wide")
        page.set_viewport_size(PHONE)
        edge.close()
        shows(page, "[role=alert]", "Mất kết nối")
        look_at(page, "public-lost")
        edge.start()
        shows(page, ".captions", "Có thể thiếu một đoạn")
        closes_and_opens(hub, page)

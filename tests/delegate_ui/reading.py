"""A sitting with documents, and what a reader does with its fingers."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

from playwright.async_api import FloatRect, Locator

from hub.meeting.speaking.registration import OpenRegistration
from office.kit.jobs.worker import Worker
from office.sessions.documents.compare.summary import COUNT_CHANGES
from office.sessions.documents.rules import Kind
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, Hall, Tablet, present
from tests.delegate_ui.sitting import CHAIR, DISCUSSION, HA, RESOLUTION
from tests.office.sessions.documents.papers import TEXT, Papers, papers_in

TALKING = (OPENED, present(*OTHERS, HA), DISCUSSED, (CHAIR, OpenRegistration()))
DRAFT = (
    *TEXT,
    "Điều 4. Hộ thuê đất\nHộ thuê đất để sản xuất được hỗ trợ như hộ có quyền sử dụng đất.",
    "Điều 5. Hiệu lực\nNghị quyết này có hiệu lực từ ngày ký.",
)
SUBMISSION = ("Tờ trình\nKính gửi Hội đồng nhân dân tỉnh.", "Sự cần thiết\nCó 1.126 hộ thuê đất.")
FEES = ("Điều 1. Học phí\nHọc sinh của hộ thuê đất được miễn học phí.",)
_CLAUSE = "Tổng mức đầu tư dự kiến là 1.120 tỷ đồng, trong đó có chi phí bồi thường, tái định cư."
LONG_PAGES = tuple(
    "\n".join([f"Điều {article}. Nguồn vốn", *(f"{number}. {_CLAUSE}" for number in range(1, 15))])
    for article in (1, 2)
)
SCROLLED = "document.querySelector('.rd-pages').scrollTop"
Point = tuple[float, float]


def _file(papers: Papers) -> None:
    """File versions 1 and 2 under the item under way, and 3 under a later one."""
    papers.add(DRAFT, item=DISCUSSION, kind=Kind.DRAFT_RESOLUTION, body="UBND tỉnh")
    papers.add(SUBMISSION, item=DISCUSSION, kind=Kind.SUBMISSION, number="412/TTr-UBND")
    papers.add(FEES, item=RESOLUTION, kind=Kind.REPORT, title="Mức thu học phí")


def revise_and_compare(papers: Papers, earlier: int, texts: Sequence[str]) -> int:
    """Issue a new version, count its changes, and return it."""
    version = papers.revise(earlier, texts)
    Worker(papers.office, papers.settings, [COUNT_CHANGES]).run_due()
    return version


@asynccontextmanager
async def paperless(hall: Hall, **settings: Any) -> AsyncIterator[Papers]:
    """Open a sitting whose item under way has two documents."""
    await hall.open(*TALKING, **settings)
    with papers_in(hall.hub.data) as papers:
        await asyncio.to_thread(_file, papers)
        yield papers


def row(tablet: Tablet, name: str) -> Locator:
    return tablet.page.locator(".rd-rows button", has_text=name)


async def at_page(tablet: Tablet, number: int) -> Locator:
    """Wait until a page is there with its picture and its words."""
    leaf = tablet.page.locator(f".leaf[data-page='{number}']")
    await leaf.locator("img").first.wait_for()
    await leaf.locator("[data-word]").first.wait_for(state="attached")
    return leaf


async def reads(tablet: Tablet, page: int = 1) -> None:
    """Open the draft and turn to a page."""
    await row(tablet, "Dự thảo nghị quyết").click()
    await tablet.page.locator(".rd-flow [data-word], .leaf:has(img) .leaf-text").first.wait_for()
    for number in range(2, page + 1):
        await turn(tablet, number)


async def turn(tablet: Tablet, number: int) -> Locator:
    """Press "Sau", a screenful at a time, until the next page is there."""
    label = tablet.page.locator(".rd-tools [aria-live], .rd-source [aria-live]")
    before = await label.inner_text()
    while await label.inner_text() == before:
        await tablet.key("Sau").click()
    return await at_page(tablet, number)


async def from_contents(tablet: Tablet, *keys: str) -> None:
    """Open the contents and press these keys in them."""
    await tablet.key("Mục lục").click()
    for key in keys:
        await tablet.page.locator(".rd-side").get_by_role("button", name=key).click()


async def searches(tablet: Tablet) -> None:
    """Open the search of the whole session."""
    await tablet.key("Tài liệu").click()
    await tablet.key("Tìm tài liệu").click()


async def box_of(part: Locator) -> FloatRect:
    box = await part.bounding_box()
    assert box
    return box


async def touch(tablet: Tablet, *moves: Sequence[Point]) -> None:
    """Put fingers down at the first places, move them through the others, and lift them."""
    device = await tablet.page.context.new_cdp_session(tablet.page)
    kinds = ["touchStart", *["touchMove"] * (len(moves) - 1), "touchEnd"]
    for kind, fingers in zip(kinds, [*moves, ()], strict=True):
        points = [{"x": x, "y": y, "id": id} for id, (x, y) in enumerate(fingers)]
        await device.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
    await device.detach()

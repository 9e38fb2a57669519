"""Holds a body's meeting at the desk, as its chair does alone. The page speaks Vietnamese."""

from collections.abc import Sequence
from typing import NamedTuple

from playwright.async_api import Page, expect

from tests.chair_console.page import gold, press_gold, settled
from tests.support.pace import PATIENCE

MAX_STEPS = 12  # for one item


class Topic(NamedTuple):
    """What is recorded under one item. `due` is typed as dd/mm/yyyy."""

    conclusion: str
    assignee: str = ""
    due: str = ""
    note: str = ""  # said by the second member
    promise: str = ""  # at a hearing; it takes the assignee and the date
    vote: bool = False


async def hold_meeting(page: Page, topics: Sequence[Topic]) -> None:
    """Hold the meeting whose desk is open, with one topic for each item of its agenda.

    Afterwards `to_papers` leaves the desk.
    """
    await open_meeting(page)
    for topic in topics:
        await discuss(page, topic)
    await close_meeting(page)


async def open_meeting(page: Page) -> None:
    """Tick all members and open the meeting, also ahead of its time."""
    await page.locator(".roster").wait_for()
    ticks = page.locator(".roster").get_by_role("checkbox")
    before_its_day = await ticks.first.is_disabled()
    everybody = page.get_by_role("button", name="Ghi tất cả có mặt")
    if await everybody.count():
        await everybody.click()
        await everybody.wait_for(state="detached")
    await follow_gold(page, "open_sitting")
    if before_its_day:  # nobody could be ticked until now
        for tick in await ticks.all():
            await tick.click()
            await expect(tick).to_be_checked(timeout=PATIENCE * 1000)


async def discuss(page: Page, topic: Topic) -> None:
    await follow_gold(page, "start:")
    if topic.note:
        await page.locator(".roster li .key").nth(1).click()
        await page.locator(".roster [aria-pressed=true]").wait_for()
        await write(page, "Ý kiến", topic.note)
    if topic.promise:
        await write(page, "Cam kết", topic.promise, topic.assignee, topic.due)
    await follow_gold(page, "step:conclude")
    owed = () if topic.promise else (topic.assignee, topic.due)
    await write(page, "Kết luận", topic.conclusion, *owed)
    if topic.vote or (await settled(page)).startswith("step:vote"):
        await vote_by_hands(page)


async def write(page: Page, kind: str, text: str, assignee: str = "", due: str = "") -> None:
    """Save a note and wait until the hub has recorded it."""
    notes = page.locator(".notes")
    await notes.get_by_role("button", name=kind, exact=True).click()
    await notes.locator("textarea").fill(text)
    if assignee:
        await notes.get_by_label("Cơ quan thực hiện").fill(assignee)
        await notes.get_by_label("Thời hạn").fill(due)
    await notes.get_by_role("button", name="Lưu", exact=True).click()
    await notes.locator("li:not(.unsent)", has_text=text).last.wait_for()


async def vote_by_hands(page: Page) -> None:
    """Hold a vote in which everybody present is in favour."""
    await page.locator(".roster").get_by_role("button", name="Biểu quyết").click()
    await page.get_by_role("radio", name="Giơ tay").check()
    await page.locator("dialog [type=submit]").click()
    await follow_gold(page, "open:", "open:")
    await page.get_by_role("button", name="Tất cả tán thành").click()
    await press_gold(page, "Ghi nhận số giơ tay")
    await press_gold(page, "công bố")


async def close_meeting(page: Page) -> None:
    await follow_gold(page, "close:")
    await page.locator("dialog .danger").click()
    await expect(gold(page)).to_have_attribute("data-act", "papers")


async def to_papers(page: Page) -> None:
    await settled(page, "biên bản")
    async with page.expect_navigation():
        await gold(page).click()


async def follow_gold(page: Page, last: str, first: str = "") -> None:
    """Press the gold key, from the act that starts with `first` to the one with `last`."""
    if first:
        await page.locator(f".edge .gold[data-act^='{first}']").wait_for()
    for _ in range(MAX_STEPS):
        act = await settled(page)
        await gold(page).hover()
        await page.mouse.down()
        if not await page.locator(".edge .gold.wait").count():  # otherwise it must be held
            await page.mouse.up()
        taken = f"dialog[open], .edge .gold:not([data-act='{act}']), .notes textarea:focus"
        await page.locator(taken).first.wait_for()
        await page.mouse.up()
        if act.startswith(last):
            return
    raise AssertionError(f"the gold key never offered {last}")

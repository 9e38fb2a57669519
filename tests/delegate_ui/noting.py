"""What a delegate does with their notes."""

import re
from typing import Any

from playwright.async_api import Locator, expect

from tests.delegate_ui.conftest import Hall, Tablet
from tests.delegate_ui.reading import Point, reads, touch
from tests.support.pace import PATIENCE_MS

OUTBOX = "Object.keys(localStorage).filter((key) => key.startsWith('nghitruong.notes.')).length"


async def middle(of: Locator) -> Point:
    box = await of.bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


async def word(tablet: Tablet, text: str) -> Point:
    return await middle(tablet.page.locator("[data-word]", has_text=text).first)


async def takes(tablet: Tablet, tool: str) -> None:
    await tablet.key(tool).click()
    await tablet.page.locator(".nt-surface[data-ready=true]").wait_for()


async def noting(hall: Hall, page: int = 2, **more: Any) -> Tablet:
    tablet = await hall.tablet(has_touch=True, **more)
    await reads(tablet, page)
    await tablet.other("Ghi chú")
    return tablet


async def types(tablet: Tablet, text: str, key: str = "Ghi chú chữ") -> None:
    await tablet.key(key).click()
    await tablet.page.locator("#note").fill(text)
    await tablet.key("Xong").click()


async def marks(tablet: Tablet, first: str, last: str) -> None:
    await takes(tablet, "Tô chữ")
    await touch(tablet, [await word(tablet, first)], [await word(tablet, last)])
    await tablet.key("Tô chữ").click()


async def sent(tablet: Tablet, left: int = 0) -> None:
    await tablet.page.wait_for_function(f"() => {OUTBOX} === {left}")


async def counts(tablet: Tablet, selector: str, count: int) -> None:
    await expect(tablet.page.locator(selector)).to_have_count(count, timeout=PATIENCE_MS)


def listed(tablet: Tablet, text: str | re.Pattern[str]) -> Locator:
    return tablet.page.locator(".nt-list > li > button", has_text=text)

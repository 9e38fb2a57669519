"""A test's click never comes before the page's scripts."""

import asyncio

import pytest
from playwright.async_api import TimeoutError as BrowserTimeout

PAGE = '<script defer src="/late.js"></script><button>plain</button>'
SCRIPT = 'document.querySelector("button").onclick = ({target}) => target.innerText = "scripted"'


async def test_a_click_waits_for_a_late_script(browser):
    page = await browser.new_page()
    requests = asyncio.Queue()
    await page.route("**/late.js", lambda route: requests.put_nowait(route))
    await page.route("**/page", lambda route: route.fulfill(body=PAGE, content_type="text/html"))
    await page.goto("http://127.0.0.1/page", wait_until="commit")
    button = page.get_by_role("button")
    await button.wait_for()

    with pytest.raises(BrowserTimeout):
        await button.click(timeout=500, no_wait_after=True)

    script = await requests.get()
    await asyncio.gather(button.click(), script.fulfill(body=SCRIPT))
    assert await button.inner_text() == "scripted"

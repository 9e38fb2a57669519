"""The technician's page in a real browser, with a real hub behind it that comes and goes."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path

import pytest
from playwright.async_api import Browser, Page

from hub.auth import accounts, pairing
from hub.auth.backups import record_backup, record_trial
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN
from tests.hub.served import Hub
from tests.hub.web.in_browser_helpers import SMALL
from tests.nghitruong.cli.damage_helpers import enlarge, overwrite
from tests.nghitruong.cli.typed import typed
from tests.support.browsing import ROOT, grave, looks, pictured
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]

SECONDS = PATIENCE
ARTEFACTS = ROOT / "artefacts/watch"
LOOKS = (
    ("desktop", (1366, 768), "light", "vi"),
    ("tablet", (1280, 800), "dark", "vi"),
    ("phone", (390, 844), "light", "en"),
    ("phone", (390, 844), "dark", "vi"),
)
ROWS = "[...document.querySelectorAll('table.devices tbody tr')]"
NAMES = f"{ROWS}.filter((row) => !row.hidden).map((row) => row.querySelector('th').textContent)"
STATES = f"{ROWS}.map((row) => row.dataset.state)"
FINE = "#people tbody tr"
SIDEWAYS = "() => document.documentElement.scrollWidth - document.documentElement.clientWidth"


async def until(page: Page, true: str) -> None:
    """Wait until the page is as wanted."""
    async with asyncio.timeout(SECONDS):
        while not await page.evaluate(true):  # noqa: ASYNC110 - the page's policy lets none inside
            await asyncio.sleep(0.05)


@asynccontextmanager
async def watching(
    browser: Browser, hub: Hub, look: tuple[str, tuple[int, int], str, str] = LOOKS[0]
) -> AsyncIterator[Page]:
    """Open the page as the technician."""
    _, (width, height), theme, language = look
    context = await browser.new_context(viewport={"width": width, "height": height})
    cookies = hub.cookies(TECHNICIAN, Door.DESK)
    chosen = cookies | {"nt-theme": theme, "nt-language": language}
    await context.add_cookies([{"name": n, "value": v, "url": hub.url} for n, v in chosen.items()])
    page = await context.new_page()
    await page.goto(f"{hub.url}/watch")
    await page.wait_for_selector("#hubs tbody tr")
    assert await page.is_hidden("#stale")
    yield page
    await context.close()


@asynccontextmanager
async def a_sitting(hub: Hub) -> AsyncIterator[None]:
    """Let some tablets, a display and the desk be there, one of them weak and one far."""
    hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
    wall = pairing.make_display(hub.doors, "Màn hình bên trái chủ tọa", "hall", hub.clock.now())
    hub.start()
    async with AsyncExitStack() as stack:
        for who in ("A7", "A12", "A30", "A41"):
            tablet = await stack.enter_async_context(hub.screen(who))
            await tablet.ask(CheckIn(sitting="B1"))
            await tablet.send('{"say":"signal","trip":14,"battery":83,"charging":false}')
        weak = await stack.enter_async_context(hub.screen("A50"))
        await weak.send('{"say":"signal","trip":22,"battery":9,"charging":false}')
        far = await stack.enter_async_context(hub.screen("A51"))
        await far.send('{"say":"signal","trip":840,"battery":60,"charging":false}')
        await stack.enter_async_context(hub.screen(CHAIR, "desk"))
        await stack.enter_async_context(hub.screen(wall.id, "hall"))
        yield


async def test_what_is_wrong_stands_first_and_all_are_found(browser: Browser, hub: Hub) -> None:
    async with a_sitting(hub), watching(browser, hub) as page:
        lost = hub.screen("A9")
        async with lost:
            await until(page, f"{NAMES}.includes('Nguyễn Văn A9')")
        await until(page, f"{STATES}[0] === 'lost'")
        assert (await page.evaluate(STATES))[:4] == ["lost", "weak", "far", "fine"]
        assert (await page.evaluate(NAMES))[:3] == [f"Nguyễn Văn A{n}" for n in (9, 50, 51)]
        assert "cần chú ý: 3" in await page.inner_text("#summary")
        assert (await page.inner_text("#reached")).endswith(f" http://localhost:{hub.port}")
        assert "Màn hình bên trái chủ tọa" in await page.inner_text("#displays")
        await page.fill("#find", "nguyen PIN yeu")
        assert await page.evaluate(NAMES) == ["Nguyễn Văn A50"]
        assert await page.inner_text("#found") == "Hiện 1/9"
        await page.fill("#find", "man hinh trai")
        assert await page.evaluate(NAMES) == ["Màn hình bên trái chủ tọa"]
        await page.fill("#find", "")
        async with lost:  # back again
            await until(page, f"!{STATES}.includes('lost')")


async def test_the_page_says_itself_when_it_is_old_and_goes_on_by_itself(
    browser: Browser, hub: Hub
) -> None:
    async with a_sitting(hub), watching(browser, hub) as page:
        await until(page, "document.querySelector('[data-plot] path')?.getAttribute('d')")
        hub.kill()
        await page.wait_for_selector("#stale:visible")
        assert (await page.inner_text("#stale")).startswith("SỐ LIỆU CŨ")
        assert len(await page.evaluate(NAMES)) == 8  # the last truth, marked as old
        hub.start()
        await page.wait_for_selector("#stale", state="hidden")
        assert "stale" not in str(await page.get_attribute("body", "class"))


async def test_no_trouble_is_said_only_of_fresh_figures(browser: Browser, hub: Hub) -> None:
    no_trouble = "section:has(#troubled) .nothing"
    hub.prepare()
    hub.start()
    async with watching(browser, hub) as page:
        assert await page.is_visible(no_trouble)
        await page.route("**/watch/now*", lambda route: route.abort())
        await page.wait_for_selector("#stale:visible")
        when_old = await page.is_visible(no_trouble)
        await page.reload()
        await page.fill("#find", "a")
        assert (when_old, await page.is_visible(no_trouble)) == (False, False)


async def test_whoever_is_signed_out_is_told(browser: Browser, hub: Hub) -> None:
    hub.prepare()
    hub.start()
    async with watching(browser, hub) as page:
        await page.context.clear_cookies()
        await page.wait_for_selector("#stale:visible")
        assert "đăng nhập" in await page.inner_text("#stale")


async def test_rows_stay_where_they_are_while_somebody_points_at_them(
    browser: Browser, hub: Hub
) -> None:
    async with a_sitting(hub), watching(browser, hub) as page:
        await until(page, f"{NAMES}.length === 8")
        await page.evaluate(f"window.first = document.querySelector('{FINE}')")
        await page.hover(f"{FINE}:nth-child(1)")
        async with hub.screen("A3"):
            await page.hover(f"{FINE}:nth-child(2)")
            await until(page, f"{NAMES}.at(-1) === 'Nguyễn Văn A3'")  # at the end first
            await page.mouse.move(0, 0)
            await until(page, f"{NAMES}.at(-1) === 'Nguyễn Văn A7'")  # then in its place
        assert await page.evaluate("window.first.isConnected")  # rows are changed, not made anew


async def test_a_browsers_tablet_tells_how_it_fares(browser: Browser, hub: Hub) -> None:
    hub.prepare()
    hub.start()
    async with watching(browser, hub) as page:
        context = await browser.new_context()
        cookies = hub.cookies("A7", Door.SEAT).items()
        await context.add_cookies([{"name": n, "value": v, "url": hub.url} for n, v in cookies])
        tablet = await context.new_page()
        await tablet.goto(f"{hub.url}/tablet")
        told = await tablet.evaluate("navigator.getBattery?.().then((one) => one.level * 100)")
        cell = (FINE + " [data-cell='{}']").format
        trip = f'document.querySelector("{cell("trip")}")?.textContent'
        await until(page, f"{trip}?.endsWith(' ms')")
        assert str(round(told)) in await page.inner_text(cell("battery"))
        assert "giây trước" in await page.inner_text(cell("heard"))


async def test_the_technician_sees_when_the_record_was_backed_up(
    browser: Browser, hub: Hub, tmp_path: Path
) -> None:
    hub.prepare()
    hub.start()
    async with watching(browser, hub) as page:
        await page.wait_for_selector("#backup.wrong:has-text('chưa được sao lưu')")
        (tmp_path / "stick").mkdir()
        command = ("backup", "--data", hub.data, tmp_path / "stick")
        assert (await asyncio.to_thread(typed, *command)).returncode == 0
        await page.wait_for_selector("#backup:not(.wrong):has-text('gần nhất: ')")
        record_trial(hub.engine, "/media/usb", hub.clock.now(), passed=False, actor="admin")
        await page.wait_for_selector("#backup.wrong:has-text('thử khôi phục')")
        record_backup(hub.engine, "/media/usb", hub.clock.now(), proven=False)
        await page.wait_for_selector("#backup.wrong:has-text('không thành công')")
        await pictured(page, ARTEFACTS / "backup-failed.png")


async def test_the_backups_are_shown_before_the_first_session(browser: Browser, hub: Hub) -> None:
    technician = accounts.NewAccount(person=TECHNICIAN, name="Lê Minh", standing=(Role.TECHNICIAN,))
    accounts.add(hub.doors, technician, THE_HUB, hub.clock.now())
    hub.start()
    async with watching(browser, hub) as page:
        await page.wait_for_selector("#backup.wrong:has-text('chưa được sao lưu')")


@pytest.mark.parametrize(
    ("name", "size", "theme", "language"), looks(LOOKS[2], seldom=(*LOOKS[:2], LOOKS[3]))
)
async def test_at_every_size_for_every_eye(
    browser: Browser, hub: Hub, name: str, size: tuple[int, int], theme: str, language: str
) -> None:
    look = name, size, theme, language
    async with a_sitting(hub), watching(browser, hub, look) as page:
        async with hub.screen("A9"):
            await until(page, f"{NAMES}.includes('Nguyễn Văn A9')")
        await until(page, f"{STATES}[0] === 'lost'")
        assert await page.evaluate(SMALL) == []
        assert await page.evaluate(SIDEWAYS) <= 0
        assert await grave(page) == []
        ARTEFACTS.mkdir(parents=True, exist_ok=True)
        await pictured(page, ARTEFACTS / f"{name}-{theme}-{language}.png", full_page=True)
        hub.kill()
        await page.wait_for_selector("#stale:visible")
        assert await grave(page) == []
        await pictured(page, ARTEFACTS / f"{name}-{theme}-{language}-old.png")


@expects_error("bị hư hỏng hoặc bị cắt cụt")
async def test_damage_found_while_serving_is_told_with_its_cure(browser: Browser, hub: Hub) -> None:
    hub.prepare()
    hub.engine.dispose()
    enlarge(hub.data)
    overwrite(hub.data, "never_read")
    async with watching(browser, hub.start()) as page:
        await page.locator("#copies.wrong", has_text="restore --replace").wait_for()

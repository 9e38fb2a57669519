"""From "Meet now" to its end, in a real browser whose camera and microphone are made up."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import Browser, Page

from hub.auth.service import Door
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR, CLERK, plan
from tests.media.at_home import LAPTOP, key
from tests.media.devices import until
from tests.media.through_hub import a_hall
from tests.support.browsing import ROOT, WHOLE, grave, pictured, started

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("bundled"), pytest.mark.timeout(300)]

PHONE = (360, 640)
WAIT_SECONDS = 40
FLAGS = ["--use-fake-device-for-media-stream=fps=5"]
# The made-up camera is small, to spare the machine, and also stands in for a screen.
WATCH = """
window.connections = [];
window.RTCPeerConnection = class extends RTCPeerConnection {
  constructor(...given) { super(...given); connections.push(this); }
};
const capture = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
const video = {width: 320, height: 180};
navigator.mediaDevices.getUserMedia = (asked) => capture(asked.video ? {video} : asked);
navigator.mediaDevices.getDisplayMedia = () => capture({video});
"""
NO_DEVICES = """
navigator.mediaDevices.enumerateDevices = async () => [];
navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotFoundError'));
"""
RECEIVED = """async (figure) => {
  const open = connections.filter((one) => one.connectionState === 'connected');
  const reports = await Promise.all(open.map((one) => one.getStats()));
  return reports.flatMap((report) => [...report.values()])
    .filter(({type}) => type === 'inbound-rtp').reduce((sum, one) => sum + (one[figure] ?? 0), 0);
}"""


def files(folder: Path, pattern: str) -> list[Path]:
    return list(folder.glob(pattern))


async def new_page(browser: Browser, size: tuple[int, int], script: str = "") -> Page:
    context = await browser.new_context(
        permissions=["camera", "microphone"], viewport={"width": size[0], "height": size[1]}
    )
    context.set_default_timeout(WAIT_SECONDS * 1000)
    await context.add_init_script(WATCH + script)
    return await context.new_page()


async def assert_sees_and_hears(page: Page, name: str) -> None:
    await page.locator(".call-tile", has_text=name).locator("video:not(.dark, .own)").wait_for()
    async with asyncio.timeout(WAIT_SECONDS):
        for figure, least in {"framesDecoded": 5, "totalAudioEnergy": 0.001}.items():
            while await page.evaluate(RECEIVED, figure) < least:  # noqa: ASYNC110 - no event
                await asyncio.sleep(0.5)
    assert not await page.locator("audio").first.evaluate("one => one.paused || one.muted")


async def look(page: Page, name: str) -> None:
    await pictured(page, ROOT / f"artefacts/call/{name}.png")
    assert await grave(page) == []
    assert await page.evaluate("() => document.documentElement.scrollWidth <= innerWidth")


async def let_in(host: Page, guest: Page, name: str) -> None:
    await guest.goto(await host.get_by_label("Đường dẫn cho khách").input_value())
    await guest.get_by_label("Họ tên và cơ quan").fill(name)
    await look(guest, "name")
    await key(guest, "Xin vào họp").click()
    await guest.get_by_text("Đang chờ chủ trì").wait_for()
    await host.locator("p", has_text=f"{name} xin vào").get_by_text("Cho vào").click()
    await key(guest, "Vào họp").wait_for()
    await look(guest, "preview")
    await key(guest, "Vào họp").click()


async def use_every_key(host: Page, guest: Page, recordings: Path) -> None:
    assert not files(recordings, "*/*")
    await key(host, "Bắt đầu ghi").click()
    await guest.locator(".tag.rec").wait_for()
    for pattern in ("*/voice-*guest*.opus", "*/stage-*.webm"):
        await until(lambda pattern=pattern: files(recordings, pattern))
    await key(guest, "Giơ tay").click()
    await host.get_by_text("Giơ tay: Lê Hà (khách)").wait_for()
    await key(guest, "Tắt micro").click()
    await host.get_by_role("img", name="Đã tắt micro").wait_for()
    await look(guest, "phone")
    await key(guest, "Chia sẻ màn hình").click()
    await host.locator(".call-screen video:not(.dark)").wait_for()
    await look(host, "laptop")
    await key(guest, "Dừng chia sẻ").click()
    await host.locator(".call-screen").wait_for(state="detached")
    await key(host, "Dừng ghi").click()
    await guest.reload()
    await assert_sees_and_hears(guest, "")
    await key(guest, "Bật micro").click()
    await key(host, "Tắt micro: Lê Hà").click()
    await key(guest, "Bật micro").wait_for()
    await key(host, "Mời ra: Lê Hà").click()
    await guest.get_by_text("đã mời quý vị ra").wait_for()


async def test_guests_see_and_hear_beside_a_plenary(tmp_path: Path) -> None:
    options = WHOLE | {"args": [*WHOLE["args"], *FLAGS]}
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, started(options) as browser:
        await hall.opens(plan(), (CHAIR, OpenSitting(sitting="B1")))
        url = hall.hub.url
        host = await new_page(browser, LAPTOP)
        ((name, value),) = hall.cookies(CLERK, Door.DESK, "laptop").items()
        await host.context.add_cookies([{"name": name, "value": value, "url": url}])
        await host.goto(f"{url}/office")
        await host.get_by_role("link", name="Họp ngay").first.click()
        await key(host, "Bắt đầu họp").wait_for()
        await look(host, "start")
        await key(host, "Bắt đầu họp").click()
        await host.locator(".call-tile video:not(.dark)").wait_for()

        guest = await new_page(browser, PHONE)
        await let_in(host, guest, "Lê Hà")
        await assert_sees_and_hears(host, "Lê Hà (khách)")
        await assert_sees_and_hears(guest, "")
        await use_every_key(host, guest, tmp_path / "recordings/2")

        listener = await new_page(browser, PHONE, NO_DEVICES)
        await let_in(host, listener, "Vũ An")
        await assert_sees_and_hears(listener, "")
        for consequence in ("không nghe được quý vị", "chỉ thấy tên quý vị"):
            await listener.get_by_role("alert").get_by_text(consequence).wait_for()
        await look(listener, "no-devices")
        await key(host, "Kết thúc cuộc họp").click()
        await host.locator("dialog .danger").click()
        for page in (host, listener):
            await page.get_by_text("Cuộc họp đã kết thúc").wait_for()
        assert not files(tmp_path, "recordings/1/*/voice-*")

"""Browsers with the rights that any has, and people who come in by the doors that all use."""

import os
import re
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

import pyotp
from httpx import AsyncClient
from playwright.async_api import Browser, Page, async_playwright

from nghitruong.demo.screen import SocketScreen
from tests.elsewhere.machine import PATIENCE, URL
from tests.hub.web.guests import forms_of
from tests.support.browsing import CHROMIUM, ORDINARY
from tests.support.machine import require
from tests.support.places import tool

PASSWORD = "sông Hương chảy qua hội trường"
# A camera and a microphone, not leave to use them.
SWITCHES = (*ORDINARY, "--use-fake-device-for-media-stream=fps=2")
SAME_DAY = {"LD_PRELOAD": os.environ.get("LD_PRELOAD", "")}  # under scripts/on-day


class Devices:
    """Each with cookies of its own; what their scripts complain of is kept."""

    def __init__(self, browser: Browser) -> None:
        self.browser = browser

    async def opened(self, address: str) -> Page:
        """Open an address on one more device."""
        page = await self.browser.new_page(
            base_url=URL, viewport={"width": 1366, "height": 768}, reduced_motion="reduce"
        )
        page.set_default_timeout(PATIENCE * 1000)
        await page.goto(address)
        return page

    async def tell(self) -> None:
        """Print what each shows, for whoever reads of a failure."""
        for context in self.browser.contexts:
            for page in context.pages:
                print(page.url, await page.locator("body").aria_snapshot())

    async def staff(self, link: str) -> Page:
        """Choose a password and enrol a phone, whose clock is right."""
        page = await self.opened(link)
        secret = await page.locator("form .hint code").last.inner_text()
        phone = pyotp.TOTP(secret.replace(" ", ""))
        if await page.locator("#name").count():
            await page.fill("#name", "Lê Văn An")
            await page.uncheck("[name=clerk]")
        await page.fill("#password", PASSWORD)
        await page.fill("#again", PASSWORD)
        await sent(page, code=phone.now())
        return page

    async def delegate(self, number: str, pin: str) -> Page:
        """Type what stands on a card and its slip."""
        page = await self.opened("/sign-in")
        await sent(page, number=number)
        await sent(page, pin=pin)
        return page

    async def wall(self, office: Page) -> Page:
        """Let the office type the digits that a display shows."""
        page = await self.opened("/pair")
        await office.goto("/office/devices#displays")
        digits = await page.inner_text(".six")
        await sent(office, "#pair button", digits=digits, name="Màn hình chính")
        await page.wait_for_url("**/display*")
        return page


async def sent(page: Page, button: str = "button.gold", /, **fields: str) -> None:
    """Fill in a form and see it taken."""
    for name, value in fields.items():
        await page.fill(f"#{name}", value)
    async with page.expect_navigation() as going:
        await page.locator(button).click()
    assert (await going.value).ok, await page.inner_text("main")


async def programs(office: Page, people: list[str], authority: Path) -> list[SocketScreen]:
    """Return tablets without a browser; they come by the office's links, as PINs are made slow."""
    trust = ssl.create_default_context(cafile=authority)
    client = partial(AsyncClient, base_url=URL, verify=trust, trust_env=False, timeout=PATIENCE)
    cookies = {one["name"]: one["value"] for one in await office.context.cookies()}
    address, made = f"{URL.replace('http', 'ws')}/live?screen=tablet", []
    async with client(cookies=cookies) as clerk:
        for person in people:
            page = f"/office/people/{person}"
            [link] = re.findall(r"/in/[\w-]+", await pressed(clerk, page, f"{page}/link"))
            async with client() as device:
                await pressed(device, link, "/in")
                made.append(SocketScreen(address, dict(device.cookies), URL, ssl=trust))
    return made


async def pressed(client: AsyncClient, page: str, action: str) -> str:
    """Open a page and press the button of one of its forms."""
    form = forms_of((await client.get(page)).text)[action]
    answer = await client.post(action, data=form, headers={"origin": URL})
    assert not answer.is_error, answer.text
    return answer.text


def install_authority(home: Path, authority: Path) -> None:
    """Do what *Manage certificates* does in Chromium's settings."""
    require("certutil")
    store = home / ".pki/nssdb"
    store.mkdir(parents=True)
    tool("certutil", "-d", f"sql:{store}", "-N", "--empty-password")
    tool("certutil", "-d", f"sql:{store}", "-A", "-n", "hub", "-t", "C,,", "-i", str(authority))


@asynccontextmanager
async def ordinary_devices(home: Path, authority: Path, voice: Path) -> AsyncIterator[Devices]:
    """Give devices that trust the hub's authority; a voice sounds before their microphones."""
    require("chromium")
    install_authority(home, authority)
    own = f"--user-data-dir={home}/profile", f"--use-file-for-fake-audio-capture={voice}"
    async with async_playwright() as playwright:
        first = await playwright.chromium.launch_persistent_context(
            home / "profile",
            executable_path=CHROMIUM,
            ignore_default_args=True,
            args=[*SWITCHES, *own, "about:blank"],
            env={"PATH": os.defpath, "HOME": str(home), "TZ": "UTC", **SAME_DAY},
        )
        assert first.browser is not None
        devices = Devices(first.browser)
        try:
            yield devices
        except BaseException:
            await devices.tell()
            raise
        await first.close()

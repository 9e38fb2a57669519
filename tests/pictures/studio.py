"""Screens in both languages, people without a browser, and the taking of a picture."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping
from contextlib import AsyncExitStack, suppress
from typing import NamedTuple

from playwright.async_api import Browser, Error, Locator, Page, ViewportSize

from hub.auth.service import Door
from hub.catalogue import text
from nghitruong.demo.afar.screen import MediaScreen
from tests.pictures.council import Council
from tests.pictures.shots import FAILED, LANGUAGES
from tests.pictures.webcam import NAMED
from tests.support.pace import PATIENCE_MS

SIZES = {Door.DESK: (1366, 768), Door.SEAT: (1280, 800), Door.WALL: (1920, 1080)}
DOORS = {"desk": Door.DESK, "tablet": Door.SEAT, "hall": Door.WALL}
# Text is fitted to its box once the fonts are there, and drawn a frame later.
DRAWN = """async () => {
  await document.fonts.ready;
  for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
}"""


class Screen(NamedTuple):
    """A page, and the language that it speaks."""

    page: Page
    language: str

    def words(self, key: str, **values: object) -> Locator:
        """Return the first visible text that the catalogue has under a key."""
        said = text(self.language, key, **values)
        return self.page.get_by_text(said).filter(visible=True).first

    def button(self, key: str) -> Locator:
        """Return the button with these words of the catalogue."""
        return self.page.get_by_role("button", name=text(self.language, key), exact=True)


class Twins(tuple[Screen, ...]):
    """The same screen in every language."""

    async def each(self, step: Callable[[Screen], Awaitable[object]]) -> None:
        """Do the same on each."""
        await asyncio.gather(*map(step, self))

    async def show(self, selector: str) -> None:
        """Wait until each shows something."""
        await self.each(lambda one: one.page.locator(selector).first.wait_for())

    async def lose(self, selector: str) -> None:
        """Wait until none shows something."""
        await self.each(lambda one: one.page.locator(selector).first.wait_for(state="hidden"))

    async def say(self, key: str, **values: object) -> None:
        """Wait until each shows these words of the catalogue."""
        await self.each(lambda one: one.words(key, **values).wait_for())

    async def click(self, selector: str) -> None:
        """Click on something on each."""
        await self.each(lambda one: one.page.locator(selector).first.click())

    async def escape(self) -> None:
        """Put a dialog or a panel away."""
        await self.each(lambda one: one.page.keyboard.press("Escape"))

    async def go(self, path: str) -> None:
        """Open another page; a refusal is no picture."""
        for answer in await asyncio.gather(*(one.page.goto(path) for one in self)):
            if answer is None or not answer.ok:
                raise RuntimeError(f"{path} did not open: {answer and answer.status}")

    async def close(self) -> None:
        """Give the machine's time to the other screens."""
        await self.each(lambda one: one.page.context.close())


class Studio:
    """Everything that a scene works with; it all ends with `closing`."""

    def __init__(
        self, council: Council, browser: Browser, closing: AsyncExitStack, wanted: set[str]
    ) -> None:
        self.council, self.closing, self.wanted = council, closing, wanted
        self.taken: dict[str, list[bytes]] = {}
        self._browser = browser

    async def screens(self, who: str | Mapping[str, str], door: Door, path: str) -> Twins:
        """Open a page in every language: for one person, one for each language, or nobody."""
        people = dict.fromkeys(LANGUAGES, who) if isinstance(who, str) else who
        opening = (self.screen(people[one], door, path, one) for one in LANGUAGES)
        return Twins(await asyncio.gather(*opening))

    async def screen(self, who: str, door: Door, path: str, language: str) -> Screen:
        """Open a page on a device of its own."""
        url, (width, height) = self.council.url, SIZES[door]
        context = await self._browser.new_context(
            base_url=url,
            viewport=ViewportSize(width=width, height=height),
            locale=language,
            timezone_id="Asia/Ho_Chi_Minh",
            color_scheme="light",
            reduced_motion="reduce",
        )
        context.set_default_timeout(PATIENCE_MS)
        cookies = self.council.cookies(who, door, language) if who else {}
        cookies |= {"nt-theme": "light", "nt-language": language}
        await context.add_cookies([{"name": k, "value": v, "url": url} for k, v in cookies.items()])
        await context.add_init_script(f"localStorage['nghitruong.language'] = '{language}'")
        await context.add_init_script(NAMED)
        page = await context.new_page()
        await page.goto(path.format(language=language))
        return Screen(page, language)

    async def person(
        self, who: str, kind: str = "tablet", door: Door | None = None, session: int = 0
    ) -> MediaScreen:
        """Connect somebody whose screen is in no picture."""
        url, cookies = self.council.url, self.council.cookies(who, door or DOORS[kind])
        query = f"screen={kind}&session={session or self.council.number}"
        screen = MediaScreen(f"{url.replace('http', 'ws')}/live?{query}", cookies, url)
        return await self.closing.enter_async_context(screen)

    async def tablets(self, people: Iterable[str]) -> dict[str, MediaScreen]:
        """Connect many delegates."""
        return {who: await self.person(who) for who in people}

    async def take(self, name: str, screens: Iterable[Screen]) -> None:
        """Keep what screens show, if that picture is wanted; clocks run, so it is packed later."""
        if name in self.wanted:
            self.taken[name] = await asyncio.gather(*map(_screenshot, screens))
            print(f"  {name}", flush=True)

    async def keep_failure(self, scene: str) -> None:
        """Keep what every screen shows, for whoever mends the scene."""
        pages = [page for context in self._browser.contexts for page in context.pages]
        for number, page in enumerate(pages, 1):
            with suppress(Error):
                await page.screenshot(path=FAILED / f"{scene}-{number}.png", timeout=10_000)


async def _screenshot(screen: Screen) -> bytes:
    """Return what a screen shows, with the pointer over nothing."""
    await screen.page.mouse.move(0, 0)
    await screen.page.evaluate(DRAWN)
    return await screen.page.screenshot(animations="disabled")

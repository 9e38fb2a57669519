"""A user at one browser tab, who finds controls by their visible names."""

import re

from playwright.async_api import BrowserContext, Locator, Page, Request, Response, expect

from tests.hub.web.guests import Guest
from tests.support.pace import PATIENCE_MS

ASSETS = ("script", "stylesheet", "font")
RAISE_FAULTS = """addEventListener("securitypolicyviolation", (event) => {
  throw new Error(`CSP ${event.violatedDirective} blocked ${event.blockedURI}`);
});
addEventListener("error", ({ target }) => {
  if (target.matches?.("script, link")) throw new Error(`${target.src ?? target.href} not loaded`);
}, true);"""
# The pages give a request up after 8 seconds or more, which a busy machine may need to answer.
BE_PATIENT = f"""{{
  const [later, timeout] = [setTimeout, AbortSignal.timeout];
  const longer = (ms) => (ms >= 8000 ? Math.max(ms, {PATIENCE_MS}) : ms);
  window.setTimeout = (act, ms, ...more) => later(act, longer(ms), ...more);
  AbortSignal.timeout = (ms) => timeout.call(AbortSignal, longer(ms));
}}"""


class User:
    """Fails on a missing asset or a server error, and makes a CSP violation an exception."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.faults: list[str] = []
        page.on("response", self._on_response)
        page.on("requestfailed", self._on_failure)

    @classmethod
    async def at(cls, context: BrowserContext) -> User:
        context.set_default_timeout(PATIENCE_MS)
        await context.add_init_script(RAISE_FAULTS + BE_PATIENT)
        return cls(await context.new_page())

    async def open(self, who: Guest, path: str) -> None:
        """Open a page with the server and the sign-in of an HTTP client."""
        cookies = {**who.browser.cookies, "nt-language": "vi"}
        await self.page.goto("about:blank")  # a late answer to the last page could set a cookie
        await self.page.context.clear_cookies()
        await self.page.context.add_cookies(
            [{"name": name, "value": value, "url": who.origin} for name, value in cookies.items()]
        )
        response = await self.page.goto(who.origin + path)
        assert response.status == 200, path
        self.assert_no_faults()

    async def press(self, name: str) -> None:
        """Click a button or link that stays on the page."""
        named = starting_with(name)
        buttons, links = (self.page.get_by_role(role, name=named) for role in ("button", "link"))
        folded = self.page.locator(".more-menu:not([open])").filter(
            has=self.page.locator("a, button", has_text=named)
        )
        controls = buttons.or_(links)
        await controls.or_(folded.locator("summary:visible")).first.wait_for(state="attached")
        if not await controls.count():
            await folded.locator("summary").click()
        await controls.last.click()  # the navigation comes first, and may repeat a name

    async def follow(self, name: str) -> None:
        """Click a button or link, and wait until the next page has loaded its scripts."""
        async with self.page.expect_navigation() as navigation:
            await self.press(name)
        response = await navigation.value
        assert response is None or response.ok, await self.page.inner_text("main")
        self.assert_no_faults()

    async def search(self, label: str, text: str) -> None:
        await self.fill(label, text)
        async with self.page.expect_navigation():
            await self.field(label).press("Enter")

    async def download(self, name: str) -> bytes:
        async with self.page.expect_download() as started:
            await self.press(name)
        return (await (await started.value).path()).read_bytes()

    def field(self, label: str) -> Locator:
        controls = self.page.locator(":is(input, select, textarea):visible")
        return self.page.get_by_label(starting_with(label)).and_(controls)

    async def fill(self, label: str, text: str) -> None:
        await self.field(label).fill(text)

    async def select(self, label: str, option: str) -> None:
        await self.field(label).select_option(label=option)

    async def tick(self, label: str) -> None:
        await self.page.locator("label:visible", has_text=starting_with(label)).click()

    async def upload(self, label: str, name: str, content: bytes, type="application/pdf") -> None:
        """Click a label or button, and answer the file dialog."""
        async with self.page.expect_file_chooser() as dialog:
            await self.page.locator(":is(label, button, a):visible", has_text=label).last.click()
        await (await dialog.value).set_files({"name": name, "mimeType": type, "buffer": content})

    async def sees(self, *texts: str, within: str = "body") -> None:
        """Wait until each text is displayed. Hidden text does not count."""
        for text in texts:
            await expect(self.page.locator(within)).to_contain_text(
                text, use_inner_text=True, timeout=PATIENCE_MS
            )

    def assert_no_faults(self) -> None:
        assert not self.faults, self.faults

    def _on_response(self, response: Response) -> None:
        if response.status >= (400 if response.request.resource_type in ASSETS else 500):
            self.faults.append(f"{response.url}: {response.status}")

    def _on_failure(self, request: Request) -> None:
        # Leaving a page aborts what it is still loading.
        if request.resource_type in ASSETS and request.failure != "net::ERR_ABORTED":
            self.faults.append(f"{request.url}: {request.failure}")


def starting_with(text: str) -> re.Pattern[str]:
    return re.compile(r"^\s*" + re.escape(text).replace("/", r"\/"))

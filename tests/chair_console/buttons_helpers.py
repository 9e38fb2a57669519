"""What `test_buttons.py` shares with other tests."""

from tests.support.pace import PATIENCE


class Desk:
    """Presses in the browser, and reads what the hub made of it from a second desk's socket."""

    def __init__(self, page, screen):
        self.page, self.screen = page, screen

    async def press(self, words, within="body"):
        # Not by role: that computes the accessible name of some 150 buttons each time.
        named = f'button:is(:has-text("{words}"), [aria-label*="{words}"]):visible'
        await self.page.locator(within).locator(named).first.click()

    async def choose(self, words, menu=".edge", group=""):
        await self.page.locator(f"{menu} .menu > button").click()
        if group:
            await self.press(group, ".others")
        await self.page.locator("[role=menuitem]").get_by_text(words).first.click()

    async def confirm(self, words):
        await self.page.locator("dialog[open]").get_by_role("textbox").fill("Theo đề nghị.")
        await self.press(words, "dialog[open]")

    async def until(self, part, holds):
        await self.screen.until(lambda parts: holds(parts[part]), PATIENCE)

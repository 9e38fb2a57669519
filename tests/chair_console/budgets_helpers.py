"""What `test_budgets.py` shares with other tests."""

from playwright.async_api import Page

from tests.chair_console.chamber import ARTEFACTS
from tests.support.browsing import pictured
from tests.support.budgets import DESKS, Budget, measure, over_budget
from tests.support.layout import Size, layout_faults

SIZES = (Size(1024, 768), *reversed(DESKS))
# Only the controls outside the lists count, since a list has one in each line.
BUDGET = Budget(bars=".top, .edge", most_bars=0.2, most_controls=21)
LISTED = ".agenda .go, .side .rows :is(button, a), .roster li :is(button, input), .members .key"
LEAST_LINES = 7
IN_SIGHT = """(all) => all.filter((one) => {
  const {left, width, top, bottom} = one.getBoundingClientRect();
  const at = (y) => one.contains(document.elementFromPoint(left + width / 2, y));
  return at(top + 2) && at(bottom - 2);
}).length"""
CROSSES_RING = """(drums) => drums.some((drum) => {
  const rim = drum.querySelector('.rim').getBoundingClientRect();
  const {left, right, top, bottom} = drum.querySelector('b').getBoundingClientRect();
  const [x, y, capitals] = [rim.x + rim.width / 2, rim.y + rim.height / 2, 0.36 * (bottom - top)];
  const up = Math.abs((top + bottom) / 2 - y) + capitals;
  return Math.hypot(Math.max(x - left, right - x), up) > rim.width / 2;
})"""


class Watched:
    """A desk, and the faults found on it so far."""

    def __init__(self, page: Page, language: str, least_lines: int = LEAST_LINES) -> None:
        self.page, self.language, self.least_lines = page, language, least_lines
        self.faults: list[str] = []

    async def look(self, phase: str, selector: str) -> None:
        """Wait until the desk shows the selector, and check it at every size."""
        await self.page.locator(selector).first.wait_for()
        for size in SIZES:
            await self.page.set_viewport_size({"width": size.width, "height": size.height})
            self.faults += [f"{phase} at {size}: {fault}" for fault in await self._faults(size)]
            await pictured(self.page, ARTEFACTS / f"budgets/{self.language}-{phase}-{size}.png")

    async def _faults(self, size: Size) -> list[str]:
        listed = self.page.locator(LISTED)
        await measure(self.page, BUDGET)  # waits for the layout
        allowed = BUDGET.most_controls + await listed.evaluate_all(IN_SIGHT)
        faults = await over_budget(self.page, BUDGET._replace(most_controls=allowed))
        lines = await self.page.locator(".agenda .ag").evaluate_all(IN_SIGHT)
        if lines < self.least_lines:
            faults.append(f"{lines} agenda lines")
        if await self.page.locator(".drum:visible").evaluate_all(CROSSES_RING):
            faults.append("the clock's digits cross its ring")
        return faults + (await layout_faults(self.page) if size in DESKS else [])

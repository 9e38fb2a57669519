"""What `test_reader_budgets.py` shares with other tests."""

from playwright.async_api import Page

from tests.support.browsing import ROOT, pictured
from tests.support.budgets import PHONE, TABLETS, Budget, over_budget
from tests.support.layout import Size, layout_faults

ARTEFACTS = ROOT / "artefacts/reader"
BARS = ".top, .rd-tools, .af-edge, .edge:not(.af-edge *)"
# Toolbar and edge stand side by side, but the bars' share counts both.
ON_TABLET = Budget(BARS, most_bars=0.3, most_controls=14, content=".rd-pages", least_content=0.75)
# On a phone they have a row each, and a speaker is also offered to present.
ON_PHONE = Budget(BARS, most_bars=0.3, most_controls=10, content=".rd-pages", least_content=0.6)
ROWS = "(bars) => new Set(bars.map((bar) => Math.round(bar.getBoundingClientRect().top))).size"


async def faults_of(
    page: Page, phase: str, sizes: tuple[Size, ...] = (*TABLETS, PHONE), *, one_row: bool = False
) -> list[str]:
    """Return how the reader exceeds its budget at each ordinary size."""
    faults = []
    for size in sizes:
        label = f"{phase}-{size.width}x{size.height}"
        await page.set_viewport_size({"width": size.width, "height": size.height})
        on_phone = (
            ON_PHONE._replace(least_content=0.75) if phase.startswith("reading") else ON_PHONE
        )
        budget = on_phone if size == PHONE else ON_TABLET
        found = [*await over_budget(page, budget), *await layout_faults(page)]
        rows = await page.locator(".rd-tools, .page > .edge").evaluate_all(ROWS)
        if one_row and size != PHONE and rows > 1:
            found.append("the toolbar and the edge take two rows")
        faults += [f"{label}: {fault}" for fault in found]
        await pictured(page, ARTEFACTS / f"{label}.png")
    return faults

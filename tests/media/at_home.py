"""What somebody at home presses, and what must hold of their screen at every size."""

from pathlib import Path

from playwright.async_api import Locator, Page

from tests.delegate_ui.conftest import RESTED
from tests.support.browsing import grave, pictured
from tests.support.layout import layout_faults
from tests.support.menus import choose

ARTEFACTS = Path(__file__).resolve().parents[2] / "artefacts/home"
LAPTOP = (1366, 768)
SIZES = ((390, 844), (360, 640), (844, 390), (800, 1280), LAPTOP)
SPEAKERS_PICTURE = ".af-tile.staged video:not(.dark)"
# What must be in sight without scrolling, unless the screen is so low that the page scrolls as one.
OUT_OF_SIGHT = """() => [...(document.querySelector('.cover') ?? document).querySelectorAll(
    '.af-band, .af-band .drum, .af-sheet h2, .af-edge .key, .af-microphone, .ch, .menu')]
  .filter((one) => one.checkVisibility() && !one.closest('.scroller')?.clientHeight)
  .filter((one) => {
    const {top, bottom, left, width} = one.getBoundingClientRect();
    const at = (y) => document.elementFromPoint(left + width / 2, y);
    return !one.contains(at(top + 2)) || !one.contains(at(bottom - 2));
  }).map((one) => `${one.textContent} is out of sight`)"""


def key(page: Page, words: str) -> Locator:
    return page.get_by_role("button", name=words, exact=True)


async def press_due(page: Page, words: str) -> None:
    """Press the gold key once it has rested."""
    gold = page.locator(".gold", has_text=words)
    await gold.wait_for()
    await page.evaluate(RESTED)
    await gold.click()


async def opens_microphone(page: Page) -> None:
    await press_due(page, "Mở micro, phát biểu")


async def from_menu(page: Page, words: str) -> None:
    await choose(page, words)


async def reaches(page: Page, state: str) -> None:
    await page.locator(f".af[data-state={state}]").wait_for()


async def fits(page: Page, name: str) -> None:
    """See that at no size anything is printed over anything, or pushes the clock or a key away."""
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    faults = []
    for width, height in SIZES:
        await page.set_viewport_size({"width": width, "height": height})
        await pictured(page, ARTEFACTS / f"{name}-{width}.png")
        found = [*await layout_faults(page), *await page.evaluate(OUT_OF_SIGHT)]
        faults += [f"{name} at {width}: {fault}" for fault in found]
    faults += await grave(page)
    assert not faults, "\n".join(faults)

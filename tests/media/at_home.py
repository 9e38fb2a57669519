"""What somebody at home presses, and what must hold of their screen at every size."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from tests.browsing import grave, pictured
from tests.delegate_ui.conftest import RESTED

if TYPE_CHECKING:
    from playwright.async_api import Locator, Page

ARTEFACTS = Path(__file__).resolve().parents[2] / "artefacts/home"
LAPTOP = (1366, 768)
SIZES = ((390, 844), (360, 640), (844, 390), (800, 1280), LAPTOP)
SPEAKERS_PICTURE = ".af-tile.staged video:not(.dark)"
# Each line of text, icon and picture, as far as it is in sight, against every other; then whether
# the band and every key of the edge are whole. Lines are trimmed to the height of their letters.
FAULTS = """() => {
  const root = document.querySelector('.cover') ?? document.querySelector('.page');
  const shared = (a, b) => ({left: Math.max(a.left, b.left), right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom)});
  const area = (a) => Math.max(0, a.right - a.left - 1) * Math.max(0, a.bottom - a.top - 1);
  const inSight = (box, at) => !at ? box : inSight(getComputedStyle(at).overflow === 'visible'
    ? box : shared(box, at.getBoundingClientRect()), at.parentElement);
  const printed = [], faults = [], texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const add = (name, box, at) => at.checkVisibility({opacityProperty: true,
    visibilityProperty: true}) && printed.push({name, at, ...inSight(box, at)});
  while (texts.nextNode()) {
    const text = texts.currentNode, range = new Range();
    range.selectNode(text);
    for (const {left, right, top, bottom, height} of range.getClientRects())
      add(text.data, {left, right, top: top + height / 6, bottom: bottom - height / 6},
        text.parentElement);
  }
  for (const one of root.querySelectorAll('video, .ic, .level-bars'))
    add(one.getAttribute('class'), one.getBoundingClientRect(), one);
  printed.forEach((a, n) => printed.slice(n + 1).forEach((b) =>
    a.at !== b.at && area(shared(a, b)) > 0 && faults.push(`${a.name} over ${b.name}`)));
  const kept = '.af-band, .af-band .drum, .af-sheet h2, .af-edge .key, .af-microphone, .ch, .menu';
  for (const one of root.querySelectorAll(kept)) {
    const box = one.getBoundingClientRect();
    if (area(inSight(box, one)) <= .98 * area(box) || one.scrollWidth > one.clientWidth + 1)
      faults.push(`${one.textContent} is cut`);
  }
  return faults;
}"""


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
    await page.locator("header .menu > button").click()
    await page.get_by_role("menuitem", name=words).click()


async def reaches(page: Page, state: str) -> None:
    await page.locator(f".af[data-state={state}]").wait_for()


async def fits(page: Page, name: str) -> None:
    """See that at no size anything is printed over anything, or pushes the clock or a key away."""
    ARTEFACTS.mkdir(parents=True, exist_ok=True)
    faults = []
    for width, height in SIZES:
        await page.set_viewport_size({"width": width, "height": height})
        await pictured(page, ARTEFACTS / f"{name}-{width}.png")
        faults += [f"{name} at {width}: {fault}" for fault in await page.evaluate(FAULTS)]
    assert [*faults, *await grave(page)] == []

"""Measure how much of a screen its bars and controls take, and hold that against a budget."""

from typing import NamedTuple

from playwright.async_api import Page

from tests.support.layout import Size

TABLETS = (
    *(Size(1180, 820), Size(820, 1180), Size(1080, 810), Size(810, 1080)),
    *(Size(1024, 768), Size(768, 1024), Size(1280, 800), Size(800, 1280), Size(1366, 1024)),
)
PHONE = Size(390, 844)
DESKS = (Size(1366, 768), Size(1920, 1080))

_MEASURE = """async ([bars, content]) => {
  document.body.getBoundingClientRect(); // layout starts the loading of fonts
  await document.fonts.ready;
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const CONTROLS = 'button, a[href], input, select, textarea, summary';
  const box = (one) => one.getBoundingClientRect();
  const inSight = (one) => {
    const {left, top, width, height} = box(one);
    const above = document.elementFromPoint(left + width / 2, top + height / 2);
    return width > 1 && height > 1 && above !== null && one.contains(above);
  };
  const shown = (selector, root = document) => [...root.querySelectorAll(selector)].filter(inSight);
  const wraps = (bar) => {
    const controls = shown(CONTROLS, bar).map(box);
    return controls.some((one) => controls.some((other) => other.top >= one.bottom - 1));
  };
  const area = (one) => {
    const {left, right, top, bottom} = box(one);
    const width = Math.min(right, innerWidth) - Math.max(left, 0);
    return width * (Math.min(bottom, innerHeight) - Math.max(top, 0));
  };
  return {
    bars: shown(bars).reduce((sum, bar) => sum + box(bar).height, 0) / innerHeight,
    wrapped: shown(bars).filter(wraps).map((bar) => bar.className),
    controls: shown(CONTROLS).length,
    content: Math.max(0, ...(content ? shown(content) : []).map(area)) / (innerWidth * innerHeight),
  };
}"""


class Budget(NamedTuple):
    """What a screen may spend at an ordinary size. `bars` and `content` are selectors."""

    bars: str
    most_bars: float  # their share of the height
    most_controls: int  # in the first view
    content: str = ""
    least_content: float = 0  # its share of the area


class Measured(NamedTuple):
    bars: float
    wrapped: list[str]
    controls: int
    content: float


async def measure(page: Page, budget: Budget) -> Measured:
    """Return what the page spends at its present size."""
    return Measured(**await page.evaluate(_MEASURE, [budget.bars, budget.content]))


async def over_budget(page: Page, budget: Budget) -> list[str]:
    """Return each way in which the page exceeds the budget at its present size."""
    spent = await measure(page, budget)
    faults = [f"the bar .{name} wraps" for name in spent.wrapped]
    if not 0 < spent.bars <= budget.most_bars:
        faults.append(f"the bars take {spent.bars:.0%} of the height")
    if spent.controls > budget.most_controls:
        faults.append(f"{spent.controls} controls are in the first view")
    if spent.content < budget.least_content:
        faults.append(f"{budget.content} gets {spent.content:.0%} of the screen")
    return faults

"""Time how a paper of 300 pages opens and turns, as pages on a tablet and reflowed on a phone.

The paper is not kept on the device and belongs to no item, so nothing of it is fetched before the
touch. A page is turned after a pause, in which the reader fetches the next.
"""

from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING

import pypdfium2 as pdfium

from bench.documents_made import text_pdf
from office.sessions.documents.rendering.page import process_page
from tests.office.sessions.documents.papers import Papers, papers_in

if TYPE_CHECKING:
    from playwright.async_api import Page, ViewportSize

PAGES, DIFFERENT_PAGES, TURNS = 300, 6, 5
PAUSE_MS = 3000
TABLET: ViewportSize = {"width": 1180, "height": 820}
PHONE: ViewportSize = {"width": 390, "height": 844}
# Resolves to the time from the next touch or key to the first frame that shows the page.
STOPWATCH = """(number) => { window.timed = new Promise((resolve) => {
  let began;
  for (const type of ['pointerup', 'keydown'])
    addEventListener(type, (event) => (began ??= event.timeStamp), { capture: true, once: true });
  const look = () => {
    const page = document.querySelector(`.rd-sheets > [data-page="${number}"]`);
    const picture = page?.querySelector(':scope > img');
    if (!(picture?.complete || page?.matches('.rd-flow[aria-busy=false]')))
      return requestAnimationFrame(look);
    setTimeout(() => resolve(performance.now() - began));
  };
  look();
}); }"""


class RenderedPapers(Papers):
    """Files pages as the pipeline renders them. A few different ones repeat, to save time."""

    def render(self) -> None:
        pdf = pdfium.PdfDocument(text_pdf(DIFFERENT_PAGES))
        self.rendered = [process_page(page, [], False, []) for page in pdf]

    def _page(self, number: int, text: str) -> dict[str, object]:
        page = self.rendered[(number - 1) % len(self.rendered)]
        size = {"width": page.width, "height": page.height}
        files = {"picture": self._keep(page.picture), "thumbnail": self._keep(page.thumbnail)}
        words = {"scanned": False, "text": text, "paragraphs": page.paragraphs}
        return {"number": number, **size, **files, **words}


def file_paper(data: Path) -> None:
    with papers_in(data) as plain:
        papers = RenderedPapers(plain.office, plain.settings)
        papers.render()
        version = papers.add([f"Điều {number}" for number in range(1, PAGES + 1)])
        papers.keep(version, "never")


async def read(page: Page, address: str, size: ViewportSize) -> tuple[float, float]:
    """Return the milliseconds to the first page, and the median of some turns."""
    await page.set_viewport_size(TABLET)
    await page.goto(address)
    await page.get_by_role("button", name="Tài liệu", exact=True).click()
    await page.set_viewport_size(size)
    first = await _timed(page, 1, page.locator(".rd-rows button").tap)
    turn = partial(page.keyboard.press, "ArrowRight")
    return first, median([await _timed(page, number, turn) for number in range(2, TURNS + 2)])


async def _timed(page: Page, number: int, act: Callable[[], Awaitable[None]]) -> float:
    await page.wait_for_timeout(PAUSE_MS)
    await page.evaluate(STOPWATCH, number)
    await act()
    return float(await page.evaluate("timed"))

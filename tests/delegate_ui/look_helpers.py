"""What `test_look.py` shares with other tests."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.speaking.registration import OpenRegistration
from tests.delegate_ui.conftest import (
    DISCUSSED,
    LANDSCAPE,
    OPENED,
    OTHERS,
    PHONE,
    PORTRAIT,
    Hall,
    Tablet,
    present,
)
from tests.delegate_ui.sitting import CHAIR, HA, RESOLUTION
from tests.support.browsing import ROOT, grave, pictured
from tests.support.layout import layout_faults

ARTEFACTS = ROOT / "artefacts/tablet"
SIZES = {"landscape": LANDSCAPE, "portrait": PORTRAIT, "phone": PHONE}
TALKING = (OPENED, present(*OTHERS, HA), DISCUSSED, (CHAIR, OpenRegistration()))
VOTING = (OPENED, present(*OTHERS, HA), (CHAIR, StartItem(item=RESOLUTION)))
# Keys under the smallest touch size.
SMALL = """() => [...document.querySelectorAll('.page:not(.under) button.key, .cover button')]
  .filter((one) => one.offsetParent && !one.matches('.more, .ag .go'))
  .filter((one) => one.getBoundingClientRect().height < 47.5).map((one) => one.textContent)"""


async def looked_over(tablet: Tablet, name: str) -> None:
    """Keep a picture, and find nothing cut off, too small to press or grave."""
    page = tablet.page
    await page.evaluate("document.fonts.ready")
    await pictured(page, ARTEFACTS / f"{name}.png")
    assert await layout_faults(page) == []
    assert await page.evaluate(SMALL) == []
    assert await grave(page) == []


async def dressed(hall: Hall, size: str, theme: str, language: str) -> Tablet:
    context = await hall.context(HA, SIZES[size], color_scheme=theme, device=f"{size}-{theme}")
    await context.add_init_script(f"localStorage.setItem('nghitruong.language', '{language}')")
    return await hall.page(context)

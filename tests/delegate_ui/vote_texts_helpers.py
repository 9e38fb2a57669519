"""What `test_vote_texts.py` shares with other tests."""

from playwright.async_api import Page

from hub.auth.service import Door
from tests.delegate_ui.conftest import Hall
from tests.support.browsing import ROOT
from tests.support.pace import PATIENCE_MS

PICTURES = ROOT / "artefacts/vote-texts"


async def screen(hall: Hall, person: str, path: str) -> Page:
    context = await hall.context(person, (1366, 768), door=Door.DESK, device=path)
    await context.add_cookies([{"name": "nt-language", "value": "vi", "url": hall.hub.url}])
    page = await context.new_page()
    page.set_default_timeout(PATIENCE_MS)
    await page.goto(hall.hub.url + path)
    return page

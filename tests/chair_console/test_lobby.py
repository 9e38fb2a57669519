"""The desk's panel of those who wait at the door."""

from pathlib import Path

import pytest
from playwright.async_api import Browser

from hub.auth.service import Door
from tests.delegate_ui.sitting import HA, NAMED, SECRETARY, SON
from tests.media.screens.lobby_bell_helpers import sitting
from tests.media.signalling.lobby_frames_helpers import knocks
from tests.media.through_hub import a_hall
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.timeout(60), pytest.mark.usefixtures("bundled")]


async def test_the_key_beside_a_name_admits_that_person_alone(
    tmp_path: Path, browser: Browser
) -> None:
    async with (
        a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall,
        await browser.new_context(viewport={"width": 1366, "height": 768}) as context,
    ):
        await sitting(hall, HA, SON)
        first, second = await knocks(hall, HA), await knocks(hall, SON)
        [(name, value)] = hall.cookies(SECRETARY, Door.DESK, "desk").items()
        await context.add_cookies([{"name": name, "value": value, "url": hall.hub.url}])
        desk = await context.new_page()
        desk.set_default_timeout(PATIENCE_MS)
        await desk.goto(f"{hall.hub.url}/desk")
        await desk.get_by_role("button", name="2 người chờ vào").click()
        await desk.get_by_role("button", name=f"Cho vào: {NAMED[SON]}").click()
        await second.until(lambda parts: parts["own"]["admitted"], PATIENCE)
        assert not first.parts["own"]["admitted"]

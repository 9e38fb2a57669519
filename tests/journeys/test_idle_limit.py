"""The idle limit in a browser: listening counts as activity, and typed text is kept."""

import io
import wave

import pytest
from playwright.async_api import expect

from hub.auth import sessions
from tests.hub.auth.hall import CLERK
from tests.journeys.shared_pc_helpers import new_tab, sign_in
from tests.support.pace import PATIENCE_MS

pytestmark = pytest.mark.slow
PLAY = """async (bytes) => {
  const sound = new Audio(URL.createObjectURL(new Blob([new Uint8Array(bytes)])));
  document.body.append(Object.assign(sound, { muted: true }));
  await sound.play();
}"""
ADD_EDITOR = """() => document.querySelector("main").insertAdjacentHTML(
  "afterbegin", "<p id=editor contenteditable>…</p>")"""


def silence() -> list[int]:
    with wave.open(file := io.BytesIO(), "wb") as sound:
        sound.setparams((1, 1, 8000, 0, "NONE", ""))
        sound.writeframes(b"\x80" * 8000)
    return list(file.getvalue())


async def test_playing_a_recording_restarts_the_idle_time(backoffice, user):
    backoffice.rebuilt(idle_minutes=15)
    await sign_in(backoffice, user.page, CLERK)
    await user.page.goto(f"{backoffice.origin}/office/devices")
    backoffice.later(14 * 60)
    async with user.page.expect_response("**/signed-in?door=desk", timeout=PATIENCE_MS):
        await user.page.evaluate(PLAY, silence())
    [session] = sessions.of_person(backoffice.doors, CLERK, backoffice.now)
    assert session.active_at == backoffice.now


async def test_text_outside_a_form_waits_behind_the_cover_for_its_author(backoffice, user):
    backoffice.rebuilt(idle_minutes=15)
    await sign_in(backoffice, user.page, CLERK)
    await user.page.goto(f"{backoffice.origin}/office/devices")
    await user.page.evaluate(ADD_EDITOR)
    async with user.page.expect_response("**/signed-in?door=desk", timeout=PATIENCE_MS):
        await user.page.fill("#editor", "Biên bản dở dang")
    backoffice.later(15 * 60)
    await user.page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    await expect(user.page.locator("#owner-cover")).to_be_visible(timeout=PATIENCE_MS)
    await sign_in(backoffice, (await new_tab(user)).page, CLERK)
    await expect(user.page.locator("#editor")).to_have_text("Biên bản dở dang", timeout=PATIENCE_MS)

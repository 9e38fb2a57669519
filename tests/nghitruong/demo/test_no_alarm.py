"""With sound and video on, the demonstration shows a visitor no alarm, not even for a moment."""

import pytest

from hub.app.audio_monitor import HALL_SILENCE
from hub.meeting.base import SECOND
from nghitruong.demo.web.pages import MAIN_ROLES, OTHER_ROLES
from tests.chair_console.page import settled
from tests.nghitruong.cli.running import running
from tests.nghitruong.demo.test_start_page import button, visitor
from tests.ports import free_port

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(400),
    pytest.mark.usefixtures("bundled"),
]

ROLES = [*MAIN_ROLES, *(role for roles in OTHER_ROLES.values() for role in roles)]
ALARMS = "[role=alert], .wall-trouble, .fault, .loss, .away, .tag.one, .tag.calm, .note.danger"
WATCH = f"""new MutationObserver(() => {{
  for (const one of document.querySelectorAll("{ALARMS}"))
    if (one.textContent.trim() && one.checkVisibility())
      alarmed(`${{location.pathname}}: ${{one.textContent.trim()}}`);
}}).observe(document, {{subtree: true, childList: true, characterData: true, attributes: true}})"""
# The hub reports a silent hall only after a while, and a screen hears of sound after its snapshot.
TRIAL_MS, VIEW_MS = 1000 * (HALL_SILENCE // SECOND + 3), 1000


async def watch(page, milliseconds):
    await page.wait_for_timeout(milliseconds)


async def hold_the_trial_vote(page):
    tablet, desk, display = (
        page.frame_locator(f"#{name} iframe") for name in ("tablet", "desk", "display")
    )
    await button(page, "Biểu quyết thử").click()
    await button(tablet, "Tán thành").click()
    await watch(page, TRIAL_MS)
    await page.get_by_text("Giờ bạn là chủ tọa").wait_for()
    await settled(page.frame(url="**/desk"), "Công bố kết quả")
    await button(desk, "Công bố kết quả").click()
    for screen in (tablet, desk, display):
        await screen.locator(".vd").get_by_text("THÔNG QUA").first.wait_for()


async def open_first_view(page, role):
    if role not in MAIN_ROLES:
        await page.locator("summary").click()
    await page.locator(f"[formaction='/demo/roles/{role}']").click()
    await page.wait_for_url(lambda url: "/demo" not in url)
    await page.locator(".edge, .w-head, a[href='/office']").first.wait_for(state="attached")
    await watch(page, VIEW_MS)


async def test_neither_the_trial_vote_nor_any_first_view_shows_an_alarm(tmp_path, browser):
    page, alarms = await visitor(browser), set()
    await page.expose_function("alarmed", lambda words: alarms.add(words))
    await page.add_init_script(WATCH)
    where = "--data", tmp_path / "data", "--port", str(free_port())
    media = {"MEDIA": "serve", "MEDIA_PORT": str(free_port()), "MEDIA_HOSTS": "127.0.0.1"}
    environment = {f"NGHITRUONG_{name}": value for name, value in media.items()}
    with running("demo", *where, **environment, NGHITRUONG_LANGUAGE="vi") as served:
        address = next(line.strip() for line in iter(served.line, "") if "http" in line)
        await page.goto(address)
        await hold_the_trial_vote(page)
        seen = {"trial vote": sorted(alarms)}
        for role in ROLES:
            await page.goto(address)
            alarms.clear()
            await open_first_view(page, role)
            seen[role] = sorted(alarms)
        await page.close()
        served.stop()
    assert {view: words for view, words in seen.items() if words} == {}

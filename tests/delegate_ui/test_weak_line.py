"""A tablet whose line fails without a word, and one that lies idle."""

import pytest

from hub.auth.service import Door
from hub.meeting.kinds import Form
from tests.delegate_ui.conftest import OPENED, OTHERS, present
from tests.delegate_ui.reading import paperless
from tests.delegate_ui.sitting import CHAIR, HA
from tests.support.browsing import ROOT, pictured
from tests.support.pace import PATIENCE_MS

pytestmark = pytest.mark.slow

COUNT_WAKES = """
window.wakes = 0;
window.after = setTimeout.bind(window);
for (const name of ["setTimeout", "setInterval"]) {
  const real = window[name];
  window[name] = (call, ms, ...rest) => real(() => { wakes += ms > 0; call(...rest); }, ms);
}
window.WebSocket = class extends WebSocket {
  constructor(url) { super(url); this.addEventListener("message", () => wakes++); }
};
"""


async def test_the_chair_sees_who_is_cut_off_until_they_are_back(hall):
    await hall.open(OPENED, present(*OTHERS, HA), secret_electronic=True)
    await hall.tablet()
    desk = await (await hall.context(CHAIR, (1366, 768), door=Door.DESK)).new_page()
    desk.set_default_timeout(PATIENCE_MS)
    await desk.goto(f"{hall.hub.url}/desk")
    await hall.vote(600, form=Form.SECRET)
    hall.wire.silence()
    warning = desk.get_by_role("alert").get_by_text("1 đại biểu mất kết nối")
    await warning.wait_for()
    health = await (await desk.request.get(f"{hall.hub.url}/healthz")).json()
    assert health["screens"] == 3  # the tablet's socket still looks open
    await pictured(desk, ROOT / "artefacts/desk-cut-off.png")
    hall.wire.mend()
    await warning.wait_for(state="detached")


@pytest.mark.timeout(150)
async def test_an_idle_tablet_wakes_at_most_twice_a_second(hall, pace):
    async with paperless(hall):
        context = await hall.context(HA)
        await context.add_init_script(COUNT_WAKES)
        page = (await hall.page(context)).page
        count = "(s) => (wakes = 0, new Promise((done) => after(() => done(wakes / s), s * 1000)))"
        await page.evaluate(count, 8)
        print(rate := await page.evaluate(count, 60 if pace.judged else 6))
        # A short count on a busy machine includes what starting up has left.
        assert 0 < rate <= (2 if pace.judged else 4)

"""What a visitor's browser makes of a weak line, a full house and captions."""

import asyncio
import os
import time
from array import array
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from playwright.async_api import async_playwright, expect

from bench.broadcast_camera import Noise
from hub.meeting.media.gates import Track
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from tests.hub.meeting.sentences import CLERK
from tests.media.devices import RATE, SAMPLES, Grey, Tone
from tests.office.decisions.record.recordings.recorded import HERE
from tests.office.decisions.record.transcripts.conftest import model
from tests.office.decisions.record.transcripts.reciting import spoken
from tests.portal.broadcast.helpers import SECONDS, a_council, loopback
from tests.portal.live.published import publish
from tests.support.browsing import CHROMIUM
from tests.support.machine import require

__all__ = ["loopback", "model"]
pytestmark = [
    *(pytest.mark.long, pytest.mark.timeout(600)),
    pytest.mark.usefixtures("bundled"),
]
WAIT = {"timeout": SECONDS * 1000}
PHONE, DESK = {"width": 390, "height": 844}, {"width": 1366, "height": 768}
SAID = "Thưa các vị đại biểu. Tôi đồng ý với mức hỗ trợ. Tôi đề nghị xã xác nhận diện tích."
ROUND = 100  # seconds after which the clock's brightness begins again
# For the next captions: when their first word was said, and the clock in the picture beside them.
BESIDE = """() => new Promise(done => {
  const came = {}, found = [], shown = document.getElementById("live-captions");
  const pen = document.createElement("canvas").getContext("2d");
  new EventSource("/live/page.json").onmessage = ({data}) => {
    const html = JSON.parse(data)["live-captions"], last = html && html.match(/(\\d+)">[^<]*<.p>$/);
    if (last && came.first) came[html] = Date.now() / 1000 - last[1];
    came.first = true };
  new MutationObserver(() => {
    const key = Object.keys(came).find(html => {
      const it = document.createElement("div"); it.innerHTML = html;
      return came[html] && it.innerHTML === shown.innerHTML && html !== "first" });
    if (!key) return;
    pen.drawImage(document.querySelector("video"), 0, 0, 9, 9);
    found.push([came[key], pen.getImageData(4, 4, 1, 1).data[0] * 219 / 255 / 2]);
    if (found.length === 2) done(found);
  }).observe(shown, {childList: true}) })"""


class Clock(Grey):
    """Its brightness tells the second at which it was filmed."""

    async def recv(self):
        self._brightness = 16 + round(2 * (time.time() % ROUND))
        return await super().recv()


class Speech(Tone):
    def __init__(self) -> None:
        super().__init__(1)
        self._all = array("h", spoken(SAID))

    async def recv(self):
        frame = await super().recv()
        start = frame.pts % (len(self._all) // RATE * RATE)
        frame.planes[0].update(self._all[start : start + SAMPLES].tobytes())
        return frame


@asynccontextmanager
async def watched(folder, *given, **chosen):
    """Give a council that has published its session, and a browser."""
    require("chromium")
    async with a_council(folder, *given, **chosen) as council, async_playwright() as playwright:
        with council.change() as tx:
            publish(tx)
        council.browser = await playwright.chromium.launch(executable_path=CHROMIUM)
        yield council


async def visitor(council, size: dict[str, int]):
    page = await council.browser.new_page(viewport=size)
    await page.goto(f"{council.client.base_url}/live?mode=video", **WAIT)
    await page.locator("#player .gold").click()
    return page


async def says(page, words: str, picture: str = "") -> None:
    await expect(page.locator("main")).to_contain_text(words, **WAIT)
    if picture and os.environ.get("PICTURES"):
        await page.screenshot(path=f"artefacts/broadcast-{picture}.png")


async def throttle(line, kilobits: float) -> None:
    speeds = dict.fromkeys(("downloadThroughput", "uploadThroughput"), kilobits * 125)
    await line.send("Network.emulateNetworkConditions", {"offline": False, "latency": 150} | speeds)


async def test_a_weak_line_steps_down_to_sound_and_then_to_text(tmp_path):
    async with watched(tmp_path, {Track.VOICE: Tone(440), Track.FULL: Noise(0)}) as council:
        page = await visitor(council, PHONE)
        await says(page, " s behind")
        line = await page.context.new_cdp_session(page)
        await line.send("Network.enable")
        await throttle(line, 160)
        await says(page, "too weak for the video")
        await says(page, " s behind", "weak")
        assert "-audio.m3u8" in await page.locator("video").evaluate("it => it.src")
        await throttle(line, 20)
        await says(page, "too weak for sound")
        await council.desk.ask(GiveFloorTo(person="A6"))
        await says(page, "Văn A6", "text")


async def test_beyond_the_limits_come_sound_and_then_text(tmp_path):
    async with watched(tmp_path, BROADCAST_VIEWERS=2, BROADCAST_PICTURES=1) as council:
        first = await visitor(council, DESK)
        await says(first, " s behind")
        second = await visitor(council, DESK)
        await says(second, "All places with video are taken")
        await says(second, " s behind", "crowded")
        third = await visitor(council, PHONE)
        await says(third, "All places are taken", "full")
        await third.goto(f"{council.client.base_url}/live")
        await expect(third.locator(".watch").get_by_role("link")).to_have_text(
            ["Listen live", "With video"]
        )
        await says(third, "Listen live", "phone")
        await first.close()
        await expect(second.locator("video")).to_be_visible(**WAIT)


async def test_captions_keep_step_with_the_picture_until_the_doors_close(tmp_path, model, pace):
    """`SPEECH_MODEL` names a trained model in place of the one that recites."""
    chosen = {"SPEECH_MODEL": Path(os.environ.get("SPEECH_MODEL", model)), "BROADCAST_DELAY": 24}
    tracks = {Track.VOICE: Speech(), Track.FULL: Clock(0)}
    async with watched(tmp_path, tracks, (CLERK, HERE), SPEECH_CAPTIONS="true", **chosen) as it:
        await it.desk.ask(GiveFloorTo(person="A5"))
        page = await visitor(it, DESK)
        await says(page, " s behind")
        pairs = await asyncio.wait_for(page.evaluate(BESIDE), 2 * SECONDS)
        apart = [(filmed - said + ROUND / 2) % ROUND - ROUND / 2 for said, filmed in pairs]
        await says(page, "Văn A5", "captions")
        print(apart, await page.locator("#live-captions").inner_text())
        assert min(apart) > -pace.bar(4)
        assert max(apart) < pace.bar(4)
        await it.desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="nhân sự"))
        await expect(page.locator("h1")).to_contain_text("Closed sitting", **WAIT)
        assert not await page.locator("#live-captions").inner_html()
        assert "Văn A5" not in await page.content()
        assert "data-age" not in (await it.client.get("/live")).text

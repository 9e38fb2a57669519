"""A delegate before their own computer, and what their page tells the hub of its microphone."""

import json

from playwright.async_api import Locator, Page

from hub.auth.service import Door
from hub.meeting.media.admission import Admit
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import CHAIR, REMOTE
from tests.faults.play import until
from tests.media.machines import Machine, allow_devices
from tests.media.through_hub import Hall, HybridScreen
from tests.support.pace import PATIENCE

HEADSET, EARPHONES = "Headset-Jabra-Evolve2-40-Stereo", "Earphones"
LEVEL = "document.querySelector('meter')?.value > 5"
# Only takes note of what the page opens.
NOTE_TRACKS = """{
  const open = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  const {clone} = MediaStreamTrack.prototype, tracks = [];
  navigator.mediaDevices.getUserMedia = async (wishes) => {
    const stream = await open(wishes);
    tracks.push(...stream.getTracks());
    return stream;
  };
  MediaStreamTrack.prototype.clone = function () {
    tracks.push(clone.call(this));
    return tracks.at(-1);
  };
  window.held = () => tracks.filter((one) => one.readyState === "live");
}"""


class AtHome:
    def __init__(self, page: Page, chair: HybridScreen) -> None:
        self.page, self.chair = page, chair
        self.said: list[str] = []
        page.on("websocket", lambda socket: socket.on("framesent", self._note))

    def _note(self, frame: str | bytes) -> None:
        if (read := json.loads(frame)).get("say") == "capture":
            self.said.append(read["microphone"])

    async def says(self, microphone: str, seconds: float = PATIENCE) -> None:
        await until(lambda: self.said[-1:] == [microphone], seconds)

    async def press(self, name: str) -> None:
        key = self.page.get_by_role("button", name=name).first
        await key.wait_for()
        await self.page.evaluate(RESTED)
        await key.click()

    async def enter(self, key: str = "Xin vào phòng họp") -> None:
        await self.press(key)
        await self.chair.ask(Admit(people=(REMOTE,)))

    async def holds(self, *kinds: str) -> None:
        """Wait until just these kinds of tracks are open."""
        held = "(kinds) => [...new Set(held().map((one) => one.kind))].sort().join() === kinds"
        await self.page.wait_for_function(held, arg=",".join(kinds))


async def in_the_lobby(
    hall: Hall, machine: Machine, size: tuple[int, int] = (1366, 768), *, allowed: bool = True
) -> AtHome:
    page = await machine.open(hall, "/tablet", REMOTE, Door.SEAT, size)
    home = AtHome(page, await hall.screen(CHAIR, "desk"))
    await (allow_devices(page) if allowed else page.context.grant_permissions([]))
    await page.add_init_script(NOTE_TRACKS)
    await page.reload()
    await home.press("Tham gia từ xa")
    return home


def row(page: Page, device: str, words: str) -> Locator:
    """Find these words where the menu says what is used."""
    return page.locator(f"[data-device={device}] .device-name", has_text=words)


async def choose(page: Page, kind: str, name: str) -> None:
    await page.get_by_role("button", name=f"Đổi {kind}").click()
    await page.get_by_role("button", name=name, exact=True).click()
    await page.get_by_role("button", name=name, exact=True, pressed=True).wait_for()

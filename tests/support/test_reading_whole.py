"""What is voted on can be read whole on the wall and on a phone, at the forms' longest."""

import pytest
from playwright.async_api import Page

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.kinds import SubjectKind
from hub.meeting.sitting.hall import FollowMeeting
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import LONGEST, ProposeAmendment
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.chair_console.chamber import OPENED, present
from tests.delegate_ui.sitting import CHAIR, DELEGATES, RESOLUTION, YEN
from tests.room_display.measuring import unread
from tests.screens.questioning_helpers import Round, hall
from tests.support.browsing import ROOT, pictured

__all__ = ["hall"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

ARTEFACTS = ROOT / "artefacts/reading-whole"
WORDS = "Hỗ trợ hộ gia đình bị thiệt hại do thiên tai theo mức của Trung ương, "
END = " không áp dụng đối với hộ đã nhận."
# Presses "Read on" to the end, and returns the lines that were never whole above it, or were cut.
UNREAD_ON_PHONE = """async (box) => {
  const key = box.querySelector('.read-on'), range = document.createRange();
  const lines = () => [...box.querySelectorAll('h1, li')].flatMap((one) => {
    range.selectNodeContents(one.lastChild);
    return [...range.getClientRects()];
  });
  const unread = new Set(lines().keys());
  for (let press = 0; press < 200; press += 1) {
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    const { top, bottom } = box.getBoundingClientRect();
    const edge = key.hidden ? bottom : key.getBoundingClientRect().top;
    for (const [at, line] of lines().entries()) {
      if (line.top < edge - 3 && line.bottom > edge + 3) return [`line ${at} is cut`];
      if (line.top > top - 3 && line.bottom < edge + 3) unread.delete(at);
    }
    if (key.hidden) break;
    key.click();
  }
  return [...unread];
}"""


def words(letters: int) -> str:
    return (WORDS * 100)[: letters - len(END)] + END


async def whole_on(wall: Page, scene: str, name: str) -> None:
    await wall.wait_for_selector(f".layer:only-child {scene}")
    for width, height in (1920, 1080), (1280, 720):
        await wall.set_viewport_size({"width": width, "height": height})
        assert await unread(wall) == []
        await pictured(wall, ARTEFACTS / f"{name}-{width}.png")


@pytest.mark.parametrize(("title", "text"), [(690, 0), (120, LONGEST), (MAX_TITLE_LENGTH, LONGEST)])
async def test_an_amendment_of_any_length(hall: Round, title: int, text: int) -> None:
    amendment = ProposeAmendment(item=RESOLUTION, text=words(text or title), person=YEN)
    await hall.open(
        OPENED, present(*DELEGATES[:80]), (CHAIR, StartItem(item=RESOLUTION)), (CHAIR, amendment)
    )
    wall, phone = await hall.wall(), await hall.tablet(size=(360, 640))
    chair = await hall.screen(CHAIR, "desk")
    await chair.until(lambda parts: "proceedings" in parts)
    [key] = chair.parts["proceedings"]["amendments"]
    about = Subject(kind=SubjectKind.AMENDMENT, of=key)
    prepared = await chair.ask(PrepareVote(title=words(title), about=about, seconds=600))
    vote = str(prepared["number"])
    await chair.ask(OpenVote(vote=vote))
    await whole_on(wall, ".w-vote", f"vote-{title}")
    await phone.choice("against").click()
    await phone.mine("Đã ghi nhận lúc")
    await pictured(phone.page, ARTEFACTS / f"phone-{title}.png")
    assert await phone.page.locator(".cover .asked").evaluate(UNREAD_ON_PHONE) == []
    await chair.ask(CloseVote(vote=vote))
    await chair.ask(DeclareResult(vote=vote))
    await whole_on(wall, ".w-result.as-numbers", f"result-{title}")
    await pictured(phone.page, ARTEFACTS / f"phone-result-{title}.png")
    assert await phone.page.locator(".votes .asked").evaluate(UNREAD_ON_PHONE) == []
    await chair.ask(FollowMeeting(style="seats"))
    await whole_on(wall, ".w-result.as-seats", f"seats-{title}")

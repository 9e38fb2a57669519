"""In every phase the tablet has one header line and one bottom row: in the hall and from afar."""

import asyncio
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import Command
from hub.meeting.kinds import Form
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.speaking.registration import OpenDebate, OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.documents.rules import Kind
from tests.browsing import ROOT, pictured
from tests.budgets import PHONE, TABLETS, over_budget
from tests.delegate_ui.budget import ON_PHONE, ON_TABLET
from tests.delegate_ui.conftest import OTHERS, RESTED, present
from tests.delegate_ui.sitting import (
    CHAIR,
    CLERK,
    HA,
    INVITEE,
    OPERATOR,
    REMOTE,
    RESOLUTION,
    SECRETARY,
    SITTING,
    SON,
    TECHNICIAN,
    YEN,
)
from tests.delegate_ui.test_elections import PLANNED
from tests.delegate_ui.test_sheet import persons
from tests.layout import Size, layout_faults
from tests.media.devices import Tone
from tests.media.engines.test_browsers import a_tone
from tests.media.pages import talking_browser
from tests.media.screens.test_afar import Screens
from tests.media.through_hub import Hall, HybridScreen, a_hall, reached
from tests.menus import choose
from tests.office.documents.papers import TEXT, papers_in
from tests.test_layout import QUESTIONING, TITLE, plan

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]

ARTEFACTS = ROOT / "artefacts/budgets"
LONG_NAME = "Tôn Nữ Nguyễn Thị Hoàng Diệu Thường"
PEOPLE = {"hall": (HA, Door.SEAT), "home": (REMOTE, Door.SEAT), "room": (OPERATOR, Door.DESK)}
# The narrowest of each way up decide whether words fit; debate and result try all sizes.
FEW_SIZES = (*TABLETS[:2], *TABLETS[4:6], PHONE)
ALL_SIZES = (*TABLETS, PHONE)
SCROLLS = "(one) => one.scrollHeight > one.clientHeight + 1"


class Walk:
    """Three tablets of one sitting, and where they have gone over their budget so far."""

    def __init__(self, served: Hall, chair: HybridScreen, pages: dict[str, Page], language: str):
        self.served, self.chair, self.pages, self.language = served, chair, pages, language
        self.hall, self.home, self.room = pages.values()
        self.faults: list[str] = []

    async def ask(self, person: str, command: Command) -> None:
        await (await self.served.screen(person, "desk")).ask(command)

    async def look(self, phase: str, sizes: tuple[Size, ...] = FEW_SIZES, **selectors: str) -> None:
        """Wait until each named screen shows its selector, and measure it at each size."""
        for name, selector in selectors.items():
            await self.pages[name].locator(selector).first.wait_for(state="attached")
        await asyncio.gather(*(self._check(name, phase, sizes) for name in selectors))

    async def _check(self, name: str, phase: str, sizes: tuple[Size, ...]) -> None:
        page = self.pages[name]
        for size in sizes:
            label = f"{name}-{phase}-{self.language}-{size.width}x{size.height}"
            budget = ON_PHONE if size == PHONE else ON_TABLET
            await page.set_viewport_size({"width": size.width, "height": size.height})
            found = [*await over_budget(page, budget), *await layout_faults(page)]
            found += await hidden_essentials(page, f"{name}-{phase}")
            self.faults += [f"{label}: {fault}" for fault in found]
            await pictured(page, ARTEFACTS / f"{label}.png")

    async def end_speech(self) -> None:
        await self.chair.until(lambda parts: "speech" in parts["floor"])
        await self.chair.ask(EndSpeech(speech=self.chair.parts["floor"]["speech"]["id"]))

    async def declare(self, vote: str) -> None:
        await self.chair.ask(CloseVote(vote=vote))
        await self.chair.until(lambda parts: parts["vote"]["stage"] == "closed")
        await self.chair.ask(DeclareResult(vote=vote))


# In one step, because the list of papers may replace the brief's opening at any moment.
DRAFT_IS_CUT = """() => {
  const bottom = (selector) => document.querySelector(selector).getBoundingClientRect().bottom;
  return bottom(".rd-rows button") > bottom(".going");
}"""


async def hidden_essentials(page: Page, view: str) -> list[str]:
    """Say if the draft, or a part of a result's title, takes scrolling to see."""
    if view.endswith("-result") and await page.locator(".votes .asked").evaluate(SCROLLS):
        return ["the title is not whole"]
    if view == "hall-debate" and await page.evaluate(DRAFT_IS_CUT):
        return ["the draft is out of sight"]
    return []


async def press_gold(page: Page, act: str) -> None:
    gold = page.locator(f".gold[data-act^='{act}']")
    await gold.wait_for()
    await page.evaluate(RESTED)
    await gold.click()


async def arriving(walk: Walk) -> None:
    await walk.look("planned", hall=".apart", home=".apart")
    await walk.ask(*present(*OTHERS, HA, INVITEE))
    await walk.chair.ask(OpenSitting(sitting=SITTING))
    await press_gold(walk.home, "check_in")
    for page in (walk.home, walk.room):
        await press_gold(page, "join:")
    await walk.look("lobby", home=".lobby .device-menu")
    for page in (walk.home, walk.room):
        await press_gold(page, "join:door")
        await page.locator(".af-tools .key").nth(1).click()  # a camera would take a whole core
    await walk.look("door", home=".af[data-state=waiting]")
    await walk.chair.ask(Admit(people=(REMOTE,), places=("ks",)))
    await reached(walk.chair)
    feed = await walk.served.screen(TECHNICIAN, "desk")
    await feed.publish(Party(room="hall"), {Track.VOICE: Tone(440)}, place=True)
    await walk.hall.locator(".top .rec").wait_for()


async def debating(walk: Walk) -> None:
    await walk.chair.ask(StartItem(item=RESOLUTION))
    await walk.chair.ask(OpenRegistration())
    await walk.chair.ask(GiveFloorTo(person=SON))
    await walk.ask(SECRETARY, AskFor(person=YEN))
    await walk.hall.locator(".rd-rows").wait_for()
    await walk.look("debate", ALL_SIZES, hall=".ps", home=".ps", room=".af-band .drum")
    await walk.chair.ask(OpenDebate())
    await walk.look("rebuttal", hall=".edge .half + .half")
    await walk.hall.locator(".edge .half").last.click()
    await walk.look("writing", hall="textarea")
    await walk.hall.locator(".view > .ph .key").click()
    await walk.ask(SECRETARY, AskFor(person=HA))
    await walk.look("queued", hall=".ps.me")
    await walk.hall.locator(".edge .half").click()  # withdraws the request
    await walk.chair.ask(GiveFloorTo(person=HA))
    await walk.look("speaking", hall=".sp.me")
    await walk.chair.ask(GiveFloorTo(person=REMOTE))
    await walk.look("called", home=".af[data-state=called]")
    await press_gold(walk.home, "speak")
    await walk.look("speaking", home=".af-microphone.on")
    await walk.end_speech()


async def voting(walk: Walk) -> None:
    asked = PrepareVote(title=TITLE, item=RESOLUTION, about=THE_DRAFT, seconds=600)
    vote = str((await walk.chair.ask(asked))["number"])
    await walk.look("prepared", hall=".nv", home=".nv")
    await walk.chair.ask(OpenVote(vote=vote))
    await walk.hall.locator(".ch.for").click()
    await walk.look("ballot", hall=".ch.rec")
    await walk.declare(vote)
    await walk.look("result", ALL_SIZES, hall=".vd", home=".vd", room=".vd")


async def rating(walk: Walk) -> None:
    asked = PrepareRating(title=TITLE, persons=persons(4), form=Form.SECRET, item=RESOLUTION)
    vote = str((await walk.chair.ask(asked))["number"])
    await walk.chair.ask(OpenVote(vote=vote))
    await walk.look("secret", hall=".lines")
    await walk.hall.locator(".cover .edge .key").last.click()
    await walk.look("review", hall=".review")
    await walk.declare(vote)
    await walk.look("rated", hall=".sheet-table")


async def questioning(walk: Walk) -> None:
    holder = ListOfficeHolder(person=INVITEE, office="Giám đốc", body="Sở Tài chính")
    await walk.ask(CLERK, holder)
    await walk.ask(CLERK, ProposeGroup(title=TITLE[:150], respondents=(INVITEE,), item=QUESTIONING))
    await walk.chair.until(lambda parts: parts["questioning"]["groups"])
    groups = tuple(walk.chair.parts["questioning"]["groups"])
    await walk.chair.ask(AdoptGroups(groups=groups, decision="Biểu quyết"))
    await walk.chair.ask(StartItem(item=QUESTIONING))
    await walk.chair.ask(OpenRegistration())
    await walk.look("questioning", hall=".qs", home=".qs")


async def electing(walk: Walk) -> None:
    await walk.ask(CLERK, replace(PLANNED, title=TITLE))
    label = "Bầu cử" if walk.language == "vi" else "Elections"
    await choose(walk.hall, label)
    await walk.look("election", hall=".el")
    await walk.hall.locator(".post .head button").last.click()
    await walk.look("nominating", hall="#find")
    for _ in range(2):
        await walk.hall.locator(".view > .ph .key").click()


async def pausing(walk: Walk) -> None:
    await walk.chair.ask(SuspendSitting(sitting=SITTING))
    await walk.look("break", hall=".arches", home=".arches", room=".arches")


def file_papers(data: Path) -> None:
    with papers_in(data) as papers:
        for kind in (Kind.SUBMISSION, Kind.DRAFT_RESOLUTION):
            papers.add(TEXT, item=RESOLUTION, kind=kind)


@pytest.mark.usefixtures("bundled")
@pytest.mark.parametrize("language", ["vi", "en"])
async def test_the_bars_keep_their_budget_in_every_phase(tmp_path: Path, language: str) -> None:
    made = plan()
    named = (replace(one, name=LONG_NAME) if one.id == HA else one for one in made.people)
    async with (
        a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as served,
        talking_browser(a_tone(tmp_path)) as browser,
    ):
        await served.opens(replace(made, people=tuple(named)))
        await asyncio.to_thread(file_papers, served.hub.data)
        theme = "light" if language == "vi" else "dark"
        chosen = {"nghitruong.language": language, "nghitruong.theme": theme}
        screens = Screens(served, browser, f"Object.assign(localStorage, {chosen})")
        pages = {
            name: await screens.open("/tablet", person, door, (1180, 820))
            for name, (person, door) in PEOPLE.items()
        }
        for page in pages.values():
            await page.emulate_media(reduced_motion="reduce")
        walk = Walk(served, await served.screen(CHAIR, "desk"), pages, language)
        for phases in (arriving, debating, voting, rating, questioning, electing, pausing):
            await phases(walk)
    assert not walk.faults, "\n".join(walk.faults)

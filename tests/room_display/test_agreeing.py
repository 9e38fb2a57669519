"""Desk, preview, tablet and wall say the same of every vote, and what they say is what happened."""

import asyncio
import random
import re
from collections import Counter
from contextlib import AsyncExitStack, asynccontextmanager
from decimal import ROUND_HALF_UP, Decimal
from typing import Any, NamedTuple

import pytest
from playwright.async_api import Locator, Page, expect

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.agenda_versions import ProposeAgendaChange
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.kinds import AttendanceKind, Choice, Form, SceneKind, SubjectKind
from hub.meeting.personnel.elections import Nominate, PlanElection
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.election_state import Post
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import ConfirmCount, EnterHands, EnterPaper
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.chair_console.page import unfold_hall
from tests.room_display.conftest import Chamber, shows
from tests.room_display.council import CHAIR, CLERK, SECRETARY, SITTING, TITLES, council, ids
from tests.room_display.measuring import readable
from tests.support.browsing import ROOT, pictured
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

# Every text but the running clock's, with its size, colour and place as shares of the wall's width.
DRAWN = """(wall) => {
  const frame = wall.getBoundingClientRect();
  return [...wall.querySelectorAll('.w-main *')]
    .filter((one) => one.offsetWidth && !one.closest('.drum') && one.textContent).map((one) => {
      const box = one.getBoundingClientRect(), style = getComputedStyle(one);
      const places = [box.left - frame.left, box.top - frame.top, box.height];
      return [one.textContent.replace(/\\d\\d:\\d\\d/, ''), style.color,
        parseFloat(style.fontSize) / wall.offsetWidth, ...places.map((at) => at / frame.width)];
    });
}"""


class Screens(NamedTuple):
    desk: Page
    tablet: Page
    wall: Page

    @property
    def walls(self) -> tuple[Locator, Locator]:
        return self.wall.locator(".layer:last-child .w-wall"), self.desk.locator(".w-wall")


async def screens(chamber: Chamber) -> Screens:
    pages = []
    for who, door, path in ((CHAIR, Door.DESK, "desk"), ("D002", Door.SEAT, "tablet")):
        page = await chamber.browser.new_page(viewport={"width": 1366, "height": 768})
        url, signed = chamber.hub.url, await asyncio.to_thread(chamber.hub.cookies, who, door, path)
        await page.context.add_cookies(
            [{"name": k, "value": signed[k], "url": url} for k in signed]
        )
        await page.goto(f"{url}/{path}")
        pages.append(page)
    await unfold_hall(pages[0])
    return Screens(pages[0], pages[1], await chamber.wall())


async def reads(place: Locator, *texts: object) -> None:
    await expect(place).to_have_text([str(one) for one in texts], timeout=PATIENCE_MS)


async def has(place: Locator, words: str) -> None:
    pattern = re.compile(r"\s".join(map(re.escape, words.split())))
    await expect(place).to_contain_text(pattern, timeout=PATIENCE_MS)


async def preview_is_wall(all_of: Screens) -> None:
    for page in all_of:
        await page.evaluate("document.fonts.ready.then(() => new Promise(requestAnimationFrame))")
    wall, preview = [await one.evaluate(DRAWN) for one in all_of.walls]
    assert wall
    assert preview == [pytest.approx(one, abs=0.002) for one in wall]


async def opened(chamber: Chamber, **asked: Any) -> str:
    vote = str((await chamber.ask(PrepareVote(**asked)))["number"])
    await chamber.ask(OpenVote(vote=vote))
    return vote


@asynccontextmanager
async def voters(chamber: Chamber):
    """Connect each voter once. One who had only just come back would count as cut off."""
    async with AsyncExitStack() as connected:
        seats = {}

        async def connect(who: str):
            if who not in seats:
                seats[who] = await connected.enter_async_context(chamber.hub.screen(who))
            return seats[who]

        yield connect


async def pressed(chamber: Chamber, vote: str, form: Form, did: dict[str, str], seat_of) -> None:
    press = CastBallot if form is Form.NAMED else DropSecretBallot
    for who, what in did.items():
        seat = await seat_of(who)
        if what != "silent":
            await seat.ask(press(vote=vote, choice=Choice(what)))
    await chamber.ask(CloseVote(vote=vote))
    await (await chamber.desk()).until(lambda parts: "tally" in parts["vote"], PATIENCE)


async def counted(chamber: Chamber, vote: str, form: Form, did: dict[str, str]) -> None:
    n = Counter(did.values())
    hands: dict[str, Any] = {
        "in_favour": n["for"],
        "against": n["against"],
        "abstain": n["abstain"],
    }
    papers = hands | {
        "issued": len(did),
        "returned": len(did) - n["silent"],
        "invalid": n["invalid"],
    }
    count = (
        EnterHands(vote=vote, **hands) if form is Form.HANDS else EnterPaper(vote=vote, **papers)
    )
    await chamber.ask(CloseVote(vote=vote))
    entry = str((await chamber.ask(count, CLERK))["number"])
    await chamber.ask(ConfirmCount(vote=vote, entry=entry), SECRETARY)


def share(part: int, whole: int) -> str:
    exact = (Decimal(100 * part) / whole).quantize(Decimal("0.01"), ROUND_HALF_UP)
    return f"{exact} %".replace(".", ",")


async def all_tell(all_of: Screens, n: Counter[str], total: int) -> None:
    """Compare every screen with figures that are worked out here, from what people did."""
    counts, needed = [n["for"], n["against"], n["abstain"]], total // 2 + 1
    apart = [n["silent"], *([n["invalid"]] if n["invalid"] else []), total - n.total()]
    said = f"Tán thành đạt {share(n['for'], total)} tổng số {total} đại biểu"
    said += "" if n["for"] >= needed else f"Cần {needed} tán thành"
    own = (page.locator(".stage, .votes") for page in (all_of.desk, all_of.tablet))
    for screen in (*own, *all_of.walls):
        await reads(screen.locator(".vd p"), said)
        await reads(screen.locator(".choice-counts dd"), *counts)
        await reads(screen.locator(".other-counts > span b"), *apart)
    for page in (all_of.desk, all_of.tablet):
        why = await page.locator(".res .whytext").text_content()
        assert f"{share(n['for'], n.total())} số {n.total()} đại" in " ".join(why.split())
        assert f"{' + '.join(map(str, counts + apart))} = {total}" in why


@pytest.mark.parametrize(
    "seed", [1, *(pytest.param(seed, marks=pytest.mark.soak) for seed in range(2, 30))]
)
async def test_all_screens_tell_the_same_figures(chamber: Chamber, seed: int) -> None:
    dice = random.Random(seed)
    total = dice.randint(17, 31)
    await chamber.open(lambda past: past.opened(), council(total, sites=0, secret_electronic=True))
    here, late = [*ids(total)[:10], *ids(total)[15:]], ids(total)[10:14]
    all_of = await screens(chamber)
    forms, items = dice.sample([*Form], 4), dice.sample([*TITLES], 4)
    async with voters(chamber) as seat_of:
        for form, item, comes in zip(forms, items, late, strict=True):
            here.append(comes)
            came = RecordAttendance(sitting=SITTING, people=(comes,), kind=AttendanceKind.PRESENT)
            await chamber.ask(came, CLERK)
            await chamber.ask(StartItem(item=item))
            vote = await opened(chamber, title=TITLES[item][1], item=item, form=form, seconds=600)
            heads = all_of.desk.locator(".stage.vote"), all_of.tablet.locator(".votes .it")
            for place in (*heads, *(wall.locator(".w-vote") for wall in all_of.walls)):
                await has(place, f"Mục {item}")
            await preview_is_wall(all_of)
            did = {who: dice.choice(["for"] * 5 + ["against", "abstain", "silent"]) for who in here}
            if form is Form.PAPER:
                did |= dict.fromkeys(dice.sample(here, dice.randint(1, 3)), "invalid")
            if form in (Form.NAMED, Form.SECRET):
                await pressed(chamber, vote, form, did, seat_of)
            else:
                await counted(chamber, vote, form, did)
            await chamber.ask(DeclareResult(vote=vote))
            await all_tell(all_of, Counter(did.values()), total)
            await looked_at(all_of, f"{seed}-{form}")


async def looked_at(all_of: Screens, name: str) -> None:
    for screen, page in all_of._asdict().items():
        await pictured(page, ROOT / f"artefacts/agreeing/{name}-{screen}.png")
    await preview_is_wall(all_of)
    await readable(all_of.wall)


async def a_change(chamber: Chamber) -> tuple[Subject, str]:
    added = InsertItem(title="Tờ trình về hỗ trợ sau bão số 5", sitting=SITTING)
    proposed = await chamber.ask(ProposeAgendaChange(alterations=(added,), reason="Việc cấp bách"))
    about = Subject(kind=SubjectKind.AGENDA, of=str(proposed["number"]))
    return about, f"Thêm mục 58: {added.title}"


async def candidates(chamber: Chamber) -> tuple[Subject, str]:
    planned = PlanElection(title="Bầu cử", posts=(Post(id="p", name="Phó Chủ tịch UBND"),))
    election = str((await chamber.ask(planned, CLERK))["number"])
    for name in ("Lê Văn An", "Hồ Thị Bé"):
        await chamber.ask(Nominate(election=election, post="p", name=name, by="Chủ tịch"), CLERK)
    about = Subject(kind=SubjectKind.PROCEDURE, of=election, part="candidates")
    return about, "Phó Chủ tịch UBND (bầu 1 người): Lê Văn An, Hồ Thị Bé"


@pytest.mark.long
async def test_ballot_and_result_name_what_is_voted_on(chamber: Chamber) -> None:
    await chamber.open(lambda past: past.opened(), council(17, sites=0))
    all_of = await screens(chamber)
    for put in (a_change, candidates):
        about, line = await put(chamber)
        vote = await opened(chamber, title="Thông qua đề nghị", about=about, seconds=600)
        for place in (all_of.tablet.locator(".cover"), *all_of.walls):
            await reads(place.locator("ol li"), line)
        await looked_at(all_of, f"{put.__name__}-vote")
        async with voters(chamber) as seat_of:
            await pressed(chamber, vote, Form.NAMED, dict.fromkeys(ids(10), "for"), seat_of)
        await chamber.ask(DeclareResult(vote=vote))
        await shows(all_of.wall, "result")
        for place in (all_of.tablet.locator(".votes"), *all_of.walls):
            await has(place, "THÔNG QUA")
            await reads(place.locator("ol li"), line)
        await looked_at(all_of, f"{put.__name__}-result")


async def test_the_preview_is_the_wall_in_the_other_scenes(chamber: Chamber) -> None:
    await chamber.open(lambda past: past.opened("47").did(CHAIR, GiveFloorTo(person="M1")))
    all_of = await screens(chamber)
    for kind in ("welcome", "item", "speaker", "queue", "attendance", "break", "notice"):
        await chamber.ask(ShowScene(kind=SceneKind(kind), text="Mời đại biểu về chỗ"))
        for wall in all_of.walls:
            await expect(wall).to_have_attribute("data-scene", kind, timeout=PATIENCE_MS)
        await looked_at(all_of, kind)

"""In no phase of a sitting is anything cut or covered: with large text, on small screens."""

import asyncio
from itertools import starmap
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.async_api import Browser, Page, expect

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import Command
from hub.meeting.kinds import AttendanceKind, Choice, Form, ItemKind, SceneKind
from hub.meeting.media.admission import Admit
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.hall import FollowMeeting, ShowScene
from hub.meeting.sitting.home import HOME, HOME_NAME
from hub.meeting.sitting.notices import SendMessage
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.sitting.sittings import CloseSitting, SuspendSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.speaking.microphones import CutMicrophone
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.meeting import Room
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.amendments import WithdrawAmendment
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.browsing import ROOT
from tests.delegate_ui.conftest import OTHERS, present
from tests.delegate_ui.sitting import (
    CHAIR,
    CLERK,
    DISCUSSION,
    HA,
    INVITEE,
    REMOTE,
    RESOLUTION,
    SECRETARY,
    SITTING,
    SON,
    YEN,
    council,
)
from tests.delegate_ui.test_amendments import BY_YEN
from tests.delegate_ui.test_elections import PLANNED
from tests.delegate_ui.test_sheet import persons
from tests.layout import Size, faults_at, layout_faults
from tests.media.at_home import from_menu, key, opens_microphone, press_due, reaches
from tests.media.engines.test_browsers import a_tone
from tests.media.pages import talking_browser
from tests.media.screens.test_afar import Screens
from tests.media.through_hub import Hall, HybridScreen, a_hall
from tests.office.documents.papers import TEXT, papers_in
from tests.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(280)]

ARTEFACTS = ROOT / "artefacts/layout"
TABLET = (
    Size(800, 1280, 32),  # text at 200 %, either way up
    Size(1280, 800, 32),
    Size(844, 390, 32),  # a phone held sideways, with text at 200 % and without
    Size(844, 390),
    Size(640, 400),  # a browser's zoom of 200 % and of 150 %
    Size(853, 533),
)
SIZES = {
    "hall": TABLET,
    "home": TABLET,
    "desk": (Size(683, 384), Size(1280, 720)),
    "wall": (Size(1920, 1080), Size(1024, 768)),
}
TITLE = (
    "Thông qua dự thảo Nghị quyết quy định nguyên tắc, tiêu chí, định mức phân bổ vốn ngân sách "
    "trung ương và tỷ lệ vốn đối ứng của ngân sách địa phương thực hiện Chương trình mục tiêu "
    "quốc gia xây dựng nông thôn mới, giảm nghèo bền vững và phát triển kinh tế - xã hội vùng "
    "đồng bào dân tộc thiểu số và miền núi giai đoạn 2026 - 2030 trên địa bàn tỉnh Hương Giang "
    "(sửa đổi, bổ sung lần thứ hai, năm 2027)."
)
QUESTIONING = "32"
FAULTY = {
    "is cut by": "<p style='overflow: hidden; height: 8px'>Tán thành</p>",
    "is off the screen": "<p style='margin-left: 99vw; white-space: nowrap'>Tán thành</p>",
    "lies on": "<p>Tán thành</p><p style='margin-top: -2em'>Không tán thành</p>",
    "is covered by": "<p>Tán thành<p style='position: fixed; inset: -2em; background: red'>",
    "breaks in a word": "<p style='width: 1em; overflow-wrap: anywhere'>Tán thành</p>",
    "px high": "<p style='overflow: auto; height: 1em'>Tán<br>thành</p>",
    "must be scrolled": "<div style='overflow: auto; height: 4em'><p class=ch style='height: 5em'>",
}


def plan() -> Plan:
    """Return a council with one delegate at home, whose items have the longest title."""
    made = council(secret_electronic=True)
    long = (DISCUSSION, QUESTIONING, RESOLUTION)
    items = (replace(one, title=TITLE) if one.id in long else one for one in made.items)
    return replace(
        made,
        items=tuple(
            replace(one, kind=ItemKind.QUESTIONING) if one.id == QUESTIONING else one
            for one in items
        ),
        rooms=(*made.rooms, Room(id=HOME, name=HOME_NAME, kind="remote", joins="hall")),
        people=tuple(replace(one, room=HOME) if one.id == REMOTE else one for one in made.people),
    )


class Walk:
    """The four screens of one sitting, and the faults found on them so far."""

    def __init__(self, served: Hall, chair: HybridScreen, pages: dict[str, Page]) -> None:
        self.served, self.chair, self.pages = served, chair, pages
        self.hall, self.home, self.desk, self.wall = pages.values()
        self.faults: list[str] = []

    async def ask(self, person: str, command: Command, screen: str = "desk") -> None:
        await (await self.served.screen(person, screen)).ask(command)

    async def look(self, phase: str, **selectors: str) -> None:
        """Wait until each named screen shows its selector, and check it at all its sizes."""

        async def check(name: str, selector: str) -> None:
            page = self.pages[name]
            await page.locator(selector).first.wait_for(state="attached")
            found = await faults_at(page, SIZES[name], ARTEFACTS / f"{name}-{phase}")
            self.faults += found

        await asyncio.gather(*starmap(check, selectors.items()))

    async def close(self, vote: str) -> None:
        await self.chair.ask(CloseVote(vote=vote))
        await self.chair.until(lambda parts: parts["vote"]["stage"] == "closed")

    async def end_speech(self) -> None:
        await self.chair.until(lambda parts: "speech" in parts["floor"])
        await self.chair.ask(EndSpeech(speech=self.chair.parts["floor"]["speech"]["id"]))


def scene(name: str) -> str:
    return f'.layer:only-child .w-wall[data-scene="{name}"]'


async def arriving(walk: Walk) -> None:
    await walk.look("planned", hall=".apart", home=".apart", desk=".quiet", wall=".w-wall")
    await walk.ask(*present(*OTHERS, HA, INVITEE))
    afar = RecordAttendance(sitting=SITTING, people=(REMOTE, "D85"), kind=AttendanceKind.ONLINE)
    await walk.ask(CLERK, afar)
    await walk.chair.ask(OpenSitting(sitting=SITTING))
    await walk.chair.ask(ShowScene(kind=SceneKind.ATTENDANCE))
    await walk.look("opened", hall=".going", home=".going", wall=scene("attendance"))
    await walk.wall.locator(".w-apart", has_text="Tại điểm cầu 1Tại nhà 1").wait_for()
    await walk.chair.ask(FollowMeeting(style="seats"))
    await press_due(walk.home, "Tham gia từ xa")
    await walk.look("lobby", home=".lobby .device-menu")
    await press_due(walk.home, "Xin vào phòng họp")
    await walk.look("door", home=".af[data-state=waiting]")
    await walk.home.locator(".af-tools .key").nth(1).click()  # a camera would take a whole core
    await walk.chair.ask(Admit(people=(REMOTE,)))
    await reaches(walk.home, "listening")


async def discussing(walk: Walk) -> None:
    await walk.chair.ask(StartItem(item=DISCUSSION))
    await walk.chair.ask(OpenRegistration())
    asks = ".gold:has-text('Đăng ký phát biểu')"
    await walk.look("item", hall=asks, home=asks, desk=".whole", wall=scene("item"))


async def browsing(walk: Walk) -> None:
    views = {"seats": "Sơ đồ chỗ ngồi", "settings": "Cài đặt máy này", "leave": "Báo về sớm"}
    for name, view in views.items():
        await from_menu(walk.hall, view)
        await walk.look(name, hall=f"#view:has-text('{view}')")
    await key(walk.hall, "Trở lại").first.click()
    await key(walk.hall, "Gửi ý kiến bằng văn bản").click()
    await key(walk.home, "Chương trình").click()
    await walk.look("writing", hall="textarea", home=".agenda")
    await key(walk.hall, "Trở lại").first.click()
    await key(walk.home, "Chương trình").click()
    for page in (walk.hall, walk.home):
        await page.locator(".rd-rows button").first.click()
    await walk.look("reading", hall=".rd-pages [data-word]", home=".rd-pages [data-word]")
    for page in (walk.hall, walk.home):
        await page.locator(".rd-back").click()


async def queueing(walk: Walk) -> None:
    await walk.chair.ask(GiveFloorTo(person=SON))
    for person in (YEN, HA, REMOTE):
        await walk.ask(SECRETARY, AskFor(person=person))
    await walk.chair.ask(SendMessage(text="Mời các đại biểu ở lại hội trường sau phiên họp."))
    await walk.look(
        "queue", hall=".strip", home=".strip", desk=".stage .drum", wall=scene("speaker")
    )
    for page in (walk.hall, walk.home):
        await page.locator(".strip .key").last.click()


async def speaking(walk: Walk) -> None:
    await walk.chair.ask(GiveFloorTo(person=HA))
    await walk.look("speaking", hall=".sp.me")
    await walk.chair.ask(GiveFloorTo(person=REMOTE))
    await walk.look("called", home=".af[data-state=called]", desk=".audible")
    await opens_microphone(walk.home)
    await walk.look("speaking", home=".af-microphone.on", wall=".layer:only-child .w-name")
    await walk.wall.goto("about:blank")  # the desk raises an alarm when the wall cannot sound
    await walk.look("alarm", desk=".chain .broken")
    current = walk.desk.locator(".agenda .now")
    await expect(current).to_be_in_viewport(ratio=0.98, timeout=PATIENCE_MS)
    await walk.wall.go_back()
    await walk.chair.ask(CutMicrophone(person=REMOTE))
    await walk.look("cut", home=".af[data-state=cut]")
    await walk.end_speech()


async def questioning(walk: Walk) -> None:
    holder = ListOfficeHolder(person=INVITEE, office="Giám đốc", body="Sở Tài chính")
    await walk.ask(CLERK, holder)
    await walk.ask(CLERK, ProposeGroup(title=TITLE[:150], respondents=(INVITEE,), item=QUESTIONING))
    await walk.chair.until(lambda parts: parts["questioning"]["groups"])
    groups = tuple(walk.chair.parts["questioning"]["groups"])
    await walk.chair.ask(AdoptGroups(groups=groups, decision="Biểu quyết"))
    await walk.chair.ask(StartItem(item=QUESTIONING))
    await walk.chair.ask(OpenRegistration())
    await walk.ask(SON, RegisterQuestion(), "tablet")
    await walk.chair.until(lambda parts: parts["floor"]["order"])
    await walk.chair.ask(GiveFloor(request=walk.chair.parts["floor"]["order"][0]))
    await walk.look(
        "questioning", hall=".about", home=".about", desk=".stage .drum", wall=scene("questioning")
    )
    await walk.end_speech()


async def lose_the_deciding_tablet(walk: Walk, vote: str) -> None:
    """Close the vote one ballot short of adoption, while the hall's tablet is away."""
    await walk.hall.goto("about:blank")
    cookies = await asyncio.to_thread(walk.served.hub.all_cookies, OTHERS[-42:])
    tablets = await asyncio.gather(*map(walk.served.opened, cookies))
    await asyncio.gather(*(one.ask(CastBallot(vote=vote, choice=Choice.FOR)) for one in tablets))
    await walk.look("lost", desk=".connections:has-text('1 đại biểu mất kết nối')")
    await walk.close(vote)
    await walk.look("cut-off", desk=".gold:has-text('Biểu quyết lại')")
    await walk.hall.go_back()


async def amending(walk: Walk) -> None:
    await walk.chair.ask(StartItem(item=RESOLUTION))
    await walk.ask(CLERK, BY_YEN)
    await walk.look("amendments", hall=".am", desk=".stage")
    await key(walk.hall, "Đề nghị sửa đổi").click()
    await walk.look("amending", hall="#amendment")
    await key(walk.hall, "Trở lại").first.click()
    (amendment,) = walk.chair.parts["proceedings"]["amendments_order"]
    await walk.ask(CLERK, WithdrawAmendment(amendment=amendment, reason="Đã được tiếp thu"))


async def voting(walk: Walk) -> None:
    asked = PrepareVote(title=TITLE, item=RESOLUTION, about=THE_DRAFT, seconds=600)
    vote = str((await walk.chair.ask(asked))["number"])
    await walk.look("prepared", hall=".nv", home=".nv", desk=".terms")
    await walk.chair.ask(OpenVote(vote=vote))
    await walk.hall.locator(".ch.for").click()
    await walk.look("vote", hall=".ch.rec", home=".ch", desk=".pressed", wall=scene("vote"))
    await walk.home.locator(".cover").get_by_text("Không có tiếng từ hội trường").wait_for()
    await walk.close(vote)
    await walk.look("counted", hall=".votes", home=".votes", desk=".stage .closed")
    await walk.chair.ask(DeclareResult(vote=vote))
    await walk.look("result", hall=".vd", home=".vd", desk=".vd")
    again = str((await walk.chair.ask(replace(asked, repeats=vote)))["number"])
    await walk.chair.ask(OpenVote(vote=again))
    await lose_the_deciding_tablet(walk, again)
    await walk.chair.ask(DeclareResult(vote=again))
    for style in ("numbers", "seats"):
        await walk.chair.ask(FollowMeeting(style=style))
        await walk.look(f"result-{style}", wall=f".layer:only-child .as-{style} h1 b")
    await from_menu(walk.hall, "Kết quả các lần biểu quyết")
    await walk.look("past", hall=".past .my:has-text('Mất kết nối có mặt, không có phiếu')")
    await key(walk.hall, "Trở lại").click()


async def counting(walk: Walk) -> None:
    asked = PrepareVote(title=TITLE, item=RESOLUTION, about=THE_DRAFT, form=Form.PAPER)
    vote = str((await walk.chair.ask(asked))["number"])
    await walk.chair.ask(OpenVote(vote=vote))
    await walk.look("paper", desk=".count")
    await walk.desk.locator(".count .foot .key").click()
    await walk.desk.locator("dialog[open] .fields > .key").first.click()
    await walk.look("paper-typing", desk=".count input")
    await walk.chair.ask(AnnulVote(vote=vote, reason="Phiếu in sai"))


async def nominating(walk: Walk) -> None:
    await walk.ask(CLERK, replace(PLANNED, title=TITLE))
    await from_menu(walk.hall, "Bầu cử")
    await walk.look("candidates", hall=".el", desk=".stage")
    await walk.hall.locator(".post .head button").last.click()
    await walk.hall.locator("#find").fill("ha")
    await walk.look("nominating", hall=".found button")
    for _ in range(2):
        await key(walk.hall, "Trở lại").first.click()


async def rating(walk: Walk) -> None:
    asked = PrepareRating(title=TITLE, persons=persons(4), form=Form.SECRET, item=RESOLUTION)
    vote = str((await walk.chair.ask(asked))["number"])
    await walk.chair.ask(OpenVote(vote=vote))
    lines = ".lines"
    await walk.look("sheet", hall=lines, home=lines, desk=".pressed", wall=scene("sheet-vote"))
    await walk.hall.locator(".cover .edge .key").last.click()
    await walk.look("review", hall=".review")
    await walk.close(vote)
    await walk.chair.ask(DeclareResult(vote=vote))
    table = ".sheet-table"
    await walk.look("rated", hall=table, home=table, desk=".aloud", wall=scene("sheet-result"))


async def leaving(walk: Walk) -> None:
    await walk.chair.ask(StartItem(item="47"))
    await walk.chair.ask(SuspendSitting(sitting=SITTING))
    await walk.look("break", hall=".arches", home=".arches", desk=".break", wall=scene("break"))
    await walk.chair.ask(CloseSitting(sitting=SITTING))
    await walk.look("closed", hall=".apart", home=".apart", desk=".quiet a.key")


PHASES = (
    arriving,
    discussing,
    browsing,
    queueing,
    speaking,
    questioning,
    amending,
    voting,
    counting,
    rating,
    nominating,
    leaving,
)


def file_a_paper(data: Path) -> None:
    with papers_in(data) as papers:
        papers.add(TEXT, item=DISCUSSION)


@pytest.mark.usefixtures("bundled")
async def test_nothing_is_cut_or_covered_in_any_phase(tmp_path: Path) -> None:
    assert len(TITLE) == 400
    async with (
        a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as served,
        talking_browser(a_tone(tmp_path)) as browser,
    ):
        await served.opens(plan())
        await asyncio.to_thread(file_a_paper, served.hub.data)
        screens, window = Screens(served, browser), (1280, 720)
        pages = {
            "hall": await screens.open("/tablet", HA, Door.SEAT, window),
            "home": await screens.open("/tablet", REMOTE, Door.SEAT, window),
            "desk": await screens.open("/desk", CHAIR, Door.DESK, window),
            "wall": await screens.open("/display", "W1", Door.WALL, window),
        }
        for page in pages.values():
            await page.emulate_media(reduced_motion="reduce")
        walk = Walk(served, await served.screen(CHAIR, "desk"), pages)
        for phases in PHASES:
            await phases(walk)
    assert not walk.faults, "\n".join(walk.faults)


@pytest.mark.asyncio(loop_scope="session")
async def test_each_kind_of_fault_is_found(browser: Browser) -> None:
    page = await browser.new_page()
    for fault, markup in FAULTY.items():
        await page.set_content(markup)
        assert fault in " ".join(await layout_faults(page))
    await page.close()

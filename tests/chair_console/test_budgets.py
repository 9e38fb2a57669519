"""The desk stays calm in every phase: low bars that never wrap, few controls, a long agenda."""

import pytest
from msgspec.structs import replace
from playwright.async_api import Browser, Page, expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import AttendanceKind, Form, ItemKind
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.meeting import Item
from hub.meeting.verifiable.key_ceremony import BeginSealing
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.screen import SocketScreen
from tests.chair_console import groups_helpers
from tests.chair_console.box.hall import a_council, a_hall
from tests.chair_console.budgets_helpers import (
    SIZES,
    Watched,
)
from tests.chair_console.chamber import ARTEFACTS, DISCUSSED, OPENED, PRESENT, Chamber, present
from tests.chair_console.room_helpers import LONGEST_TITLE
from tests.delegate_ui import elections_helpers as elections
from tests.delegate_ui.boxing import close_vote, open_vote, with_election
from tests.delegate_ui.sheet_helpers import persons
from tests.delegate_ui.sitting import (
    CHAIR,
    CLERK,
    DISCUSSION,
    INVITEE,
    PHONG,
    REMOTE,
    RESOLUTION,
    SECRETARY,
    SITTING,
    SON,
    YEN,
    council,
    name_of,
)
from tests.hub.served import Hub
from tests.hub.verifiable.council import MEMBERS
from tests.support.browsing import pictured
from tests.support.layout import Size

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]

QUESTIONING = "32"
TITLE = f"Thông qua dự thảo {LONGEST_TITLE}"


def plan() -> Plan:
    """Return a demonstration with a long name, whose many items have long titles."""
    made = council(demonstration=True, secret_electronic=True)
    kinds = {QUESTIONING: ItemKind.QUESTIONING}
    items = [replace(one, kind=kinds.get(one.id, one.kind)) for one in made.items]
    items = [replace(one, title=TITLE) if one.id == DISCUSSION else one for one in items]
    items += [
        Item(id=f"r{number}", title=TITLE, kind=ItemKind.VOTE, minutes=6, sitting=SITTING)
        for number in range(12)
    ]
    return replace(made, items=tuple(items))


class Walk(Watched):
    """The chair's desk in one sitting."""

    def __init__(self, chamber: Chamber, page: Page, chair: SocketScreen, language: str) -> None:
        super().__init__(page, language)
        self.chamber, self.chair = chamber, chair

    async def open_vote(self, prepared: PrepareVote | PrepareRating, name: str) -> str:
        vote = str((await self.chair.ask(prepared))["number"])
        await self.look(f"{name}-prepared", ".stage.prepared")
        await self.chair.ask(OpenVote(vote=vote))
        await self.look(f"{name}-open", ".stage.open")
        return vote

    async def declare(self, vote: str, name: str) -> None:
        await self.chair.ask(CloseVote(vote=vote))
        await self.look(f"{name}-closed", ".stage.closed")
        await self.chair.ask(DeclareResult(vote=vote))
        await self.look(f"{name}-result", ".stage.declared")

    async def end_speech(self) -> None:
        await self.chair.until(lambda parts: "speech" in parts["floor"])
        await self.chair.ask(EndSpeech(speech=self.chair.parts["floor"]["speech"]["id"]))


async def debating(walk: Walk) -> None:
    await walk.look("planned", ".quiet")
    await walk.chamber.ask(*OPENED)
    await walk.chamber.ask(*DISCUSSED)
    await walk.chair.ask(OpenRegistration())
    await walk.look("item", ".whole")
    for person in (YEN, REMOTE, SON):
        await walk.chamber.ask(SECRETARY, AskFor(person=person))
    await walk.chair.ask(GiveFloorTo(person=PHONG))
    await walk.look("speech", ".stage .drum")
    await walk.chair.ask(GiveFloorTo(person=REMOTE))
    await walk.look("remote", f".stage .name:has-text('{name_of(int(REMOTE[1:]) - 1)}')")
    await walk.end_speech()


async def questioning(walk: Walk) -> None:
    ask, chair = walk.chamber.ask, walk.chair
    await ask(CLERK, ListOfficeHolder(person=INVITEE, office="Giám đốc", body="Sở Tài chính"))
    await ask(CLERK, ProposeGroup(title=TITLE[:150], respondents=(INVITEE,), item=QUESTIONING))
    await chair.until(lambda parts: parts["questioning"]["groups"])
    groups = tuple(chair.parts["questioning"]["groups"])
    await chair.ask(AdoptGroups(groups=groups, decision="Biểu quyết"))
    await chair.ask(StartItem(item=QUESTIONING))
    await chair.ask(OpenRegistration())
    await ask(SON, RegisterQuestion(), "tablet")
    await chair.until(lambda parts: parts["questioning"]["questions"] and parts["floor"]["order"])
    await chair.ask(GiveFloor(request=chair.parts["floor"]["order"][0]))
    await walk.look("questioning", ".stage .question")
    await walk.end_speech()


async def voting(walk: Walk) -> None:
    await walk.chair.ask(StartItem(item=RESOLUTION))
    named = PrepareVote(title=TITLE, item=RESOLUTION, seconds=600)
    await walk.declare(await walk.open_vote(named, "vote"), "vote")
    paper = await walk.open_vote(PrepareVote(title="Miễn nhiệm", form=Form.PAPER), "paper")
    await walk.chair.ask(AnnulVote(vote=paper, reason="Phiếu in sai"))
    await walk.chamber.ask(CLERK, elections.PLANNED)
    await walk.chair.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự"))
    rating = PrepareRating(title="Lấy phiếu tín nhiệm", persons=persons(4), form=Form.SECRET)
    await walk.declare(await walk.open_vote(rating, "secret"), "secret")
    await walk.chair.ask(SuspendSitting(sitting=SITTING))
    await walk.look("break", ".break")


@pytest.mark.parametrize(("language", "theme"), [("vi", "light"), ("en", "dark")])
async def test_every_phase_keeps_its_budget(chamber: Chamber, language: str, theme: str) -> None:
    online = RecordAttendance(sitting=SITTING, people=(REMOTE,), kind=AttendanceKind.ONLINE)
    await chamber.open(present(*PRESENT), (CLERK, online), plan=plan())
    page = await chamber.desk(language=language, theme=theme)
    walk = Walk(chamber, page, await chamber.screen(CHAIR, "desk"), language)
    for phase in (debating, questioning, voting):
        await phase(walk)
    assert not walk.faults, "\n".join(walk.faults)


async def test_group_discussion_keeps_the_budget(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, plan=groups_helpers.planned())
    group = Watched(await groups_helpers.desk_of(chamber, groups_helpers.LEADS, "to1"), "vi")
    await group.look("group-planned", ".quiet")
    async with chamber.hub.screen(groups_helpers.LEADS, "desk", room="to1") as leader:
        await leader.ask(StartItem(room="to1", item="g"))
        await leader.ask(OpenRegistration(room="to1"))
        await leader.ask(GiveFloorTo(room="to1", person=groups_helpers.SPEAKS))
    await group.look("group-speech", ".stage .drum")
    hall = Watched(await chamber.desk(language="en"), "en")
    await hall.look("groups", ".agenda .ag")
    assert not group.faults + hall.faults, "\n".join(group.faults + hall.faults)


async def test_nominating_keeps_the_budget(chamber: Chamber) -> None:
    await chamber.open(*elections.LISTED, plan=elections.plan())
    desk = Watched(await chamber.desk(language="en"), "en")
    await desk.look("nominating", ".stage")
    assert not desk.faults, "\n".join(desk.faults)


async def test_a_verifiable_election_keeps_the_budget(hub: Hub, browser: Browser) -> None:
    async with a_hall(with_election(a_council(hub, 16).enrolled()), browser) as hall:
        room, desk = hall.room, Watched(hall.desk, "vi", least_lines=4)  # all that it has
        await desk.look("election-prepared", ".edge .gold:has-text('Niêm phong hòm phiếu')")
        await room.desk.ask(BeginSealing())
        await desk.look("election-sealing", ".desk:has-text('Đang chờ')")
        await room.seal(MEMBERS)
        await open_vote(room)
        await desk.look("election-open", ".stage.open")
        await room.cast(["yyx"])
        await close_vote(room)
        await desk.look("election-counting", ".desk:has-text('mở hòm')")
        await room.turn(MEMBERS[:2])
        await desk.look("election-closed", ".sheet-table")
        await room.desk.ask(DeclareResult(vote=room.council.vote_id))
        await desk.look("election-result", ".sheet-table .out")
    assert not desk.faults, "\n".join(desk.faults)


async def test_closing_the_session_is_no_neighbour_of_break(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED)
    page = await chamber.desk()
    await page.locator(".edge .menu > button").click()
    await page.locator(".others .group").first.click()
    for size in (*SIZES, Size(1366, 625)):
        await page.set_viewport_size({"width": size.width, "height": size.height})
        await pictured(page, ARTEFACTS / f"budgets/other-acts-{size}.png")
        closing = await page.locator(".others .last button").bounding_box()
        pause = await page.locator(".edge .rest").bounding_box()
        assert closing
        assert pause
        assert pause["y"] - closing["y"] - closing["height"] >= 2 * closing["height"], size
        await expect(page.locator(".others input")).to_be_in_viewport(ratio=1)

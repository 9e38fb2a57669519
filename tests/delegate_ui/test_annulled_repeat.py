"""After an annulment, desk, wall and tablet say what was annulled and which result stands."""

import pytest

from hub.auth.service import Door
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.kinds import SubjectKind
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import PHONE
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.reading import paperless, reads
from tests.delegate_ui.sitting import CHAIR, RESOLUTION, TECHNICIAN
from tests.delegate_ui.vote_texts_helpers import PICTURES, screen
from tests.room_display.measuring import readable
from tests.support.browsing import pictured

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

STANDS = "vẫn có giá trị: không được thông qua (0/"
ASIDE = "Kéo dài phiên họp đến 12 giờ để nghe giải trình thêm về các nội dung còn ý kiến khác nhau"


async def test_every_screen_names_the_result_that_stands(hall):
    async with paperless(hall, demonstration=True):
        await hall.ask(StartItem(item=RESOLUTION))
        tablet = await hall.tablet(size=(1024, 768))
        for _ in range(2):
            vote = await hall.vote()
            await hall.ask(CloseVote(vote=vote))
            await hall.ask(DeclareResult(vote=vote))
        await hall.ask(AnnulVote(vote=vote, reason="Bấm nhầm"))
        await tablet.page.get_by_text(STANDS).wait_for()
        await pictured(tablet.page, PICTURES / "stands-tablet.png")
        hall.hub.cookies(CHAIR, Door.SEAT)  # the chair's tablet must not lock the desk out
        for person, name, part in ((CHAIR, "desk", ".stage"), (TECHNICIAN, "display", ".w-about")):
            page = await screen(hall, person, f"/{name}")
            await page.locator(part).get_by_text(STANDS).wait_for()
            await pictured(page, PICTURES / f"stands-{name}.png")
            await page.close()


async def test_an_annulled_vote_on_another_matter_is_named_under_the_item(hall):
    async with paperless(hall):
        tablet = await hall.tablet(size=PHONE)
        await reads(tablet)
        await hall.ask(StartItem(item=RESOLUTION))
        wall = await screen(hall, TECHNICIAN, "/display")
        notice = wall.locator(".layer:last-child .w-by").first
        await hall.ask(AnnulVote(vote=await hall.vote(), reason="Bấm nhầm"))
        await notice.get_by_text("Biểu quyết vừa rồi đã được hủy").wait_for()
        await wall.locator(".layer").nth(1).wait_for(state="detached")
        await pictured(wall, PICTURES / "annulled-display.png")
        size = "(one) => parseFloat(getComputedStyle(one).fontSize)"
        assert await notice.locator("b").evaluate(size) >= await wall.locator("h1").evaluate(size)
        aside = PrepareVote(title=ASIDE, item=RESOLUTION, about=Subject(kind=SubjectKind.PROCEDURE))
        vote = str((await hall.ask(aside))["number"])
        for step in (OpenVote, CloseVote, DeclareResult):
            await hall.ask(step(vote=vote))
        await hall.ask(AnnulVote(vote=vote, reason="Bấm nhầm"))
        await notice.filter(has_text=f"Đã hủy biểu quyết: “{ASIDE}”").wait_for()
        await wall.locator(".layer").nth(1).wait_for(state="detached")
        await pictured(wall, PICTURES / "annulled-aside-display.png")
        await readable(wall)
        await tablet.says("ĐÃ HỦY BIỂU QUYẾT")
        named = await tablet.edge.locator("small").inner_text()
        assert named == "Kéo dài phiên họp đến 12 giờ để nghe giải trình thêm về các nội dung…"
        await looked_over(tablet, "reader-annulled")


async def test_a_rejected_item_is_not_ticked_and_its_result_stays_put_away(hall):
    async with paperless(hall):
        tablet = await hall.tablet()
        await hall.ask(StartItem(item=RESOLUTION))
        vote = await hall.vote()
        await hall.ask(CloseVote(vote=vote))
        await hall.ask(DeclareResult(vote=vote))
        await tablet.key("Về chương trình").click()
        await tablet.page.reload()
        await tablet.page.locator(".ag.now").wait_for()
        await hall.ask(FinishItem(item=RESOLUTION))
        await tablet.page.locator(".ag.rejected", has_text="Không thông qua").wait_for()
        await pictured(tablet.page, PICTURES / "rejected-item.png")

"""A secretary or a speaker presents, the wall shows it and a tablet follows, in real browsers."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

import pytest
import pytest_asyncio
from playwright.async_api import Browser, Locator, Page, expect

from db.engine import write
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from office.documents.rules import Kind
from office.documents.tables import pages
from tests.browsing import ROOT, grave, pictured
from tests.chair_console.page import unfold_hall
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.reading import SCROLLED
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.served import DOORS
from tests.menus import choose
from tests.office.documents.papers import TEXT, Papers
from tests.office.documents.presenting.test_presenting import UNDER_WAY
from tests.office.secretariat import Secretariat
from tests.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.asyncio(loop_scope="session"), pytest.mark.timeout(120)]

PICTURES = ROOT / "artefacts/presenting"
SCREENS = {"desk": ("/desk", 1366, 768), "hall": ("/display", 1920, 1080)}
SCREENS |= {"tablet": ("/tablet", 1280, 800)}
CLAUSE = (
    "2. Hộ thuê đất, mượn đất để sản xuất được hỗ trợ như hộ có quyền sử dụng đất, nếu có xác "
    "nhận của Ủy ban nhân dân cấp xã về diện tích thực tế gieo trồng."
)
DRAFT = (TEXT[0], f"{TEXT[1]}\n{CLAUSE}\n3. Lồng, bè nuôi: hỗ trợ 7.000.000 đồng.", TEXT[2])


class Hall:
    """The screens of a sitting that is under way, each in a browser of its own."""

    def __init__(self, office: Secretariat, browser: Browser, closing: AsyncExitStack) -> None:
        self.hub, self._browser, self._closing = office.hub, browser, closing

    async def screen(self, person: str, kind: str = "tablet") -> Page:
        path, width, height = SCREENS[kind]
        context = await self._browser.new_context(
            viewport={"width": width, "height": height}, reduced_motion="reduce"
        )
        self._closing.push_async_callback(context.close)
        cookies = self.hub.cookies(person, DOORS[kind]) | {"nt-language": "vi"}
        await context.add_cookies(
            [{"name": name, "value": value, "url": self.hub.url} for name, value in cookies.items()]
        )
        page = await context.new_page()
        page.set_default_timeout(PATIENCE_MS)
        await page.goto(self.hub.url + path)
        return page


@pytest_asyncio.fixture(loop_scope="session")
async def hall(office: Secretariat, papers: Papers, browser: Browser) -> AsyncIterator[Hall]:
    papers.add(DRAFT, item="2", title="Dự thảo nghị quyết")
    await asyncio.to_thread(office.opens, None, *UNDER_WAY)
    async with AsyncExitStack() as closing:
        yield Hall(office, browser, closing)


def key(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name).last


async def press_gold(page: Page, name: str) -> None:
    """A gold key rests for a moment after it has appeared, and then takes the press."""
    gold = page.locator(".gold", has_text=name)
    await gold.hover()
    await page.evaluate(RESTED)
    await gold.click()


async def shows(page: Page, selector: str, text: str = "") -> None:
    await page.locator(selector, has_text=text).first.wait_for(state="attached")


async def looked_at(**screens: Page) -> None:
    for name, page in screens.items():
        await pictured(page, PICTURES / f"{name}.png")
        assert await grave(page) == [], name


async def presenting_a_clause(hall: Hall) -> Page:
    desk = await hall.screen(SECRETARY, "desk")
    await unfold_hall(desk)
    await key(desk, "Trình bày").click()
    await key(desk, "Dự thảo nghị quyết").click()
    await press_gold(desk, "Sang trang 2")
    await key(desk, "2. Hộ thuê đất").click()
    return desk


async def test_the_secretary_leads_wall_and_tablet_and_a_delegate_wanders_off_and_back(
    hall: Hall,
) -> None:
    desk = await presenting_a_clause(hall)
    await shows(desk, ".pr .edge", "Khoản 2 Điều 2")
    wall, tablet = await hall.screen("W1", "hall"), await hall.screen("A5")
    await shows(wall, ".w-words", CLAUSE)
    await shows(wall, ".w-clause h1", "Điều 2. Mức hỗ trợ")
    await press_gold(tablet, "Đọc cùng thư ký, trang 2")
    await shows(tablet, '[data-page="2"] .pr-marked')
    await shows(desk, ".pr-followers", "1 trong 70 đại biểu")
    await key(desk, "2. Hộ thuê đất").hover(position={"x": 90, "y": 16})
    await shows(wall, ".w-pointed", "thuê")
    await shows(tablet, ".pr-ring")
    await looked_at(desk=desk, wall=wall, tablet=tablet)
    await key(desk, "Che màn hình").click()
    await shows(wall, '[data-scene="blank"]')
    await desk.keyboard.press("PageDown")
    await shows(tablet, ".rd-tools", "Trang 3/3")
    await tablet.keyboard.press("ArrowLeft")
    await shows(desk, ".pr-followers", "0 trong 70 đại biểu")
    await press_gold(tablet, "Trở lại trang 3 cùng thư ký")
    await shows(tablet, ".rd-tools", "Trang 3/3")
    await key(desk, "Dừng trình bày").click()
    await shows(wall, '[data-scene="item"]')


@pytest.mark.long
async def test_a_full_page_fills_the_walls_width_and_the_presenter_moves_wall_and_tablet_on(
    hall: Hall, papers: Papers
) -> None:
    papers.add(("\n".join([CLAUSE] * 10), TEXT[2]), title="Báo cáo dài")
    desk, wall = await hall.screen(SECRETARY, "desk"), await hall.screen("W1", "hall")
    tablet = await hall.screen("A5")
    await unfold_hall(desk)
    await key(desk, "Trình bày").click()
    await key(desk, "Báo cáo dài").click()
    await press_gold(tablet, "Đọc cùng thư ký, trang 1")
    drawn = "document.querySelector('.w-printed image')?.getBoundingClientRect()"
    await wall.wait_for_function(f"() => {drawn}?.width > 1800 && {drawn}.top > 0")
    await press_gold(desk, "Phần tiếp theo")
    await shows(desk, ".pr .edge", "Phần 2 trong 4")
    await wall.wait_for_function(f"() => {drawn}?.top < -400")
    await tablet.wait_for_function(f"() => {SCROLLED} > 300")
    await desk.keyboard.press("PageDown")
    await shows(desk, ".pr .edge", "Phần 3 trong 4")
    await desk.locator(".pr-well").evaluate("(well) => well.scrollTo(0, 0)")
    await shows(desk, ".pr .edge", "Phần 1 trong 4")
    await key(desk, "Hiện cả trang").click()
    await wall.wait_for_function(f"() => {drawn}?.height < 1080")


@pytest.mark.long
async def test_papers_of_one_title_are_told_apart_by_their_kind_on_desk_and_wall(
    hall: Hall, papers: Papers
) -> None:
    papers.add(item="2", kind=Kind.SUBMISSION, number="412/TTr-UBND")
    papers.add(item="2", kind=Kind.VERIFICATION, number="87/BC-KTNS")
    desk, wall = await hall.screen(SECRETARY, "desk"), await hall.screen("W1", "hall")
    await unfold_hall(desk)
    await key(desk, "Trình bày").click()
    await desk.get_by_role("searchbox").fill("tham tra")
    await expect(desk.locator(".pr-choose li")).to_have_count(1, timeout=PATIENCE_MS)
    await key(desk, "Báo cáo thẩm tra 87/BC-KTNS").click()
    name = "Báo cáo thẩm tra 87/BC-KTNS · Mức hỗ trợ sau bão"
    await shows(desk, ".pr-title", name)
    await shows(wall, ".w-short-line", name)


@pytest.mark.long
async def test_following_puts_pen_and_zoom_away_and_taking_the_pen_ends_it(hall: Hall) -> None:
    await presenting_a_clause(hall)
    tablet = await hall.screen("A5")
    await press_gold(tablet, "Đọc cùng thư ký, trang 2")
    await choose(tablet, "Ghi chú")
    await key(tablet, "Viết tay").click()
    await key(tablet, "Phóng to").click()
    await press_gold(tablet, "Trở lại trang 2 cùng thư ký")
    await shows(tablet, ".pr-hint", "Đang đọc cùng thư ký")
    await expect(tablet.locator(".nt-surface")).to_have_count(0, timeout=PATIENCE_MS)
    await expect(tablet.locator(".rd-sheets")).to_have_css("--zoom", "1")
    await key(tablet, "Viết tay").click()
    await shows(tablet, ".gold", "Trở lại trang 2 cùng thư ký")


@pytest.mark.long
async def test_a_vote_covers_it_the_clause_returns_and_a_withdrawal_clears_every_screen(
    hall: Hall, papers: Papers
) -> None:
    desk, wall = await presenting_a_clause(hall), await hall.screen("W1", "hall")
    tablet = await hall.screen("A5")
    await press_gold(tablet, "Đọc cùng thư ký, trang 2")
    await shows(wall, ".w-words", CLAUSE)
    async with hall.hub.screen(CHAIR, "desk") as chair:
        vote = str(
            (await chair.ask(PrepareVote(title="Khoản 2 Điều 2", item="2", about=A_MOTION)))[
                "number"
            ]
        )
        await chair.ask(OpenVote(vote=vote))
        await shows(wall, '.layer:only-child [data-scene="vote"]')
        await expect(desk.locator("dialog.pr")).to_have_count(0, timeout=PATIENCE_MS)
        await chair.ask(CloseVote(vote=vote))
        await chair.ask(DeclareResult(vote=vote))
        await shows(wall, '[data-scene="result"]')
        await shows(desk, ".pr-hint", "Màn hình lớn đang hiện nội dung khác")
        await key(desk, "Đưa tài liệu lên").click()
        await shows(wall, ".w-words", CLAUSE)
        await shows(tablet, ".pr-hint", "Đang đọc cùng thư ký")
        papers.withdraw(1)
        await shows(desk, ".pr-choose", "chưa có tài liệu nào")
        await shows(desk, ".pr-trouble", "Phần trình bày đã kết thúc")
        await expect(wall.locator(".w-document")).to_have_count(0, timeout=PATIENCE_MS)
        await expect(tablet.locator(".leaf")).to_have_count(0, timeout=PATIENCE_MS)


@pytest.mark.long
async def test_the_chair_finds_a_document_by_night_and_presents_with_the_keyboard_alone(
    hall: Hall, papers: Papers
) -> None:
    papers.add((f"{TEXT[1]}\n{CLAUSE * 5}",), title="Báo cáo kinh tế - xã hội", number="12/BC-UBND")
    desk, wall = await hall.screen(CHAIR, "desk"), await hall.screen("W1", "hall")
    await desk.locator(".hall > button").press("Enter")
    await key(desk, "Trình bày").wait_for()
    await looked_at(desk_before=desk)
    await desk.evaluate("document.documentElement.dataset.theme = 'dark'")
    await key(desk, "Trình bày").press("Enter")
    await key(desk, "Báo cáo kinh tế").wait_for()
    await looked_at(chooser=desk)
    await desk.get_by_role("searchbox").fill("bao cao")
    await expect(desk.locator(".pr-choose li")).to_have_count(1, timeout=PATIENCE_MS)
    await key(desk, "Báo cáo kinh tế").press("Enter")
    await shows(desk, ".pr-clause")
    for words in ("Điều 2", "1. Diện tích", "2. Hộ thuê đất"):
        await desk.keyboard.press("ArrowDown")
        await shows(desk, ".pr .w-words", words)
    await shows(wall, ".w-words", "2. Hộ thuê đất")
    cut = "(box) => box.scrollHeight > box.clientHeight + 1"
    assert not await wall.locator(".w-clause").evaluate(cut)
    await looked_at(desk_dark=desk, wall_long=wall)
    await desk.keyboard.press("Escape")
    await shows(desk, '.hall [aria-label="Tài liệu đang trình bày"]')
    await expect(desk.locator("dialog.pr")).to_have_count(0, timeout=PATIENCE_MS)


@pytest.mark.long
async def test_a_speaker_presents_a_scan_from_the_tablet_until_the_speech_ends(
    hall: Hall, papers: Papers
) -> None:
    with write(papers.office) as connection:
        connection.execute(pages.update().values(scanned=True))
    speaker, other = await hall.screen("A5"), await hall.screen("A6")
    wall = await hall.screen("W1", "hall")
    async with hall.hub.screen(CHAIR, "desk") as chair:
        await key(speaker, "Dự thảo nghị quyết").click()
        speech = str((await chair.ask(GiveFloorTo(person="A5")))["number"])
        await key(speaker, "Trình bày").click()
        await shows(wall, '.w-printed[aria-label="Trang 1"]')
        await shows(other, ".gold", "Đọc cùng Nguyễn Văn A5, trang 1")
        await looked_at(wall_page=wall, offer=other)
        await press_gold(speaker, "Sang trang 2")
        await key(speaker, "2. Hộ thuê đất").click()
        await shows(wall, f'.w-printed[aria-label="{CLAUSE}"] .w-ring')
        await looked_at(wall_scan=wall, speaker=speaker)
        await speaker.set_viewport_size({"width": 800, "height": 1280})
        await looked_at(speaker_upright=speaker)
        await chair.ask(EndSpeech(speech=speech))
        await shows(wall, '[data-scene="item"]')
        await expect(speaker.locator("dialog.pr")).to_have_count(0, timeout=PATIENCE_MS)

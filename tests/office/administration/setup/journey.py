"""A commune's way from the set-up link to its first ballot, with the steps counted.

A step is a form that a browser posts, or a click that sends commands on the socket. Both are read
from the browser's traffic. Links and confirmations count only as clicks. The two forms of a sign-in
are one step, and what all delegates do side by side is counted for one of them.
"""

import json
import re
from contextlib import AsyncExitStack
from datetime import date
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urljoin, urlsplit

import pyotp
from playwright.async_api import Browser, Page, Request

from tests.chair_console.page import gold, settled
from tests.delegate_ui.conftest import RESTED, Tablet
from tests.journeys.user import User
from tests.office.secretariat import read_pdf
from tests.support.browsing import pictured
from tests.support.days import day_ahead

PICTURES = Path(__file__).parents[4] / "artefacts" / "setup"
PASSWORD = "sông Hương chảy qua hội trường"
CLERK = "Hồ Thị Mai"
CHAIR = "Lê Văn An"
VOTERS = ("Trần Thị Bình", "Phạm Văn Cường")
MEMBERS = """DANH SÁCH ĐẠI BIỂU KHÓA II, NHIỆM KỲ 2026-2031;;;
STT;Họ và tên;Chức vụ;Tổ đại biểu
1;Lê Văn An;Chủ tịch HĐND xã;Tổ 1
2;Trần Thị Bình;Phó Chủ tịch HĐND xã;Tổ 1
3;Phạm Văn Cường;Trưởng Ban Kinh tế - Ngân sách;Tổ 2
4;Võ Thị Dung;Trưởng Ban Văn hóa - Xã hội;Tổ 2
"""
PROGRAMME = "Thông qua chương trình kỳ họp\nBáo cáo kinh tế - xã hội\nBế mạc"


class Journey(NamedTuple):
    steps: list[str]
    clicks: int  # on buttons, links, boxes and lists
    typed: list[str]  # one value for each field
    totp_secret: str


class CountedUser(User):
    def __init__(self, page: Page) -> None:
        super().__init__(page)
        self.steps: list[str] = []
        self.typed: list[str] = []
        self.clicks = 0
        self._last_command_click = -1
        page.on("request", self._on_request)
        page.on("websocket", lambda socket: socket.on("framesent", self._on_frame))

    async def count_clicks(self) -> None:
        await self.page.expose_function("countClick", self._on_click)
        await self.page.add_init_script('addEventListener("pointerdown", () => countClick(), true)')

    async def fill(self, label: str, text: str) -> None:
        self.typed.append(text)
        await super().fill(label, text)

    async def select(self, label: str, option: str) -> None:
        self.clicks += 2  # Playwright chooses without the pointer
        await super().select(label, option)

    async def picture(self, name: str) -> None:
        await pictured(self.page, PICTURES / f"{name}.png")

    def _on_click(self) -> None:
        self.clicks += 1

    def _on_request(self, request: Request) -> None:
        path = urlsplit(request.url).path
        if request.method != "POST" or path == "/sign-in/number":
            return
        # Pages validate fields and synchronise notes by themselves.
        validates = re.search(rb'&check=1$|name="check"', request.post_data_buffer or b"")
        if path != "/shelf/notes" and not validates:
            self.steps.append(path)

    def _on_frame(self, payload: str | bytes) -> None:
        frame = json.loads(payload)
        if "command" not in frame:
            return
        if self._last_command_click == self.clicks:
            self.steps[-1] += f" + {frame['command']['do']}"
        else:
            self.steps.append(frame["command"]["do"])
        self._last_command_click = self.clicks


async def first_ballot(browser: Browser, set_up_url: str) -> Journey:
    """Use nothing but the address, what the screens show and the printed cards."""
    async with AsyncExitStack() as stack:
        pc = await open_device(browser, stack, set_up_url)
        secret = await set_up(pc)
        await describe_council(pc)
        await import_members(pc)
        await _create_session(pc)
        await pc.follow("In thẻ")
        cards = read_pdf(await pc.download("Cấp và in thẻ"), "-raw")
        await pc.follow("Trở lại hướng dẫn")
        await pc.picture("guide")
        await pc.follow("Mời chủ tọa đăng nhập")
        await _sign_in(pc, cards, CHAIR, "Mở bàn điều hành")
        tablets = [await open_device(browser, stack, urljoin(set_up_url, "/")) for _ in VOTERS]
        for tablet, name in zip(tablets, VOTERS, strict=True):
            await _sign_in(tablet, cards, name, "Vào phòng họp")
            assert urlsplit(tablet.page.url).path == "/tablet"
        await _open_vote(pc)
        voter = tablets[0]
        await _vote(Tablet(voter.page))
        for user in (pc, *tablets):
            user.assert_no_faults()
        return Journey(
            pc.steps + voter.steps, pc.clicks + voter.clicks, pc.typed + voter.typed, secret
        )


async def open_device(browser: Browser, stack: AsyncExitStack, url: str) -> CountedUser:
    context = await browser.new_context(
        ignore_https_errors=True, reduced_motion="reduce", service_workers="block"
    )
    stack.push_async_callback(context.close)
    user = await CountedUser.at(context)
    await user.count_clicks()
    await user.page.goto(url)
    return user


async def set_up(pc: CountedUser) -> str:
    secret = (await pc.page.inner_text("form code")).replace(" ", "")
    await pc.fill("Họ và tên", CLERK)
    await pc.tick("Chủ tọa sẽ điều hành trên máy này")
    await pc.picture("account")
    await pc.fill("Mật khẩu mới", PASSWORD)
    await pc.fill("Nhập lại mật khẩu", PASSWORD)
    await pc.fill("Mã sáu số", pyotp.TOTP(secret).now())
    await pc.follow("Lưu và vào")
    return secret


async def describe_council(pc: CountedUser) -> None:
    await pc.follow("Khai báo Hội đồng")
    await pc.fill("Tên Hội đồng", "HĐND xã Tân Phú")
    await pc.follow("Lưu")


async def import_members(pc: CountedUser) -> None:
    await pc.follow("Nhập danh sách đại biểu")
    await pc.upload("Tệp danh sách", "đại biểu.csv", MEMBERS.encode(), "text/csv")
    await pc.follow("Xem trước")
    await pc.follow("Lưu danh sách")


async def _create_session(pc: CountedUser) -> None:
    await pc.follow("Lập kỳ họp")
    await pc.fill("Ngày bắt đầu", f"{date.fromisoformat(day_ahead(0)):%d/%m/%Y}")
    await pc.fill("Chương trình", PROGRAMME)
    await pc.select("Thư ký", "Võ Thị Dung")
    await pc.picture("session")
    await pc.follow("Lập kỳ họp")


async def enter_card(user: CountedUser, cards: str, name: str) -> None:
    slip = re.search(rf"{name}\nSố (\w+)\nMã PIN\n([\d ]+)", cards)
    assert slip, cards
    await user.fill("Số đại biểu", slip[1])
    await user.follow("Tiếp tục")
    await user.fill("Mã PIN", slip[2].replace(" ", ""))


async def _sign_in(user: CountedUser, cards: str, name: str, button: str) -> None:
    await enter_card(user, cards, name)
    await user.field("Điểm danh").check()  # ticked already from an hour before the opening
    await user.picture("pin")
    await user.follow(button)


async def _open_vote(desk: CountedUser) -> None:
    label = "Khai mạc và biểu quyết chương trình"
    # The desk proposes a show of hands until the tablets have connected.
    await gold(desk.page).get_by_text("Bằng giơ tay").wait_for(state="detached")
    await settled(desk.page, label)
    await desk.picture("desk")
    if await desk.page.locator(".edge .gold.wait").count():  # held, before the planned hour
        await gold(desk.page).hover()
        await desk.page.mouse.down()
        await desk.page.get_by_role("dialog").wait_for()
        await desk.page.mouse.up()
    else:
        await gold(desk.page).click()
    await desk.picture("question")
    await desk.page.get_by_role("dialog").get_by_role("button", name=label).click()


async def _vote(tablet: Tablet) -> None:
    await tablet.choice("for").wait_for()
    await tablet.page.evaluate(RESTED)
    await tablet.choice("for").click()
    await tablet.mine("Đã ghi nhận")

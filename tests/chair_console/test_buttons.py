"""The desk's main buttons, pressed in one sitting. Slow tests look at each of them closely."""

import pytest

from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.speaking.microphones import OpenMicrophone
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.chair_console.buttons_helpers import Desk
from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, present
from tests.chair_console.page import end_sitting, says, unfold_hall
from tests.delegate_ui.sitting import CHAIR, PHONG, SITTING, SON, YEN

pytestmark = pytest.mark.timeout(90)


async def test_each_main_button_reaches_the_hub(chamber):
    await chamber.open(present(*PRESENT), OPENED, DISCUSSED)
    desk = Desk(await chamber.desk(), await chamber.screen(CHAIR, "desk"))
    await manage_queue(desk, chamber)
    await control_speech(desk)
    await use_side_panels(desk, chamber)
    await change_scene_and_agenda(desk)
    await annul_vote(desk, chamber)
    await close_sitting(desk)


async def manage_queue(desk, chamber):
    await desk.press("Mở đăng ký", ".side")
    await desk.until("floor", lambda floor: floor["registration"])
    for person in (PHONG, YEN, SON):
        await chamber.ask(person, AskToSpeak(), "tablet")
    await desk.choose("Khóa đăng ký", ".side .ph")
    await desk.until("floor", lambda floor: not floor["registration"])
    phong, yen, son = desk.screen.parts["floor"]["order"]
    await desk.choose("Đưa lên đầu danh sách", row("Quốc Sơn"))
    await desk.until("floor", lambda floor: floor["order"] == [son, phong, yen])
    await desk.choose("Bỏ qua, mời lại sau", row("Hồng Phong"))
    await desk.until("floor", lambda floor: floor["order"] == [son, yen])
    await desk.choose("Từ chối đăng ký", row("Ngọc Yến"))
    await desk.confirm("Từ chối đăng ký")
    await desk.until("floor", lambda floor: floor["order"] == [son])
    await desk.choose("Mời phát biểu ngay", row("Quốc Sơn"))
    await desk.until("floor", lambda floor: floor.get("speech", {}).get("person") == SON)


def row(name):
    return f'.queue > li:has-text("{name}")'


async def control_speech(desk):
    await desk.press("Dừng giờ", ".stage")
    await desk.until("floor", lambda floor: "left" in floor["speech"])
    await desk.press("Tính giờ tiếp", ".stage")
    await desk.until("floor", lambda floor: "left" not in floor["speech"])
    await desk.press("1 phút", ".stage")
    await desk.until("floor", lambda floor: floor["speech"]["allowed"] == 480_000_000)
    await desk.press("Ngắt micro", ".stage")
    await desk.press("Mở micro", ".stage")
    await desk.page.locator(".stage").get_by_text("Ngắt micro").wait_for()


async def use_side_panels(desk, chamber):
    await chamber.ask(YEN, OpenMicrophone(), "tablet")
    await desk.choose("Micro", group="Hình và tiếng")
    await desk.press("Cho Trương Kim Ngọc Yến mở micro", ".side")
    await desk.press("Ngắt micro của Trương Kim Ngọc Yến", ".side")
    await desk.page.get_by_label("Ngắt micro của Trương Kim Ngọc Yến").wait_for(state="detached")
    await desk.press("Có mặt", ".top")
    await desk.page.locator(".side h2", has_text="Điểm danh").wait_for()
    await desk.press("Thông báo", ".top")
    await desk.page.locator(".side").get_by_role("textbox").fill("Mời họp tổ.")
    await desk.press("Gửi", ".side")
    await desk.page.locator(".notice").get_by_text("Mời họp tổ.").wait_for()
    await desk.page.keyboard.press("Escape")


async def change_scene_and_agenda(desk):
    await unfold_hall(desk.page)
    await desk.press("Đổi cảnh")
    await desk.press("Hủy", "dialog[open]")
    await desk.page.locator("dialog[open]").wait_for(state="detached")
    await desk.press("Đổi cảnh")
    await desk.page.locator("dialog[open]").get_by_role("radio", name="Thông báo").check()
    await desk.confirm("Đưa lên màn hình")
    await desk.until("scene", lambda scene: scene.get("text") == "Theo đề nghị.")
    await desk.press("mục", ".agenda .ph")
    await desk.choose("Rút khỏi chương trình", '.wide .ln[data-item="30"]')
    await desk.confirm("Rút khỏi chương trình")
    await desk.until("agenda", lambda agenda: agenda["items"]["30"]["stage"] == "dropped")
    await desk.page.keyboard.press("Escape")


async def annul_vote(desk, chamber):
    await chamber.ask(CHAIR, EndSpeech(speech=desk.screen.parts["floor"]["speech"]["id"]))
    prepared = await chamber.ask(CHAIR, PrepareVote(title="Việc khác", seconds=600))
    await chamber.ask(CHAIR, OpenVote(vote=str(prepared["number"])))
    await desk.until("vote", lambda vote: vote.get("closes_at"))
    closes_at = desk.screen.parts["vote"]["closes_at"]
    await desk.press("15 giây")
    await desk.until("vote", lambda vote: vote["closes_at"] == closes_at + 15_000_000)
    await desk.choose("Hủy biểu quyết", group="Biểu quyết, bầu cử")
    await desk.confirm("Hủy biểu quyết")
    await desk.until("vote", lambda vote: vote["stage"] == "annulled")


async def close_sitting(desk):
    await desk.choose("Chuyển sang họp kín", group="Chương trình, thời gian")
    await desk.confirm("Chuyển sang họp kín")
    await desk.until("session", lambda session: session["sittings"][SITTING]["closed"])
    await desk.choose("Giải lao", group="Chương trình, thời gian")
    await desk.page.get_by_label("15 phút, đến").check()
    await desk.press("Giải lao", "dialog[open]")
    await says(desk.page, "Họp tiếp lúc")
    await end_sitting(desk.page)
    await desk.press("Chỉ kết thúc phiên này", "dialog[open]")
    await desk.until("session", lambda session: session["sittings"][SITTING]["stage"] == "closed")

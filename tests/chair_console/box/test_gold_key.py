"""A chair holds verifiable votes with the gold key, and the wall says the same at each step."""

import re

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.kinds import Choice, Form
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.state.box_state import Objection, SealingFault
from hub.meeting.verifiable.decryption import ObjectToBox
from hub.meeting.verifiable.key_ceremony import RejectSealing, WipeKey
from hub.meeting.votes.ballots import CastBallot
from tests.chair_console.box.hall import NAMES, a_council, a_hall
from tests.chair_console.page import other, settled, sound
from tests.hub.meeting.sentences import DELEGATES
from tests.hub.verifiable.council import MEMBERS, QUESTION, TITLE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
RATED = tuple(SheetLine(name=NAMES[who], posts="Giám đốc Sở") for who in DELEGATES[30:42])
RATING = PrepareRating(
    title="Lấy phiếu tín nhiệm đối với người giữ chức vụ do Hội đồng nhân dân tỉnh bầu",
    form=Form.SECRET,
    verifiable=True,
    persons=RATED,
)


def grouped(code):
    return " ".join(re.findall("....", code))


async def sealed(hall):
    await hall.gold("Niêm phong hòm phiếu")
    await hall.room.pledge(MEMBERS[:2])
    await hall.seen("keys", f"Đang chờ: {NAMES[MEMBERS[2]]}.", "Chưa tạo khóa")
    await hall.room.pledge(MEMBERS[2:])
    await hall.room.deal(MEMBERS)
    code = grouped((await hall.room.sealing("confirming"))["fingerprint"])
    await hall.seen("fingerprint", code, code)
    await hall.room.confirm(MEMBERS)
    await hall.shows("Hòm phiếu đã niêm phong")
    await hall.shows(code)


async def voted(hall, *pressed):
    await hall.room.cast(*pressed)
    await hall.gold("Đóng")
    return await hall.room.box("counting")


async def trackers_shown(hall, pages):
    found = []
    for page in range(1, pages + 1):
        await hall.shows(f"Trang {page}/{pages}")
        found += await hall.wall.locator(".layer:last-child li").all_inner_texts()
    return found


async def wiped(hall, members, stage):
    sealing = await hall.room.sealing(stage)
    for who in members:
        await hall.room.tablets[who].ask(WipeKey(sealing=sealing["id"]))


async def test_the_gold_key_leads_from_sealing_to_discharge(hub, browser):
    async with a_hall(a_council(hub, 16).enrolled().prepared(), browser) as hall:
        await sealed(hall)
        await hall.gold("Mở biểu quyết")
        await hall.seen("open", "bốc thăm", "Phát ra 16 phiếu")
        box = await voted(hall)
        assert await trackers_shown(hall, 1) == [grouped(one) for one in box["trackers"]]
        await hall.room.turn(MEMBERS[:1])
        await hall.seen("counting", "Cần thêm 1 khóa", "Cần thêm 1 khóa")
        await hall.room.turn(MEMBERS[1:2])
        await hall.gold("Công bố")
        await hall.shows("THÔNG QUA")
        await hall.shows(grouped(box["code"]))
        address = f"{hall.origin}/verify#{hall.room.council.number}.{box['election']}"
        assert await hall.wall.locator(".w-strip .qr-code").get_attribute("data-text") == address
        await hall.gold("Cho hủy khóa", "Cho hủy khóa")
        await wiped(hall, MEMBERS, "discharged")
        await hall.seen("result", "Mọi khóa đã được báo hủy hoặc báo mất", "chưa được chuyên gia")


async def objected(hall):
    box = await hall.room.box("counting")
    objection = ObjectToBox(vote=box["vote"], objection=Objection.OTHER_COMMITTEE)
    await hall.room.tablets[MEMBERS[2]].ask(objection)
    await hall.room.turn(MEMBERS[:2])
    return box


@pytest.mark.long
async def test_the_keyless_and_an_objection_are_asked_about_and_stay(hub, browser):
    ready, objects = DELEGATES[:83], f"{NAMES[MEMBERS[2]]} phản đối"
    async with a_hall(a_council(hub).sealed().enrolled(ready).prepared(), browser) as hall:
        await hall.seen("keyless", NAMES["A85"], "đã niêm phong")
        await hall.gold("Mở biểu quyết", "Vẫn mở bỏ phiếu")
        await hall.seen("unissued", "2 đại biểu không nhận được phiếu", "Không nhận được phiếu 2")
        await voted(hall, ["for", "against"], ready)
        box = await objected(hall)
        await hall.seen("objected", "Công bố sớm", objects)
        await hall.gold("Công bố", "Vẫn công bố")
        await hall.seen("disputed", objects, "Ban kiểm phiếu phản đối")
        await hall.desk.get_by_role("button", name="Chiếu mã phiếu").click()
        assert await trackers_shown(hall, 6) == [grouped(one) for one in box["trackers"]]
        await hall.gold("Thôi chiếu mã phiếu")
        await hall.shows("KHÔNG THÔNG QUA")


@pytest.mark.long
async def test_lost_keys_lead_to_a_new_sealing_and_a_broken_one_to_paper(hub, browser):
    four = DELEGATES[10:14]
    async with a_hall(a_council(hub, 16, four).sealed().enrolled().prepared(), browser) as hall:
        await hall.gold("Mở biểu quyết")
        await voted(hall)
        await wiped(hall, four[:2], "sealed")
        await hall.seen("lost", "Mất khóa, không mở", "Mất khóa, không mở")
        await hall.gold("Hủy và bỏ phiếu lại", "Hủy và bỏ phiếu lại")
        await hall.seen("anew", "vừa bỏ đã bị hủy", "vừa bỏ đã bị hủy")
        sealing = await hall.room.sealing("pledging")
        rejection = RejectSealing(sealing=sealing["id"], fault=SealingFault.DEVICE)
        await hall.room.tablets[four[3]].ask(rejection)
        await hall.seen("broken", f"{NAMES[four[3]]} báo", f"{NAMES[four[3]]} báo")
        await hall.room.sealing("broken")
        await hall.gold("Niêm phong lại", "Niêm phong lại")
        assert tuple((await hall.room.sealing("pledging"))["order"]) == MEMBERS
        await hall.desk.locator(".terms .key").click()
        await hall.answer("Chuẩn bị")
        await hall.desk.get_by_text("Bỏ phiếu kín có kiểm chứng · lượt 2").wait_for()
        await hall.desk.get_by_role("button", name="Chuyển sang phiếu giấy").click()
        await hall.answer("Chuyển sang phiếu giấy")
        await hall.desk.get_by_text("Bỏ phiếu kín bằng giấy · lượt").wait_for()


async def committee_chosen(hall):
    await hall.gold("Ban kiểm phiếu")
    for who in MEMBERS:
        await hall.desk.get_by_role("checkbox", name=NAMES[who]).check()
    await hall.answer("Chuẩn bị")
    await hall.gold("Mở biểu quyết")
    await hall.room.desk.until(lambda parts: parts["vote"]["stage"] == "open")
    for tablet in hall.room.tablets.values():
        await tablet.ask(CastBallot(vote=hall.room.desk.parts["vote"]["id"], choice=Choice.FOR))
    for words in ("Đóng", "Công bố"):
        await hall.gold(words)


@pytest.mark.long
async def test_a_plain_vote_gets_its_committee_and_comes_back(hub, browser):
    async with a_hall(a_council(hub, 16, ()), browser) as hall:
        await other(hall.desk, "Chuẩn bị biểu quyết")
        await hall.desk.locator("dialog textarea").fill(TITLE)
        await hall.desk.get_by_label("Bỏ phiếu kín có kiểm chứng").check()
        await hall.desk.get_by_text("chưa được chuyên gia").wait_for()
        await sound(hall.desk, "box-form-desk")
        await hall.answer("Chuẩn bị")
        await committee_chosen(hall)
        await hall.gold("Chuẩn bị bỏ phiếu kín")
        await settled(hall.desk, "Niêm phong hòm phiếu")
        assert await hall.desk.locator("#now").inner_text() == TITLE


@pytest.mark.long
async def test_a_rating_fits_both_screens_in_their_other_themes(hub, browser):
    council = a_council(hub, 16).sealed().enrolled().prepared(RATING)
    async with a_hall(council, browser, "dark") as hall:
        await hall.seen("rating-ready", "Mã niêm phong là", "đã niêm phong")
        await hall.gold("Mở biểu quyết")
        await hall.seen("rating-open", "bốc thăm", "Phát ra 16")
        await voted(hall, ["hcl" * 4, "h" * 12, "c" * 12])
        await objected(hall)
        await hall.seen("rating-closed", "Hòm phiếu đã mở", "Hòm phiếu đã mở")
        await hall.gold("Công bố", "Vẫn công bố")
        await hall.seen("rating-result", "Cho hủy khóa", "Ban kiểm phiếu phản đối")
        await hall.desk.locator(".edge .menu > button").click()
        await sound(hall.desk, "box-acts-desk")


@pytest.mark.long
@pytest.mark.parametrize("language", ["vi", "en"])
async def test_a_long_title_fits_the_wall(hub, browser, language):
    question = replace(QUESTION, title=", ".join([TITLE] * 3))
    council = a_council(hub, 16).sealed().enrolled(DELEGATES[:15]).prepared(question)
    async with a_hall(council, browser) as hall:
        await hall.wall.goto(f"{hub.url}/display?lang={language}")
        notice = text(language, "words.unreviewed")
        await hall.seen(f"{language}-sealed", "Mã niêm phong là", notice)
        await hall.gold("Mở biểu quyết", "Vẫn mở bỏ phiếu")
        await hall.seen(f"{language}-open", "bốc thăm", "/15")
        await voted(hall, ["for"], DELEGATES[:15])
        await objected(hall)
        await hall.seen(f"{language}-closed", "Hòm phiếu đã mở", text(language, "hall.box.opened"))
        await hall.gold("Công bố", "Vẫn công bố")
        await hall.seen(f"{language}-result", "Cho hủy khóa", text(language, "words.adopted"))

"""Votes taken from the desk: ready roll, ballots, result; hands, secret ballots, failures."""

import asyncio

import pytest
from playwright.async_api import Page

from hub.meeting.kinds import Choice, Form
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_start import OpenVote, ReadyToVote
from tests.chair_console.chamber import LARGE, OPENED, PRESENT, Chamber, present
from tests.chair_console.page import (
    find_other,
    gold,
    other,
    picture,
    press_gold,
    says,
    settled,
    skip_hands,
    sound,
)
from tests.chair_console.voting_helpers import BEGUN, VOTERS, prepared, press, vote_of
from tests.delegate_ui.sitting import CHAIR, CLERK, CLERK_2, RESOLUTION_TITLE, YEN

pytestmark = pytest.mark.timeout(90)


async def hold(page: Page, until: str) -> None:
    """Hold the gold key until the desk edge says this."""
    await settled(page)
    await gold(page).hover()
    await page.mouse.down()
    await says(page, until)
    await page.mouse.up()


async def test_a_vote_is_prepared_opened_closed_by_holding_declared_and_left(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN)
    page = await chamber.desk()
    await other(page, "Chuẩn bị biểu quyết")
    title = page.get_by_label("Nội dung biểu quyết, như sẽ đọc")
    assert await title.input_value() == RESOLUTION_TITLE
    await page.get_by_text("Căn cứ: Luật số 72/2025/QH15").wait_for()
    await page.get_by_role("radio", name="Công khai, ghi tên").check()
    await page.get_by_label("Thời gian (giây)").fill("600")
    await sound(page, "prepare")
    await page.get_by_role("button", name="Chuẩn bị", exact=True).click()
    await take(chamber, page, await vote_of(chamber, "prepared"))
    await press_gold(page, "Công bố kết quả")
    await page.locator(".stage .vd").get_by_text("KHÔNG THÔNG QUA").wait_for()
    await page.locator(".stage:has(.vd) .for dd").get_by_text("9", exact=True).wait_for()
    await page.locator(".side .ps .nm").nth(2).wait_for()
    await sound(page, "vote-result")
    await ask_why_it_failed(page)
    await press_gold(page, "Trở lại mục chưa tiến hành")
    await says(page, "Khi trình bày xong")
    await page.get_by_text("Cần 43 trên 85").wait_for(state="detached")


async def ask_why_it_failed(page: Page) -> None:
    """Ask the declared result why, and read its numbers and its law."""
    why = page.locator(".stage details")
    await why.get_by_text("Vì sao?").click()
    await why.get_by_text("Cần 43 trên 85, được 9.").wait_for()
    await why.get_by_text("Căn cứ: Luật số 72/2025/QH15").wait_for()
    await sound(page, "why-failed")


async def take(chamber: Chamber, page: Page, vote: str) -> None:
    """Let twelve get ready and press, nine in favour; the chair closes early by holding the key."""
    for person in VOTERS:
        await chamber.ask(person, ReadyToVote(vote=vote), "tablet")
    await page.locator(".roll .fg", has_text="12/80").wait_for()
    await sound(page, "vote-ready")
    await press_gold(page, "Mở biểu quyết")
    await vote_of(chamber, "open")
    await press(chamber, vote, *VOTERS[:9])
    await press(chamber, vote, *VOTERS[9:], choice=Choice.AGAINST)
    await page.locator(".pressed .fg", has_text="12/80").wait_for()
    await page.locator(".stage .choice-counts .against", has_text="Không tán thành3").wait_for()
    await sound(page, "vote-open-live")
    await page.get_by_role("button", name="15 giây").click()
    await hold(page, "đại biểu có máy")
    await skip_hands(page)
    await says(page, "Hội trường đang thấy số liệu này")
    await sound(page, "vote-closed")


@pytest.mark.slow
async def test_the_clock_closes_a_vote_and_the_chair_declares_it(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(seconds=5))
    page = await chamber.desk()
    await press_gold(page, "Mở biểu quyết")
    await skip_hands(page)
    await press_gold(page, "Công bố kết quả")
    await page.locator(".stage:has(.vd) .for dd").get_by_text("0", exact=True).wait_for()


@pytest.mark.slow
async def test_below_the_quorum_a_vote_stays_locked_and_says_what_is_missing(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT[:54]), OPENED, BEGUN, prepared())
    page = await chamber.desk()
    await gold(page).get_by_text("Thiếu 3 đại biểu").wait_for()
    await settled(page)
    await page.keyboard.press("Enter")
    await sound(page, "no-quorum")
    assert await page.locator(".gold.lock").count() == 1
    await gold(page).focus()
    await page.keyboard.press("Enter")
    why = page.get_by_role("region", name="Vì sao")
    await why.get_by_text("Chưa đủ túc số: có mặt 54/85 đại biểu, cần 57.").wait_for()
    await why.get_by_text("Quy chế làm việc của Hội đồng nhân dân").wait_for()
    await sound(page, "why-no-quorum")
    await page.keyboard.press("Escape")
    await why.wait_for(state="detached")
    assert await gold(page).evaluate("key => key === document.activeElement")


@pytest.mark.long
async def test_when_everybody_has_pressed_the_key_is_due(chamber: Chamber) -> None:
    few = PRESENT[:60]
    await chamber.open(
        present(*few), OPENED, BEGUN, prepared(seconds=600, visibility="when_declared")
    )
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    page = await chamber.desk(size=LARGE, theme="dark")
    await press(chamber, vote, *few[:-1])
    await page.locator(".gold.wait").wait_for()
    await page.locator(".stage .comb").wait_for()
    await sound(page, "vote-open-1920-dark")
    await chamber.ask(*present(PRESENT[60]))  # too late for a ballot
    await press(chamber, vote, few[-1])
    await gold(page).get_by_text("Mọi đại biểu có phiếu đã biểu quyết").wait_for()
    assert await page.locator(".gold:not(.wait):not(.lock)").count() == 1


@pytest.mark.long
async def test_a_hub_that_was_away_leaves_three_equal_keys_and_no_gold(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(seconds=600))
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    await press(chamber, vote, *VOTERS)
    page = await chamber.desk()
    await page.locator(".pressed .fg", has_text="12/80").wait_for()
    await asyncio.to_thread(chamber.hub.kill)
    await page.locator(".stale .gold.lock").wait_for()
    await page.get_by_text("Hội trường vẫn giữ hình cuối").wait_for()
    await sound(page, "stale")
    await asyncio.to_thread(chamber.hub.start)
    keys = page.get_by_role("group", name="Chủ tọa quyết định").get_by_role("button")
    await keys.nth(2).wait_for()
    await page.get_by_text(
        "12/80 đại biểu đã biểu quyết, mọi phiếu đã ghi nhận còn nguyên"
    ).wait_for()
    assert await gold(page).count() == 0
    widths = {round(box["width"]) for key in await keys.all() if (box := await key.bounding_box())}
    assert len(widths) == 1
    await sound(page, "interrupted")
    await keys.first.click()
    await page.locator(".stage .drum").wait_for()


@pytest.mark.slow
async def test_nothing_is_sent_from_a_desk_that_is_cut_off(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared())
    page = await chamber.desk(theme="dark")
    vote = await vote_of(chamber, "prepared")
    await gold(page).get_by_text("Mở biểu quyết").wait_for()
    chamber.wire.silence()
    await page.locator(".stale .gold.lock").wait_for()
    await page.keyboard.press("Enter")
    await find_other(page, "Bỏ phần chuẩn bị")
    assert await page.get_by_role("menuitem", name="Bỏ phần chuẩn bị").is_disabled()
    await sound(page, "stale-dark")
    await page.keyboard.press("Escape")
    chamber.wire.mend()
    await page.locator(".desk:not(.stale)").wait_for()
    assert await vote_of(chamber, "prepared") == vote
    assert await page.locator("dialog[open]").count() == 0


@pytest.mark.slow
async def test_an_annulled_vote_stays_on_record_and_is_repeated(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(seconds=600))
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    page = await chamber.desk()
    await other(page, "Hủy biểu quyết")
    dialog = page.get_by_role("dialog", name="Hủy kết quả biểu quyết này?")
    await dialog.get_by_role("button", name="Hủy biểu quyết").click(force=True)
    assert await dialog.is_visible(), "without a reason nothing is annulled"
    await dialog.get_by_role("textbox").fill("Máy chủ dự phòng chưa sẵn sàng.")
    await dialog.get_by_role("button", name="Hủy biểu quyết").click()
    await page.get_by_text("ĐÃ HỦY BIỂU QUYẾT").wait_for()
    await page.get_by_text("Lý do: Máy chủ dự phòng chưa sẵn sàng.").wait_for()
    await sound(page, "annulled")
    await press_gold(page, "Biểu quyết lại")
    await page.get_by_text("Biểu quyết giơ tay · lượt 2").wait_for()
    assert await vote_of(chamber, "prepared") != vote


@pytest.mark.slow
async def test_a_failed_devices_choice_counts_once_a_second_person_confirms(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(seconds=600))
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    clerk, second = await asyncio.gather(chamber.desk(CLERK), chamber.desk(CLERK_2))
    await clerk.get_by_role(
        "button", name="Nhập lựa chọn thay máy hỏng của Trương Kim Ngọc Yến"
    ).click()
    await clerk.get_by_label("Tán thành", exact=True).check()
    await clerk.get_by_role("textbox", name="Lý do").fill("Máy tắt nguồn, đại biểu nói rõ.")
    await sound(clerk, "correction")
    await clerk.get_by_role("button", name="Ghi nhận").click()
    await clerk.get_by_text("Lê Văn Thư nhập").wait_for()
    await picture(clerk, "correction-waits")
    assert await clerk.get_by_role("button", name="Xác nhận lựa chọn").count() == 0
    await second.get_by_role("button", name="Xác nhận lựa chọn của Trương Kim Ngọc Yến").click()
    desk = await chamber.screen(CHAIR, "desk")
    await desk.until(lambda parts: YEN in parts["vote"].get("corrected", ()))


@pytest.mark.slow
async def test_hands_are_entered_by_one_and_confirmed_by_another(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(form=Form.HANDS))
    vote = await vote_of(chamber, "prepared")
    page, clerk = await asyncio.gather(chamber.desk(), chamber.desk(CLERK))
    await press_gold(page, "Mở biểu quyết")
    await settled(clerk, "Ghi nhận số giơ tay")
    await gold(clerk).click()  # an empty count is not sent
    await clerk.locator("#hands-form input:invalid:focus").wait_for()
    await clerk.get_by_label("Tán thành", exact=True).fill("61")
    await clerk.get_by_label("Không tán thành").fill("30")
    await clerk.get_by_role("button", name="Ghi nhận").click()
    await clerk.get_by_text("Tổng số 91 nhiều hơn 80 đại biểu có mặt").first.wait_for()
    await clerk.get_by_role("button", name="Vì sao?").click()
    await clerk.get_by_role("region", name="Vì sao").get_by_text("về kiểm phiếu").wait_for()
    await sound(clerk, "hands-refused")
    await clerk.get_by_label("Không tán thành").fill("9")
    await clerk.keyboard.press("Enter")
    await clerk.locator(".gold.lock").get_by_text("Chờ người thứ hai xác nhận").wait_for()
    await press_gold(page, "Xác nhận kết quả kiểm phiếu")
    await press_gold(page, "Công bố kết quả")
    await page.locator(".stage:has(.vd) .for dd").get_by_text("61", exact=True).wait_for()
    assert vote == await vote_of(chamber, "declared")


@pytest.mark.slow
async def test_a_secret_vote_names_nobody_at_the_desk_and_who_has_not_only_to_the_clerk(
    chamber: Chamber,
) -> None:
    await chamber.open(
        present(*PRESENT), OPENED, BEGUN, prepared(form=Form.SECRET, seconds=600),
        secret_electronic=True,
    )  # fmt: skip
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    for person in VOTERS:
        await chamber.ask(person, DropSecretBallot(vote=vote, choice=Choice.FOR), "tablet")
    page, clerk = await asyncio.gather(chamber.desk(), chamber.desk(CLERK))
    await page.locator(".pressed .fg", has_text="12/80").wait_for()
    await page.get_by_text("Phiếu kín: không ai thấy lựa chọn").wait_for()
    await sound(page, "secret-open")
    assert await page.locator(".plan .pr").count() == 0
    assert await page.get_by_role("heading", name="Chưa biểu quyết").count() == 0
    await clerk.get_by_role("heading", name="Chưa biểu quyết 68 đại biểu").wait_for()
    await hold(page, "Chỉ bàn điều hành thấy số liệu này")
    await press_gold(page, "Công bố kết quả")
    await page.locator(".stage .vd").get_by_text("KHÔNG THÔNG QUA").wait_for()
    assert await page.locator(".side .tabs").count() == 0


@pytest.mark.slow
async def test_a_hall_without_devices_is_offered_a_show_of_hands(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared())
    page = await chamber.desk()
    await says(page, "Chỉ 1/80 đại biểu có máy")
    await sound(page, "no-devices")
    await page.get_by_role("button", name="Chuyển sang giơ tay").click()
    await page.get_by_role("button", name="Chuẩn bị", exact=True).click()
    desk = await chamber.screen(CHAIR, "desk")
    await desk.until(lambda parts: parts.get("vote", {}).get("form") == "hands")

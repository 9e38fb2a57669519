"""A delegate's notes in a real browser: through votes, outages, reloads and other devices."""

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import docx
import pytest
from playwright.async_api import expect

from hub.auth import sessions
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from office.sessions.documents.notes.tables import notes
from tests.delegate_ui.conftest import PHONE, PORTRAIT, Hall, Tablet
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.noting import (
    OUTBOX,
    counts,
    listed,
    marks,
    middle,
    noting,
    sent,
    takes,
    types,
    word,
)
from tests.delegate_ui.reading import DRAFT, at_page, from_contents, paperless, row, searches, touch
from tests.delegate_ui.sitting import CHAIR, HA, SITTING, SON
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

TITLE = "Dự thảo nghị quyết"
QUESTION = "Hỏi: hộ thuê đất không có hợp đồng giấy thì xã xác nhận bằng gì?"
SPEECH = "Kính thưa Chủ tọa kỳ họp, " * 750 + "xin hết."
SELECT = "(paragraph) => getSelection().selectAllChildren(paragraph)"


@asynccontextmanager
async def vote_over(hall: Hall, tablet: Tablet) -> AsyncIterator[None]:
    vote = await hall.vote()
    await tablet.choice("for").wait_for()
    yield
    await hall.ask(CloseVote(vote=vote))
    await tablet.closed()
    await hall.ask(DeclareResult(vote=vote))


async def underlines_into_a_vote(hall: Hall, tablet: Tablet) -> None:
    mouse = tablet.page.mouse
    await takes(tablet, "Viết tay")
    x, y = await word(tablet, "10.000.000")
    await mouse.move(x - 60, y + 25)
    await mouse.down()
    await mouse.move(x + 60, y + 30, steps=3)
    async with vote_over(hall, tablet):
        await mouse.move(x, y + 300)
        await mouse.up()
    assert await tablet.key("Viết tay").get_attribute("aria-pressed") == "true"
    assert await tablet.page.locator(".nt-ink path").evaluate("(it) => it.getBBox().height") < 100


async def test_a_vote_in_the_middle_of_a_stroke_and_of_a_sentence_loses_neither(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await noting(hall)
        page = tablet.page
        await marks(tablet, "Diện", "70")
        await tablet.key("Viết thêm").click()
        await page.keyboard.insert_text(QUESTION[:20])
        async with vote_over(hall, tablet):
            assert not await page.locator("#note").is_visible()
        await page.keyboard.insert_text(QUESTION[20:])
        await underlines_into_a_vote(hall, tablet)
        await listed(tablet, "Nét bút").wait_for()
        await looked_over(tablet, "notes")
        await sent(tablet)
        await page.reload()
        await counts(tablet, ".nt-mark, .nt-ink path", 2)
        await page.get_by_role("button", name=f"Ghi chú: {QUESTION}").click()
        assert "Trang 2, khoản 1 Điều 2" in await listed(tablet, QUESTION).inner_text()
        await page.locator(".rd-back").click()
        await tablet.key("Về chương trình").click()  # the vote's result stands there first
        await row(tablet, TITLE).get_by_text("Đang đọc dở trang 2 · 2 ghi chú của tôi").wait_for()


@pytest.mark.long
async def test_a_note_that_is_too_long_stays_until_it_is_shortened(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await noting(hall)
        field = tablet.page.locator("#note")
        await tablet.key("Ghi chú chữ").click()
        await field.fill(SPEECH)
        await tablet.key("Xong").click(force=True)
        await takes(tablet, "Viết tay")
        await touch(tablet, [(400, 400)], [(200, 400)])
        await counts(tablet, ".nt-ink path", 1)
        await expect(field).to_have_value(SPEECH)
        await looked_over(tablet, "notes-too-long")
        await field.fill(QUESTION)
        await tablet.key("Xong").click()
        await listed(tablet, QUESTION).wait_for()


async def pen_with_palm(tablet: Tablet) -> None:
    device = await tablet.page.context.new_cdp_session(tablet.page)
    pen = {"y": 400, "button": "left", "buttons": 1, "pointerType": "pen"}
    await device.send("Input.dispatchMouseEvent", {"type": "mousePressed", "x": 200, **pen})
    await touch(tablet, [(500, 650)], [(520, 660)])
    for kind in ("mouseMoved", "mouseReleased"):
        await device.send("Input.dispatchMouseEvent", {"type": kind, "x": 300, **pen})


@pytest.mark.long
async def test_fingers_draw_rub_out_and_zoom_and_a_palm_does_nothing(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await noting(hall, size=PORTRAIT)
        await takes(tablet, "Viết tay")
        for y in (500, 520):
            await touch(tablet, [(600, y)], [(400, y + 5)], [(200, y)])  # no swipe either
        await counts(tablet, ".leaf[data-page='2'] .nt-ink path", 2)
        await counts(tablet, ".nt-where", 1)
        await takes(tablet, "Tẩy")
        await touch(tablet, [(400, 450)], [(400, 600)])
        await counts(tablet, ".nt-ink path", 0)
        await tablet.key("Hoàn tác").click()
        await counts(tablet, ".nt-ink path", 2)
        await takes(tablet, "Viết tay")
        await touch(tablet, [(300, 600), (400, 600)], [(250, 600), (450, 600)])
        await expect(tablet.page.locator(".rd-sheets")).to_have_css("--zoom", "2")
        await tablet.other("Vừa màn hình")
        await pen_with_palm(tablet)
        await counts(tablet, ".nt-ink path", 3)
        await types(tablet, QUESTION)
        await looked_over(tablet, "notes-upright")


async def loads(hall: Hall, tablet: Tablet, query: str = "") -> None:
    async with tablet.page.expect_response("**/shelf/notes?*"):
        await tablet.page.goto(f"{hall.wire.url}/tablet{query}")


async def signs_in(hall: Hall, tablet: Tablet, person: str) -> None:
    cookies = await asyncio.to_thread(hall.hub.cookies, person, Door.SEAT, f"{HA}-tablet")
    given = [{"name": name, "value": one, "url": hall.wire.url} for name, one in cookies.items()]
    await tablet.page.context.add_cookies(given)
    await loads(hall, tablet, "?version=1")
    await tablet.other("Ghi chú")


@pytest.mark.long
async def test_an_outbox_waits_through_outage_and_sign_out_for_its_owner_alone(hall: Hall) -> None:
    async with paperless(hall) as papers:
        tablet = await noting(hall, 1)
        hall.wire.cut()
        await types(tablet, QUESTION)
        await tablet.page.get_by_text("Đã giữ trên máy này").wait_for()
        await looked_over(tablet, "notes-away")
        assert await tablet.page.evaluate(OUTBOX) == 1
        ended = hall.hub.doors, HA, ActingUser(CHAIR, ""), hall.hub.clock.now()
        await asyncio.to_thread(sessions.revoke_person, *ended)
        hall.wire.mend()
        await signs_in(hall, tablet, SON)
        await types(tablet, "Của Sơn")
        await sent(tablet, left=1)
        assert await tablet.page.locator(".nt-text").all_inner_texts() == ["Của Sơn"]
        with papers.office.connect() as connection:
            assert len(connection.execute(notes.select()).all()) == 1
        await signs_in(hall, tablet, HA)
        await sent(tablet)
        other = await noting(hall, 1, device="second")
        await listed(other, QUESTION).wait_for()
        await counts(other, ".nt-text", 1)


@pytest.mark.long
async def test_my_place_and_my_speech_follow_me_to_the_phone(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await noting(hall, 4)
        await tablet.other("Bài phát biểu của tôi")
        await tablet.page.get_by_label("Gõ hoặc dán").fill(SPEECH)
        await tablet.key("Trở lại").click()
        await sent(tablet)
        phone = await hall.tablet(size=PHONE, device="phone")
        await loads(hall, phone, "?version=1")
        await phone.page.locator(".rd-flow[data-page='4']").wait_for()
        await phone.other("Bài phát biểu của tôi")
        assert await phone.page.locator(".rd-speech p").text_content() == SPEECH


async def asks_again(tablet: Tablet) -> None:
    """Close and open the panel, which spares the wait for the next round."""
    await tablet.page.locator(".rd-close").click()
    await tablet.other("Ghi chú")


@pytest.mark.long
async def test_a_note_edited_on_two_devices_keeps_both_texts(hall: Hall) -> None:
    async with paperless(hall):
        tablet, phone = await noting(hall, 1), await noting(hall, 1, size=PHONE, device="phone")
        await types(tablet, "Hỏi")
        await sent(tablet)
        await asks_again(phone)
        await listed(phone, "Hỏi").click()
        hall.wire.cut()
        await types(tablet, "Về kè", "Sửa")
        await types(phone, "Về lúa", "Sửa")
        hall.wire.mend()
        await asyncio.gather(sent(tablet), sent(phone))
        for device in (tablet, phone):
            await asks_again(device)
            await expect(listed(device, re.compile("Về (kè|lúa)"))).to_have_count(
                2, timeout=PATIENCE_MS
            )
        await listed(phone, "đã sửa trên hai máy").click()
        await looked_over(phone, "notes-phone")
        await phone.key("Xóa").click()
        await sent(phone)
        await asks_again(tablet)
        await counts(tablet, ".nt-text", 1)


async def two_notes(hall: Hall) -> Tablet:
    """Write on words that are marked with a finger, and on words that are selected."""
    tablet = await noting(hall)
    await marks(tablet, "Diện", "đồng/ha")
    await types(tablet, QUESTION, "Viết thêm")
    await from_contents(tablet, "Điều 4")
    await tablet.other("Ghi chú")
    await (await at_page(tablet, 4)).locator(".leaf-text p").last.evaluate(SELECT)
    await types(tablet, "Bỏ điều này")
    await sent(tablet)
    return tablet


@pytest.mark.long
async def test_notes_move_along_to_a_new_version_or_are_listed(hall: Hall) -> None:
    async with paperless(hall) as papers:
        tablet = await two_notes(hall)
        rates = DRAFT[1].replace("10.000", "12.000").replace("\n1.", "\n1. Nguyên tắc chung.\n2.")
        second = await asyncio.to_thread(papers.revise, 1, [DRAFT[0], DRAFT[2], rates, DRAFT[4]])
        await asyncio.to_thread(papers.withdraw, 1)
        await loads(hall, tablet, f"?version={second}")
        await tablet.other("Ghi chú")
        await listed(tablet, "Trang 3, khoản 2 Điều 2 · chữ đã sửa").click()
        await at_page(tablet, 3)
        _, y = await middle(tablet.page.locator(".nt-mark").first)
        assert abs(y - (await word(tablet, "Diện"))[1]) < 8
        await tablet.page.get_by_text("Không tìm thấy chữ trong lần 2").wait_for()
        assert "Hộ thuê đất để sản xuất" in await listed(tablet, "Bỏ điều này").inner_text()
        await tablet.other("Nền đêm")
        await looked_over(tablet, "notes-moved")


@pytest.mark.long
async def test_notes_are_downloaded_when_every_document_is_withdrawn(hall: Hall) -> None:
    async with paperless(hall) as papers:
        tablet = await two_notes(hall)
        for version in papers.documents:
            await asyncio.to_thread(papers.withdraw, version)
        await loads(hall, tablet)
        async with tablet.page.expect_download() as coming:
            await tablet.other("Tải ghi chú của tôi")
        file = docx.Document(str(await (await coming.value).path()))
        assert {QUESTION, "Bỏ điều này"} < {paragraph.text for paragraph in file.paragraphs}


@pytest.mark.long
async def test_a_closed_sitting_takes_the_items_notes_from_the_search_and_gives_them_back(
    hall: Hall,
) -> None:
    async with paperless(hall):
        tablet = await noting(hall, 1)
        page = tablet.page
        await tablet.key("Ghi chú chữ").click()
        await page.locator("#note").fill("Kè sông Trầm")
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự"))
        await counts(tablet, "#note, .leaf", 0)
        await searches(tablet)
        await page.get_by_role("searchbox").fill("ke song tram")
        await page.get_by_text("Không tìm thấy").wait_for()
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=False, reason="Đã xong"))
        await page.get_by_role("searchbox").fill("song tram")
        await page.locator(".rd-hits li", has_text="Ghi chú của tôi").wait_for()

"""Thirty persons on one ballot: marked, looked back on, sent once, then nowhere on the tablet."""

import re

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from tests.delegate_ui.conftest import OPENED, OTHERS, Hall, present
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.sheet_helpers import (
    TITLE,
    gold,
    kept,
    mark,
    marked_by_keyboard,
    persons,
)
from tests.delegate_ui.sitting import HA, RESOLUTION, SON

pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]

VOTING = (OPENED, present(*OTHERS, HA), (OPENED[0], StartItem(item=RESOLUTION)))


async def rated(hall: Hall, count: int = 30) -> str:
    """Open a sitting in which a rating is taken on tablets; return its id."""
    await hall.open(*VOTING, secret_electronic=True)
    asked = PrepareRating(title=TITLE, persons=persons(count), form=Form.SECRET, item=RESOLUTION)
    vote = str((await hall.ask(asked))["number"])
    await hall.ask(OpenVote(vote=vote))
    return vote


async def test_thirty_persons_by_keyboard_then_looked_back_on_and_sent(hall: Hall) -> None:
    await rated(hall)
    tablet = await hall.tablet()
    await marked_by_keyboard(tablet, 30)
    await gold(tablet, "Xem lại phiếu")
    words = ["Tín nhiệm cao", "Tín nhiệm", "Tín nhiệm thấp"]
    assert await tablet.page.locator(".backs .mw").all_inner_texts() == words * 10
    await gold(tablet, "Gửi phiếu")
    await tablet.page.get_by_text("Phiếu đã ở trong hòm phiếu").wait_for()
    await tablet.mine("Đã bỏ phiếu")
    assert await kept(tablet) is None
    assert await tablet.page.locator(".lines, .backs").count() == 0


async def test_the_declared_result_is_told_person_by_person(hall: Hall) -> None:
    vote = await rated(hall, 3)
    tablet = await hall.tablet()
    async with hall.hub.screen(SON) as other:
        await other.ask(DropSheet(vote=vote, marks="hcl"))
    await hall.ask(CloseVote(vote=vote))
    desk = await hall.desk()
    await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
    await tablet.page.locator(".st").wait_for()
    assert await tablet.page.locator(".sheet-table").count() == 0
    await hall.ask(DeclareResult(vote=vote))
    table = tablet.page.locator(".sheet-table tbody tr")
    await table.first.wait_for()
    assert await table.nth(0).locator(".ct b").all_inner_texts() == ["1", "0", "0"]
    assert await table.nth(2).locator(".ct b").all_inner_texts() == ["0", "0", "1"]
    await tablet.page.get_by_text("Vì sao?").click()
    await tablet.page.get_by_text(re.compile(r"Mã đối chiếu\W+\w{4}\s\w{4}")).wait_for()


async def test_a_reload_loses_no_mark_and_the_close_leaves_none(hall: Hall) -> None:
    vote = await rated(hall, 3)
    tablet = await hall.tablet()
    await mark(tablet, 0, "Tín nhiệm cao")
    await mark(tablet, 1, "Tín nhiệm thấp")
    await tablet.says("Đã đánh dấu 2/3 người")
    await tablet.page.reload()
    await tablet.says("Đã đánh dấu 2/3 người")
    pressed = tablet.page.locator("#line-1 button[aria-pressed=true]")
    assert await pressed.inner_text() == "Tín nhiệm thấp"
    await hall.ask(CloseVote(vote=vote))
    await tablet.closed()
    assert await kept(tablet) is None


async def test_a_ballot_that_is_not_valid_is_sent_only_after_it_was_said(hall: Hall) -> None:
    await rated(hall, 3)
    tablet = await hall.tablet()
    await mark(tablet, 0, "Tín nhiệm")
    await mark(tablet, 0, "Tín nhiệm")  # taken back
    await mark(tablet, 1, "Tín nhiệm")
    await tablet.key("Xem lại phiếu").click()
    await tablet.page.get_by_text("2 chỗ chưa đúng: những dòng đó không được tính.").wait_for()
    assert await tablet.page.locator(".cover .edge .gold").count() == 0
    await tablet.key("Vẫn gửi phiếu này").click()
    dialog = tablet.page.get_by_role("dialog")
    await dialog.get_by_role("button", name="Sửa phiếu").click()
    await tablet.key("Sửa phiếu").click()
    await tablet.says("Đã đánh dấu 1/3 người")
    await tablet.key("Xem lại phiếu").click()
    await tablet.key("Vẫn gửi phiếu này").click()
    await dialog.get_by_role("button", name="Vẫn gửi phiếu này").click()
    await tablet.page.get_by_text("Phiếu đã ở trong hòm phiếu").wait_for()


async def test_without_the_link_the_ballot_waits_and_is_sent_once(hall: Hall) -> None:
    await rated(hall, 1)
    tablet = await hall.tablet()
    await mark(tablet, 0, "Tín nhiệm cao")
    await gold(tablet, "Xem lại phiếu")
    await tablet.page.locator(".backs").wait_for()
    hall.wire.cut()
    await gold(tablet, "Gửi phiếu")
    await tablet.mine("Phiếu này CHƯA được ghi nhận")
    assert await kept(tablet) is not None
    hall.wire.mend()
    await tablet.page.get_by_text("Phiếu đã ở trong hòm phiếu").wait_for()
    desk = await hall.desk()
    await desk.until(lambda parts: parts["vote"]["pressed"] == 1)


async def test_a_sheet_that_waited_for_an_annulled_vote_is_asked_for_again(hall: Hall) -> None:
    first = await rated(hall, 1)
    tablet = await hall.tablet()
    await mark(tablet, 0, "Tín nhiệm cao")
    await gold(tablet, "Xem lại phiếu")
    hall.wire.cut()
    await tablet.page.locator(".cover .away").wait_for()
    await gold(tablet, "Gửi phiếu")
    await tablet.mine("Phiếu này CHƯA được ghi nhận")
    await hall.ask(AnnulVote(vote=first, reason="Mất mạng"))
    again = PrepareRating(title=TITLE, persons=persons(1), form=Form.SECRET, item=RESOLUTION)
    await hall.ask(OpenVote(vote=str((await hall.ask(again))["number"])))
    hall.wire.mend()
    await tablet.says("Biểu quyết mới, hãy chọn lại")
    await tablet.says("Phiếu chờ gửi ở lần trước không được tính.")
    await looked_over(tablet, "sheet-again")
    await mark(tablet, 0, "Tín nhiệm cao")
    await tablet.says("Đã đánh dấu 1/1 người")

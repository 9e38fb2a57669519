"""Counts the clicks at both desks of a commune with one tablet, from first ballot to closing."""

import asyncio

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.progress import THE_PROGRAMME
from hub.meeting.kinds import Choice, ItemKind
from hub.meeting.state.meeting import Item
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.chair_console.chamber import OPENED, Chamber, present
from tests.chair_console.page import gold, press_gold, says, settled, sound
from tests.chair_console.voting_helpers import vote_of
from tests.delegate_ui.sitting import CHAIR, CLERK, DELEGATES, SITTING, council

pytestmark = pytest.mark.slow

AGENDA = {
    "Thông qua chương trình kỳ họp": ItemKind.VOTE,
    "Dự thảo nghị quyết về dự toán ngân sách": ItemKind.DRAFT_RESOLUTION,
    "Bế mạc": ItemKind.CLOSING,
}
# Enter and Space press buttons too. `fill` is not used, as it would save the click into a field.
COUNT_CLICKS = """() => {
  window.clicks = 0;
  addEventListener("pointerdown", () => { clicks += 1; }, true);
  addEventListener("keydown", ({ key }) => { clicks += ["Enter", " "].includes(key); }, true);
}"""


async def count_and_declare(chair: Page, clerk: Page, *hands: int) -> None:
    await clerk.locator("#hands-form input:focus").wait_for()
    for count in hands:
        await clerk.keyboard.type(str(count))
        await clerk.keyboard.press("Tab")
    await press_gold(clerk, "Ghi nhận số giơ tay")
    await press_gold(chair, "Xác nhận kết quả kiểm phiếu")
    await press_gold(chair, "Công bố kết quả")


async def test_one_annulled_vote_and_two_by_hand_take_fifteen_clicks(chamber: Chamber) -> None:
    items = tuple(
        Item(id=str(number), title=title, kind=kind, sitting=SITTING)
        for number, (title, kind) in enumerate(AGENDA.items(), 1)
    )
    plan = council(demonstration=False)
    people = tuple(person for person in plan.people if person.id in (CLERK, *DELEGATES[:25]))
    await chamber.open(
        present(*DELEGATES[:18]),
        OPENED,
        (CHAIR, StartItem(item="1")),
        (CHAIR, PrepareVote(title=items[0].title, item="1", about=THE_PROGRAMME, seconds=5)),
        plan=replace(plan, items=items, people=people, sittings=plan.sittings[:1]),
    )
    chair, clerk = await asyncio.gather(chamber.desk(), chamber.desk(CLERK))
    tablet = await chamber.screen(DELEGATES[5])
    vote = await vote_of(chamber, "prepared")
    await chamber.ask(CHAIR, OpenVote(vote=vote))
    await tablet.ask(CastBallot(vote=vote, choice=Choice.FOR))
    for page in (chair, clerk):
        await page.evaluate(COUNT_CLICKS)

    await says(chair, "Chỉ 2/18 đại biểu có máy")
    await sound(chair, "too-few-devices")
    await press_gold(chair, "Biểu quyết lại bằng giơ tay")
    await chair.locator("dialog .danger").click()
    await count_and_declare(chair, clerk, 18)
    for words in ("Dự toán ngân sách", "đăng ký", "Bằng giơ tay", "Mở biểu quyết"):
        await press_gold(chair, words)
    await count_and_declare(chair, clerk, 15, 2, 1)
    await press_gold(chair, "Bế mạc")
    await press_gold(chair, "Bế mạc kỳ họp")
    await chair.locator("dialog .danger").click()

    desk = await chamber.screen(CHAIR, "desk")
    await desk.until(lambda parts: parts["session"]["stage"] == "closed")
    annulled, *held = (desk.parts["votes"]["votes"][key] for key in desk.parts["votes"]["order"])
    assert (annulled["stage"], annulled["repeated_by"]) == ("annulled", held[0]["id"])
    results = [(one["form"], one["tally"]["in_favour"], one["tally"]["against"]) for one in held]
    assert results == [("hands", 18, 0), ("hands", 15, 2)]
    assert [await page.evaluate("window.clicks") for page in (chair, clerk)] == [13, 2]

    await settled(clerk, "Soạn biên bản")
    await gold(clerk).click()
    await clerk.wait_for_url("**/office/sessions/1/minutes")

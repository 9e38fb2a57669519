"""What the desk says is left before a sitting ends."""

import pytest
from msgspec.structs import replace
from playwright.async_api import expect

from hub.meeting.votes.vote_start import PrepareVote
from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, Chamber, present
from tests.chair_console.page import end_sitting, sound
from tests.delegate_ui.sitting import CHAIR, DISCUSSION, council

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]


async def test_a_desk_that_is_cut_off_does_not_say_that_nothing_is_left(chamber: Chamber) -> None:
    plan = council(demonstration=False)
    plan = replace(plan, items=tuple(item for item in plan.items if item.id == DISCUSSION))
    await chamber.open(present(*PRESENT), OPENED, DISCUSSED, plan=plan)
    page = await chamber.desk()
    await end_sitting(page)
    left = page.locator("#closing-then b")
    await expect(left).to_have_text("Phiên này không còn mục nào chưa xong.")
    await sound(page, "closing-nothing-left")
    chamber.wire.cut()
    await chamber.ask(CHAIR, PrepareVote(title="Kéo dài phiên họp"))
    await expect(left).to_have_text("Lúc này chưa kiểm tra được việc còn lại.")
    chamber.wire.mend()
    await expect(left).to_have_text("Còn 1 việc chưa xong.")

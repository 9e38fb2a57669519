"""A voter asks on a phone, the open queue shows it, and the voter reads the answer."""

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.session import OpenSitting
from tests.office.public.delegate_messages.council import TOPIC, submit
from tests.office.public.delegate_messages.phone import PHONE, check, look_up
from tests.office.public.voter_questions.helpers import OWN, QUEUE, opened


@pytest.mark.slow
async def test_a_question_goes_through_the_queue_to_its_answer(council, user):
    clerk = opened(council)
    await user.page.set_viewport_size(PHONE)
    await user.open(council.voter, "/live")
    await user.follow("Gửi câu hỏi chất vấn")
    await user.tick(TOPIC.title)
    await user.fill("Câu hỏi của ông/bà", "Vì sao trạm thiếu thuốc?")
    await check(user, "ask")
    await user.press("Gửi câu hỏi")
    await user.sees("Thư ký kỳ họp đã nhận câu hỏi")
    code = await user.page.inner_text("#receipt-code")

    await user.open(clerk, QUEUE)
    council.ask("Bao giờ có cầu?")
    await user.sees("Vì sao trạm thiếu thuốc?", "Bao giờ có cầu?")
    await check(user, "queue")
    await user.page.get_by_role("checkbox", name="Câu hỏi số 1").check()
    await user.follow("Chuyển chủ tọa")
    await user.follow("Đã chuyển")
    await user.follow("Câu hỏi số 1")
    await user.fill("Nội dung trả lời", "Thuốc về trạm trong tháng này.")
    await check(user, "decide")
    await user.follow("Đã nêu tại hội trường")

    await look_up(user, council, code)
    await user.sees("Câu hỏi đã được nêu tại hội trường", "Thuốc về trạm trong tháng này.")


@pytest.mark.long
async def test_the_chairs_page_updates_and_the_other_pages_are_accessible(council, user):
    clerk = opened(council)
    council.ask("Bao giờ có cầu?")
    await user.page.set_viewport_size(PHONE)
    await user.open(council.delegate("A1"), OWN)
    submit(clerk, QUEUE, act="chair", row=["1"])
    await user.sees("Bao giờ có cầu?")
    await check(user, "chair")
    for name in ("new", "summary"):
        await user.open(clerk, f"{QUEUE}/{name}")
        await check(user, name)


@pytest.mark.slow
async def test_the_desk_shows_what_was_passed_to_the_chair(council, user):
    clerk = opened(council)
    council.ask("Bao giờ có cầu qua suối ở thôn Đông? Mùa mưa, trẻ em phải nghỉ học cả tuần.")
    submit(clerk, QUEUE, act="chair", row=["1"])
    async with council.secretariat.hub.screen("A1", "desk") as desk:
        await desk.ask(OpenSitting(sitting="B1"))
        await desk.ask(StartItem(item="cv"))
    await user.open(council.signed_in("A1"), "/desk")
    passed = user.page.get_by_role("region", name="Câu hỏi của cử tri")
    await passed.get_by_text("có cầu").wait_for()

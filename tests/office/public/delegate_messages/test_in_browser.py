"""A voter writes on a phone, and reads there what the delegate answered on theirs."""

import pytest

from office.public.delegate_messages.rules import PATH
from tests.office.public.delegate_messages.council import HOLDER
from tests.office.public.delegate_messages.phone import PHONE, check, look_up
from tests.portal.sending import PDF


@pytest.mark.slow
async def test_a_message_goes_from_the_voter_to_the_delegate_and_back(council, user):
    await user.page.set_viewport_size(PHONE)
    await user.open(council.start().voter, "/contact/delegate")
    await user.search("Xã, phường nơi ở", "ben trang")
    await check(user, "choose")
    async with user.page.expect_navigation():
        await user.page.click(".you a")
    await user.fill("Nội dung thư", "Cầu xóm Đông đã hỏng.")
    await user.upload("PDF", "don.pdf", PDF)
    await check(user, "write")
    await user.press("Gửi thư")
    await user.sees("Thư đã đến đại biểu Nguyễn Văn A5")
    code = await user.page.inner_text("#receipt-code")

    await user.open(council.delegate(), "/my")
    await user.follow("Đọc thư")
    await check(user, "own-list")
    await user.follow("Cầu xóm Đông")
    assert await user.download("Tệp kèm 1") == PDF
    await user.fill("Trả lời cử tri", "Tuần sau sẽ sửa.")
    await check(user, "own-message")
    await user.follow("Gửi trả lời")

    await look_up(user, council, code)
    await user.sees("Đại biểu Nguyễn Văn A5 đã trả lời", "Tuần sau sẽ sửa.")
    await check(user, "message-answer")


@pytest.mark.long
async def test_the_other_pages_are_accessible_on_a_phone(council, user):
    await user.page.set_viewport_size(PHONE)
    council.start(HOLDER).write("Cầu xóm Đông đã hỏng.", name="Lê Thị Hoa", phone="0912345678")
    five, clerk = council.delegate(), council.clerk
    for name, visitor, path in (
        ("petition", five, "/my/messages/1/petition"),
        ("question", five, "/my/messages/1/question"),
        ("list", clerk, PATH),
        ("message", clerk, f"{PATH}/1"),
    ):
        await user.open(visitor, path)
        await check(user, name)

"""Submissions move between the inbox and the delegates under one code."""

import pytest

from tests.office.public.delegate_messages.conftest import council, office
from tests.office.public.delegate_messages.council import FIVE, page, submit
from tests.portal.contact.citizen import INBOX

__all__ = ["council", "office"]
pytestmark = pytest.mark.long
MESSAGE, ITEM = "/office/delegate-messages/1", f"{INBOX}/1"


def test_a_message_goes_to_the_inbox_back_to_a_delegate_and_then_to_the_petitions(council):
    code, clerk = council.start().write("Đề nghị xây chợ."), council.clerk
    assert "Đề nghị xây chợ." in submit(clerk, MESSAGE, f"{ITEM}/take")
    submit(clerk, f"{ITEM}?way=delegate", delegate=FIVE)
    assert "Đề nghị xây chợ." in page(council.delegate(), "/my/messages/1")
    assert clerk.open(ITEM).status_code == 404

    submit(clerk, MESSAGE, f"{ITEM}/take")
    submit(clerk, f"{ITEM}?way=petition")
    assert council.delegate().open("/my/messages/1").status_code == 404
    assert "KN-0001 đang được phân loại" in council.status(code)


def test_a_message_that_was_set_aside_stays_protected(council):
    council.start().write("Có người nhận hối lộ.")
    submit(council.clerk, MESSAGE, f"{MESSAGE}/protect")
    shown = submit(council.clerk, MESSAGE, f"{ITEM}/take")
    assert ("Tố cáo, bản gửi 1" in shown, "hối lộ" in shown) == (True, False)

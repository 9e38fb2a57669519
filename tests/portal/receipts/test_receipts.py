"""A code opens its receipt, and a phone lists what it has sent."""

import secrets

import pytest

from db.engine import write
from office.casework.feedback.tables import cases
from office.public.submissions import store
from office.text.privacy.reissues import IdentityCheck, record_reissue
from portal.lookup.part import LETTERS_AN_HOUR
from tests.portal.receipts.notes import SECRET_NOTE, send_note
from tests.portal.sending import look_up, receipt_code


def listed(guest) -> str:
    guest.open("/sent")
    return guest.text()


def test_a_code_opens_its_receipt_however_it_is_typed(notes):
    sender, guest = notes.guest(), notes.guest()
    answer = send_note(sender, name="Lê Thị Hoa", phone="0912345678")
    code = receipt_code(sender)
    assert answer.headers["cache-control"] == "no-store"
    assert "Hoa" not in sender.page
    digits = code[3:]
    for typed in (
        f"Mã biên nhận: {code.lower()}, xin lưu lại.",
        digits.replace(" ", ""),
        "vk" + digits.replace("0", "O").replace("1", "l").replace(" ", "-"),
        f"ĐT {digits}",
    ):
        assert code in look_up(guest, typed), typed
    assert "Đã nhận" in guest.text()
    assert code not in listed(guest)  # looking a code up leaves nothing on a stranger's phone
    assert "So lại từng chữ số" in look_up(guest, f"{code[:-1]}2")


@pytest.mark.slow
def test_only_wrong_codes_count_against_the_limit(notes):
    guest = notes.guest()
    send_note(guest)
    code = receipt_code(guest)
    for _ in range(LETTERS_AN_HOUR - 1):
        notes.portal.limits.take("letter", LETTERS_AN_HOUR, "127.0.0.1", notes.portal.now())
    tried = [code, code, "YK 1", code]
    answers = [guest.browser.post("/look-up", data={"code": it}).status_code for it in tried]
    assert answers == [200, 200, 404, 429]


def test_a_phone_lists_what_it_sent_until_it_forgets(notes, street):
    guest, key = notes.guest(), secrets.token_hex(16)
    assert "chưa lưu nội dung nào" in listed(guest)
    codes = []
    for _ in range(2):
        send_note(guest)
        codes.append(receipt_code(guest))
    street.routed(key=key)
    [(report,)] = street.house.rows(cases, "code")
    guest.browser.post("/sent", data={"reports": f"{report}:wrong-key 1;a:b"})
    assert "Ổ gà" not in listed(guest)
    guest.browser.post("/sent", data={"reports": f"{report}:{key}"})
    with write(street.house.office) as connection:
        store.close(connection, 1, street.house.now)
    page = listed(guest)
    assert all(it in page for it in (*codes, "Đã trả lời", "Ổ gà <i>", "Đang xử lý"))
    assert "chưa lưu nội dung nào" in listed(notes.guest())

    guest.send("/sent", forget="nt-sent-s1")
    assert [code in listed(guest) for code in codes] == [False, True]
    guest.send("/sent", forget="all")
    assert "chưa lưu nội dung nào" in listed(guest)
    assert not guest.browser.cookies


@pytest.mark.slow
def test_a_shared_phone_does_not_give_a_denunciation_away(notes, street):
    guest = notes.guest()
    empty = listed(guest)
    send_note(guest, track=SECRET_NOTE.name)
    code, receipt = receipt_code(guest), guest.page
    assert not guest.browser.cookies
    send_note(guest)
    with write(street.house.office) as connection:
        store.set_track(connection, 2, SECRET_NOTE.name)
    assert listed(guest) == empty

    guest.page = receipt
    guest.send("/sent")
    assert code in listed(guest)


@pytest.mark.slow
def test_a_forms_key_opens_neither_a_confidential_matter_nor_a_reissued_code(notes, street):
    sender, keys, codes = notes.guest(), [letter * 32 for letter in "abc"], []
    for key in keys:
        send_note(sender, key=key)
        codes.append(receipt_code(sender))
    with street.change() as tx:
        store.set_track(tx.connection, 2, SECRET_NOTE.name)
        record_reissue(tx, "submission:3", IdentityCheck.ID_CARD)
    pending = "; ".join(f"nt-sent-k{key}=1" for key in (*keys, "d" * 32, "(bad)"))
    guest = notes.guest()
    answer = guest.browser.get("/sent", headers={"cookie": pending})
    assert ["nt-sent-s" + id in answer.text for id in "123"] == [True, False, False]
    assert list(guest.browser.cookies) == ["nt-sent-s1"]
    assert codes[0] in listed(guest)

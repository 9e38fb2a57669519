"""One field finds a petition, a letter and a report, and tells no more than it may."""

import re

import pytest

from office.casework.feedback.tables import cases
from office.casework.letters.identity import Writer
from office.casework.letters.store import NewLetter, receive
from office.casework.petitions import store
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.tables import answers, meetings
from office.kit.derived_columns import empty_text_values
from portal.lookup.part import LETTERS_AN_HOUR
from tests.office.casework.letters.counter import WRITER
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.tasks.workshop import DAY
from tests.office.secretariat import read_pdf
from tests.portal.outcomes import publish, read, sweep

PAGE = "/petitions/KN-0001"


def leads(guest, code: str) -> str:
    return guest.browser.get("/look-up", params={"code": code}).headers["location"]


@pytest.mark.slow
def test_a_letter_opens_only_to_the_code_on_its_slip_and_tells_only_its_step(public, street):
    house, guest = street.house, public.guest()
    said = {"kind": "denunciation", "summary": "Nhận hối lộ", "received": street.today}
    with street.change() as tx:
        for _ in range(2):
            receive(tx, house.doors.settings, NewLetter(writer=Writer(**WRITER), **said))
    slip = " ".join(read_pdf(house.clerk.browser.get("/office/letters/1/slip").content).split())
    code = re.search(r"ĐT( \d{4}){4}", slip)[0]
    answer = guest.browser.post("/look-up", data={"code": code})
    assert (answer.status_code, answer.headers["cache-control"]) == (200, "no-store")
    for typed in (code, code[2:].replace(" ", ""), f"mã dt-{code[3:].replace('0', 'o')}"):
        assert "Chờ xử lý" in read(guest, f"/look-up?code={typed}")
    assert not [it for it in (*WRITER.values(), "hối lộ", "ố cáo") if it in guest.page + slip]
    assert "số đơn trong sổ" in read(guest, f"/look-up?code=1/{street.today.year}", 400)
    for typed in (f"{code[:-1]}2", "ĐT 1", "9" * 400):
        assert "Không có đơn nào" in read(guest, f"/look-up?code={typed}", 404)


@pytest.mark.long
def test_codes_of_letters_cannot_be_tried_for_long(public):
    guest = public.guest()
    tried = [guest.open("/look-up?code=DT1").status_code for _ in range(LETTERS_AN_HOUR + 1)]
    assert tried == [404] * LETTERS_AN_HOUR + [429]


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_petition_and_a_report_are_found_in_the_same_field(public, street):
    office, guest = street.house.office, public.guest()
    sent = {"state": "sent", "body": "Sở Y tế", "due": street.today - 4 * DAY}
    head = raised(office, "Thiếu <b>nước. Tôi là Lê Thị Hoa, 0912345678", **sent)
    raised(office, "Giếng cạn", "xã Bến Trang", state="merged", merged_into=head)
    assert "Chưa có kiến nghị nào" in read(guest, "/look-up?code=KN-0001", 404)
    publish(public, "petitions", "KN-0001")
    assert {leads(guest, it) for it in ("kn 1", "KN-0002", "KN-OO01", " 0001 ")} == {PAGE}
    for path in ("/petitions?place=xã Bến Trang", "/search?q=thieu", PAGE, f"{PAGE}/thread"):
        assert "Thiếu <b>nước" in (page := read(guest, path))
        assert not [it for it in ("Thị Hoa", "0912345678", "Giếng cạn") if it in guest.page]
    assert "Đã quá hạn trả lời" in read(guest, f"/feeds{PAGE}.atom")
    assert "quá hạn 4 ngày" in read(guest, "/petitions").lower()
    assert "Hỏi Hội đồng" in read(guest, PAGE)
    assert page.count("Trả lời: Quá hạn 4 ngày") == 2
    with street.change() as tx:
        store.move(tx, head, "received")
    read(guest, PAGE, 404)
    sweep(public)
    assert "<b>nước" not in read(guest, "/search?q=thieu")
    street.routed()
    [(code,)] = street.house.rows(cases, "code")
    assert leads(guest, f"{code[:2]} {code[2:]}") == f"/feedback/{code}"
    assert "Mã nào cũng có chữ số" in read(guest, "/look-up?code=<b>", 400)


@pytest.mark.parametrize("voters", [9, pytest.param(10, marks=pytest.mark.long)])
@pytest.mark.both_databases
def test_answered_is_not_solved_and_only_a_crowd_is_quoted(public, street, voters):
    guest, today = public.guest(), street.today
    with street.change() as tx:
        met = tx.insert(
            meetings,
            **empty_text_values(meetings) | {"day": today, "online": False, "voters": voters},
        )
    head = raised(street.house.office, "Thiếu nước", state="sent", meeting=met)
    publish(public, "petitions", "KN-0001")
    with street.change() as tx:
        for state, text in (("accepted", "Đã có ống"), ("draft", "Bản nháp")):
            tx.insert(
                answers,
                **empty_text_values(answers) | {"petition": head, "state": state, "text": text},
            )
        store.amend(tx, head, state="evaluated", result="resolved", confirmation="not_done")
        said = {"place": "", "way": "", "word": "not_done", "remark": "Vẫn khô", "day": today}
        tx.insert(voices, petition=head, origin=head, **said)
    assert "Cơ quan báo xong, cử tri nói chưa" in read(guest, PAGE)
    assert not [it for it in ("Đã có ống", "Vẫn khô") if it in guest.page]
    assert "not_done" in guest.open("/data/petitions.csv").text
    publish(public, "petitions", "KN-0001")
    for path in (PAGE, f"{PAGE}/thread", f"/feeds{PAGE}.atom"):
        page = read(guest, path)
        shown = [it in page for it in ("Đã có ống", "Bản nháp", "Vẫn khô")]
        assert shown == [True, False, voters >= 10]


@pytest.mark.long
def test_the_code_of_a_split_petition_lists_its_public_parts(public, street):
    whole = raised(street.house.office, "Ba việc", state="split")
    for text in ("Cầu yếu", "Kênh vỡ", "Chợ dột"):
        raised(street.house.office, text, state="sent", parent=whole)
    for key in ("KN-0002", "KN-0003"):
        publish(public, "petitions", key)
    page = read(public.guest(), "/look-up?code=KN1")
    assert [it in page for it in ("Cầu yếu", "Kênh vỡ", "Chợ dột")] == [True, True, False]

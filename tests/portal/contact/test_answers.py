"""By every way in, a petition's sender reads its text and answer, and can say "not done"."""

import pytest

from hub.clock import localtime
from office.casework.petitions.evaluation.operations import give_back
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions
from office.public.citizen_inbox.reception import reception
from office.public.delegate_messages import operations as messages
from office.public.delegate_messages import queries
from office.public.delegate_messages.rules import TRACK
from office.public.publishing import editions
from office.public.publishing.meetings.offers import draft_of
from office.public.publishing.meetings.public import MEETINGS, Meeting
from office.public.submissions import store
from office.public.submissions.codes import code_of
from office.public.submissions.tables import submissions
from tests.office.casework.petitions.likeness.said import raised
from tests.office.papers.registers.desk import fill
from tests.office.public.citizen_inbox.views_helpers import KEY, close_ended
from tests.portal.contact.citizen import SENDER, took
from tests.portal.contact.helpers import accept_answer
from tests.portal.sending import look_up, send_form

pytestmark = pytest.mark.slow
TEXT = "Đề nghị sửa cầu."


def by_petition(citizen, street) -> str:
    took(street.house.clerk, citizen.send("petition", text=TEXT, **SENDER), "petition")
    return citizen.code


def by_message(citizen, street) -> str:
    settings, content = street.house.doors.settings, store.Content(text="Thư riêng", **SENDER)
    with street.change() as tx:
        new = store.NewSubmission(track=TRACK, key=KEY, content=content, language="vi", at=tx.now)
        id = store.add(tx.connection, store.key_of(settings), new)
        messages.assign(tx, id, "key", "Nguyễn Văn Năm")
        messages.take_up_as_petition(tx, settings, queries.find(tx.connection, id), TEXT, "Đông")
    return code_of(settings, id)


def by_report(citizen, street) -> str:
    case, clerk = street.reported(key=KEY, said=TEXT), street.house.clerk
    clerk.follow(fill(clerk, f"/office/feedback/{case}/petition?skip="))
    return f"/feedback/{street.case(case).code}#k={KEY}"


@pytest.mark.parametrize("send", [by_petition, by_message, by_report])
def test_the_sender_reads_the_answer_and_says_not_done(citizen, house, street, send):
    code, guest = send(citizen, street), citizen.guest

    def post(**fields):
        return guest.browser.post("/sent/answer", data={"code": code} | fields)

    post(not_done="1")
    assert house.rows(petitions, "confirmation") == [("",)]
    assert not any(at for (at,) in house.rows(submissions, "closed_at"))
    photo, pdf = accept_answer(street)
    close_ended(house)
    assert all(at for (at,) in house.rows(submissions, "closed_at"))
    page = look_up(guest, code)
    for words in (TEXT, "Sở Xây dựng", "5/SXD", "Đã có vốn.", "30/06/2027", "Ảnh 1", "Chưa xong"):
        assert words in page
    assert not [words for words in ("Xuyến", "Thư riêng") if words in page]

    shown = send_form(guest, "/sent/answer", file=photo)
    assert (shown.headers["content-type"], b"at home" in shown.content) == ("image/jpeg", False)
    assert post(file=pdf).status_code == 404
    assert post(file=photo, code=code[:-1]).status_code == 400
    assert "đã ghi nhận ý kiến" in post(not_done="1").text
    assert house.rows(petitions, "confirmation") == [("not_done",)]
    house.clerk.open("/office/petitions/1/confirm")
    assert "Người gửi báo qua biên nhận" in house.clerk.text()

    with street.change() as tx:
        give_back(tx, 1, "Chưa có vốn", street.today)
    assert post(file=photo).status_code == 404
    close_ended(house)  # so that the next answer is mailed too
    assert not any(at for (at,) in house.rows(submissions, "closed_at"))


def test_the_receipt_names_its_own_parts_and_tells_of_a_merge(citizen, house, street):
    item = citizen.send("petition", text=TEXT)
    assert (TEXT in citizen.guest.page, "Chữ to" in citizen.guest.page) == (False, True)
    took(house.clerk, item, "petition")
    assert f"Kiến nghị: {TEXT}" in citizen.guest.open("/sent").text
    other = raised(house.office, "Lời của người khác.")
    with street.change() as tx:
        _, railing = lineage.split(tx, 1, ["Vá mặt cầu.", "Làm lan can."])
        lineage.merge(tx, railing, other)
    page = citizen.status()
    for words in ("KN-0003: Vá mặt cầu.", "KN-0004: Làm lan can.", "KN-0004 được gộp vào KN-0002"):
        assert words in page
    assert "Lời của người khác" not in page


def test_a_reception_that_is_over_is_not_offered(street):
    held = {"kind": "reception", "title": "Tiếp công dân", "day": street.today, "starts": "00:00"}
    with street.change() as tx:
        for venue, ends in (("Sáng", f"{localtime(tx.now):%H:%M}"), ("Tối", "23:59")):
            meeting = Meeting(key=f"reception-{len(venue)}", venue=venue, ends=ends, **held)
            editions.publish(tx, MEETINGS, meeting.key, draft_of(meeting))
        [offered] = reception(tx.connection, "vi", tx.now).days
    assert offered.endswith("Tối")

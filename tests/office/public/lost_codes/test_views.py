"""A clerk finds a sender and replaces a code, without learning who has denounced."""

import pytest

from hub.settings import Settings
from office.casework.feedback.identity import Contact
from office.casework.feedback.messages.sender import SEND
from office.casework.feedback.rules import format_code
from office.casework.feedback.tables import looks as report_looks
from office.casework.letters.tables import looks
from office.kit.jobs import enqueue
from office.kit.notices import smtp
from office.public.submissions.mail import OUTBOX
from office.text.privacy.tables import reissues
from tests.hub.auth.hall import CLERK
from tests.office.casework.letters.counter import permit
from tests.office.papers.registers.desk import fill
from tests.office.public.lost_codes.helpers import KEY, NOTHING, PATH, reissue
from tests.office.public.submissions.jobs import run_jobs
from tests.portal.contact.citizen import SENDER, WRITER, took
from tests.portal.sending import look_up, receipt_code

ADDRESS = "xuyen@example.test"


def test_a_reissued_code_is_logged_and_ends_the_old_one(citizen, house):
    clerk, guest, sent = house.clerk, citizen.guest, {"text": "Sửa cầu.", "key": KEY} | SENDER
    citizen.send("petition", **sent)
    assert "submission:1" in fill(clerk, PATH, name="kieu thi xuyen").text
    assert "submission:1" in fill(clerk, PATH, phone="0987 650 321").text
    assert NOTHING in fill(clerk, PATH, name=SENDER["name"], phone="0911111111").text
    assert reissue(clerk, "submission:1", "mail").status_code == 400  # she gave no address

    assert clerk.open("/office/inbox").text.count(f'href="{PATH}"') == 1
    clerk.open(PATH)
    form = clerk.page
    for _ in range(2):  # a double click
        clerk.page = form
        clerk.fill_in(PATH, subject="submission:1", identity_check="id_card", **SENDER)
    assert house.rows(reissues, "subject", "person") == [("submission:1", CLERK)]
    new = receipt_code(clerk)
    assert "Mã được cấp lại ngày 30/11/2026" in look_up(guest, new)
    assert "Không có đơn nào" in look_up(guest, citizen.code)
    assert "chưa lưu nội dung nào" in guest.open("/sent").text
    again = citizen.post("petition", **sent).text
    assert (new in again, "đã được cấp mã mới" in again) == (False, True)
    assert "Đã xem thẻ căn cước" in clerk.open(PATH).text
    assert "Lê Thị Thu · Đã xem thẻ căn cước" in clerk.open("/office/inbox/1").text


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_report_gets_a_new_link(citizen, house, street):
    case = street.reported(key=KEY, contact=Contact(phone=SENDER["phone"]))
    reissue(house.clerk, "reporter:1")
    path, link = f"/feedback/{street.case(case).code}", receipt_code(house.clerk)
    assert "Mã đã được cấp lại" in house.clerk.open(f"/office/feedback/{case}").text
    pages = [citizen.guest.browser.post(path, data={"key": key}) for key in (KEY, link)]
    assert ['action="/privacy"' in page.text for page in pages] == [False, True]
    assert house.rows(report_looks, "person") == [(CLERK,)]


@pytest.mark.slow
def test_a_denouncer_is_found_only_with_a_permit_and_a_logged_look(citizen, house, street):
    clerk, moving = house.clerk, {"kind": "denunciation", "neutral": "Về quản lý thuốc."}
    citizen.send("complaint", kind="denunciation", text="Trạm bán thuốc.", **WRITER)
    took(clerk, citizen.send("petition", text="Trạm bán thuốc.", **SENDER), "petition")
    clerk.follow(fill(clerk, "/office/petitions/1/letter", **moving))
    case = street.reported(key=KEY, contact=Contact(**SENDER))
    clerk.follow(fill(clerk, f"/office/feedback/{case}/letter?skip=", **moving))
    assert NOTHING in fill(clerk, PATH, protected="yes", **SENDER).text
    assert reissue(clerk, "submission:1", protected="yes").status_code == 400

    permit(house)
    assert NOTHING in fill(clerk, PATH, **SENDER).text
    assert house.rows(looks, "field") == []
    assert fill(clerk, PATH, protected="yes", **SENDER).text.count('name="subject"') == 3
    assert house.rows(looks, "field") == [("submission",)] * 3
    assert reissue(clerk, "submission:1", protected="yes").status_code == 200


@pytest.mark.slow
def test_the_sender_is_told_that_the_code_was_replaced(citizen, house, street, monkeypatch):
    mails = []
    monkeypatch.setattr(smtp, "_deliver", lambda _, mail: mails.append(mail))
    house.set(smtp_host="127.0.0.1", smtp_from="vp@example.test")
    monkeypatch.setattr(Settings, "sends_mail", True)  # the pages keep their first settings
    took(
        house.clerk, citizen.send("petition", text="Sửa cầu.", email=ADDRESS, **SENDER), "petition"
    )
    street.reported(contact=Contact(email=ADDRESS, **SENDER))
    for subject in ("submission:1", "reporter:1"):
        assert reissue(house.clerk, subject).status_code == 200
    with street.change() as tx:
        enqueue(tx.connection, SEND)
    run_jobs(house, OUTBOX.job, SEND)
    told = [mail["Subject"] for mail in mails if "không yêu cầu" in mail.get_content()]
    code = format_code(street.case(1).code)
    assert sorted(told) == [
        "Mã tra cứu của ông/bà đã được thay",
        f"Đường dẫn của phản ánh {code} đã được thay",
    ]

"""What others write about a sender is hidden from other senders, and erased with the sender."""

import re

import pytest
from msgspec import structs

from office.casework.feedback import additions, dispatch
from office.casework.feedback import answers as case_answers
from office.casework.feedback import store as cases
from office.casework.feedback.identity import Contact
from office.casework.feedback.screening.erasure import SEAL_REASONS
from office.casework.feedback.tables import answers as case_answer_table
from office.casework.feedback.tables import looks
from office.casework.letters.tables import letters
from office.casework.petitions import store as register
from office.casework.petitions.answering.operations import notify_body
from office.casework.petitions.evaluation.operations import RETURNING
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import answers
from office.kit.database.verify import verify_tables
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import enqueue
from office.public.citizen_inbox.receipts import reader_of_report
from office.public.publishing.outcomes.public_texts import save_edits
from office.public.submissions import targets
from tests.office.papers.registers.desk import fill
from tests.office.public.citizen_inbox.mentions_helpers import (
    VISIT,
    accept,
    message,
    petition,
    publish,
    tables_with,
)
from tests.office.public.citizen_inbox.views_helpers import KEY, erase
from tests.office.text.privacy.confirming import tick_on
from tests.portal.contact.citizen import SENDER, take, took
from tests.portal.contact.helpers import accept_answer
from tests.portal.sending import look_up

CU = {"name": "Hoàng Văn Cú", "phone": "0912345678"}
PRIVATE = "Văn Cú|9 Bến Đò|tiểu đường"
CORRECTION = "/office/petitions/1/answers/1"


@pytest.fixture
def codes(citizen, street) -> tuple[str, str]:
    """The codes of Cú, and of Xuyến, whose petition is merged into his."""
    sent = petition(citizen, CU, "Sửa cầu trước nhà 9 Bến Đò."), petition(citizen, SENDER)
    street.do(lineage.merge, 2, 1)
    return sent


@pytest.mark.slow
def test_a_receipt_shows_no_other_senders_details(citizen, street, codes):
    accept(street)
    his, hers = (look_up(citizen.guest, code) for code in codes)
    assert VISIT in his
    assert "ông […], […], […] […]. Cầu đã sửa." in hers


@pytest.mark.slow
def test_receipts_follow_the_public_wording(citizen, street, codes):
    signed = "Cầu đã sửa. Ông Lê Văn Tám ký."
    accept(street, signed)
    assert "Lê Văn Tám" not in look_up(citizen.guest, codes[1])
    publish(street)
    assert signed in look_up(citizen.guest, codes[1])
    with street.change() as tx:
        save_edits(tx.connection, "/petitions/KN-0001", {fingerprint_of(signed): "Đã xong cầu."})
    assert "Đã xong cầu." in look_up(citizen.guest, codes[1])


@pytest.mark.slow
@pytest.mark.both_databases
def test_erasure_reaches_answers_remarks_history_and_the_portal(citizen, house, street, codes):
    with street.change() as tx:
        register.amend(tx, 1, unit=street.health.unit)
    accept(street, remark="Đã hỏi lại ông Hoàng Văn Cú.")
    publish(street)
    with street.change() as tx:
        edit = {fingerprint_of(VISIT): "Đã xong cầu nhà ông Hoàng Văn Cú."}
        save_edits(tx.connection, "/petitions/KN-0001", edit)
        notify_body(tx, 1, RETURNING, reason="Chưa gặp ông Hoàng Văn Cú")
    assert {"notice", "petition_answer", "public_text"} < set(tables_with(house, PRIVATE))

    page = house.clerk.follow(fill(house.clerk, "/office/erasure", code=codes[0]))
    assert "tên người gửi được che" in house.clerk.text()
    house.clerk.follow(fill(house.clerk, f"{page}/erase"))
    assert tables_with(house, PRIVATE) == []
    receipt = look_up(citizen.guest, codes[0])
    assert "Đã xong cầu nhà ông […]." in receipt
    assert "trong đó có thể còn tên người gửi" in receipt
    assert "Cầu đã sửa." in citizen.guest.open("/petitions/KN-0001").text
    assert verify_tables(house.office, house.doors.settings.data_dir).redacted


@pytest.mark.slow
def test_erasure_says_what_it_cannot_take_for_the_senders(citizen, house, street):
    petition(citizen, CU), petition(citizen, SENDER)
    accept(street, "Đã gặp bà Lê Thị Hoa.")
    accept(street, petition=2)
    assert erase(street) == [
        "petitions.kept_text",
        "submissions.erased_submission",
        "citizen_inbox.kept_papers",
        "citizen_inbox.kept_unmatched",
        "citizen_inbox.kept_elsewhere",
        "citizen_inbox.kept_unrecognised",
        "submissions.kept_dates",
    ]
    assert house.rows(answers, "text")[1] == (VISIT,)


@pytest.mark.slow
def test_a_denouncer_leaves_the_answer_of_a_petition_that_goes_on(citizen, house, street):
    hers, clerk, page = petition(citizen, SENDER), house.clerk, "/office/delegate-messages/2"
    message(street, CU)
    street.do(lineage.merge, 2, 1)
    accept(street)
    for action in (f"{page}/protect", "/office/inbox/2/take"):
        clerk.open(page)
        clerk.follow(clerk.fill_in(action))
    took(clerk, "/office/inbox/2", "letter", kind="denunciation", summary="Về một cán bộ.")
    assert tables_with(house, PRIVATE) == []
    assert "Cầu đã sửa." in look_up(citizen.guest, hers)


@pytest.mark.slow
def test_a_protected_message_warns_of_the_petitions_merged_into_its_own(citizen, house, street):
    message(street, CU), petition(citizen, SENDER)
    street.do(lineage.merge, 2, 1)
    clerk, page = house.clerk, "/office/delegate-messages/1"
    clerk.open(page)
    clerk.follow(clerk.fill_in(f"{page}/protect"))
    assert "Người gửi được ẩn" in clerk.text()
    assert 'href="/office/petitions/2/compare/1"' in clerk.page
    clerk.follow(clerk.fill_in("/office/inbox/1/take"))
    assert "mất hẳn nội dung và trả lời" in clerk.open("/office/inbox/1?way=letter").text
    street.do(lineage.unmerge, 2)
    assert "mất hẳn" not in clerk.open("/office/inbox/1?way=letter").text


@pytest.mark.slow
def test_an_accepted_answer_is_corrected_with_its_history(citizen, house, street, codes):
    accept(street)
    clerk = house.clerk
    assert "Có thể có thông tin cá nhân" in clerk.open("/office/petitions/1/evaluate").text
    assert f'href="{CORRECTION}"' in clerk.open("/office/petitions/2").text
    assert clerk.open("/office/petitions/2/answers/1").status_code == 404
    assert fill(clerk, CORRECTION, text="").status_code == 400
    assert fill(clerk, CORRECTION, text="Đã gặp ông Lê Văn Tám.").status_code == 400
    assert tick_on(clerk.page)
    clerk.follow(fill(clerk, CORRECTION, text="Cầu đã sửa ngày 5."))
    assert f"<del>{VISIT}</del>" in clerk.page
    assert "Cầu đã sửa ngày 5." in look_up(citizen.guest, codes[1])
    clerk.follow(fill(clerk, CORRECTION, text="Cầu đã sửa ngày 6.", forget="yes"))
    assert "<del>Cầu đã sửa ngày 5.</del>" in clerk.page
    assert tables_with(house, PRIVATE) == []
    assert verify_tables(house.office, house.doors.settings.data_dir).redacted


@pytest.mark.slow
def test_a_reply_that_names_somebody_else_needs_a_tick(citizen, house):
    clerk, own = house.clerk, citizen.send("other", text="Xin hỏi.", **SENDER)
    took(clerk, own, "reply", reply="Kính gửi bà Kiều Thị Xuyến: đã xong.")
    assert "Kiều Thị Xuyến" in citizen.status()
    item, reply = citizen.send("other", text="Xin hỏi nữa.", **SENDER), "Gặp ông Lê Văn Tám."
    held = take(clerk, item, "reply", reply=reply)
    assert (held.status_code, reply in citizen.status()) == (400, False)
    took(clerk, item, "reply", reply=reply, confirmed=tick_on(held.text))
    assert reply in citizen.status()


@pytest.mark.slow
def test_an_answer_to_a_message_that_names_somebody_else_needs_a_tick(citizen, house, street):
    code, path = message(street, SENDER, taken_up=False), "/office/delegate-messages/1"
    held = fill(house.clerk, path, text=VISIT)
    assert "Cầu đã sửa" not in look_up(citizen.guest, code)
    house.clerk.follow(fill(house.clerk, path, text=VISIT, confirmed=tick_on(held.text)))
    assert VISIT in look_up(citizen.guest, code)


@pytest.mark.slow
def test_a_merged_report_is_checked_corrected_and_erased(citizen, house, street):
    case = street.routed(key=KEY, contact=Contact(**SENDER))
    other = street.reported(contact=Contact(name="Lê Zzten"))
    street.do(dispatch.merge, other, case)
    street.answer(case, proof=False)
    street.do(case_answers.publish, case)
    clerk, edit = house.clerk, f"/office/feedback/{case}/words?skip="
    clerk.follow(fill(clerk, edit, text_1="Đã vá, theo lê zzten."))
    link = f"/feedback/{street.case(case).code}#k={KEY}"
    assert "Đã vá, theo […]." in look_up(citizen.guest, link)
    with street.change() as tx:
        targets.erase(tx, house.doors.settings, targets.load(tx.connection, "reporter:2"))
    assert tables_with(house, "zzten") == []
    with street.change() as tx:
        cases.amend(tx, case, public=False)
        tx.update(case_answer_table, 1, text=VISIT)
    assert not re.search(PRIVATE, look_up(citizen.guest, link))


@pytest.mark.slow
def test_joining_a_report_does_not_tell_who_reported_it(house, street):
    case = street.routed(contact=Contact(name="Lê Zzten"))
    street.do(dispatch.merge, street.reported(), case)
    with street.change() as tx:
        second = cases.get_reporter(tx.connection, 2)
        first, joined = (
            reader_of_report(tx.connection, house.doors.settings, row)
            for row in (second, structs.replace(second, decides=False))
        )
    assert first.checked("Theo lê zzten.", cleared=True) == "Theo […]."
    assert joined.checked("Theo lê zzten.", cleared=True) == "Theo lê zzten."


@pytest.mark.slow
def test_where_to_go_needs_a_tick_and_then_keeps_its_number(citizen, house, street):
    case, where = street.reported(key=KEY), "Gọi anh Tuấn, thợ điện, 0905111222."
    path = f"/office/feedback/{case}/elsewhere?skip="
    held = fill(house.clerk, path, where_to=where)
    assert street.case(case).state == "received"
    house.clerk.follow(fill(house.clerk, path, where_to=where, confirmed=tick_on(held.text)))
    assert where in look_up(citizen.guest, f"/feedback/{street.case(case).code}#k={KEY}")


@pytest.mark.slow
def test_merged_senders_get_no_photo_that_a_clerk_has_not_chosen(citizen, street, codes):
    photo, _ = accept_answer(street)
    for code in codes:
        assert "Ảnh 1" not in look_up(citizen.guest, code)
        asked = citizen.guest.browser.post("/sent/answer", data={"code": code, "file": photo})
        assert asked.status_code == 404


@pytest.mark.slow
def test_the_clerk_learns_of_a_senders_other_submissions(citizen, house):
    def request_page(code: str) -> str:
        house.clerk.follow(fill(house.clerk, "/office/erasure", code=code))
        return house.clerk.text()

    code, hint = petition(citizen, CU), "có thể còn gửi nội dung khác"
    citizen.send("complaint", kind="denunciation", text="Tố cáo.", address="Xã An", **CU)
    denunciation = citizen.code
    assert hint not in request_page(code)
    citizen.send("other", text="Xin hỏi.", **CU)
    assert "cùng họ tên · cùng số điện thoại" in request_page(code)
    assert hint not in request_page(denunciation)


@pytest.mark.slow
def test_a_merged_reporter_alone_reads_the_masked_answer_of_a_private_case(citizen, street):
    main, own = street.reported(contact=Contact(name="Lê Zzten")), street.reported(key=KEY)
    street.do(cases.amend, main, title="Zzrieng")
    street.do(dispatch.route, main, street.health)
    street.do(dispatch.merge, own, main)
    with street.change() as tx:
        case_answers.send(tx, case_answers.draft(tx, main, "Sẽ làm quý III, đã báo lê zzten."))
        case_answers.publish(tx, main)
    paths = [f"/feedback/{street.case(case).code}" for case in (own, main)]
    page = look_up(citizen.guest, f"{paths[0]}#k={KEY}")
    assert ("Sẽ làm quý III, đã báo […]." in page, "Zzrieng" in page) == (True, False)
    assert not any("quý III" in citizen.guest.open(path).text for path in paths)


@pytest.mark.slow
def test_a_report_in_the_third_person_leaves_no_name_and_is_not_anonymous(house, street):
    said, clerk = "Bà Sầm Thị Liễu ở thôn Nà Ca tố cáo việc thu phí.", house.clerk
    case = street.reported(said=said, contact=Contact(phone="0912345678"))
    fill(clerk, f"/office/feedback/{case}/contact", reason="Gọi bà Sầm Thị Liễu ở Nà Ca hỏi lại")
    assert tables_with(house, "Liễu") == ["feedback_reporter"]
    move = f"/office/feedback/{case}/letter?skip="
    assert (
        fill(clerk, move, kind="denunciation", neutral="Thu phí ở thôn Nà Ca.").status_code == 400
    )
    clerk.follow(fill(clerk, move, kind="denunciation", neutral="Thu phí sai."))
    assert tables_with(house, "Liễu|Nà Ca") == []
    assert house.rows(letters, "eligibility") == [("unsigned",)]
    with street.change() as tx:  # as an earlier release left it
        tx.connection.execute(looks.update().values(reason="Gọi bà Liễu"))
        enqueue(tx.connection, SEAL_REASONS)
    house.work()
    assert tables_with(house, "Liễu") == []


@pytest.mark.slow
def test_only_the_reporter_rereads_her_remark(citizen, street):
    case, remark = street.routed(key=KEY), "Hố đã rộng thêm, gọi ông Tám."
    street.do(additions.add, case, remark)
    path = f"/feedback/{street.case(case).code}"
    assert remark not in citizen.guest.open(path).text
    assert remark in look_up(citizen.guest, f"{path}#k={KEY}")


@pytest.mark.slow
def test_a_work_phone_is_public_and_the_senders_own_is_on_his_receipt(citizen, street):
    code, call = petition(citizen, CU), "Liên hệ bác sĩ Lê Văn Tám, điện thoại 0238 3812 345."
    accept(street, f"Đã gọi số 0912345678. {call}")
    publish(street)
    assert f"Đã gọi số 0912345678. {call}" in look_up(citizen.guest, code)
    assert f"Đã gọi số […]. {call}" in citizen.guest.open("/petitions/KN-0001").text

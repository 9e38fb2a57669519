"""A clerk enters, moves, answers and declines submissions, and their codes follow."""

from datetime import date

import pytest
from sqlalchemy import select

from hub.auth.service import DAY
from office.casework.feedback import answers, dispatch
from office.casework.feedback.identity import Contact
from office.casework.feedback.intake import Report, join
from office.casework.feedback.tables import photos, reporters
from office.casework.letters.tables import letters, looks, scans
from office.casework.petitions.likeness import lineage
from office.casework.petitions.tables import petitions
from office.kit.council.store import save
from office.kit.database.tables import changed_rows
from office.public.citizen_inbox.queries import earliest_deadline
from office.public.citizen_inbox.tables import items
from office.public.submissions.tables import submissions
from tests.office.casework.letters.counter import WHY, permit
from tests.office.casework.petitions.likeness.said import raised
from tests.office.papers.registers.desk import fill
from tests.office.public.citizen_inbox.views_helpers import KEY, close_ended, erase
from tests.portal.contact.citizen import INBOX, PDF, SENDER, WRITER, proposed, take, took
from tests.portal.phone.land import from_camera

UNFILED = "chưa phải là đơn hợp lệ"
MOVED = "Không cần gửi lại"


def logged(house) -> str:
    with house.office.connect() as connection:
        return str(connection.execute(select(changed_rows)).all())


def denounce(citizen) -> str:
    text = "Tôi là y tá duy nhất của thôn. Trạm trưởng bán thuốc bảo hiểm."
    return citizen.send("complaint", [("a.pdf", PDF)], kind="denunciation", text=text, **WRITER)


@pytest.mark.slow
def test_a_waiting_denunciation_gives_the_inbox_its_deadline(citizen, house):
    citizen.send("petition", text="Đề nghị sửa cầu.", **SENDER)
    with house.office.connect() as connection:
        assert earliest_deadline(connection) is None
    denounce(citizen)
    with house.office.connect() as connection:
        # Five working days from Monday, 30 November.
        assert earliest_deadline(connection) == date(2026, 12, 7)


def test_a_petition_enters_its_register_without_its_sender(citizen, house):
    text = "Kiều Thị Xuyến đề nghị sửa cầu trước nhà ông Trần Văn Bảy."
    item, clerk = citizen.send("petition", text=text, **SENDER), house.clerk
    clerk.open("/office")
    assert "1 bản gửi của công dân chờ xử lý" in clerk.text()
    assert proposed(clerk, item, "petition")["text"].startswith("[…] đề nghị")

    assert take(clerk, item, "petition").status_code == 400  # another person is still named
    took(clerk, item, "petition", text="Kiều Thị Xuyến đề nghị sửa cầu.")
    assert house.rows(petitions, "text", "source") == [("[…] đề nghị sửa cầu.", "online")]
    assert not {"Xuyến", "Bảy", SENDER["phone"]} & set(logged(house).replace('"', " ").split())
    assert "Kiến nghị KN-0001 đang được phân loại" in citizen.status()
    assert f'href="{item}"' in clerk.open("/office/petitions/1").text


@pytest.mark.slow
def test_a_complaint_is_filed_only_once_its_signature_is_recorded(citizen, house):
    item = citizen.send("complaint", [("a.pdf", PDF)], kind="complaint", text="Đo thiếu", **WRITER)
    assert UNFILED in citizen.guest.text()
    clerk = house.clerk
    took(clerk, item, "letter")
    assert house.rows(letters, "kind", "source", "eligibility") == [
        ("complaint", "online", "unsigned")
    ]
    assert clerk.open("/office/letters/1/scans/2").content == PDF
    assert clerk.open("/office/letters/1/scans/1").content.decode("utf-8-sig") == "Đo thiếu"
    assert WRITER["address"] in clerk.open("/office/letters/1").text
    assert UNFILED in citizen.status()

    clerk.open(INBOX)
    assert clerk.fill_in(f"{INBOX}/find", code="YK 1234").status_code == 400
    assert clerk.follow(clerk.fill_in(f"{INBOX}/find", code=citizen.code)) == item
    clerk.open("/office/letters/1")
    clerk.follow(clerk.fill_in("/office/letters/1/signed"))
    status = citizen.status()
    assert (UNFILED in status, "đã ghi nhận chữ ký" in status) == (False, True)
    assert not [word for word in ("Xuyến", "Đo thiếu") if word in status]


@pytest.mark.both_databases
def test_a_denunciation_needs_a_permit_and_every_look_is_logged(citizen, house):
    item, clerk = denounce(citizen), house.clerk
    for path in (INBOX, item, f"{item}?way=petition", f"{item}?way=report"):
        assert not [word for word in ("Xuyến", "y tá") if word in clerk.open(path).text]
    assert clerk.open(f"{item}/files/1").status_code == 404
    form = proposed(clerk, item, "letter")
    headers = {"origin": clerk.origin}
    for action in (f"{item}/look", f"{item}?way=decline", f"{item}?way=petition"):
        data = form | {"reason": WHY, "text": "Thuốc"}
        refused = clerk.browser.post(action, data=data, headers=headers)
        assert (refused.status_code, "Xuyến" in refused.text) == (400, False)

    permit(house)
    clerk.open(item)
    assert "y tá" not in clerk.fill_in(f"{item}/look", reason="ngắn").text
    assert "y tá duy nhất" in clerk.fill_in(f"{item}/look", reason=f"{WHY} bà Xuyến").text
    assert clerk.fill_in(f"{item}/look", file="1").content == PDF
    took(clerk, item, "letter")
    assert "Xuyến" not in clerk.page + logged(house) + str(house.rows(looks, "reason"))
    assert (
        house.rows(looks, "writer", "field")
        == [(*house.rows(letters, "writer")[0], "submission")] * 2
    )
    assert "Xuyến" in fill(clerk, "/office/letters/writers/1", field="name", reason=WHY).text


@pytest.mark.long
def test_a_mistaken_denunciation_can_go_another_way_once_its_protection_ends(citizen, house):
    item, clerk = denounce(citizen), house.clerk
    permit(house)
    clerk.open(item)
    clerk.follow(clerk.fill_in(f"{item}/look", reason=WHY, lift="yes"))
    took(clerk, item, "petition", text="Đề nghị cấp đủ thuốc.")
    assert house.rows(looks, "field") == [("lifted",)]
    assert MOVED in citizen.status()


@pytest.mark.slow
def test_a_petition_that_proves_a_denunciation_is_protected_in_the_inbox_too(citizen, house):
    item, clerk = citizen.send("petition", text="Trạm bán thuốc bảo hiểm.", **SENDER), house.clerk
    took(clerk, item, "petition")
    clerk.follow(
        fill(clerk, "/office/petitions/1/letter", kind="denunciation", neutral="Bán thuốc.")
    )
    assert "Xuyến" not in clerk.open(item).text
    status = citizen.status()
    assert (MOVED in status, UNFILED in status) == (True, True)


@pytest.mark.long
def test_the_code_follows_a_split_and_a_merge(citizen, house, street):
    took(house.clerk, citizen.send("petition", text="Sửa cầu và xây chợ."), "petition")
    with street.change() as tx:
        _, market = lineage.split(tx, 1, ["Sửa cầu.", "Xây chợ."])
    other = raised(
        house.office, "Cần có chợ.", state="sent", body="Sở Công Thương", sent_on=street.today
    )
    with street.change() as tx:
        lineage.merge(tx, market, other)
    status = citizen.status()
    assert "tách thành 2 việc" in status
    assert "KN-0004 được chuyển đến Sở Công Thương" in status


@pytest.mark.slow
def test_an_unsure_message_becomes_a_report_whose_answer_the_code_shows(citizen, house, street):
    files = [("a.jpg", from_camera(400)), ("b.pdf", PDF)]
    item, clerk = citizen.send("other", files, text="Ổ gà trước chợ", **SENDER), house.clerk
    took(clerk, item, "report", kind="road", place="Cổng chợ")
    assert house.rows(reporters, "said", "landmark") == [("Ổ gà trước chợ", "Cổng chợ")]
    assert len(house.rows(photos, "id")) == 1
    assert f'href="{item}"' in clerk.open("/office/feedback/1/screen").text
    street.do(dispatch.route, 1, street.health)
    street.answer(1)
    assert "Đã vá." not in citizen.status()
    street.do(answers.publish, 1)
    status = citizen.status()
    assert (MOVED in status, "Đã vá." in status) == (True, True)
    own = citizen.guest.send(f"/feedback/{street.case(1).code}")  # a form needs no script
    assert 'action="/privacy"' in own.text

    close_ended(house)
    assert house.rows(submissions, "closed_at") == [(house.now,)]
    clerk.follow(fill(clerk, "/office/feedback/1/secret?skip=", sure="yes"))
    assert house.rows(submissions, "content") == [(None,)]


@pytest.mark.slow
def test_a_reply_or_a_refusal_closes_it_and_can_be_taken_back(citizen, house):
    item, clerk = citizen.send("other", text="Mấy giờ tiếp dân?"), house.clerk
    took(clerk, item, "decline")
    assert "không xử lý bản gửi này" in citizen.status()
    clerk.follow(clerk.fill_in(f"{item}/reopen"))
    assert house.rows(submissions, "closed_at") == [(None,)]

    stale = proposed(clerk, item, "reply")
    took(clerk, item, "reply", reply="Sáng thứ Năm.")
    data, headers = stale | {"reply": "Chiều thứ Sáu."}, {"origin": clerk.origin}
    late = clerk.browser.post(f"{item}?way=reply", data=data, headers=headers)
    assert (late.status_code, "Chiều thứ Sáu.</textarea>" in late.text) == (400, True)
    status = citizen.status()
    assert status.index("Sáng thứ Năm.") < status.index("Mã tra cứu")
    assert "Sáng thứ Năm" not in logged(house)


@pytest.mark.long
def test_spam_can_be_erased_at_once(citizen, house):
    took(house.clerk, citizen.send("other", text="Mua ngay"), "decline", erase="yes")
    assert house.rows(submissions, "content") == [(None,)]
    assert "Đưa lại vào hộp thư" not in house.clerk.text()


@pytest.mark.slow
def test_a_report_moves_to_the_petitions_and_its_code_says_so(citizen, house, street):
    case, clerk = street.reported(key=KEY, said="Đề nghị xây chợ. Gọi 0987650321"), house.clerk
    clerk.follow(fill(clerk, f"/office/feedback/{case}/petition?skip="))
    assert house.rows(petitions, "text") == [("Đề nghị xây chợ.",)]
    assert clerk.open(f"/office/feedback/{case}/restore").status_code == 400
    path = f"/feedback/{street.case(case).code}"
    assert "Đã chuyển sang kiến nghị cử tri, số KN-0001" in citizen.guest.open(path).text
    assert "KN-0001 đang được phân loại" in citizen.guest.browser.post(path, data={"key": KEY}).text


@pytest.mark.slow
def test_only_its_reporter_learns_that_a_report_became_a_letter(citizen, house, street):
    case, clerk = street.reported(key=KEY, said="Tôi là Lê Thị Hoa, tôi khiếu nại."), house.clerk
    clerk.follow(fill(clerk, f"/office/feedback/{case}/letter?skip=", kind="complaint"))
    path = f"/feedback/{street.case(case).code}"
    assert MOVED not in citizen.guest.open(path).text
    assert UNFILED in citizen.guest.browser.post(path, data={"key": KEY}).text


@pytest.mark.slow
@pytest.mark.parametrize("signed", [False, True])
def test_erasure_takes_an_unsigned_letter_and_leaves_a_filed_one(citizen, house, street, signed):
    item, clerk = (
        citizen.send("complaint", kind="complaint", text="Đo thiếu", **WRITER),
        house.clerk,
    )
    took(clerk, item, "letter")
    if signed:
        clerk.open("/office/letters/1")
        clerk.follow(clerk.fill_in("/office/letters/1/signed"))
    assert erase(street)[0] == ("letters.kept_filed" if signed else "letters.kept_entry")
    page = clerk.open("/office/letters/1").text
    kept = ["Xuyến" in page, "Đo thiếu" in page + logged(house), bool(house.rows(scans, "id"))]
    assert kept == [signed] * 3
    status = citizen.status()
    assert ("Đã xóa khi đơn chưa hợp lệ" in status, "Mang đơn đã ký" in status) == (
        not signed,
        False,
    )
    assert "Xuyến" not in clerk.open(item).text


@pytest.mark.slow
def test_a_letter_without_a_name_cannot_be_recorded_as_signed(citizen, house, street):
    clerk = house.clerk
    took(clerk, citizen.send("complaint", kind="complaint", text="Đo thiếu", **WRITER), "letter")
    clerk.open("/office/letters/1")
    erase(street)
    clerk.follow(clerk.fill_in("/office/letters/1/signed"))
    assert house.rows(letters, "eligibility") == [("anonymous",)]
    assert "/office/letters/1/signed" not in clerk.page


@pytest.mark.slow
def test_the_inbox_says_what_citizens_would_miss(citizen, house, street):
    missed = ("không có mẫu gửi khiếu nại", "chưa ghi địa chỉ trụ sở")
    assert [words in house.clerk.open(INBOX).text for words in missed] == [False, True]
    with street.change() as tx:
        save(tx, modules_off="letters feedback", address="Số 1 đường Trần Phú")
    assert [words in house.clerk.open(INBOX).text for words in missed] == [True, False]
    assert "Muốn tố cáo thì xin đến trực tiếp" in citizen.guest.open("/contact/other").text


@pytest.mark.slow
def test_a_finished_submission_leads_to_the_next(citizen, house):
    first, second = (citizen.send("other", text=text) for text in ("Mua ngay", "Bán ngay"))
    took(house.clerk, first, "decline")
    assert f'href="{second}"' in house.clerk.page
    took(house.clerk, second, "decline")
    assert "Không có bản gửi nào chờ xử lý" in house.clerk.text()


@pytest.mark.long
def test_erasure_takes_a_waiting_submission_out_of_the_inbox(citizen, house, street):
    denounce(citizen)
    erase(street)
    assert house.rows(items, "state") == [("withdrawn",)]
    assert "Đã xóa theo yêu cầu" in citizen.status()


@pytest.mark.slow
def test_erasing_a_reporter_leaves_the_others_of_the_case(house, street):
    case = street.reported(photos=(street.photo(),), contact=Contact(phone="0987650321"))
    house.now += DAY
    joined = Report(key=KEY, said="Tôi cũng thấy", photos=(street.photo(mended=True),))
    with street.change() as tx:
        join(tx, street.seal, case, joined)
    erase(street, "reporter")
    assert house.rows(reporters, "said", "contact") == [("", None), ("Tôi cũng thấy", None)]
    assert house.rows(photos, "file") == [joined.photos]


def test_an_erased_original_does_not_speak_for_the_petition_it_became(citizen, house, street):
    clerk, item = house.clerk, citizen.send("petition", text="Đường nhà hoẵng hỏng", **SENDER)
    took(clerk, item, "petition")
    assert "đã được xóa" not in clerk.open(item).text
    erase(street)
    assert "hoẵng" in clerk.open("/office/petitions/1").text
    assert "Phần đã vào sổ khác có thể vẫn được lưu" in clerk.open(item).text

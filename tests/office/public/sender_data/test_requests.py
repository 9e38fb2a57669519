"""A citizen asks for a copy or a correction, or objects, and a clerk answers in time."""

import runpy
from datetime import date
from pathlib import Path

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from db.engine import write
from hub.auth.service import DAY, MINUTE, Door
from office.casework.feedback.intake import Report, join
from office.casework.feedback.screening.erasure import move_to_letters
from office.casework.feedback.tables import cases, reporters
from office.casework.feedback.tables import looks as report_looks
from office.casework.letters.identity import Identities
from office.casework.letters.tables import letters, looks
from office.public import submissions
from office.public.submissions.data_requests import count_overdue
from office.public.submissions.tables import erasure_requests, request_notes
from tests.hub.auth.hall import CLERK
from tests.office.casework.letters.counter import permit
from tests.office.casework.letters.identity_helpers import written
from tests.office.papers.registers.desk import fill, read
from tests.office.public.sender_data.helpers import (
    KEY,
    ONE,
    OTHER_KEY,
    ask,
    grant,
    post,
    press,
    report,
)
from tests.portal.contact.citizen import PDF, SENDER, WRITER, took
from tests.support.scanner import MARK, VIRUS, imitation, use_scanner


@pytest.mark.both_databases
def test_a_released_copy_opens_with_the_code_for_thirty_days(citizen, house):
    citizen.send("petition", text="Cầu nhà bên", name="Lò Văn Khác")
    other = citizen.code
    citizen.send("petition", [("a.pdf", PDF)], text="Đường nhà hoẵng", **SENDER)
    assert post(citizen, copy="page").status_code == 400
    ask(citizen, "copy")
    assert post(citizen, copy="page").status_code == 400
    assert "Xuyến" not in read(house.clerk, ONE)
    assert house.clerk.open(f"{ONE}/erase").status_code == 404

    house.clerk.follow(grant(house.clerk))
    assert "Văn phòng đã thực hiện" in citizen.status()
    copy = post(citizen, copy="page")
    assert all(value in copy.text for value in ("Đường nhà hoẵng", *SENDER.values()))
    assert "Lò Văn Khác" not in copy.text
    assert "no-store" in copy.headers["cache-control"]
    assert post(citizen, copy="tep-1.pdf").content == PDF
    assert post(citizen, copy="tep-1.pdf", code=other).status_code == 400
    house.now += 30 * DAY
    assert post(citizen, copy="page").status_code == 200
    house.now += DAY
    assert post(citizen, copy="page").status_code == 400


def test_a_clerk_opens_a_senders_file_only_after_the_virus_scan(citizen, house):
    citizen.send("petition", [("a.pdf", PDF), ("b.pdf", PDF + MARK)], text="Đường", **SENDER)
    ask(citizen, "copy")
    with imitation() as scanner:
        use_scanner(house, scanner)
        press(house.clerk, "data")
        assert VIRUS in house.clerk.send(f"{ONE}/data", file="tep-2.pdf").text
        press(house.clerk, "data")
        assert house.clerk.send(f"{ONE}/data", file="tep-1.pdf").content == PDF


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "due", "extended"),
    [
        ("copy", date(2026, 12, 10), date(2026, 12, 21)),
        ("correction", date(2026, 12, 10), date(2026, 12, 21)),
        ("objection", date(2026, 12, 15), date(2026, 12, 30)),
        ("erasure", date(2026, 12, 21), date(2027, 1, 11)),
    ],
)
def test_each_kind_has_its_deadlines_and_one_extension(citizen, house, kind, due, extended):
    clerk = house.clerk
    citizen.send("petition", text="Đường hỏng", **SENDER)
    assert "phản hồi việc tiếp nhận chậm nhất ngày 02/12/2026" in ask(citizen, kind, "Sai")
    assert house.rows(erasure_requests, "due") == [(due,)]
    assert "dữ liệu cá nhân chưa phản hồi" in read(clerk, "/office")
    clerk.follow(press(clerk, "reply"))
    assert "chưa phản hồi" not in read(clerk, "/office")
    assert "Văn phòng đã tiếp nhận ngày 30/11/2026" in citizen.status()

    clerk.follow(fill(clerk, f"{ONE}/extend", reason="Phải hỏi <b>xã"))
    assert f"chậm nhất ngày {extended:%d/%m/%Y}" in citizen.status()
    assert "Lý do: Phải hỏi <b>xã" in citizen.guest.text()
    assert fill(clerk, f"{ONE}/extend", reason="Lần nữa").status_code == 400
    assert house.rows(erasure_requests, "due") == [(extended,)]


@pytest.mark.slow
def test_a_missed_deadline_is_not_extended_and_a_withdrawn_request_not_decided(citizen, house):
    citizen.send("petition", text="Đường hỏng", **SENDER)
    assert post(citizen, confirmed="1", kind="correction").status_code == 400
    assert post(citizen, confirmed="1", kind="other").status_code == 400
    ask(citizen, "correction", "Sai tên")
    with house.office.connect() as connection:
        assert [count_overdue(connection, date(2026, 12, day)) for day in (2, 3)] == [0, 1]
    house.now += 11 * DAY
    clerk = house.signed_in(CLERK, Door.DESK)
    assert fill(clerk, f"{ONE}/extend", reason="Bận").status_code == 400
    press(clerk, "data")
    assert "đã rút yêu cầu" in post(citizen, withdraw="correction").text
    assert clerk.fill_in(f"{ONE}/grant", name="Tên Khác").status_code == 400
    assert house.rows(erasure_requests, "state") == [("withdrawn",)]
    assert house.rows(request_notes, "id") == []


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("way", ["", "report"])
def test_a_correction_changes_the_contact_and_logs_no_name(citizen, house, way):
    clerk = house.clerk
    item = citizen.send("other", text="Đường hỏng", **SENDER)
    if way:  # the submission and its report then share one writer
        took(clerk, item, way, kind="road", place="Ngõ Quạt")
    ask(citizen, "correction", "Tên tôi là Kiều Thị Xuyên hoẵng")
    assert "hoẵng" not in written(house)
    assert grant(clerk).status_code == 400
    assert "Xuyên hoẵng" in clerk.text()
    clerk.follow(grant(clerk, name="Kiều Thị Xuyên", answer="Đã sửa thành Kiều Thị Xuyên."))
    assert "Đã sửa họ tên." in citizen.status()
    assert "Xuyên" not in written(house)
    assert house.rows(request_notes, "id") == []
    ask(citizen, "copy")
    clerk.follow(grant(clerk, "/office/erasure/2"))
    copy = post(citizen, copy="page").text
    assert ("Kiều Thị Xuyên" in copy, "Xuyến" in copy, SENDER["phone"] in copy) == (
        True,
        False,
        True,
    )


@pytest.mark.slow
@pytest.mark.both_databases
def test_an_objection_takes_a_report_off_the_portal_and_ends_its_messages(citizen, house, street):
    report(citizen, street)
    ask(citizen, "objection", "Xin gỡ")
    house.clerk.follow(grant(house.clerk, measures=["messages", "publishing"]))
    assert house.rows(cases, "public") == [(False,)]
    assert house.rows(reporters, "consents") == [(False,)]
    assert house.rows(report_looks, "feedback") != []
    assert "sẽ không gửi tin tới đó nữa" in post(citizen).text
    ask(citizen, "copy")
    house.clerk.follow(grant(house.clerk, "/office/erasure/2"))
    copy = post(citizen, copy="page").text
    assert (SENDER["name"] in copy, SENDER["phone"] in copy) == (True, False)


def test_an_objection_to_a_petition_offers_no_stop_that_would_do_nothing(citizen, house):
    citizen.send("petition", text="Đường nhà hoẵng", **SENDER)
    ask(citizen, "objection", "Đừng đăng lên mạng")
    page = press(house.clerk, "data").text
    assert ('value="messages"' in page, 'value="publishing"' in page) == (True, False)
    assert "không ngừng được việc công khai" in page


@pytest.mark.slow
def test_somebody_who_joined_a_report_gets_nothing_of_its_first_reporter(citizen, house, street):
    report(citizen, street)
    house.now += MINUTE
    with street.change() as tx:
        join(tx, street.seal, 1, Report(key=OTHER_KEY, said="Tôi cũng thấy"))
    assert house.rows(reporters, "feedback", "decides") == [(1, True), (1, False)]
    citizen.code = citizen.code.replace(KEY, OTHER_KEY)
    ask(citizen, "copy")
    house.clerk.follow(grant(house.clerk))
    copy = post(citizen, copy="page").text
    assert "Tôi cũng thấy" in copy
    assert not any(words in copy for words in ("hoẵng", "Xuyến", "Tọa độ", "anh-1"))
    assert post(citizen, copy="anh-1.jpg").status_code == 404
    ask(citizen, "objection", "Gỡ đi")
    assert grant(house.clerk, "/office/erasure/2", measures=["publishing"]).status_code == 400
    assert house.rows(cases, "public") == [(True,)]


def test_a_denouncers_data_needs_the_permit_and_never_opens_online(citizen, house):
    clerk = house.clerk
    citizen.send("complaint", kind="denunciation", text="Nhà hoẵng tố cáo", **WRITER)
    ask(citizen, "copy")
    clerk.open(ONE)
    opening = clerk.page
    for action in ("data", "grant"):
        clerk.page = opening.replace(f"{ONE}/data", f"{ONE}/{action}")
        assert clerk.fill_in(f"{ONE}/{action}").status_code >= 400
        assert "Xuyến" not in clerk.page
    assert house.rows(erasure_requests, "state") == [("waiting",)]

    permit(house)
    press(clerk, "data")
    assert "Xuyến" in clerk.text()
    assert len(house.rows(looks, "id")) == 1
    clerk.follow(clerk.fill_in(f"{ONE}/grant"))
    assert "không hiện trên mạng" in post(citizen).text
    refused = post(citizen, copy="page")
    assert (refused.status_code, "Xuyến" in refused.text) == (400, False)


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_request_stored_by_an_earlier_release_is_still_an_erasure(citizen, house):
    citizen.send("petition", text="Đường hỏng", **SENDER)
    ask(citizen, "erasure")
    [migration] = Path(submissions.__file__).parent.glob("migrations/v0003_*.py")
    with (
        write(house.office) as connection,
        Operations.context(MigrationContext.configure(connection)) as op,
    ):
        op.drop_table("data_request_note")
        for column in ("kind", "reply_due", "replied_on", "extended_on", "extension_reason"):
            op.drop_column("erasure_request", column)
        runpy.run_path(str(migration))["upgrade"]()
    assert "Yêu cầu xóa của ông/bà" in citizen.status()
    assert "chưa phản hồi" not in read(house.clerk, "/office")
    house.clerk.follow(fill(house.clerk, f"{ONE}/erase"))
    assert "đã được xóa theo yêu cầu" in citizen.status()


@pytest.mark.slow
def test_stopped_messages_do_not_claim_a_number_in_the_text(citizen, house):
    citizen.send("petition", text=f"Đường hỏng, gọi {SENDER['phone']}", **SENDER)
    ask(citizen, "objection", "Xóa số của tôi")
    assert "Đã xóa số điện thoại" not in citizen.guest.text()
    house.clerk.follow(grant(house.clerk, measures=["messages"]))
    told = post(citizen).text
    ask(citizen, "copy")
    house.clerk.follow(grant(house.clerk, "/office/erasure/2"))
    assert post(citizen, copy="page").text.count(SENDER["phone"]) == 1
    assert "Số hay địa chỉ viết trong nội dung, trong tệp" in told


@pytest.mark.slow
def test_stopped_messages_do_not_claim_the_letter_that_a_report_became(citizen, house, street):
    report(citizen, street)
    with street.change() as tx:
        move_to_letters(tx, house.doors.settings, street.case(1), "complaint", "")
    ask(citizen, "objection", "Xóa số của tôi")
    house.clerk.follow(grant(house.clerk, measures=["messages"]))
    with house.office.connect() as connection:
        [(id,)] = house.rows(letters, "writer")
        writer = Identities(connection, house.doors.settings).contact(id)
    assert writer.phone == SENDER["phone"]
    assert "đã vào sổ đơn thư hoặc được đính chính sau đó có thể vẫn còn" in post(citizen).text

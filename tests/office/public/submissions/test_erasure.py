"""A citizen asks for erasure, a clerk decides, and what is erased is gone."""

import secrets
from pathlib import Path

import pytest

from db.engine import write
from hub.auth.service import DAY
from hub.catalogue import text
from office.casework.feedback.identity import Contact
from office.casework.feedback.tables import cases, reporters
from office.kit.database.verify import verify_files, verify_tables
from office.kit.files.content import is_intact
from office.kit.files.store import open_store
from office.kit.jobs import enqueue
from office.public.submissions import store
from office.public.submissions.retention import EXPIRE, FINISH
from office.public.submissions.tables import erasure_requests, submission_files, submissions
from office.public.submissions.tracks import tracks
from tests.office.public.submissions.jobs import run_jobs
from tests.portal.receipts.notes import NOTE, send_note
from tests.portal.sending import PDF, look_up, receipt_code

ONE = "/office/erasure/1"


def decide(clerk, action: str, **fields: str):
    clerk.open(f"{ONE}/{action}")
    return clerk.fill_in(f"{ONE}/{action}", **fields)


@pytest.mark.both_databases
def test_a_submission_is_erased_on_request_and_the_log_still_verifies(notes, street):
    house, guest, settings = street.house, notes.guest(), notes.portal.settings
    send_note(guest, {"a.pdf": PDF}, name="Lê Thị Hoa")
    code, files = receipt_code(guest), open_store(settings)
    [(sealed,)], [(digest,)] = (
        house.rows(submissions, "content"),
        house.rows(submission_files, "file"),
    )
    guest.send("/privacy")
    assert house.rows(erasure_requests, "id") == []
    confirmation = guest.page
    for _ in range(2):
        guest.page = confirmation
        guest.send("/privacy", kind="erasure")
    [(asked_on, due)] = house.rows(erasure_requests, "asked_on", "due")
    assert (due - asked_on).days >= 20
    assert f"chậm nhất ngày {due:%d/%m/%Y}" in look_up(guest, code)

    clerk = house.clerk
    clerk.open("/office")
    assert "1 yêu cầu về dữ liệu cá nhân chờ xử lý" in clerk.text()
    clerk.open(ONE)
    assert "Mã không mở được thông tin đó" in clerk.text()  # what the track says must stay
    assert "Hoa" not in clerk.page
    assert house.rows(submissions, "content") == [(sealed,)]  # the preview has erased nothing
    run_jobs(house, FINISH)
    assert is_intact(files, digest)

    clerk.follow(decide(clerk, "erase"))
    run_jobs(house, FINISH)
    assert house.rows(submissions, "content") == [(None,)]
    assert not is_intact(files, digest)
    if house.office.dialect.name == "sqlite":
        database = house.office.url.database
        folder = Path(database).parent
        assert not any(
            sealed[:64] in it.read_bytes() for it in folder.glob(f"{Path(database).name}*")
        )
    verify_files(verify_tables(house.office, settings.data_dir), lambda it: is_intact(files, it))
    page = look_up(guest, code)
    assert "đã được xóa theo yêu cầu" in page
    assert "Mã không mở được thông tin đó" in page
    assert decide(clerk, "refuse", reason="Muộn").status_code == 400


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_request_made_in_person_is_refused_with_a_reason(notes, street):
    clerk, guest = street.house.clerk, notes.guest()
    send_note(guest)
    code = receipt_code(guest)
    clerk.open("/office/erasure")
    assert clerk.fill_in("/office/erasure", code="YK 12").status_code == 400
    assert clerk.follow(clerk.fill_in("/office/erasure", code=code.lower())) == ONE
    assert decide(clerk, "refuse", reason=" ").status_code == 400
    clerk.follow(decide(clerk, "refuse", reason="Hồ sơ <b>đang thanh tra"))
    assert "Lý do: Hồ sơ <b>đang thanh tra" in look_up(guest, code)
    assert street.house.rows(submissions, "erased_at") == [(None,)]
    guest.send("/privacy")
    guest.send("/privacy", kind="erasure")
    assert street.house.rows(erasure_requests, "state", "in_person") == [
        ("refused", True),
        ("waiting", False),
    ]
    clerk.open("/office/erasure")
    assert "Đã từ chối" in clerk.text()


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_reporter_needs_the_key_unless_a_clerk_enters_the_request(public, street):
    house, guest, key = street.house, public.guest(), secrets.token_hex(16)
    street.routed(key=key, contact=Contact(phone="0912345678"))
    [(code,)] = house.rows(cases, "code")
    guest.open("/privacy")
    for typed in (code, f"/feedback/{code}#k=another"):
        assert guest.send("/privacy", code=typed, confirmed="1").status_code == 400
    assert house.rows(erasure_requests, "id") == []
    guest.open(f"/feedback/{code}")
    guest.send(f"/feedback/{code}", key=key)
    own_page = guest.page
    guest.send("/privacy")
    guest.send("/privacy", kind="erasure")
    house.clerk.open("/office/erasure")
    assert house.clerk.follow(house.clerk.fill_in("/office/erasure", code=code)) == ONE
    assert house.rows(reporters, "said") == [("Hố <b>sâu",)]
    house.clerk.follow(decide(house.clerk, "erase"))
    assert house.rows(reporters, "said", "contact") == [("", None)]
    guest.page = own_page
    guest.send("/privacy")
    assert "đã được xóa theo yêu cầu" in guest.text()


@pytest.mark.slow
@pytest.mark.both_databases
def test_content_is_erased_when_its_retention_has_ended(notes, street):
    house, guest = street.house, notes.guest()
    for _ in range(3):
        send_note(guest, {"a.pdf": PDF})
    code = receipt_code(guest)
    with write(house.office) as connection:
        store.close(connection, 2, house.now - (NOTE.kept_days - 1) * DAY)
        store.close(connection, 3, house.now - (NOTE.kept_days + 1) * DAY)
        enqueue(connection, EXPIRE)
    digests = [it for (it,) in house.rows(submission_files, "file")]
    run_jobs(house, EXPIRE, FINISH)
    assert [bool(it) for (it,) in house.rows(submissions, "content")] == [True, True, False]
    files = open_store(notes.portal.settings)
    assert [is_intact(files, it) for it in digests] == [True, True, False]
    assert "đã được xóa ngày" in look_up(guest, code)


@pytest.mark.both_databases
def test_the_privacy_page_speaks_of_every_form(public):
    guest = public.guest()
    guest.open("/privacy")
    words = [track.words for track in tracks().values()]
    for start in (*words, "submissions.report", "subscribe.privacy"):
        for part in ("title", "stored", "public"):
            assert " ".join(text("vi", f"{start}_{part}").split()) in guest.text()

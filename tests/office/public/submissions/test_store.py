"""Sealed submissions are mailed about, and survive a copy and a new key."""

import secrets

import pytest

from db.engine import write
from hub.auth.keys import FILE, write_private
from office.kit.database.engine import open_office
from office.kit.database.transfer import copy_tables
from office.public.submissions import store
from office.public.submissions.files import read_sealed
from office.public.submissions.mail import OUTBOX, tell_sender
from office.public.submissions.tables import submission_files, submission_mails
from tests.office.kit.notices.helpers import ADDRESS, smtp
from tests.office.public.submissions.jobs import run_jobs
from tests.portal.receipts.notes import send_note
from tests.portal.sending import PDF, look_up, receipt_code

__all__ = ["smtp"]
pytestmark = pytest.mark.slow


def test_a_sender_is_told_once_and_without_content(notes, street, smtp):
    house, guest = street.house, notes.guest()
    smtp.start()
    names = ("smtp_host", "smtp_port", "smtp_security", "smtp_from")
    house.set(**{name: getattr(smtp.settings, name) for name in names})
    send_note(guest)
    send_note(guest, email=ADDRESS)
    with write(house.office) as connection:
        for submission in (1, 2, 2):
            tell_sender(connection, house.doors.settings, submission, house.now)
    assert house.rows(submission_mails, "link") == [(2,)]
    run_jobs(house, OUTBOX.job)
    [mail] = smtp.mails
    assert f"{notes.origin}/look-up" in mail.get_content()
    assert "Đường hỏng" not in mail.get_content()
    assert receipt_code(guest) not in mail.get_content()


def test_codes_content_and_files_outlast_a_copy_and_a_new_key(notes, street, tmp_path_factory):
    house, guest, settings = street.house, notes.guest(), notes.portal.settings
    send_note(guest, {"a.pdf": PDF})
    code, [(digest,)] = receipt_code(guest), house.rows(submission_files, "file")
    write_private(settings.keys_dir / FILE, secrets.token_bytes(32))
    assert "Đã nhận" in look_up(guest, code)
    assert read_sealed(settings, digest) == PDF
    copy = open_office(tmp_path_factory.mktemp("copy"), "")
    with write(house.office) as reader, write(copy) as writer:
        copy_tables(reader, writer)
        content = store.get(writer, 1).content
    copy.dispose()
    assert store.unseal(store.key_of(settings), content).text == "Đường hỏng"

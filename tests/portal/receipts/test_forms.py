"""A citizen's form is stored once, sealed and clean, and a refusal loses nothing."""

import secrets
import unicodedata
from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlalchemy import select

from nghitruong.demo.office.feedback_pictures import picture
from office.kit.files.content import read_stored_file
from office.kit.files.tables import files
from office.public.submissions import store
from office.public.submissions.files import read_sealed
from office.public.submissions.tables import submission_files, submissions
from portal.kit.forms import clean_text
from portal.kit.intake import SERIES_FACTOR
from tests.portal.receipts.notes import send_note, serve_notes
from tests.portal.sending import PDF, receipt_code


def contents(public):
    seal = store.key_of(public.portal.settings)
    return [store.unseal(seal, it) for (it,) in public.street.house.rows(submissions, "content")]


def test_typed_text_is_composed_and_loses_what_is_invisible():
    typed = unicodedata.normalize("NFD", " Đường\r\nhỏng\x00\u202e\u200b\ud800\tnặng\u2028")
    assert clean_text(typed) == "Đường\nhỏng\tnặng"


@pytest.mark.both_databases
def test_a_form_is_stored_once_with_sealed_and_clean_files(notes):
    guest, key, settings = notes.guest(), secrets.token_hex(16), notes.portal.settings
    sent = {"a.jpg": picture("road", mended=False).getvalue() + b"at home", "b.pdf": PDF}
    fields = {"key": key, "name": " Lê  Hoa ", "phone": "+84 912 345 678"}
    send_note(guest, sent, **fields)
    code = receipt_code(guest)
    send_note(guest, sent, **fields)
    assert receipt_code(guest) == code
    assert contents(notes) == [store.Content(text="Đường hỏng", name="Lê Hoa", phone="0912345678")]
    (photo, photo_type), (pdf, pdf_type) = notes.street.house.rows(submission_files, "file", "type")
    assert (photo_type, pdf_type) == ("jpg", "pdf")
    assert b"at home" not in read_sealed(settings, photo)
    assert read_sealed(settings, pdf) == PDF
    assert b"%PDF" not in read_stored_file(settings, pdf)

    for _ in range(2):  # the back key brings the form back with its key
        send_note(guest, text="Thêm một ý", **fields)
    assert receipt_code(guest) != code
    assert [it.text for it in contents(notes)] == ["Đường hỏng", "Thêm một ý"]


@pytest.mark.slow
def test_a_refused_form_keeps_its_words_and_costs_nothing(notes):
    serve_notes(notes, portal_plain_reports_hour=1)
    guest = notes.guest()
    assert send_note(guest, {"đơn.pdf": PDF}, phone="12").status_code == 400
    assert "Đường hỏng" in guest.text()
    assert "Xin chọn lại: đơn.pdf" in guest.text()
    assert guest.page.count('aria-invalid="true"') == 1
    send_note(guest, {"a.docx": b"words", "đơn.pdf": PDF})
    assert "Xin chọn lại: đơn.pdf." in guest.text()
    for name, content in {"a.docx": b"words", "b.jpg": b"\xff\xd8\xffcut", "c.pdf": b""}.items():
        send_note(guest, {name: content})
        assert f"“{name}”" in guest.refusal()
    send_note(guest, {f"{number}.pdf": PDF for number in range(12)})
    assert "nhiều nhất 5 tệp" in guest.refusal()
    assert send_note(guest, {"a.pdf": PDF}, closed="1").status_code == 403
    with notes.street.house.office.connect() as connection:
        assert connection.execute(select(files)).all() == []
    assert contents(notes) == []
    assert [send_note(guest).status_code for _ in range(2)] == [200, 429]
    assert "Đường hỏng" in guest.text()


@pytest.mark.slow
def test_a_series_and_a_proof_get_wider_limits(notes):
    serve_notes(notes, portal_plain_reports_hour=1)
    guest, key = notes.guest(), secrets.token_hex(16)
    answers = [send_note(guest, series="1").status_code for _ in range(SERIES_FACTOR + 1)]
    assert answers == [200] * SERIES_FACTOR + [429]
    assert send_note(guest).status_code == 200
    assert send_note(guest, key=key, proof=notes.proof(key)).status_code == 200
    assert send_note(guest, key=key, proof=notes.proof(key), text="Khác").status_code == 429


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_double_click_makes_one_submission(notes):
    guests, key = [notes.guest() for _ in range(3)], secrets.token_hex(16)
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda guest: send_note(guest, {"a.pdf": PDF}, key=key), guests))
    assert len({receipt_code(guest) for guest in guests}) == 1
    with notes.street.house.office.connect() as connection:
        assert len(connection.execute(select(files)).all()) == 1

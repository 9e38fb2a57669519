"""The way in offers what is switched on, and its forms check what a citizen sends."""

import re

import pytest

from office.kit.council.store import save
from office.public.citizen_inbox import operations
from office.public.citizen_inbox.tables import items
from office.public.submissions.files import read_sealed
from office.public.submissions.tables import submission_files, submissions
from tests.office.kit.helpers import phone_photo
from tests.portal.contact.citizen import PDF, WRITER, Citizen, switch
from tests.portal.phone.land import from_camera


def offered(guest) -> list[str]:
    guest.open("/contact")
    return re.findall(r'<li><a href="([^"]+)"><b>', guest.page)


@pytest.mark.both_databases
def test_nothing_is_taken_until_the_clerk_switches_it_on(public, house):
    citizen = Citizen(public)
    assert offered(citizen.guest) == ["/feedback"]
    switch(house)
    assert offered(citizen.guest) == [
        "/feedback",
        *(f"/contact/{form}" for form in ("petition", "complaint", "other")),
    ]
    key = re.search(r'name="key" value="(\w+)"', citizen.guest.open("/contact/petition").text)[1]
    switch(house, "off")
    refused = citizen.guest.browser.post("/contact/petition", data={"key": key, "text": "Cầu yếu"})
    assert (refused.status_code, "Cầu yếu</textarea>" in refused.text) == (400, True)
    assert house.rows(submissions, "id") == []


@pytest.mark.slow
def test_a_way_whose_module_is_off_is_not_offered(citizen, public):
    with public.street.change() as tx:
        save(tx, modules_off="letters feedback")
    assert offered(citizen.guest) == ["/contact/petition", "/contact/other"]
    assert citizen.guest.open("/contact/complaint").status_code == 404


@pytest.mark.slow
def test_a_complaint_needs_kind_name_and_address_and_keeps_the_typing(citizen, house):
    typed = WRITER | {"kind": "complaint", "text": "Bồi thường <b>thiếu"}
    for missing, told in (
        ("kind", "Chọn khiếu nại"),
        ("name", "Ghi họ tên"),
        ("address", "Ghi địa"),
    ):
        answer = citizen.post("complaint", **typed | {missing: " "})
        assert (answer.status_code, told in answer.text) == (400, True)
        assert "Bồi thường &lt;b&gt;thiếu</textarea>" in answer.text
    assert house.rows(items, "id") == []


@pytest.mark.slow
def test_photos_lose_their_metadata_and_other_files_are_refused(citizen, house):
    assert citizen.post("other", [("a.exe", b"MZ\0\0")], text="Xem tệp").status_code == 400
    citizen.send("other", [("a.jpg", from_camera(400)), ("b.pdf", PDF)], text="Xem tệp")
    stored = house.rows(submission_files, "file")
    photo, pdf = (read_sealed(house.doors.settings, digest) for (digest,) in stored)
    assert (b"Exif" in from_camera(400), b"Exif" in photo, pdf) == (True, False, PDF)


@pytest.mark.slow
@pytest.mark.parametrize("format", ["HEIF", "WEBP"])
def test_heic_and_webp_are_stored_as_jpeg(citizen, house, format):
    files = [(f"a.{format}", phone_photo(format))]
    citizen.send("other", files, text="Xem tệp")
    assert [kind for (kind,) in house.rows(submission_files, "type")] == ["jpg"]


@pytest.mark.slow
def test_a_full_inbox_refuses_more(citizen, house, monkeypatch):
    monkeypatch.setattr(operations, "MAX_WAITING", 1)
    citizen.send("petition", text="Cầu yếu")
    assert "đang đầy" in citizen.post("petition", text="Đường hỏng").text
    assert len(house.rows(submissions, "id")) == 1


@pytest.mark.slow
def test_the_form_of_a_report_says_how_to_send_a_pdf(citizen, house):
    assert 'href="/contact/other"' in citizen.guest.open("/feedback/new").text
    switch(house, "off")
    assert 'href="/contact/other"' not in citizen.guest.open("/feedback/new").text
    assert "Mẫu này chỉ nhận ảnh" in citizen.guest.text()

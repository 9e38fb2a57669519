"""Citizens' files are scanned when they arrive, and again when staff open them."""

import pytest

from office.casework.feedback.store import PATH
from office.casework.feedback.tables import photos
from office.public.submissions.tables import submissions
from portal.application import pages
from tests.portal.contact.citizen import PDF, WRITER, Citizen, switch, took
from tests.portal.phone.land import from_camera, settled
from tests.support.scanner import MARK, VIRUS, use_scanner


@pytest.mark.slow
def test_every_form_refuses_an_infected_file_and_gives_the_text_back(public, scanner):
    public.rebuilt(clamd_socket=scanner)
    browser = public.guest().browser
    paths = [page.path.format(code="1", format="json") for page in pages() if page.photos]
    assert len(paths) > 4
    for path in paths:
        answer = browser.post(path, data={"text": "Cầu yếu"}, files={"f": ("a.pdf", PDF + MARK)})
        assert answer.status_code == 400, path
        assert all(said in answer.text for said in (VIRUS, "a.pdf")), path
        assert "Cầu yếu" in answer.text or path.startswith("/open311"), path


def test_a_letter_is_taken_without_the_scanner_and_opens_only_with_it(public, scanner, tmp_path):
    house = public.street.house
    switch(house)
    use_scanner(house, str(tmp_path / "none"))
    public.rebuilt()
    sent = [("a.pdf", PDF), ("b.pdf", PDF + MARK)]
    item = Citizen(public).send("complaint", sent, kind="complaint", text="Cầu yếu", **WRITER)
    assert len(house.rows(submissions, "id")) == 1
    assert "Cầu yếu" in house.clerk.open(item).text
    assert "ClamAV" in house.clerk.open(f"{item}/files/1").text
    use_scanner(house, scanner)
    assert house.clerk.browser.get(f"{item}/files/1").content == PDF
    assert VIRUS in house.clerk.open(f"{item}/files/2").text
    took(house.clerk, item, "letter")
    assert house.clerk.browser.get("/office/letters/1/scans/2").content == PDF
    assert VIRUS in house.clerk.open("/office/letters/1/scans/3").text


@pytest.mark.slow
def test_a_photo_is_taken_without_the_scanner_and_opens_only_with_it(public, scanner, tmp_path):
    house = public.street.house
    use_scanner(house, str(tmp_path / "none"))
    public.rebuilt()
    typed = {"key": "k" * 32, "commune": settled(public.street), "kind": "road"}
    sent = {"photo": ("a.jpg", from_camera(80))}
    public.guest().browser.post("/feedback/new", data=typed, files=sent).raise_for_status()
    assert house.rows(photos, "id") == [(1,)]
    assert "ClamAV" in house.clerk.open(f"{PATH}/photo/1").text
    use_scanner(house, scanner)
    assert house.clerk.browser.get(f"{PATH}/photo/1").headers["content-type"] == "image/jpeg"

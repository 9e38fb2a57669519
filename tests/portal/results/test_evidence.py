"""A report's file is public only if a clerk has chosen it, and only with what it proves."""

import io

import pytest
from lxml import html
from PIL import ExifTags, Image

from office.casework.petitions.tables import answers
from office.casework.tasks.tables import reports
from office.kit.derived_columns import empty_text_values
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from office.public.publishing import editions
from office.public.publishing.outcomes.tables import proofs
from tests.office.casework.petitions.likeness.said import raised
from tests.office.sessions.documents.redaction.files import (
    BOX,
    SECRET,
    build,
    everything_in,
    line,
    with_photo,
)
from tests.portal.outcomes import give, publish, read, sweep
from tests.portal.resolutions.resolutions_helpers import KEY, PAGE, issue

FORM = f"/office/publishing/editions/resolutions/{KEY}/evidence"
PDF = build("")


@pytest.fixture(autouse=True)
def real_pdf(monkeypatch):
    monkeypatch.setattr("tests.office.casework.tasks.workshop.PDF", PDF)


def photo() -> bytes:
    made, notes = io.BytesIO(), Image.Exif()
    notes[ExifTags.Base.Artist] = "zzcamera"
    Image.new("RGB", (32, 24)).save(made, "JPEG", exif=notes)
    return made.getvalue()


def reported(public, street) -> dict[str, tuple[str, str]]:
    """Return id and digest by name, of an accepted report's files and of a later one's."""
    house, task = street.house, give(public, "resolution:1:a:2", "Đắp kè")
    first = street.report(task, "partly_done")
    street.judge(first)
    more = [(first, "zzanh.jpg", photo()), (first, "zzghi.txt", b"zz")]
    for report, name, content in (*more, (street.report(task), "zzsau.pdf", PDF + b" ")):
        file = save_file(house.office, house.doors.settings, io.BytesIO(content), house.now)
        with street.change() as tx:
            attach(tx, reports.name, report, file, name)
    rows = reversed(house.rows(attachments, "name", "id", "file"))
    return {name: (str(id), file) for name, id, file in rows}


def choose(clerk, *ids: str, title: str = "Biên bản <i>, gọi 0912345678") -> int:
    clerk.open(FORM)
    return clerk.fill_in(FORM, file=list(ids), **{f"title-{it}": title for it in ids}).status_code


def checked_links(guest) -> list[str]:
    assert "Biên bản <i>" in read(guest, PAGE)
    assert not [it for it in ("bien-ban", "zzanh", "0912345678") if it in guest.page]
    links = html.fromstring(guest.page).xpath("//ul[@class='proofs']//a/@href")
    paper, picture = (guest.browser.get(it).raise_for_status().content for it in links)
    assert (paper, Image.open(io.BytesIO(picture)).size) == (PDF, (32, 24))
    assert b"zzcamera" not in picture
    return links


@pytest.mark.both_databases
def test_only_chosen_files_are_public_and_only_while_their_resolution_is(public, street):
    guest, clerk = public.guest(), street.house.clerk
    issue(street, "a", "Về đê điều")
    files = reported(public, street)
    pdf, jpg, txt, later = (
        files[it][0] for it in ("bien-ban.pdf", "zzanh.jpg", "zzghi.txt", "zzsau.pdf")
    )
    assert choose(clerk, txt) == choose(clerk, pdf, title=" ") == 400
    assert [clerk.open(f"{FORM}/{it}").status_code for it in (pdf, later)] == [200, 404]
    publish(public, "resolutions", KEY)
    assert choose(clerk, pdf, jpg, later) == 303
    for _, digest in files.values():
        read(guest, f"/evidence/{digest}", 404)
    publish(public, "resolutions", KEY)
    links = checked_links(guest)
    for digest in (*(it for name, (_, it) in files.items() if name.startswith("zz")), "%00"):
        read(guest, f"/evidence/{digest}", 404)
    with street.change() as tx:
        editions.withdraw(tx, "resolutions", KEY)
        tx.update(attachments, int(pdf), removed_at=tx.now)
    assert [guest.browser.get(it).status_code for it in links] == [404, 404]
    sweep(public)
    with street.house.office.connect() as connection:
        assert connection.scalars(proofs.select()).all() == [int(jpg)]


@pytest.mark.slow
def test_the_file_of_an_answer_is_public_only_by_a_tick(public, street):
    house, guest = street.house, public.guest()
    petition = raised(house.office, "Cầu yếu", state="sent", body="Sở Y tế")
    file = save_file(house.office, house.doors.settings, io.BytesIO(PDF), house.now)
    with street.change() as tx:
        answer = tx.insert(
            answers, **empty_text_values(answers) | {"petition": petition, "state": "sent"}
        )
        attach(tx, answers.name, answer, file, "zzten.pdf")
    publish(public, "petitions", "KN-0001")
    read(guest, f"/evidence/{file}", 404)
    form, id = (
        "/office/publishing/editions/petitions/KN-0001/evidence",
        house.rows(attachments, "id", "name")[-1][0],
    )
    house.clerk.open(form)
    house.clerk.fill_in(form, file=[str(id)], **{f"title-{id}": "Công văn 12"})
    sweep(public)
    publish(public, "petitions", "KN-0001")
    assert all("Công văn 12" in read(guest, f"/petitions/KN-0001{it}") for it in ("", "/thread"))
    assert guest.browser.get(f"/evidence/{file}").content == PDF


@pytest.mark.slow
def test_a_pdf_is_cleaned_and_its_id_number_confirmed(public, street, monkeypatch):
    pages = line("So CCCD 001085012345"), f"{line()} {BOX} f 200 0 0 200 9 9 cm /Photo Do"
    monkeypatch.setattr(
        "tests.office.casework.tasks.workshop.PDF", build(*pages, edit=with_photo())
    )
    issue(street, "a", "Về đê điều")
    clerk, id = street.house.clerk, reported(public, street)["bien-ban.pdf"][0]
    assert choose(clerk, id) == 400
    assert "<mark>CCCD 001085012345</mark>" in clerk.page
    [token] = html.fromstring(clerk.page).xpath("//input[@name='confirmed']/@value")
    assert clerk.fill_in(FORM, confirmed=token).status_code == 303
    publish(public, "resolutions", KEY)
    guest = public.guest()
    [link] = html.fromstring(guest.open(PAGE).text).xpath("//ul[@class='proofs']//a/@href")
    assert SECRET.encode() not in everything_in(guest.browser.get(link).content)


@pytest.mark.slow
def test_an_unticked_file_leaves_every_version_at_once(public, street):
    guest, clerk = public.guest(), street.house.clerk
    issue(street, "a", "Về đê điều")
    files = reported(public, street)
    pdf, jpg = files["bien-ban.pdf"][0], files["zzanh.jpg"][0]
    choose(clerk, pdf, jpg)
    publish(public, "resolutions", KEY)
    kept, unticked = checked_links(guest)
    choose(clerk, pdf)
    assert [guest.browser.get(it).status_code for it in (kept, unticked)] == [200, 404]
    assert unticked not in guest.open(f"{PAGE}?version=1").text

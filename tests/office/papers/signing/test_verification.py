"""Files that were tampered with are caught, and the change is named."""

import json
from io import BytesIO

import pytest
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.pdf_utils.writer import copy_into_new_writer
from pyhanko.sign.signers import PdfTimeStamper
from pyhanko.sign.timestamps.aiohttp_client import HTTPTimeStamper

from hub.clock import machine_time
from hub.settings import Settings
from nghitruong.__main__ import main
from office.papers.signing.pdf import certificates, pades
from office.papers.signing.report import Since, Trust, Verdict
from office.papers.signing.stamps import Look, Stamp
from office.papers.signing.verification import check_pdf
from office.text.official.document import Signer
from tests.office.papers.signing.papers import CHAIR, SECRETARY, by_person, unsigned
from tests.office.papers.signing.verification_helpers import (
    add_field,
    add_note,
    add_page,
    paint_over,
    updated,
)


def flipped(pdf):
    at = pdf.index(b"stream\n") + 40
    return pdf[:at] + bytes([pdf[at] ^ 1]) + pdf[at + 1 :]


@pytest.mark.parametrize(
    ("tamper", "since"),
    [
        (flipped, Since.ALTERED),
        (lambda pdf: updated(pdf, add_page), Since.PAGES),
        (lambda pdf: updated(pdf, add_note), Since.OVERLAID),
        (lambda pdf: updated(pdf, add_field), Since.OVERLAID),
        (lambda pdf: updated(pdf, paint_over), Since.OTHER),
        (lambda pdf: pdf + b"more\n", Since.OTHER),
    ],
)
def test_a_change_is_caught_and_named(tamper, since, once_signed, trusting):
    report = check_pdf(tamper(once_signed), trusting)
    assert (report.verdict, [one.since for one in report.signatures]) == (Verdict.CHANGED, [since])
    assert report.signatures[0].lines("vi")[0] != report.signatures[0].lines("en")[0]


@pytest.mark.slow
def test_a_later_signature_does_not_heal_a_change(authority, trusting):
    first = by_person(unsigned(SECRETARY, CHAIR), SECRETARY, authority.key("secretary"), trusting)
    both = by_person(updated(first, add_page), CHAIR, authority.key("chair"), trusting)
    report = check_pdf(both, trusting)
    assert report.verdict is Verdict.CHANGED
    assert [(one.since, one.pages) for one in report.signatures] == [("pages", 1), ("nothing", 2)]


@pytest.mark.slow
def test_a_signature_in_a_new_place_is_pointed_out(once_signed, authority, trusting):
    clerk = Signer("new", "", SECRETARY.name)
    both = by_person(updated(once_signed, add_field), clerk, authority.key("secretary"), trusting)
    report = check_pdf(both, trusting)
    assert (report.verdict, report.signatures[0].since) == (Verdict.VALID, Since.STAMPS)


@pytest.mark.slow
def test_a_later_time_stamp_changes_nothing(once_signed, authority, trusting):
    stamper = PdfTimeStamper(HTTPTimeStamper(authority.time_url, timeout=60))
    stamped = stamper.timestamp_pdf(IncrementalPdfFileWriter(BytesIO(once_signed)), "sha256")
    report = check_pdf(stamped.getvalue(), trusting)
    assert (report.verdict, [one.since for one in report.signatures]) == ("valid", ["nothing"])


def test_who_is_not_vouched_for_is_not_called_valid(once_signed, authority, trusting, tmp_path):
    report = check_pdf(once_signed, Settings(data_dir=tmp_path))
    assert (report.verdict, report.signatures[0].trust) == (Verdict.UNTRUSTED, Trust.UNKNOWN)
    key, pdf = authority.key("expired"), unsigned(CHAIR)
    chain = certificates.load_chain(key.chain())
    half = pades.prepare(pdf, Stamp(CHAIR.field, Look.PERSON), chain, machine_time(), trusting)
    report = check_pdf(
        pades.finish(pdf, half, key.sign(half.attributes), chain, trusting), trusting
    )
    assert (report.verdict, report.signatures[0].trust) == (Verdict.UNTRUSTED, Trust.EXPIRED)


def test_unsigned_broken_and_encrypted_files(once_signed, trusting):
    locked, made = copy_into_new_writer(PdfFileReader(BytesIO(unsigned(CHAIR)))), BytesIO()
    locked.encrypt("owner", "user")
    locked.write(made)
    files = (unsigned(CHAIR), made.getvalue(), once_signed[:2000], b"", b"PK\3\4")
    found = [check_pdf(one, trusting).verdict for one in files]
    assert found == ["unsigned", "encrypted", "broken", "broken", "broken"]


def test_the_command_says_it_in_words_and_by_its_status(
    once_signed, authority, tmp_path, capsys, monkeypatch
):
    monkeypatch.setenv("NGHITRUONG_LANGUAGE", "en")
    file = tmp_path / "paper.pdf"
    command = ["signatures", str(file), "--data", str(tmp_path), "--roots", str(authority.roots)]
    assert main(command) == 2
    file.write_bytes(once_signed)
    assert main(command) == 0
    assert f"{CHAIR.name}, Hội đồng nhân dân tỉnh\n" in capsys.readouterr().out
    file.write_bytes(updated(once_signed, add_page))
    assert main(command) == 1
    assert "Pages were added or removed" in capsys.readouterr().out
    assert main([*command, "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["verdict"] == "changed"

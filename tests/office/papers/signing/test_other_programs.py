"""What other programs do when they sign is no change, and hides none."""

from io import BytesIO

import pytest
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.reader import PdfFileReader

from office.papers.signing.verification import check_pdf
from tests.office.papers.signing.government import paper, parsed, sign
from tests.office.papers.signing.government_helpers import (
    findings,
    first_page,
    listing,
    replace_text,
)
from tests.office.papers.signing.other_programs_helpers import linearized
from tests.office.papers.signing.verification_helpers import updated

__all__ = ["findings"]


def in_catalogue(key, source):
    def change(update):
        update.root[key] = update.add_object(parsed(source))
        update.update_root()

    return change


@pytest.mark.parametrize("page", [1, 2])
def test_a_signature_in_a_linearized_file_is_valid_on_any_page(page, findings):
    pdf = linearized(page)
    assert PdfFileReader(BytesIO(pdf), strict=False).total_revisions == 2
    assert findings(pdf) == ["valid", "nothing"]
    assert findings(sign(pdf, "Seal")) == ["valid", "stamps", "nothing"]
    assert findings(pdf.replace(b"0 595 ", b"0 596 ")) == ["changed", "altered"]
    turned = sign(pdf, "Seal", in_catalogue("/OpenAction", "<</S /Named /N /LastPage>>"))
    assert findings(turned) == ["changed", "overlaid", "nothing"]


def test_the_sha1_form_is_checked_and_never_trusted(findings, tmp_path):
    pdf = linearized(2, b"adbe.pkcs7.sha1")
    report = check_pdf(pdf, listing(tmp_path, "root", "issuer"))
    assert (report.verdict, report.signatures[0].weak_digest) == ("untrusted", True)
    assert findings(pdf.replace(b"0 595 ", b"0 596 ")) == ["changed", "altered"]


def test_an_archive_may_renew_the_proofs_and_stamp_the_time(findings):
    proofs = f"<</VRI <</Type /VRI /{'A' * 40} <</TU (D:%d)>> >> >>"
    pdf = updated(sign(paper(), "Leader"), in_catalogue("/DSS", proofs % 2026))
    pdf = updated(pdf, in_catalogue("/DSS", proofs % 2027))
    assert findings(pdf) == ["valid", "nothing"]

    def stamp(update):
        update.root["/AcroForm"]["/DR"] = update.add_object(parsed("<</Font <<>> >>"))
        update.update_container(update.root["/AcroForm"])

    stamped = sign(pdf, "Clock", stamp, box=None)  # which becomes a time stamp without a type
    for old, new in (b"/Type /Sig\n", b"/Tipe /Sig\n"), (b"adbe.pkcs7.detached", b"ETSI.RFC3161"):
        stamped = pdf + stamped[len(pdf) :].replace(old, new.ljust(len(old)))
    assert findings(stamped) == ["valid", "signatures"]  # the stamp is no signer of its own


def test_a_form_may_be_signed_twice_but_not_filled_in_between(findings):
    def fill(update):
        field = update.root["/AcroForm"]["/Fields"][0]
        field["/V"] = generic.TextStringObject("80")
        update.update_container(field)

    def add_form(update):
        field = update.add_object(parsed("<</FT /Tx /T (Share) /V (50)>>"))
        in_catalogue("/AcroForm", "<</Fields []>>")(update)
        update.root["/AcroForm"]["/Fields"].append(field)

    pdf = sign(updated(paper(), add_form), "Leader")
    assert findings(sign(pdf, "Seal")) == ["valid", "stamps", "nothing"]
    assert findings(sign(pdf, "Seal", fill))[0] == "changed"


FIELD_TAG = "<</S /Form /K <</Type /OBJR>> >>"


def tag_with(source, owner=lambda update: update.root["/StructTreeRoot"]):
    def change(update):
        tags = owner(update)
        tags["/K"] = generic.ArrayObject([*tags.get("/K", ()), update.add_object(parsed(source))])
        update.update_container(tags)

    return change


def mark_as_itext(update):
    update.root["/Pages"]["/ITXT"] = generic.TextStringObject("5.0.0")
    update.update_container(update.root["/Pages"])


def copy_resources(font):
    def change(update):
        page = first_page(update)
        fonts = f"<</Font <</F <</Type /Font /Subtype /Type1 /BaseFont /{font}>> >> >>"
        page["/Resources"] = update.add_object(parsed(fonts))
        update.update_container(page)

    return change


@pytest.mark.parametrize(
    ("habit", "verdict"),
    [
        (tag_with(FIELD_TAG), "valid"),
        (tag_with("<</S /Form /ActualText (80 percent)>>"), "changed"),
        (tag_with("<</S /P /K 0>>"), "changed"),
        (tag_with(FIELD_TAG, lambda update: first_page(update)["/Resources"]), "changed"),
        (in_catalogue("/StructTreeRoot", "<</K []>>"), "changed"),
        (mark_as_itext, "valid"),
        (copy_resources("Helvetica"), "valid"),
        (copy_resources("Symbol"), "changed"),
        (replace_text, "changed"),
    ],
)
def test_a_second_signer_may_bring_only_what_changes_no_page(habit, verdict, findings):
    tagged = updated(paper(), in_catalogue("/StructTreeRoot", "<</K []>>"))
    assert findings(sign(sign(tagged, "Leader"), "Seal", habit))[0] == verdict

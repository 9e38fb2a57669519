"""What other programs do when they sign is no change, and hides none."""

import asyncio
from hashlib import sha1
from io import BytesIO

import pytest
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.reader import PdfFileReader

from office.signing.verification import check_pdf
from tests.office.signing.government import Leader, paper, parsed, sign
from tests.office.signing.test_government import findings, first_page, listing, replace_text
from tests.office.signing.test_verification import updated

__all__ = ["findings"]

ROOM = 3000
NO_RANGE = b"[0 0000000 0000000 0000000]"


def linearized(page, form=b"adbe.pkcs7.detached"):
    """Return two pages, laid out as Acrobat saves its first signature, which stands on `page`."""
    note = {page: b"/Annots [3 0 R]"}
    sheet = b"<</Type /Page /Parent 1 0 R /MediaBox [0 0 595 842] /Resources <<>> %s>>"
    widget = b"/Subtype /Widget /Rect [350 80 550 200]"
    value = b"<</Type /Sig /SubFilter /%s /ByteRange %s /Contents <%s>>>"
    objects = {
        1: b"<</Type /Pages /Kids [7 0 R 2 0 R] /Count 2>>",
        2: sheet % note.get(2, b""),
        3: b"<</FT /Sig /T (Acrobat) /V 4 0 R %s>>" % widget,
        4: value % (form, NO_RANGE, b"0" * 2 * ROOM),
        5: b"<</Linearized 1 /N 2 /O 7>>",
        6: b"<</Type /Catalog /Pages 1 0 R /AcroForm <</Fields [3 0 R] /SigFlags 3>>>>",
        7: sheet % note.get(1, b""),
    }
    parts = {n: b"%d 0 obj\n%s\nendobj\n" % (n, body) for n, body in objects.items()}

    def laid_out(before):
        """Write the file with the offsets of an earlier try, which has the same length."""
        at = {n: b"%010d 00000 n \n" % max(0, before.find(part)) for n, part in parts.items()}
        main = max(0, before.find(b"xref\n0 5"))
        start = b"%PDF-1.6\n" + parts[5]
        front = b"xref\n5 3\n" + at[5] + at[6] + at[7]
        front += b"trailer\n<</Size 8 /Root 6 0 R /Prev %07d>>\nstartxref\n0\n%%%%EOF\n" % main
        rest = b"xref\n0 5\n0000000000 65535 f \n" + b"".join(at[n] for n in (1, 2, 3, 4))
        rest += b"trailer\n<</Size 5>>\nstartxref\n%d\n%%%%EOF\n" % len(start)
        return start + front + b"".join(parts[n] for n in (6, 7, 1, 2, 3, 4)) + rest

    pdf = laid_out(laid_out(b""))
    gap = pdf.index(b"<000")
    resume = gap + 2 * ROOM + 2
    pdf = pdf.replace(NO_RANGE, b"[0 %07d %07d %07d]" % (gap, resume, len(pdf) - resume))
    covered, detached = pdf[:gap] + pdf[resume:], form.endswith(b"detached")
    data = covered if detached else sha1(covered, usedforsecurity=False).digest()
    signature = asyncio.run(Leader().async_sign_general_data(data, "sha256", detached=detached))
    return pdf[:gap] + b"<%s>" % signature.dump().ljust(ROOM, b"\0").hex().encode() + pdf[resume:]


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

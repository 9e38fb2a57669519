"""Government papers pass, and nothing that they are allowed lets an alteration through."""

from hashlib import sha256
from io import BytesIO

import pytest
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.fields import (
    FieldMDPAction,
    FieldMDPSpec,
    MDPPerm,
    SigFieldSpec,
    append_signature_field,
)
from pyhanko.sign.signers import PdfSignatureMetadata, sign_pdf

from hub.errors import UserError
from hub.settings import Settings
from office.papers.signing.pdf.certificates import require_fit
from office.papers.signing.stamps import Holder
from office.papers.signing.verification import check_pdf
from tests.office.papers.signing.government import (
    Leader,
    certificate,
    key_of,
    paper,
    parsed,
    saved_again,
    sign,
    size_of,
    with_revision,
)
from tests.office.papers.signing.government_helpers import (
    findings,
    first_page,
    listing,
    replace_text,
)
from tests.office.papers.signing.verification_helpers import (
    add_field,
    add_note,
    paint_over,
    updated,
)
from tests.office.sessions.session.reading.office_files import real_path

__all__ = ["findings"]


@pytest.fixture(scope="module")
def certified():
    return sign(paper(), "Signature1", certify=True)


def replace_font(update):
    font = first_page(update)["/Resources"]["/Font"]["/F"]
    font["/BaseFont"] = generic.pdf_name("/Symbol")
    update.update_container(font)


def move_signature(update):
    field = update.root["/AcroForm"]["/Fields"][0]
    field["/Rect"] = parsed("[80 500 280 620]")
    update.update_container(field)


def new_field(update, entries, value=None):
    """Add an invisible signature field with these entries, and return it."""
    append_signature_field(update, SigFieldSpec("new"))
    field = update.root["/AcroForm"]["/Fields"][-1]
    field.update(parsed(f"<<{entries}>>"))
    if value is not None:
        field["/V"] = update.add_object(value)
    return field


def copied_time_stamp(update):
    own = update.root["/AcroForm"]["/Fields"][0]["/V"]
    value = parsed("<</Type /DocTimeStamp>>")
    value["/ByteRange"], value["/Contents"] = own["/ByteRange"], own["/Contents"]
    return value


def replace_text_through_a_time_stamp(update):
    value = copied_time_stamp(update)
    value["/Reference"] = parsed("[<<>>]")
    value["/Reference"][0]["/TransformParams"] = first_page(update).raw_get("/Contents")
    new_field(update, "", value)
    replace_text(update)


def draw_through_a_child(update):
    child = update.add_object(parsed("<</Subtype /Widget /Rect [80 500 280 620]>>"))
    new_field(update, "", copied_time_stamp(update))["/Kids"] = generic.ArrayObject([child])
    first_page(update)["/Annots"][-1] = child


def draw_without_signing(update):
    new_field(update, "/Rect [80 500 280 620]", parsed("<</Type /Sig>>"))


def draw_ink(update):
    new_field(update, "/Subtype /Ink /InkList [[80 555 300 555]]")


def add_script(update):
    new_field(update, "/AA <</PO <</S /JavaScript /JS (1)>> >>")


def test_number_and_seal_may_follow_a_certifying_signature(certified, findings):
    numbered = sign(certified, "Signature2")
    freed = with_revision(numbered, size_of(numbered) + 1, size_of(numbered))
    assert findings(sign(freed, "Signature3")) == ["valid", "stamps", "stamps", "nothing"]
    assert findings(numbered.replace(b"(50 p", b"(80 p")) == ["changed", "altered", "altered"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "change",
    [
        paint_over,
        add_note,
        add_field,
        replace_text,
        replace_font,
        move_signature,
        replace_text_through_a_time_stamp,
        draw_through_a_child,
        draw_without_signing,
        draw_ink,
        add_script,
    ],
)
def test_a_change_is_found_alone_and_beside_a_trusted_signature(change, certified, findings):
    alone = updated(certified, change)
    for pdf in (alone, sign(alone, "seal"), sign(certified, "seal", change)):
        assert findings(pdf)[0] == "changed"


def test_a_signature_cannot_replace_the_page(certified, findings):
    covered = sign(certified, "seal", box=(0, 400, 595, 842))
    assert findings(covered) == ["changed", "overlaid", "nothing"]


@pytest.mark.slow
def test_a_low_size_does_not_make_content_replaceable(certified, findings):
    text = first_page(PdfFileReader(BytesIO(certified))).raw_get("/Contents").idnum
    shrunk = with_revision(certified, size=text)
    blank = b"%d 0 obj\n<</Length 1>>\nstream\n \nendstream\nendobj\n" % text
    pdf = with_revision(shrunk, size_of(certified), text, 0, blank)
    assert findings(pdf) == ["changed", "other"]


@pytest.mark.parametrize("generation", [0, 1, 65535])
def test_content_cannot_be_freed(generation, certified, findings):
    text = first_page(PdfFileReader(BytesIO(certified))).raw_get("/Contents").idnum
    for pdf in (certified, with_revision(certified, size=text)):
        freed = with_revision(pdf, size_of(certified), text, generation)
        assert findings(freed) == ["changed", "other"]


@pytest.mark.slow
@pytest.mark.parametrize("certify", [True, False])
def test_a_signature_may_forbid_further_ones(certify, findings):
    lock = None if certify else FieldMDPSpec(FieldMDPAction.ALL)
    level = MDPPerm.NO_CHANGES if certify else MDPPerm.FILL_FORMS
    about = PdfSignatureMetadata("first", certify=certify, docmdp_permissions=level)
    update, field = (
        IncrementalPdfFileWriter(BytesIO(paper())),
        SigFieldSpec("first", field_mdp_spec=lock),
    )
    final = sign_pdf(update, about, Leader(), new_field_spec=field).getvalue()

    def ignore_permissions(update):  # in memory only, or pyHanko would refuse to sign
        update.root["/AcroForm"]["/Fields"][0]["/V"].pop("/Reference")

    assert findings(sign(final, "seal", ignore_permissions)) == ["changed", "forbidden", "nothing"]


@pytest.mark.parametrize(
    ("listed", "missing"), [((), "issuer"), (("root",), "issuer"), (("issuer",), "root")]
)
def test_sha1_needs_the_root_and_a_missing_issuer_is_named(listed, missing, certified, tmp_path):
    report = check_pdf(certified, settings := listing(tmp_path, *listed))
    assert (report.verdict, report.signatures[0].missing_issuer) == ("untrusted", missing)
    assert f"http://ca.example/{missing}.crt" in " ".join(report.signatures[0].lines("vi"))
    chain, holder = [certificate("leader")], Holder("leader", False)
    with pytest.raises(UserError, match="untrusted"):
        require_fit(chain, holder, settings)
    require_fit(chain, holder, listing(tmp_path, "root", "issuer"))


def test_sha1_is_not_trusted_as_the_digest_of_a_document(tmp_path):
    pdf = sign(paper(), "old", md_algorithm="sha1")
    report = check_pdf(pdf, listing(tmp_path, "root", "issuer"))
    (problem,) = report.signatures[0].trust_problems("en")
    assert (report.verdict, "SHA-1" in problem) == ("untrusted", True)


@pytest.mark.slow
@pytest.mark.parametrize(("trailing", "verdict"), [(b"", "valid"), (b"x", "damaged")])
def test_digest_info_may_lack_null_but_hold_nothing_more(trailing, verdict, findings):
    def raw(data):
        info = bytes.fromhex("00302f300b06096086480165030402010420") + sha256(data).digest()
        block = int.from_bytes(b"\0\1" + (info + trailing).rjust(254, b"\xff"))
        key = key_of("leader").private_numbers()
        return pow(block, key.d, key.public_numbers.n).to_bytes(256)

    assert findings(sign(paper(), "token", raw=raw))[0] == verdict


def test_a_broken_signature_is_damaged(certified, findings):
    def strip(update):
        del update.root["/AcroForm"], first_page(update)["/Annots"]
        update.update_root()
        update.update_container(first_page(update))

    assert findings(saved_again(certified)) == ["damaged", "rewritten"]
    assert findings(saved_again(certified, "/AcroForm", "/Perms")) == ["damaged"]
    assert findings(updated(certified, strip)) == ["damaged"]
    assert findings(certified.replace(b"<3082", b"<0082")) == ["damaged", "unreadable"]
    wrong = sign(certified, "seal", raw=lambda _: b"\1" * 256)
    assert findings(wrong) == ["damaged", "stamps", "invalid"]
    assert findings(updated(wrong, paint_over))[0] == "changed"


def test_an_empty_field_or_a_signed_attachment_is_no_signature(certified, findings):
    attached = updated(
        paper(), lambda it: it.add_object(generic.StreamObject(stream_data=certified))
    )
    assert findings(updated(attached, add_field)) == ["unsigned"]


@pytest.mark.parametrize(
    ("name", "count", "trusted"),
    [
        pytest.param("qd-1074-2026-bxd", 3, 0, marks=pytest.mark.slow),
        pytest.param("cv-1178-2025-dck", 4, 0, marks=pytest.mark.slow),
        pytest.param("bo-luat-hinh-su-hop-nhat-2025", 4, 0, marks=pytest.mark.long),
        pytest.param("tt-18-2021-byt", 23, 1, marks=pytest.mark.long),
    ],
)
@pytest.mark.timeout(300)
def test_genuine_papers_are_unchanged(name, count, trusted):
    file = real_path(f"{name}.pdf", "trials/signed")
    report = check_pdf(file.read_bytes(), Settings(signing_roots_at=str(file.parent / "roots")))
    assert report.verdict == "untrusted"
    assert [one.missing_issuer or one.trust for one in report.signatures] == (
        ["trusted"] * trusted + ["CA phục vụ các cơ quan Nhà nước G2"] * (count - trusted)
    )

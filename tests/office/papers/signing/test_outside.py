"""A paper that was signed in another program is uploaded, and then numbered and sealed."""

import subprocess
import sys
from functools import partial
from io import BytesIO
from pathlib import Path

import pytest
from msgspec.structs import replace
from pyhanko.pdf_utils.generic import ArrayObject, DictionaryObject, TextStringObject
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.pdf_utils.writer import copy_into_new_writer

from hub.errors import UserError
from office.kit.files.tables import attachments
from office.kit.processes import apart
from office.papers.signing.child_tasks import outside_signatures
from office.papers.signing.preview import layout_of
from office.papers.signing.report import Report
from office.papers.signing.tables import certificates
from office.papers.signing.verification import check_pdf
from tests.hub.auth.hall import HA
from tests.office.kit.files.sending import post
from tests.office.papers.registers.desk import OUT, attach, do, pdf_of, read
from tests.office.papers.signing import government
from tests.office.papers.signing.authority import PASSWORD, Authority
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SECRETARY, SIGN, Bureau, with_file
from tests.office.papers.signing.outside_helpers import signed_by
from tests.office.papers.signing.papers import COUNCIL, by_council, by_person, unsigned
from tests.office.papers.signing.plugin import assert_valid, plugin_of
from tests.office.papers.signing.plugin_helpers import with_content
from tests.office.text.official.papers import JARS
from tests.support.machine import require
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
on_sqlite = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)


def upload(bureau, paper: int, pdf: bytes, **fields: str) -> str:
    """Return the words of the paper's page afterwards."""
    attach(bureau.house, f"{OUT}/{paper}", pdf, "đã ký.pdf", **fields)
    return read(bureau.clerk, f"{OUT}/{paper}")


def seal(bureau, paper: int) -> list[str]:
    """Issue a paper on the page, and return the fields that are signed in it."""
    answer = with_file(bureau.clerk, f"{ISSUE}?paper={paper}", bureau.authority.file("seal"))
    assert answer.is_redirect, bureau.clerk.refusal()
    report = apart(Report, check_pdf, bureau.pdf(paper), bureau.settings)
    return [signature.field for signature in report.signatures]


def run(*command: object, **options: object) -> None:
    subprocess.run(command, check=True, capture_output=True, timeout=PATIENCE, **options)


@pytest.fixture(scope="module")
def rsa_authority(tmp_path_factory, bundled):
    """The chair has an RSA key: with an EC key, pdfsig 22.12 fails about every second time."""
    with Authority(tmp_path_factory.mktemp("authority"), ("chair",)).serving() as made:
        yield made


def with_pyhanko(field: str, folder) -> None:
    sign = (sys.executable, "-m", "pyhanko", "sign", "addsig", "--no-strict-syntax")
    key = ("pkcs12", "--passfile", "password", "in.pdf", "out.pdf", "key.p12")
    run(*sign, "--field", field, *key, cwd=folder)


def with_pdfbox(folder) -> None:
    require("java", "pdfbox", "openssl")
    unpack = ("openssl", "pkcs12", "-passin", "file:password", "-nodes", "-clcerts")
    run(*unpack, "-in", "key.p12", "-out", "key.pem", cwd=folder)
    java = ("java", "-XX:TieredStopAtLevel=1", "-cp", ":".join(map(str, JARS)))
    run(*java, Path(__file__).with_name("SignWithPdfbox.java"), cwd=folder)


def signed_with(program, bureau, paper: int, folder) -> bytes:
    (folder / "in.pdf").write_bytes(bureau.pdf(paper))
    (folder / "key.p12").write_bytes(bureau.authority.file("chair"))
    (folder / "password").write_text(PASSWORD)
    program(folder)
    return (folder / "out.pdf").read_bytes()


def with_pdfsig(folder) -> None:
    require("certutil", "pdfsig")
    store = f"sql:{folder}"
    run("certutil", "-N", "-d", store, "--empty-password")
    run("pk12util", "-i", "key.p12", "-d", store, "-w", "password", cwd=folder)
    listed = subprocess.check_output(["certutil", "-L", "-d", store], text=True, timeout=PATIENCE)
    (nick,) = (line[:-6].strip() for line in listed.splitlines() if "u,u,u" in line)
    sign = ("pdfsig", "-nssdir", store, "-add-signature", "-nick", nick)
    run(*sign, "in.pdf", "out.pdf", cwd=folder)


@on_sqlite
@pytest.mark.parametrize(
    "program",
    [partial(with_pyhanko, "chair"), partial(with_pyhanko, "1/380,300,520,360/Own"), with_pdfbox],
    ids=["pyhanko in our field", "pyhanko in its own", "pdfbox"],
)
def test_another_programs_signature_is_taken_and_sealed(bureau, tmp_path, program):
    paper = bureau.submit(CHAIR)
    signed = signed_with(program, bureau, paper, tmp_path)
    assert "Đã ký, chờ văn thư cấp số" in upload(bureau, paper, signed)
    assert seal(bureau, paper)[1:] == ["number", "date", "seal"]
    assert (bureau.row(paper).notation, bureau.row(paper).by_hand) == ("01/BB-HĐND", False)
    assert_valid(bureau, paper, 4, tmp_path)
    assert bureau.house.rows(attachments, "name") == []
    assert bureau.house.rows(certificates, "person", "confirmed") == [(HA, True)]


@on_sqlite
def test_a_signature_outside_the_form_is_damaged(backoffice, rsa_authority, tmp_path):
    """pdfsig 22.12 does not enter its new field into the form, where most readers look."""
    bureau = Bureau(backoffice, rsa_authority)
    paper = bureau.submit(CHAIR)
    signed = signed_with(with_pdfsig, bureau, paper, tmp_path)
    if PdfFileReader(BytesIO(signed), strict=False).embedded_signatures:
        pytest.skip("this pdfsig lists its field")
    assert "chữ ký trong tệp bị hỏng" in upload(bureau, paper, signed)
    assert bureau.row(paper).state == "signing"


@pytest.mark.both_databases
def test_a_numbered_paper_keeps_its_number_and_gets_one_seal(bureau, authority, tmp_path):
    paper, later = bureau.submit(SECRETARY, CHAIR), bureau.submit(CHAIR)
    for each in (paper, later):
        do(bureau.clerk, each, "number")
    half = signed_by(authority, bureau.pdf(paper), "secretary")
    assert f"thiếu chữ ký số của {CHAIR.name}" in upload(bureau, paper, half, purpose="issue")
    whole = signed_by(authority, half, "chair", "seal")
    assert "Đóng dấu và ban hành" in upload(bureau, paper, whole, purpose="issue")
    assert bureau.row(paper).state == "numbered"
    assert "Số tiếp theo" not in read(bureau.clerk, f"{ISSUE}?paper={paper}")
    assert seal(bureau, paper) == ["Signature1", "Signature2", "number", "date", "seal"]
    assert (bureau.row(paper).state, bureau.row(paper).notation) == ("issued", "01/BB-HĐND")
    assert_valid(bureau, paper, 5, tmp_path)


@on_sqlite
def test_one_signs_outside_and_the_next_on_the_page(bureau, authority, tmp_path):
    paper = bureau.submit(SECRETARY, CHAIR)
    half = signed_by(authority, bureau.pdf(paper), "secretary")
    assert f"Chờ {CHAIR.name} ký" in upload(bureau, paper, half)
    with_file(bureau.chair, SIGN, authority.file("chair"))
    assert "đã đủ chữ ký" in upload(bureau, paper, bureau.pdf(paper))
    assert seal(bureau, paper) == ["Signature1", "chair", "number", "date", "seal"]
    assert_valid(bureau, paper, 5, tmp_path)


@on_sqlite
def test_a_signer_without_an_account_signs_and_a_scan_may_still_follow(bureau, authority):
    paper = bureau.submit(replace(CHAIR, person=""))
    do(bureau.clerk, paper, "number")
    upload(bureau, paper, signed_by(authority, bureau.pdf(paper), "chair"), purpose="issue")
    assert (bureau.row(paper).by_hand, bureau.house.rows(certificates, "person")) == (False, [])
    sealed_scan = government.sign(pdf_of("Số: 01/BB-HĐND"), "a")
    upload(bureau, paper, sealed_scan, purpose="issue")
    assert (bureau.row(paper).state, bureau.row(paper).by_hand) == ("issued", True)


@on_sqlite
def test_no_file_with_a_blank_number_can_be_forced(bureau, authority):
    paper = bureau.submit(CHAIR)
    pdf = bureau.pdf(paper)
    do(bureau.clerk, paper, "number")
    wrong = signed_by(authority, pdf, "secretary")
    assert f"cần chứng thư số của “{CHAIR.name}”" in upload(bureau, paper, wrong, purpose="issue")
    assert bureau.house.rows(attachments, "name") == []
    assert "Ban hành với tệp" not in upload(bureau, paper, pdf)
    assert "chưa có số, ngày" in post(bureau.clerk, f"{OUT}/{paper}/do/scan").text
    assert (bureau.row(paper).state, bureau.pdf(paper)) == ("numbered", pdf)


@on_sqlite
def test_another_signed_paper_is_an_enclosure(bureau, authority):
    paper = bureau.submit(CHAIR)
    other = signed_by(authority, unsigned(SECRETARY, CHAIR), "chair")
    assert "đây là một văn bản khác" in upload(bureau, paper, other)
    assert bureau.house.rows(attachments, "name") == [("đã ký.pdf",)]
    assert bureau.row(paper).state == "signing"


@on_sqlite
def test_a_second_certificate_waits_for_the_clerk(bureau, authority):
    bureau.submit(CHAIR)
    with_file(bureau.chair, SIGN, authority.file("chair"))
    paper = bureau.submit(CHAIR)
    renewed = signed_by(authority, bureau.pdf(paper), "revoked")  # no authority is asked here
    assert "Hãy xác nhận ở trang" in upload(bureau, paper, renewed)
    assert bureau.house.rows(certificates, "person", "confirmed") == [(HA, True), (HA, False)]
    assert bureau.row(paper).state == "signing"


def test_a_seal_in_our_field_is_left_out(authority, trusting):
    pdf = unsigned(CHAIR)
    signed = by_person(pdf, CHAIR, authority.key("chair"), trusting)
    council = replace(CHAIR, field="seal", name=COUNCIL)
    sealed = by_person(signed, council, authority.key("seal"), trusting)
    added = outside_signatures(pdf, sealed, [CHAIR], trusting)
    assert (pdf + added.appended, added.left_out) == (signed, (COUNCIL,))
    assert not layout_of(pdf + added.appended).places["seal"].signed


def test_a_refusal_names_its_cause(authority, trusting):
    pdf, chair = unsigned(CHAIR), plugin_of(authority, "chair")
    signed = signed_by(authority, pdf, "chair")
    copy_into_new_writer(PdfFileReader(BytesIO(pdf))).write(copy := BytesIO())
    cases = {
        "upload_other": [signed_by(authority, unsigned(SECRETARY, CHAIR), "chair")],
        "upload_resaved": [signed.replace(b"595.28", b"595.29", 1)],
        "upload_changed": [
            signed_by(authority, with_content(pdf), "chair"),
            with_content(signed),
            signed_by(authority, with_content(signed), "seal"),
        ],
        "not_theirs": [
            signed_by(authority, pdf, "secretary"),
            signed_by(authority, pdf, "seal", "chair"),
        ],
        "upload_damaged": [government.sign(pdf, "a", raw=lambda _: bytes(256))],
        "out_of_date": [signed_by(authority, pdf, "expired")],
        "untrusted": [signed_by(authority, pdf, "homemade")],
        "revoked": [signed_by(authority, pdf, "revoked")],
        "upload_reserved": [
            by_person(pdf, replace(CHAIR, field="number"), authority.key("chair"), trusting),
            by_person(pdf, replace(CHAIR, field="seal"), authority.key("chair"), trusting),
            chair.add_signature(pdf, "date", "SIGNED"),
            by_council(signed, authority.key("seal"), trusting),
        ],
    }
    online = replace(trusting, signing_long_term=True)

    def refusal_of(file: bytes) -> str:
        with pytest.raises(UserError) as raised:
            outside_signatures(pdf, file, [CHAIR], online)
        return raised.value.reason.removeprefix("signing.")

    for reason, files in cases.items():
        assert [refusal_of(file) for file in files] == [reason] * len(files)
    rewritten = signed_by(authority, copy.getvalue(), "chair")
    assert refusal_of(rewritten) in ("upload_resaved", "upload_other")


def test_an_output_intent_may_move_but_not_change(once_signed, trusting):
    def since(info: str, later_info: str) -> str:
        moved = []

        def move(update):
            intent = DictionaryObject(update.root["/OutputIntents"][0])
            intent["/Info"] = TextStringObject(info)
            moved.append(update.add_object(intent))
            update.root["/OutputIntents"] = ArrayObject(moved)
            update.update_root()

        def rewrite(update):
            intent = update.root["/OutputIntents"][0]
            intent["/Info"] = TextStringObject(later_info)
            update.update_container(intent)

        pdf = government.sign(once_signed, "a", move)
        pdf = government.sign(pdf, "b", rewrite) if later_info else pdf
        return check_pdf(pdf, trusting).signatures[0].since

    assert since("sRGB", "") == "stamps"
    assert [since("Other", ""), since("sRGB", "Other")] == ["overlaid"] * 2

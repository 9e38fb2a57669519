"""What the hub accepts from the Cipher Committee's plug-in, and what it refuses."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from io import BytesIO

import pytest
from msgspec.structs import replace
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign.fields import MDPPerm

from hub.auth.service import MINUTE
from hub.catalogue import text
from hub.clock import machine_time
from hub.errors import UserError
from office.kit.stored_settings.allowed import clean
from office.papers.outgoing.series import Allotment
from office.papers.signing.child_tasks import Occasion, added_signatures
from office.papers.signing.plugin.whole_file import matches
from office.papers.signing.stamps import Holder, Look, Stamp
from office.papers.signing.verification import check_pdf
from tests.office.papers.signing import government
from tests.office.papers.signing.bureau import CHAIR, ISSUE, SECRETARY, SIGN
from tests.office.papers.signing.papers import by_person, unsigned
from tests.office.papers.signing.plugin import Attempt, assert_valid, plugin_of, sign_digests
from tests.office.papers.signing.plugin_helpers import with_content
from tests.support.scanner import MARK, VIRUS, imitation, use_scanner

on_sqlite = pytest.mark.parametrize("office_url", [""])
EXPIRED = text("vi", "signing.plugin_expired")


@pytest.fixture
def bureau(bureau):
    bureau.set(signing_plugin=True)
    return bureau


@pytest.fixture
def chair(authority):
    return plugin_of(authority, "chair")


@pytest.fixture
def seal(authority):
    return plugin_of(authority, "seal")


def with_catalogue(pdf: bytes, key: str, value: str) -> bytes:
    update = IncrementalPdfFileWriter(BytesIO(pdf))
    update.root[key] = government.parsed(value)
    update.update_root()
    return government.written(update)


def followed_by_another(pdf: bytes) -> bytes:
    """Append a whole document, whose cross-references do not lead back to the first."""
    stream = BytesIO(pdf)
    stream.seek(len(pdf))
    other = IncrementalPdfFileWriter(BytesIO(unsigned(SECRETARY))).prev
    government.copy_into_new_writer(other).write(stream)
    return stream.getvalue()


def refusal_of(original: bytes, pdf: bytes, settings, look: Look = Look.PERSON) -> str:
    occasion = Occasion(Holder(CHAIR.name), machine_time(), settings)
    with pytest.raises(UserError) as raised:
        added_signatures(original, pdf, (Stamp("chair", look),), occasion)
    return raised.value.reason.removeprefix("signing.")


@pytest.mark.slow
def test_only_signatures_may_be_added(chair, authority, trusting):
    pdf = unsigned(CHAIR)
    signed = chair.sign_file(pdf)
    fifth = government.sign(pdf, "a", box=(0, 0, 595, 170))
    cases = {
        "unsigned": [b"", pdf, pdf + b"\n"],
        "other": [
            b"<html>502 Bad Gateway</html>",
            chair.sign_file(unsigned(SECRETARY)),
            chair.sign_file(followed_by_another(pdf)),
        ],
        "changed": [
            chair.sign_file(with_content(pdf)),
            with_content(signed),
            chair.sign_file(with_catalogue(pdf, "/OpenAction", "<</S /Named /N /Print>>")),
            with_catalogue(signed, "/Perms", "<< >>"),
            signed + b"more",
            signed.replace(b"(Signature1)", b"(Signature9)"),
            government.sign(fifth, "b", box=(0, 170, 595, 340)),
        ],
        "reserved": [
            by_person(pdf, replace(CHAIR, field="seal"), authority.key("chair"), trusting)
        ],
        "damaged": [government.sign(pdf, "a", raw=lambda _: bytes(256))],
        "locked": [chair.add_signature(pdf, "", "x", docmdp_permissions=MDPPerm.NO_CHANGES)],
        "weak": [government.sign(pdf, "a", md_algorithm="sha1")],
        "several": [plugin_of(authority, "secretary").sign_file(signed)],
    }
    for reason, files in cases.items():
        found = [refusal_of(pdf, file, trusting) for file in files]
        assert found == [f"upload_{reason}"] * len(files)
    invisible = government.sign(pdf, "a", box=None)
    assert refusal_of(pdf, invisible, trusting, Look.NUMBER) == "upload_invisible"


@pytest.mark.slow
def test_a_page_may_repeat_its_inherited_size_as_with_itext(once_signed, trusting):
    def with_size(size: str) -> str:
        def change(update):
            update.root["/Pages"]["/Kids"][0]["/MediaBox"] = government.parsed(size)

        return check_pdf(government.sign(once_signed, "a", change), trusting).signatures[0].since

    assert with_size("[0 0 595.28 841.89]") == "stamps"
    assert with_size("[0 0 595.28 700]") == "overlaid"


@pytest.mark.slow
def test_the_certificate_must_be_fit(chair, authority, trusting):
    pdf = unsigned(CHAIR)
    online = replace(trusting, signing_long_term=True)
    for name, reason in {
        "secretary": "not_theirs",
        "expired": "out_of_date",
        "homemade": "untrusted",
        "revoked": "revoked",
    }.items():
        assert refusal_of(pdf, plugin_of(authority, name).sign_file(pdf), online) == reason
    occasion = Occasion(Holder(CHAIR.name), machine_time(), online)
    added = added_signatures(pdf, chair.sign_file(pdf), (Stamp("chair", Look.PERSON),), occasion)
    report = check_pdf(pdf + added.appended, trusting)
    assert (report.verdict, report.long_term) == ("valid", True)


@pytest.mark.slow
@pytest.mark.both_databases
def test_repeated_uploads_sign_and_issue_once(bureau, chair, seal, tmp_path):
    paper = bureau.submit(CHAIR)
    attempt = Attempt(bureau, bureau.chair, SIGN)
    assert "không phải văn bản đang chờ" in attempt.upload(b"%PDF")
    signed = attempt.signed(chair)
    with ThreadPoolExecutor(2) as pool:
        assert list(pool.map(attempt.upload, [signed, signed])) == ["", ""]
    assert attempt.upload(attempt.signed(chair)) == ""
    assert bureau.pdf(paper) == signed  # though the page has said nothing yet
    assert attempt.download().status_code == 400
    assert attempt.finish() == "signed"

    attempt = Attempt(bureau, bureau.clerk, ISSUE)
    sealed = attempt.signed(seal)
    assert attempt.upload(sealed) == ""
    assert attempt.upload(b"") != ""
    assert [attempt.finish(), attempt.upload(sealed), attempt.finish()] == ["signed", "", "signed"]
    assert (bureau.row(paper).notation, bureau.pdf(paper)) == ("01/BB-HĐND", sealed)
    assert_valid(bureau, paper, 4, tmp_path)


@pytest.mark.slow
@on_sqlite
def test_the_sealed_number_is_the_registers(bureau, seal, tmp_path):
    paper = bureau.submit()
    edited = Attempt(bureau, bureau.clerk, ISSUE)
    overtaken = Attempt(bureau, bureau.clerk, ISSUE)
    sealed = edited.signed(seal)
    assert edited.upload(sealed) == overtaken.upload(sealed) == ""
    assert "Số hoặc ngày đã bị sửa" in edited.finish(number="99")
    assert edited.finish() == EXPIRED
    other = bureau.submit()
    assert "done" in sign_digests(bureau.clerk, f"{ISSUE}?paper={other}", seal)
    assert "Số 01/BB-HĐND vừa được cấp" in overtaken.finish()
    assert bureau.row(paper).state == "signed"
    assert Attempt(bureau, bureau.clerk, ISSUE).step["number"] == "02/BB-HĐND"
    assert_valid(bureau, other, 3, tmp_path)


@pytest.mark.long
@on_sqlite
@pytest.mark.parametrize("end", ["cancelled", "late", "signed out", "off", "returned"])
def test_a_key_ends_with_its_attempt(bureau, chair, end):
    paper = bureau.submit(CHAIR)
    attempt = Attempt(bureau, bureau.chair, SIGN)
    expected = EXPIRED
    if end == "cancelled":
        assert attempt.finish() == "unsigned"
    elif end == "late":
        bureau.house.now += 16 * MINUTE
    elif end == "signed out":
        bureau.chair.send("/sign-out?door=desk")
    elif end == "off":
        bureau.set(signing_plugin=False)
    else:
        bureau.chair.open(f"/office/signing/{paper}/return")
        bureau.chair.fill_in(f"/office/signing/{paper}/return", reason="Sai ngày")
        expected = text("vi", "signing.not_your_turn", title=bureau.row(paper).title)
    assert attempt.download().status_code == 400
    assert attempt.upload(attempt.signed(chair)) == expected
    assert bureau.pdf(paper) == attempt.pdf


@pytest.mark.slow
@on_sqlite
def test_a_second_certificate_of_the_same_name_needs_the_clerk(bureau, chair, authority):
    bureau.submit(CHAIR)
    paper = bureau.submit(CHAIR)
    first = Attempt(bureau, bureau.chair, SIGN)
    assert first.upload(first.signed(chair)) == ""
    second = Attempt(bureau, bureau.chair, SIGN)
    # Without `signing_long_term`, this is just another certificate with the chair's name.
    refusal = second.upload(second.signed(plugin_of(authority, "revoked")))
    assert "văn thư" in refusal.lower()
    assert (second.finish(), bureau.row(paper).state) == (refusal, "signing")


@pytest.mark.parametrize(
    ("number", "day", "expected"),
    [
        ("", "", True),
        ("7", "0001-01-01T00:00:00", True),
        (" 07/bb-hdnd", "08/12/2026", True),
        ("07/BB-HĐND", "2026-12-08T05:00:00Z", True),
        ("07", "/Date(1796706000000)/", True),
        ("17/BB-HĐND", "", False),
        ("07/NQ-HĐND", "", False),
        ("07", "2026-12-09T12:00:00+07:00", False),
    ],
)
def test_the_reply_is_compared_with_the_register(number, day, expected):
    assert matches(Allotment("minutes", 7, date(2026, 12, 8)), number, day) is expected


def test_the_address_is_on_the_signers_pc():
    assert clean("signing_plugin_url", " wss://localhost:8987/ ")
    for url in ("wss://example.test:8987", "wss://127.0.0.1:1; script-src *"):
        with pytest.raises(ValueError, match="signing_plugin_url"):
            clean("signing_plugin_url", url)


@pytest.mark.slow
def test_an_infected_upload_signs_nothing(bureau, chair):
    bureau.submit(CHAIR)
    attempt = Attempt(bureau, bureau.chair, SIGN)
    with imitation() as address:
        use_scanner(bureau.house, address)
        assert VIRUS in attempt.upload(attempt.signed(chair) + MARK)
        assert attempt.upload(attempt.signed(chair)) == ""

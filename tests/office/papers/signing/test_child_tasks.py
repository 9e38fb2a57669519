"""Which certificates sign, and what tools that are not ours say about the result."""

from io import BytesIO

import pytest
from msgspec.structs import replace
from PIL import Image

from hub.errors import UserError
from office.kit.files.content import read_stored_file
from office.papers.signing.keys.file import FileKey, trial_key
from office.papers.signing.preview import ink_of, layout_of, signed_page
from office.papers.signing.report import Since, Trust, Verdict
from office.papers.signing.stamps import TEST_MARK, Holder
from office.papers.signing.verification import check_pdf
from tests.office.papers.signing.authority import PASSWORD
from tests.office.papers.signing.others import others_accept
from tests.office.papers.signing.papers import CHAIR, SECRETARY, by_person, submitted, unsigned
from tests.office.papers.signing.signed import signed_and_issued
from tests.office.secretariat import read_pdf


def refusal_of(key, settings, signer=CHAIR) -> str:
    with pytest.raises(UserError) as refused:
        by_person(unsigned(CHAIR), signer, key, settings)
    return refused.value.reason.removeprefix("signing.")


@pytest.mark.slow
def test_an_issued_paper_is_valid_with_confirmed_times(issued, trusting, authority):
    report = check_pdf(issued, trusting)
    assert (report.verdict, report.long_term) == (Verdict.VALID, True)
    assert [one.field for one in report.signatures] == [
        "secretary",
        "chair",
        "number",
        "date",
        "seal",
    ]
    assert [one.since for one in report.signatures] == [Since.SIGNATURES] * 4 + [Since.NOTHING]
    assert all(one.time_stamped and one.time.endswith("+07:00") for one in report.signatures)
    assert authority.asked == [], "a check asks no server"


@pytest.mark.slow
def test_the_page_shows_names_number_and_date_in_the_decrees_colours(issued):
    words = " ".join(read_pdf(issued).split())
    assert all(one in words for one in ("TRẦN THỊ THƯ", "07/BB-HĐND", "+07:00", " tháng "))
    picture, layout = Image.open(BytesIO(signed_page(issued))).convert("RGB"), layout_of(issued)
    width, height = layout.sizes[0]
    for field, ink in (("secretary", (31, 78, 140)), ("seal", (204, 16, 24))):
        at = layout.places[field]
        box = (at.left, height - at.top, at.left + at.width, height - at.top + at.height)
        colours = sorted(
            picture.crop([picture.width / width * side for side in box]).getcolors(1 << 20)
        )
        assert [colour for _, colour in colours[-2:]] == [ink, (255, 255, 255)]


@pytest.mark.slow
@pytest.mark.timeout(240)
def test_other_tools_accept_it(issued, authority, tmp_path):
    (file := tmp_path / "issued.pdf").write_bytes(issued)
    others_accept(file, authority, 5)


@pytest.mark.parametrize(
    ("name", "why"),
    [
        ("secretary", "not_theirs"),
        ("expired", "out_of_date"),
        ("cipher", "key_kind"),
        ("homemade", "untrusted"),
    ],
)
def test_an_unfit_certificate_is_refused_without_asking_any_server(name, why, authority, trusting):
    settings = replace(trusting, signing_long_term=True, signing_time_url=authority.time_url)
    assert refusal_of(authority.key(name), settings) == why
    assert authority.asked == []


def test_a_wrong_password_file_or_field_is_named(authority, trusting):
    assert refusal_of(FileKey(authority.file("chair"), "sai"), trusting) == "file_locked"
    assert refusal_of(FileKey(b"no key", PASSWORD), trusting) == "file_other"
    assert refusal_of(authority.key("secretary"), trusting, SECRETARY) == "no_field"
    assert PASSWORD not in repr(authority.key("chair"))


@pytest.mark.slow
def test_servers_are_asked_only_where_configured_and_then_must_agree(authority, trusting):
    by_person(unsigned(CHAIR), CHAIR, authority.key("revoked"), trusting)
    assert authority.asked == []
    online = replace(trusting, signing_long_term=True, signing_time_url=authority.time_url)
    assert refusal_of(authority.key("revoked"), online) == "revoked"
    for authority.down, why in (("tsa", "time_away"), ("ocsp", "revocation_away")):
        assert refusal_of(authority.key("chair"), online) == why


@pytest.mark.slow
def test_a_time_stamp_needs_a_trusted_root_too(authority, trusting, tmp_path):
    (tmp_path / "own.der").write_bytes(authority.certificate("homemade"))
    own = replace(trusting, signing_roots_at=str(tmp_path), signing_time_url=authority.time_url)
    assert refusal_of(authority.key("homemade"), own) == "time_untrusted"


def test_a_test_certificate_is_refused_in_earnest_even_among_the_roots(trusting, tmp_path):
    key = trial_key(CHAIR.name)
    (tmp_path / "test.der").write_bytes(key.chain()[0])
    assert refusal_of(key, replace(trusting, signing_roots_at=str(tmp_path))) == "test_refused"


@pytest.mark.slow
@pytest.mark.parametrize("office_url", [""])
def test_test_signatures_say_so_on_the_page_and_in_the_check(office_db, trusting, tmp_path):
    settings = replace(trusting, data_dir=tmp_path)
    row = signed_and_issued(office_db, settings, submitted(office_db, settings, CHAIR))
    pdf = read_stored_file(settings, row.pdf)
    report = check_pdf(pdf, settings)
    assert (row.notation, report.verdict, report.unchanged) == ("01/BB-HĐND", Verdict.TEST, True)
    assert {one.trust for one in report.signatures} == {Trust.TEST}
    assert read_pdf(pdf).count(TEST_MARK.partition(" -")[0]) == 2


@pytest.mark.parametrize(
    ("holder", "named", "same"),
    [
        ("Phạm Thúy Hòa", "PHẠM  THUÝ HOÀ", True),
        ("Đỗ Thị Hà", "Do Thi Ha", True),
        ("Đỗ Thị Hà", "Đỗ Thị Hạ", False),
        ("Lê Văn Khoa Nam", "Le Van", False),
        ("HĐND tỉnh Nghệ An khoá XIX", "Hội đồng nhân dân tỉnh Nghệ An", True),
        ("HĐND tỉnh Nghệ An", "Văn phòng HĐND tỉnh Nghệ An", False),
        ("", "", False),
    ],
)
def test_whose_a_certificate_is(holder, named, same):
    assert Holder(holder).is_named(named) is same


def test_a_picture_becomes_ink_without_margins(drawing):
    assert Image.open(BytesIO(ink_of(drawing))).size == (361, 361)
    Image.new("RGB", (9, 9), "white").save(blank := BytesIO(), "JPEG")
    for content, why in ((blank.getvalue(), "empty"), (b"text", "unreadable")):
        with pytest.raises(UserError, match=f"picture_{why}"):
            ink_of(content)

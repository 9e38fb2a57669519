"""The PDF has the decree's form, is PDF/A-1b, and has a place for every signature."""

import io
import re

import pytest
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.fields import enumerate_sig_fields

from office.text.official.document import Paragraph, Style, Table
from office.text.official.files import official_pdf, place_of
from office.text.official.pdf.strips import HEIGHT, WIDTH
from office.text.official.texts import split_bold
from tests.office.text.official.papers import EDE, SPOKEN, minutes, pages_of, preflight
from tests.office.text.official.pdf_helpers import laid_out, measure
from tests.support.machine import needs

pytestmark = pytest.mark.usefixtures("bundled")


def words_on(page):
    return "".join(word.text for _, strip in page for word in strip.words)


def fields_of(pdf):
    found = enumerate_sig_fields(PdfFileReader(io.BytesIO(pdf)), filled_status=False)
    return {name: [float(at) for at in ref.get_object()["/Rect"]] for name, _, ref in found}


@pytest.fixture(scope="module")
def pdf():
    return official_pdf(minutes())


def test_the_parts_stand_in_the_order_of_the_decree(pdf):
    first, second, third = pages_of(pdf)
    parts = ["HỘI ĐỒNG NHÂN DÂN TỈNH NGHỆ AN", "Hạnh phúc", "Số:", "Nghệ An,", "BIÊN BẢN", SPOKEN]
    parts += ["THƯ KÝ", "CHỦ TỌA", "Nơi nhận: - Thường trực HĐND tỉnh; - Lưu: VT. DỰ THẢO"]
    assert re.match(".*".join(map(re.escape, parts)), first)
    assert "<Chủ tịch> & {nb} ☑" in first
    assert EDE.replace(" ", "") in first.replace(" ", "")
    assert second.startswith("Phụ lục ĐIỂM DANH (Kèm theo Biên bản số ……/………… ngày … tháng")
    assert "của Hội đồng nhân dân tỉnh Nghệ An)" in second
    assert third.startswith("2 STT Họ và tên")


@pytest.mark.slow
@needs("java", "pdfbox")
@pytest.mark.timeout(240)
def test_preflight_takes_it_as_pdf_a_1b(pdf, tmp_path):
    (tmp_path / "minutes.pdf").write_bytes(pdf)
    assert preflight(tmp_path / "minutes.pdf") == ""


def test_the_seal_covers_the_left_third_of_the_last_signature(pdf):
    fields = fields_of(pdf)
    assert set(fields) == {"secretary", "chair", "number", "date", "seal"}
    left, _, right, _ = fields["chair"]
    assert fields["secretary"][2] < fields["seal"][0]
    assert fields["seal"][2] == pytest.approx(left + (right - left) / 3, abs=0.1)


def test_a_number_and_day_that_are_known_are_printed():
    (page,) = laid_out(minutes(number="03/BB-HĐND", day="2026-02-05", annexes=(), signers=()))
    assert "Số: 03/BB-HĐNDNghệ An, ngày 05 tháng 02 năm 2026" in words_on(page)


def test_signatures_never_stand_alone_and_no_heading_ends_a_page():
    for count in range(18, 40):
        blocks = (*[Paragraph("Dòng.")] * count, Paragraph("Mục", Style.HEADING), Paragraph(SPOKEN))
        pages = laid_out(minutes(blocks=blocks, annexes=()))
        (signed,) = (words_on(page) for page in pages if "THƯ KÝ" in words_on(page))
        assert "thiểu số." in signed
        assert "Lưu: VT" in signed
        assert not any(words_on(page).endswith("Mục") for page in pages)


def test_nothing_leaves_the_margins_or_is_lost_however_long():
    table = Table(("a", "b"), ((SPOKEN * 60, "y" * 400), ("short",), ()))
    many = tuple(f"Nơi {number}" for number in range(90))
    blocks = (Paragraph("z" * 900), Paragraph(""), table)
    pages = laid_out(minutes(blocks=blocks, recipients=many, signers=minutes().signers[1:]))
    for y, strip in (one for page in pages for one in page):
        assert y + strip.height <= HEIGHT
        assert all(w.x + measure(w.text.rstrip(), w.face) <= WIDTH + 0.01 for w in strip.words)
    whole = "".join(map(words_on, pages))
    assert (whole.count("z"), whole.count("kinh"), whole.count("- Nơi")) == (900, 60, 90)


@pytest.mark.parametrize(
    ("council", "place"),
    [
        ("Hội đồng nhân dân tỉnh Nghệ An", "Nghệ An"),
        ("HĐND xã Ea Tul khóa II", "Ea Tul"),
        ("Hội đồng nhân dân thành phố Hồ Chí Minh", "Thành phố Hồ Chí Minh"),
        ("Hội đồng nhân dân phường 5", "Phường 5"),
        ("Town council", ""),
    ],
)
def test_the_place_follows_from_the_council(council, place):
    assert place_of(council) == place


def test_bold_phrases_may_overlap_or_be_missing():
    assert split_bold("a b c", ("b c", "a b", "x", "")) == [("a b", True), (" c", True)]

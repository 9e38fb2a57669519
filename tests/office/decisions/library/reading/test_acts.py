"""Paragraphs, sections and the particulars of an act."""

import unicodedata
from datetime import date

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.paragraphs import paragraphs_of
from office.decisions.record.resolutions.text.fragments import Fragment, paragraph, units_of
from tests.fuzz.limits import processor_limit
from tests.office.decisions.library.act_import.samples import resolution
from tests.office.decisions.library.reading.acts_helpers import BODY, LETTERHEAD


def read(text, name="a.md"):
    return read_act(paragraphs_of(text), name)


@pytest.mark.parametrize("form", ["NFC", "NFD"])
def test_a_wrapped_resolution(form):
    act = read(unicodedata.normalize(form, LETTERHEAD + BODY))
    assert (act.kind, act.number, act.doubts) == ("resolution", "07/2021/NQ-HĐND", [])
    assert act.issuer == "Hội đồng nhân dân tỉnh Sơn La"
    assert act.title == "Quy định mức hỗ trợ tại huyện Mộc Châu giai đoạn 2021 - 2025"
    assert (act.day, act.effective) == (date(2021, 7, 9), date(2021, 7, 19))
    assert (act.expires, act.period_end) == (date(2026, 6, 30), date(2025, 12, 31))
    assert [(s.annex, s.article) for s in act.sections if s.article] == [
        (0, "1"),
        (0, "2"),
        (1, "1"),
    ]
    assert act.sections[-1].paragraphs == ["Điều 1. Đối tượng", "| Hộ | 5*2 |"]


@pytest.mark.parametrize(
    ("name", "number"),
    [
        ("2021/01-2021-nq-hđnd.md", "01/2021/NQ-HĐND"),
        ("NQsố11.2021.pdf", "11/2021/NQ-HĐND"),
        ("07_NQ-HDND_356124.doc", "07/NQ-HĐND"),
        ("Sửa đổi NQ 14-2016.docx", ""),
        ("NQ 12.2015.docx", ""),
        ("2021-07-09-nq-hdnd.md", ""),
        ("2021-001n.md", ""),
    ],
)
def test_the_number_in_a_file_name(name, number):
    act = read(BODY, name)
    assert (act.number, "no_number" in act.doubts) == (number, not number)


def test_a_number_that_only_an_annex_gives_is_doubtful():
    text = BODY + "PHỤ LỤC\n\n(Kèm theo Nghị quyết số 7/NQ-HĐND ngày 09/7/2021)"
    assert (read(text).number, read(text).doubts) == ("07/NQ-HĐND", ["number_from_annex"])
    assert read(LETTERHEAD + text).doubts == []


def test_doubts():
    draft = read(LETTERHEAD.replace("7 /", "… /") + "DỰ THẢO\n" + BODY)
    assert draft.doubts == ["draft", "no_number"]
    assert read(LETTERHEAD + BODY, "08-2021-nq-hdnd.md").doubts == ["number_mismatch"]
    unfilled = LETTERHEAD.replace("7 /", "/").replace("09", "") + BODY
    assert "draft" in read(unfilled).doubts
    assert read(unfilled, "NQ 07.2021.pdf").doubts == ["no_day"]
    assert "no_articles" in read("").doubts


@pytest.mark.parametrize("heading", ["Điều {}. ", "## Điều {}\n", "DIEU {} - "])
def test_a_law_needs_only_its_name(heading):
    act = read("Luật Cư trú\n" + "".join(f"{heading.format(n)}Nơi ở\n" for n in (1, 2)))
    assert (act.kind, act.title, act.doubts) == ("law", "Luật Cư trú", [])
    assert [section.article for section in act.sections] == ["", "1", "2"]


@pytest.mark.parametrize(
    "quotation",
    [
        "“Điều 5. Mức\nĐiều 6. Nguồn.”",
        '“Điều 5. Mức\nĐiều 6. Nguồn ".',
        '"Điều 5. Mức\nĐiều 6. Nguồn."',
        "“Điều 5. Mức\nĐiều 6. Nguồn.",
        "“Điều 5. Mức\n1. Quỹ “Vì trẻ em”.\nĐiều 6. Nguồn.”",
        "“Điều 1. Mức\nĐiều 2. Nguồn.”",
        "“3. Mức\n4. Nguồn.",
        "Sửa như sau: “3. Mức\n4. Nguồn.”",
    ],
)
@pytest.mark.parametrize("stray", ["", "”"])
def test_a_quotation_hides_only_what_it_quotes(quotation, stray):
    lines = ["Điều 1. Sửa đổi:", *quotation.split("\n"), "Điều 2. Giao", f"Điều 3. Hết{stray}"]
    units = units_of([Fragment(line, paragraph(line)) for line in lines])
    assert [line for line in lines if units[line].level] == [lines[0], *lines[-2:]]


@pytest.mark.parametrize(
    "repeats",
    [
        pytest.param("Nghị quyết này " + "thực hiện " * 10_000, id="verbs"),
        pytest.param(("a; " * 2600 + "hết hiệu lực. B") * 3, id="semicolons"),
        pytest.param("a" + "\u0301" * 40_000 + "\u0323" * 40_000, id="marks"),
    ],
)
def test_a_text_that_repeats_itself_is_read_in_time(repeats):
    with processor_limit():
        act = read(resolution(7, f"{repeats}hết."))
    assert (act.number, act.effective) == ("07/2024/NQ-HĐND", date(2024, 8, 1))

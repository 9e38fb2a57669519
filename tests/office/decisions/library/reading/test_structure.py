"""Contents, divisions, headings, quoted articles and annexes, as typists write them."""

from datetime import date

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.numbering import numbering_faults
from office.decisions.library.reading.paragraphs import paragraphs_of
from tests.fuzz.limits import processor_limit

HEAD = """HỘI ĐỒNG NHÂN DÂN TỈNH AN HÒA
Số: 07/2020/NQ-HĐND
An Hòa, ngày 10 tháng 7 năm 2020
NGHỊ QUYẾT
Quy định mức hỗ trợ
HỘI ĐỒNG NHÂN DÂN TỈNH AN HÒA"""
BASES = "Căn cứ Luật Ngân sách nhà nước;\nQUYẾT NGHỊ:"
TITLES = ("Phạm vi", "Mức hỗ trợ", "Bãi bỏ Nghị quyết số 03/2015/NQ-HĐND")
ARTICLES = "\n".join(f"Điều {n}. {title}\nGiao xã làm." for n, title in enumerate(TITLES, 1))
END = """Nghị quyết này đã được Hội đồng nhân dân tỉnh An Hòa thông qua ngày 10 tháng 7 năm 2020 \
và có hiệu lực từ ngày 20/7/2020./.
CHỦ TỊCH"""


def read(*parts):
    return read_act(paragraphs_of("\n".join(parts)), "a.txt")


def outline(act):
    """Return `1 2 1:1` for two articles and the first of annex 1."""
    return " ".join(f"{s.annex}:{s.article}".removeprefix("0:") for s in act.sections if s.article)


def listed(line):
    return "\n".join(line.format(n=n, title=title) for n, title in enumerate(TITLES, 1))


@pytest.mark.parametrize("at", range(5))
@pytest.mark.parametrize("label", ["MỤC LỤC", ""])
@pytest.mark.parametrize(
    "contents",
    [
        listed("Điều {n}. {title}\t{n}"),
        listed("Điều {n}. {title}........{n}"),
        listed("ĐIỀU {n}: {title} …… trang {n}"),
        listed("Điều {n}. {title}"),
        listed("Điều {n}. {title}."),
        listed("- [Điều {n}. {title}](#d{n})"),
        "| Nội dung | Trang |\n" + listed("| Điều {n}. {title} | {n} |"),
        "STT\nNội dung\nTrang\n" + listed("{n}\nĐiều {n}. {title}\n{n}"),
        listed("Điều {n}\n{title}\n{n}"),
        "Chương I. QUY ĐỊNH CHUNG 1\n" + listed("Điều {n}. {title} 2") + "\nPHỤ LỤC I 5",
    ],
)
def test_contents_change_nothing(contents, label, at):
    parts = [HEAD, BASES, ARTICLES, END]
    clean, act = read(*parts), read(*parts[:at], label, contents, *parts[at:])
    assert [s for s in act.sections if s.article] == [s for s in clean.sections if s.article]
    assert (act.issuer, act.title) == ("Hội đồng nhân dân tỉnh An Hòa", "Quy định mức hỗ trợ")
    assert (act.number, act.effective, act.doubts) == (clean.number, date(2020, 7, 20), [])
    assert act.relations == clean.relations
    assert " ".join(text for s in act.sections for text in s.paragraphs).count(TITLES[0]) == 2


def test_the_contents_of_a_regulation_and_its_chapters():
    contents = "MỤC LỤC\nChương I\n" + listed("Điều {n}. {title}")
    own = "Điều 1. Ban hành Quy chế.\nĐiều 2. Giao thực hiện."
    act = read(HEAD, BASES, own, END, "QUY CHẾ", contents, "Chương I\nQUY ĐỊNH CHUNG", ARTICLES)
    assert (outline(act), act.doubts) == ("1 2 1:1 1:2 1:3", [])


@pytest.mark.parametrize(
    "heading",
    [
        *("ĐIỀU {}: ", "Điều {} - ", "Điều {}-", "Điều {}– ", "Điều 0{}. ", "Điều{}.", "Điều {}"),
        *("Điều {} . ", "Điều {}) ", "Điều {}/ ", "Điều {}.- "),
    ],
)
def test_headings(heading):
    act = read(HEAD, BASES, *(f"{heading.format(n)}Mức chi\nLời văn." for n in (1, 2)), END)
    headings = [s.paragraphs[0] for s in act.sections if s.article]
    assert (headings, act.doubts) == (["Điều 1. Mức chi", "Điều 2. Mức chi"], [])


@pytest.mark.parametrize(
    "division",
    [
        "Chương II\nMỨC CHI",
        "CHƯƠNG 2 - Mức chi",
        "Phần thứ hai\nMức chi\nChương I: Chi\nMục 1\nChi thường xuyên",
        "Mục 2 Mức chi",
        "Tiểu mục 1. Mức chi",
    ],
)
def test_a_division_belongs_to_what_follows(division):
    act = read(HEAD, BASES, "Điều 1. Một.", division, "Điều 2. Hai.", END)
    assert [s.paragraphs for s in act.sections if s.article] == [["Điều 1. Một."], ["Điều 2. Hai."]]


def test_an_article_keeps_its_own_parts():
    first = ["Điều 1. Thông qua:", "Phần I. MỤC TIÊU", "Lời văn.", "PHỤ LỤC", "Lời văn."]
    act = read(HEAD, BASES, *first, "Điều 2. Hai.", END)
    assert (act.sections[1].paragraphs, outline(act)) == (first, "1 2")


@pytest.mark.parametrize(
    "line", ["Điều 3 của Luật Đất đai.", "Điều 3 Nghị quyết này.", "Điều 3, Điều 4.", "Điều 3."]
)
def test_a_wrapped_citation_is_no_heading(line):
    act = read(HEAD, BASES, "Điều 1. Theo quy định tại", line, "Điều 2. Hai.", END)
    assert (outline(act), act.doubts) == ("1 2", [])


@pytest.mark.parametrize("marks", ["“{}”", '"{}"', "“{}", '"{}', "{}”", "{}", "\u2018{}’"])
@pytest.mark.parametrize(
    ("order", "quoted"),
    [
        ("Sửa đổi Điều 2", "2"),
        ("Sửa đổi Điều 1 và Điều 2", "1 2"),
        ("Sửa đổi Điều 2 và Điều 3", "2 3"),
        ("Sửa đổi Điều 5 và Điều 8", "5 8"),
        ("Bổ sung Điều 5a, 5b vào sau Điều 5", "5a 5b"),
        ("Bổ sung Điều 1a vào trước Điều 2", "1a"),
        ("Sửa đổi một số điều", "4 9"),
    ],
)
@pytest.mark.parametrize("as_clause", [False, True])
def test_quoted_articles_are_not_the_acts_own(marks, order, quoted, as_clause):
    wording = marks.format("\n".join(f"Điều {n}. Mức\n1. Lời văn." for n in quoted.split()))
    change = f"{order} của Nghị quyết số 03/2015/NQ-HĐND như sau:\n{wording}"
    first = f"Sửa đổi như sau:\n1. {change}\n2. {change}" if as_clause else change
    act = read(HEAD, BASES, f"Điều 1. {first}", "Điều 2. Giao thực hiện.", "Điều 3. Hết.", END)
    assert outline(act) == "1 2 3"
    assert act.sections[2].paragraphs == ["Điều 2. Giao thực hiện."]


@pytest.mark.parametrize("end", [END, ""])
def test_a_regulation_with_annexes_and_forms(end):
    form = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nQUYẾT ĐỊNH:\nĐiều 1. Cấp cho ……\nĐiều 2. ……"
    attached = ["QUY ĐỊNH\nVề mức chi", "Chương I\nQUY ĐỊNH CHUNG", ARTICLES, "Mẫu số 01", form]
    act = read(HEAD, BASES, ARTICLES, end, *attached, "Mẫu số 02", form)
    assert (outline(act), act.doubts) == ("1 2 3 1:1 1:2 1:3 2:1 2:2 3:1 3:2", [])
    assert all(len(s.paragraphs) <= 2 for s in act.sections if s.article)


@pytest.mark.parametrize("title", ["Phụ lục B", "Quy định\nVề mức chi", "QUY CHẾ"])
def test_short_articles_are_not_the_contents_of_an_attachment(title):
    own = listed("Điều {n}. Thành lập thôn {n}")
    act = read(HEAD, BASES, own, title, ARTICLES, title, ARTICLES)
    assert outline(act) == "1 2 3 1:1 1:2 1:3 2:1 2:2 2:3"


def test_contents_of_one_line_and_a_heading_with_a_footnote():
    act = read(HEAD, "MỤC LỤC\nĐiều 1. Một .... 1", BASES, "Điều 1. Một.", "Điều 2[1]. Hai.", END)
    assert (outline(act), act.doubts) == ("1 2", [])


@pytest.mark.parametrize(
    ("numbers", "faults"),
    [
        ("1 2 2a 2B 3", []),
        ("1 2 2 3", [("article_repeats", 0, "2", "2")]),
        ("1 2 4", [("article_skips", 0, "2", "4")]),
        ("1 1b 2", [("article_skips", 0, "1", "1b")]),
        ("2 3", [("article_skips", 0, "", "2")]),
        ("1 2 1 2", [("article_restarts", 0, "2", "1")]),
    ],
)
def test_numbers_out_of_order_make_the_act_doubtful(numbers, faults):
    act = read(HEAD, BASES, *(f"Điều {n}. Lời văn." for n in numbers.split()), END)
    assert numbering_faults(act.sections) == faults
    assert act.doubts == [fault[0] for fault in faults]


@pytest.mark.parametrize(
    "lines", ["Điều 1. Sửa đổi như sau:\nĐiều 5. Mức\n", "Chương I\n", "." * 390 + " 1\n"]
)
def test_repeated_lines_are_read_in_time(lines):
    with processor_limit():
        assert read(HEAD, BASES, "Điều 1. Một.", lines * 2000).number == "07/2020/NQ-HĐND"

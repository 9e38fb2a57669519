"""Every quotation is whole, exact and at its place. Appraisals and reports here are made up."""

import re
from pathlib import Path
from random import Random

import pytest

from nghitruong.demo.office.document_samples import samples
from office.decisions.library.reading.paragraphs import paragraphs_of
from office.home.item_briefs.changes import select_changes
from office.home.item_briefs.decisions import select_decisions
from office.home.item_briefs.paragraphs import read_paragraphs
from office.home.item_briefs.sections import select_appraisal, select_shortcomings
from office.sessions.documents.compare.summary import diffs_of

REAL = Path(__file__).parents[5] / "shared" / "data" / "resolutions"
FIGURE = re.compile(r"(?<=.{12})\d+")
SELECTORS = (select_decisions, select_appraisal, select_shortcomings)


def quoted(select, *pages):
    return [(*it.lead, it.text) for it in select(read_paragraphs(pages)).quotations]


def squeezed(text):
    return " ".join(text.split())


def paginate(paragraphs, chance):
    """Break the text into numbered pages at random words, also in the middle of a sentence."""
    words, pages = " \n".join(paragraphs).split(" "), []
    while words:
        size = chance.randint(80, 300)
        while words[size:] and "\n" in "".join(words[size - 2 : size]):
            size += 1  # a line never holds only a number
        pages.append(f"{len(pages) + 1}\n{' '.join(words[:size])}")
        words = words[size:]
    return pages


def check_against_source(paragraphs, seed):
    """Return how many quotations there were."""
    paragraphs = [squeezed(it) for it in paragraphs if it.strip() and not it.startswith("|")]
    pages = paginate(paragraphs, Random(seed))
    flat, read = " ".join(paragraphs), read_paragraphs(pages)
    ends = {len(" ".join(paragraphs[:count])) for count in range(len(paragraphs) + 1)}
    found = [it for select in SELECTORS for it in select(read).quotations]
    for quotation in found:
        for text in map(squeezed, (*quotation.lead, *quotation.text.split("\n"))):
            assert text in flat
        text = squeezed(quotation.text.split("\n")[0])
        starts = [at for at in range(len(flat)) if flat.startswith(text, at)]
        # Only a number may stand between the paragraph's beginning and the quotation's.
        gaps = [flat[max(end for end in ends if end <= at) : at].split() for at in starts]
        assert any(len(gap) <= 2 and len("".join(gap)) <= 8 for gap in gaps), text
        last = squeezed(quotation.text)[-25:]
        assert any(flat[:end].endswith((last, f"{last}”", f"{last}”.")) for end in ends), last
        assert text.split()[0] in pages[quotation.page - 1]
    return len(found)


@pytest.mark.parametrize("seed", range(5))
def test_each_quotation_of_the_demonstration_is_a_whole_paragraph_of_its_source(seed):
    assert sum(check_against_source(it.text.splitlines(), seed) for it in samples()) > 30


@pytest.mark.slow
@pytest.mark.skipif(not REAL.is_dir(), reason="needs the real resolutions")
@pytest.mark.parametrize("seed", range(3))
def test_each_quotation_of_a_real_resolution_is_a_whole_paragraph_of_its_source(seed):
    for file in sorted(REAL.glob("20*.md")):
        assert check_against_source(paragraphs_of(file.read_text()), seed), file.name


@pytest.mark.parametrize(
    ("pages", "expected"),
    [
        (
            ["Điều 1. Mức chi:\na) Xã núi: 2 triệu đồng;\nb) Xã khác: 1 triệu đồng.\nNhà xa."],
            ("Mức chi:", "Xã núi: 2 triệu đồng;\nb) Xã khác: 1 triệu đồng.\nNhà xa."),
        ),
        (
            ["Điều 1. Không hỗ trợ các trường hợp sau:\n1. Hộ có thu nhập trên 5 triệu đồng."],
            ("Không hỗ trợ các trường hợp sau:", "Hộ có thu nhập trên 5 triệu đồng."),
        ),
        (
            ["Điều 1. Mức chi\n1. Hỗ trợ 5 triệu đồng nếu:\na) Là hộ nghèo;\nb) Chưa được hỗ trợ."],
            ("Mức chi", "Hỗ trợ 5 triệu đồng nếu:\na) Là hộ nghèo;\nb) Chưa được hỗ trợ."),
        ),
        (
            ["Điều 1. Mức chi\n1. Hỗ trợ 5 triệu đồng.\nRiêng hộ ở phường thì không hỗ trợ."],
            ("Mức chi", "Hỗ trợ 5 triệu đồng.\nRiêng hộ ở phường thì không hỗ trợ."),
        ),
        (
            ["Điều 1. Mức chi\n1. Ngân sách tỉnh không", "2\nchi quá 5 triệu đồng."],
            ("Mức chi", "Ngân sách tỉnh không chi quá 5 triệu đồng."),
        ),
        (
            ["Điều 1. Mức chi\n1. Không giao cho", "2\nSở Y tế khoản 5 triệu đồng."],
            ("Mức chi", "Không giao cho Sở Y tế khoản 5 triệu đồng."),
        ),
    ],
)
def test_a_clause_keeps_what_limits_it(pages, expected):
    assert quoted(select_decisions, *pages) == [expected]


def test_the_selection_has_each_kind_and_counts_all_clauses():
    amounts = "\n".join(f"{number}. Chi {number}00.000 đồng." for number in range(1, 21))
    extract = select_decisions(
        read_paragraphs(
            [
                f"Căn cứ Nghị định về mức 9 triệu đồng;\nĐiều 1. Mức chi\n{amounts}\n"
                "Điều 2. Giao Ủy ban nhân dân tỉnh tổ chức thực hiện Nghị quyết này.\n"
                "Điều 3. Nghị quyết này có hiệu lực từ ngày 01/8/2027.\nNơi nhận:\n- 5 xã;"
            ]
        )
    )
    assert [it.article for it in extract.quotations] == ["1"] * 6 + ["3"]
    assert extract.total == 22
    assert (extract.quotations[5].clause, extract.quotations[5].text) == (
        "20",
        "Chi 2000.000 đồng.",
    )
    assert extract.quotations[0].pieces == [("Chi ", ""), ("100.000 đồng", "strong"), (".", "")]


def test_an_amended_article_is_not_taken_for_the_drafts_own():
    text = "Điều 1. Sửa đổi Điều 5 như sau:\n“Điều 5. Mức chi\n1. Chi 2 triệu đồng.”"
    (quotation,) = select_decisions(read_paragraphs([text])).quotations
    assert (quotation.article, quotation.lead[0]) == ("1", "Sửa đổi Điều 5 như sau:")


def test_a_clause_that_is_too_long_is_left_out_and_a_scan_is_marked():
    pages = [f"Điều 1. Chi 5 triệu đồng{', và thêm' * 200}.", "Điều 2. Chi 6 triệu đồng."]
    (quotation,) = select_decisions(read_paragraphs(pages, scanned={2})).quotations
    assert (quotation.article, quotation.page, quotation.scanned) == ("2", 2, True)


def test_a_date_is_found_although_ocr_wrote_it_with_fraction_slashes():
    text = "Điều 1. Có hiệu lực từ ngày 24/7/2017.".replace("/", "\N{FRACTION SLASH}")
    assert quoted(select_decisions, text) == [("Có hiệu lực từ ngày 24/7/2017.",)]


def test_an_appraisal_gives_its_closing_section_and_then_its_recommendations():
    extract = select_appraisal(
        read_paragraphs(
            [
                "Theo đề nghị của Thường trực, Ban đã thẩm tra.\nI. NHẬN XÉT\nHồ sơ đầy đủ.\n"
                "Ban không nhất trí mức chi.\nĐề nghị Ủy ban nhân dân:\n- Làm rõ nguồn vốn;\n"
                "II. KẾT LUẬN VÀ KIẾN NGHỊ\nBan đề nghị Hội đồng nhân dân chưa thông qua.\n"
                "Trên đây là báo cáo của Ban."
            ]
        )
    )
    assert [(it.text, it.is_point) for it in extract.quotations] == [
        ("Ban đề nghị Hội đồng nhân dân chưa thông qua.", False),
        ("Ban không nhất trí mức chi.", True),
        ("Làm rõ nguồn vốn;", True),
    ]


@pytest.mark.parametrize(
    "heading", ["II. TỒN TẠI, HẠN CHẾ", "2. Một số khó khăn, hạn chế và nguyên nhân", "2. Hạn chế:"]
)
def test_a_report_gives_its_own_section_on_shortcomings(heading):
    text = (
        f"I. KẾT QUẢ\nHạn chế xe máy vào phố cổ đạt kết quả tốt.\n{heading}\n- Giải ngân chậm.\n"
        "III. GIẢI PHÁP KHẮC PHỤC TỒN TẠI, HẠN CHẾ\n- Đôn đốc."
    )
    assert [line[-1] for line in quoted(select_shortcomings, text)] == ["Giải ngân chậm."]
    assert quoted(select_shortcomings, text.replace(heading, "II. NHIỆM VỤ")) == []


def test_a_change_gives_both_versions_whole_under_their_lead_in():
    old = "Điều 1. Không chi cho:\n1. Xã có trên 480 hộ dân.\n2. Quảng trường biển."
    new = "Điều 1. Không chi cho:\n1. Xã có trên 445 hộ dân."
    extract = select_changes(diffs_of([old], [new]), *(read_paragraphs([it]) for it in (old, new)))
    changed, removed = extract.quotations
    for left_out, expected in (("added", "480"), ("removed", "445")):
        words = "".join(text for text, mark in changed.pieces if mark != left_out)
        assert squeezed(words) == f"Xã có trên {expected} hộ dân."
    assert (removed.fate, removed.lead, removed.text) == (
        "removed",
        ["Không chi cho:"],
        "Quảng trường biển.",
    )


def check_is_whole(text, paragraphs):
    """Spaces do not count, since one parts the old words from the new."""
    pattern = r"\s?".join(map(re.escape, "".join(text.split())))
    is_whole = bool(re.search(rf"(?m)^(?:Điều )?\S{{0,5}} ?{pattern}$", "\n".join(paragraphs)))
    assert is_whole, text


def check_changes(paragraphs, seed):
    """Change figures and remove clauses at random. Return how many changes were quoted."""
    chance = Random(seed)
    old = [squeezed(it) for it in paragraphs if it.strip() and not it.startswith("|")]
    new = [
        FIGURE.sub(str(chance.randint(100, 999)), it, count=1) if chance.random() < 0.6 else it
        for it in old
        if not re.match(r"\d\. ", it) or chance.random() > 0.1
    ]
    pages = [paginate(version, chance) for version in (old, new)]
    found = select_changes(diffs_of(*pages), *map(read_paragraphs, pages)).quotations
    for quotation in found:
        for version, left_out in ((old, "added"), (new, "removed")):
            if quotation.fate != left_out:
                text = "".join(it for it, mark in quotation.pieces if mark != left_out)
                check_is_whole(text, version)
    return len(found)


@pytest.mark.parametrize("seed", range(3))
def test_each_side_of_a_changed_clause_is_whole_in_its_version(seed):
    drafts = (it for it in samples() if it.kind == "draft_resolution")
    assert sum(check_changes(it.text.splitlines(), seed) for it in drafts) > 3


@pytest.mark.slow
@pytest.mark.skipif(not REAL.is_dir(), reason="needs the real resolutions")
def test_each_side_of_a_changed_clause_of_a_real_resolution_is_whole():
    files = sorted(REAL.glob("20*.md"))
    assert sum(check_changes(paragraphs_of(it.read_text())[:150], 0) for it in files) > 100


def test_the_demonstrations_appraisal_gives_every_point_without_its_preamble():
    text = next(it.text for it in samples() if it.kind == "verification")
    lines = quoted(select_appraisal, text)
    assert [lead for lead, _ in lines] == ["KIẾN NGHỊ"] + ["NHỮNG NỘI DUNG ĐỀ NGHỊ LÀM RÕ"] * 4


def test_only_the_committees_own_points_are_quoted_each_under_its_own_lead_in():
    text = (
        "Ủy ban nhân dân tỉnh đề nghị nâng mức chi.\nBan đề nghị không thực hiện:\n"
        "a) Hỗ trợ xe;\nb) Chi bằng tiền mặt.\nBan đề nghị báo cáo hằng năm."
    )
    assert quoted(select_appraisal, text) == [
        ("Ban đề nghị không thực hiện:", "Hỗ trợ xe;"),
        ("Ban đề nghị không thực hiện:", "Chi bằng tiền mặt."),
        ("Ban đề nghị báo cáo hằng năm.",),
    ]


def test_a_table_gets_a_line_that_leads_to_it():
    text = "Điều 1. Chi 5 triệu đồng.\nCHỦ TỊCH\nPHỤ LỤC\nĐơn vị tính: đồng"
    quotations = select_decisions(read_paragraphs([text])).quotations
    assert [(it.text, it.has_table) for it in quotations][1:] == [("PHỤ LỤC", True)]

"""Reading a draft, amending it, and filling in what the vote decides."""

from datetime import date

import pytest

from hub.errors import UserError
from office.decisions.record.resolutions.decided import seems_normative, title_in
from office.decisions.record.resolutions.effect import name_in
from office.decisions.record.resolutions.text.effective_dates import main_date
from office.decisions.record.resolutions.text.enacting_clause import add_enacting_text, blanks_in
from office.decisions.record.resolutions.text.extraction import (
    annexes_in,
    extract_draft,
    read_pages,
)
from office.decisions.record.resolutions.text.final_text import Edit, Matter, revise_draft
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.text.official.document import Paragraph, Style, Table
from tests.office.decisions.record.resolutions.council import DRAFT, SESSION
from tests.office.decisions.record.resolutions.text_helpers import pieces_of

ADOPTED, EFFECTIVE = date(2026, 12, 10), date(2027, 1, 5)
PASSED = (
    "Nghị quyết này đã được Hội đồng nhân dân tỉnh Nghệ An khóa XVIII, kỳ họp thứ 31 "
    "thông qua ngày 10 tháng 12 năm 2026"
)


def amended(*amendments, draft=DRAFT, edits=()):
    """Return the lines that go, the lines that come, and why points stay open."""
    matters = [
        Matter(id=str(at), kind="amendment", place=place, text=text)
        for at, (place, text) in enumerate(amendments)
    ]
    made = revise_draft(pieces_of(draft), matters, edits)
    was, now = ([one.text for one in side] for side in (pieces_of(draft), made.fragments))
    gone, new = [one for one in was if one not in now], [one for one in now if one not in was]
    return [one[:8] for one in gone], new, [one.why for one in made.points if one.open]


def test_letterhead_label_and_signature_go_and_annexes_stay():
    annex = "\nPHỤ LỤC I\nDANH MỤC XÃ\n(Kèm theo Nghị quyết số …/NQ-HĐND ngày …)\n| Xã | Số hộ\n| A"
    details, pieces = extract_draft(parse_blocks(f"{DRAFT}{annex}\nPhụ lục II\n| Loại |\n| Lúa |"))
    assert details.title == "Quy định mức hỗ trợ khôi phục sản xuất sau bão"
    body = [one for one in pieces if not one.annex]
    assert [one.text for one in body] == DRAFT.splitlines()[5:-4]
    assert [one.block.style for one in body[:3]] == [Style.BASIS, Style.CENTRED, Style.HEADING]
    first, second = annexes_in(pieces)
    assert (first.title, second.title) == ("DANH MỤC XÃ", "")
    assert first.blocks == (
        Paragraph("(Kèm theo Nghị quyết này)"),
        Table(("Xã", "Số hộ"), (("A", ""),)),
    )


def test_pages_are_joined_and_cells_side_by_side_become_a_table():
    def at(text, x, y):
        return [[word, x + 10 * place, y, 9, 50] for place, word in enumerate(text.split())]

    cut = "1. Giao Sở Tài chính chủ trì, phối hợp với các sở, ngành có liên quan và"
    first = [at("Điều 1. Giá", 0, 0), at("Xã", 0, 100), at("Giá", 900, 104)]
    first += [at("Phú Trầm", 0, 200), at("4.200", 900, 200), at(cut, 0, 300)]
    second = [at("2", 0, 0), at("Ủy ban nhân dân xã thực hiện.", 0, 100)]
    assert read_pages([first, second, []])[1:] == [
        Table(("Xã", "Giá"), (("Phú Trầm", "4.200"),)),
        Paragraph(f"{cut} Ủy ban nhân dân xã thực hiện."),
    ]


PONDS = "Đối với ao, đầm: hỗ trợ 30.000.000 đồng/ha."
PAYING = "Ủy ban nhân dân cấp xã chi trả{}./."


@pytest.mark.parametrize(
    ("place", "text", "gone", "new"),
    [
        (
            "",
            'Thay cụm từ "15 ngày" bằng "10 ngày"',
            ["Ủy ban n"],
            [PAYING.format(" trong 10 ngày")],
        ),
        ("Điều 3", "Đề nghị bỏ cụm từ “trong 15 ngày”.", ["Ủy ban n"], [PAYING.format("")]),
        (
            "",
            "Tại Điều 3, bổ sung từ “đủ” vào sau cụm từ “chi trả”",
            ["Ủy ban n"],
            [PAYING.format(" đủ trong 15 ngày")],
        ),
        ("Điều 2, khoản 2", "Bỏ khoản này", ["2. Đối v", "3. Đối v"], [f"2. {PONDS}"]),
        (
            "",
            "Bãi bỏ điểm a khoản 1 Điều 2 của dự thảo",
            ["a) Thiệt", "b) Thiệt"],
            ["a) Thiệt hại từ 30% đến 70%: hỗ trợ 5.000.000 đồng/ha."],
        ),
        ("khoản 3 Điều 2", "Sửa như sau: “Không hỗ trợ.”", ["3. Đối v"], ["3. Không hỗ trợ."]),
        ("Điều 2", "Bổ sung điểm c vào khoản 1 như sau: “c) Mạ.”", [], ["c) Mạ."]),
        ("Điều 2", "Bổ sung khoản 2a: “Rừng.”", [], ["2a. Rừng."]),
        (
            "",
            "Bổ sung khoản 3 vào sau khoản 2 Điều 2 như sau: “3. Rừng.”",
            ["3. Đối v"],
            ["3. Rừng.", f"4. {PONDS}"],
        ),
        (
            "",
            "Bổ sung Điều 3 mới như sau: “Điều 3. Kinh phí\nNgân sách tỉnh.”",
            ["Điều 3. "],
            ["Điều 3. Kinh phí", "Ngân sách tỉnh.", "Điều 4. Tổ chức thực hiện"],
        ),
    ],
)
def test_a_plain_amendment_is_applied(place, text, gone, new):
    assert amended((place, text)) == (gone, new, [])


@pytest.mark.parametrize(
    ("place", "text", "why"),
    [
        ("Điều 3", "Thay “15 ngày” bằng “10 ngày” đối với hộ nghèo", "unclear"),
        ("Điều 2", "Thay “hỗ trợ” bằng “trợ cấp”", "many_times"),
        ("khoản 3 Điều 2", "Thay “30” bằng “40”", "not_found"),
        ("Điều 1", "Thay “15 ngày” bằng “10 ngày”", "not_found"),
        ("Điều 9", "Bỏ khoản 2", "no_place"),
        ("", "Bỏ khoản 2", "no_place"),
        ("Điều 2", "Bổ sung khoản 7: “Rừng.”", "no_place"),
        ("Điều 2", "Bỏ khoản 2 Điều 3", "unclear"),
        ("Phụ lục, Điều 2", "Bỏ khoản 2", "unclear"),
        ("Điều 2", "Bỏ khoản 2 và khoản 3", "unclear"),
        ("Điều 2", "Bỏ khoản này", "unclear"),
        ("Điều 2", "Không bỏ khoản 2", "unclear"),
        ("Điều 2", "Sửa khoản 1 như sau: “Đối với lúa và mạ:”", "unclear"),
        ("Điều 2", "Sửa khoản 2 như sau: “3. Rừng.”", "unclear"),
        ("Điều 2", "Sửa khoản 2 như sau: nâng mức vì còn thấp", "unclear"),
        ("Điều 2", "Bổ sung khoản 2 như sau: “và cây ăn quả”", "unclear"),
        ("Điều 2", "Bổ sung khoản 4 sau khoản 3 Điều 1: “Rừng.”", "unclear"),
    ],
)
def test_a_doubtful_amendment_changes_nothing_and_stays_open(place, text, why):
    assert amended((place, text)) == ([], [], [why])


def test_places_are_those_of_the_draft_whatever_was_renumbered_before():
    both = ("Điều 2", "Bỏ khoản 1"), ("Điều 2", "Sửa khoản 3 thành “Rừng.”")
    assert amended(*both)[1:] == (
        ["1. Đối với cây cảnh: hỗ trợ 2.000.000 đồng/ha.", "2. Rừng."],
        [],
    )
    assert amended(both[1], ("Điều 2", "Bỏ khoản 3"))[2] == ["collides"]
    added = ("Điều 2", "Bổ sung điểm c khoản 1: “Mạ.”"), ("Điều 2", "Thêm khoản 1a: “Ngô.”")
    assert amended(*added)[1] == ["c) Mạ.", "1a. Ngô."]
    assert amended(added[0], both[0])[2] == ["collides"]


def test_quoted_articles_keep_their_numbers_and_references_are_pointed_out():
    draft = (
        "Điều 1. Bỏ.\nĐiều 2. Sửa như sau:\n“Điều 7. Giá\n1. Một.\n2. Hai.”\nĐiều 3. Theo Điều 2."
    )
    _, new, why = amended(("", "Bỏ Điều 1"), draft=draft)
    assert (new, why) == (["Điều 1. Sửa như sau:", "Điều 2. Theo Điều 2."], ["references"])
    assert amended(("Điều 2", "Bỏ khoản 1"), draft=draft)[2] == ["no_place"]


def test_an_edit_lapses_with_the_words_or_the_amendment_it_was_made_for():
    made = {"number": 1, "key": "p15", "text": "", "reason": "Trùng", "by": "S1", "at": 0}
    fitting = Edit(was=f"3. {PONDS}", **made)
    for edit, count in ((fitting, 0), (Edit(was="3. Khác.", **made), 1)):
        assert len(revise_draft(pieces_of(DRAFT), [], [edit]).lapsed) == count
    assert revise_draft(pieces_of(DRAFT), [], [Edit(was=fitting.was, matter="9", **made)]).lapsed


@pytest.mark.parametrize(
    ("ending", "named", "last"),
    [
        ("Điều 2. Thi hành./.", None, f"{PASSED} và có hiệu lực từ ngày 05 tháng 01 năm 2027./."),
        ("Điều 2. Nghị quyết này có hiệu lực từ ngày 1/2/2027.", date(2027, 2, 1), f"{PASSED}./."),
        ("Nghị quyết này có hiệu lực kể từ ngày HĐND tỉnh thông qua.", ADOPTED, f"{PASSED}./."),
        (
            "Nghị quyết này đã được HĐND tỉnh khóa …, kỳ họp thứ … thông qua ngày … tháng 12 "
            "năm 2026 và có hiệu lực từ ngày ... tháng ... năm ..../.",
            None,
            f"{PASSED} và có hiệu lực từ ngày 05 tháng 01 năm 2027./.",
        ),
        (
            "Nghị quyết này được HĐND tỉnh thông qua ngày tháng năm 2026, có hiệu lực từ ngày "
            "01 tháng 3 năm 2027 và thay thế Nghị quyết cũ.",
            date(2027, 3, 1),
            f"{PASSED}, có hiệu lực từ ngày 01 tháng 3 năm 2027 và thay thế Nghị quyết cũ./.",
        ),
    ],
)
def test_the_enacting_clause_is_filled_in_once(ending, named, last):
    pieces = pieces_of(f"Điều 1. Một.\n{ending}")
    assert getattr(main_date(pieces, ADOPTED), "day", None) == named
    done = add_enacting_text(pieces, SESSION, ADOPTED, EFFECTIVE)
    texts = [one.text for one in done]
    assert texts[:2] == ["HỘI ĐỒNG NHÂN DÂN TỈNH NGHỆ AN", "KHÓA XVIII, KỲ HỌP THỨ 31"]
    assert texts[-1] == last
    assert ("".join(texts).count("./."), blanks_in(done)) == (1, [])


def test_other_blanks_are_found():
    text = (
        "Điều 1. Theo Tờ trình số …/TTr.\n1. Ghi ngày tháng năm sinh.\n2. Từ ngày tháng năm 2027."
    )
    assert blanks_in(pieces_of(text)) == ["p1", "p3"]


def test_titles_series_and_numbers_are_read_as_offices_write_them():
    assert title_in("Thông qua dự thảo Nghị quyết về việc bãi bỏ.") == "Về việc bãi bỏ"
    assert seems_normative("Bãi bỏ một số nghị quyết quy phạm pháp luật")
    assert not seems_normative("Về kết quả giám sát thực hiện quy định về đất đai")
    assert name_in("Nghị quyết số 5 / 2025 / nq-hdnd", "") == ("05/2025/NQ-HĐND", 2025)
    assert name_in("12/NQ-HĐND", " 2019") == ("12/NQ-HĐND", 2019)
    for typed_in, why in (("12/NQ-HĐND", "year_needed"), ("12/QĐ-UBND", "number_unreadable")):
        with pytest.raises(UserError, match=why):
            name_in(typed_in, "")

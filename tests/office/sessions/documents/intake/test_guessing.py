"""What is read off first pages in the layouts that offices use, and which item is offered."""

from datetime import date

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from office.sessions.documents.content import Word
from office.sessions.documents.intake.guessing.heading import Heading, read_heading
from office.sessions.documents.intake.guessing.items import Point, item_in_path, offers
from office.sessions.documents.intake.guessing.likeness import Likeness, compare, titles_agree
from office.sessions.documents.intake.guessing.lines import lines_of
from office.sessions.documents.intake.guessing.vocabulary import body_name
from office.sessions.documents.rules import Kind

LETTER, HEIGHT = 36, 70
MIDDLES = {"<": 1200, ">": 2950, "^": 2150}
TOP = "<ỦY BAN NHÂN DÂN|>CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\n<TỈNH HÀ TĨNH|>Độc lập - Tự do"
DATED = ">Hà Tĩnh, ngày 05 tháng 6 năm 2026"
TITLES = (
    ("Báo cáo tình hình kinh tế - xã hội năm 2026", "report"),
    ("Báo cáo kết quả giải quyết kiến nghị của cử tri", "report"),
    ("Báo cáo thẩm tra của Ban Pháp chế về các báo cáo, tờ trình", "appraisal_report"),
    ("Báo cáo thẩm tra của Ban Dân tộc về các báo cáo, tờ trình", "appraisal_report"),
    ("Thông qua dự thảo Nghị quyết về kết quả giải quyết kiến nghị của cử tri", "vote"),
    ("Thông qua dự thảo Nghị quyết quy định mức thu học phí", "vote"),
    ("Thông qua dự thảo Nghị quyết về kế hoạch đầu tư công năm 2027", "vote"),
)
AGENDA = [Point(f"i{number}", number, *item) for number, item in enumerate(TITLES, 1)]


def read(page: str, name: str = "scan0047.pdf") -> Heading:
    """Lay a page out: `<`, `>` and `^` centre a line in a column, others are indented."""
    words = []
    for row, line in enumerate(page.splitlines()):
        for part in filter(None, line.split("|")):
            text = part.lstrip("<>^")
            x = MIDDLES[part[0]] - len(text) * LETTER // 2 if part[0] in MIDDLES else 800
            for word in text.split():
                askew = 300 + row * 85 + x // 100
                words.append(Word(word, x, askew, len(word) * LETTER, HEIGHT))
                x += (len(word) + 1) * LETTER
    return read_heading(lines_of([words[::-1]]), name)


def paper(number: str, rest: str, name: str = "scan0047.pdf") -> Heading:
    return read(f"{TOP}\n<Số: {number}|{DATED}\n\n{rest}", name)


def test_a_paper_in_the_decrees_layout_is_read_whole_and_each_guess_has_its_frame() -> None:
    rest = "^TỜ TRÌNH\n^Về mức thu học phí\n^năm học 2026 - 2027\n^______\n^Kính gửi: HĐND tỉnh"
    found = paper("12 /TTr - UBND (mẫu)", rest)
    title, body = "Về mức thu học phí năm học 2026 - 2027", "Ủy ban nhân dân tỉnh Hà Tĩnh"
    values = [Kind.SUBMISSION, "12/TTr-UBND", date(2026, 6, 5), title, body]
    assert [guess.value for guess in found[:5]] == values
    assert all(guess.sure for guess in found[:5])
    assert found.body.box.y < found.number.box.y < found.kind.box.y < found.title.box.y
    assert found.day.box.x > found.number.box.x + found.number.box.width


@pytest.mark.parametrize(
    ("number", "rest", "kind", "title"),
    [
        (
            "/2026/NQ-HĐND",
            "^NGHỊ QUYẾT\n^Về học phí\n^HỘI ĐỒNG NHÂN DÂN TỈNH",
            "draft_resolution",
            "",
        ),
        ("7/2026/NQ-HĐND", "^NGHỊ QUYẾT\n^Về học phí\nCăn cứ Luật Giáo dục;", "resolution", ""),
        ("7/NQ-HĐND", "<(Dự thảo lần 2)\n^NGHỊ QUYẾT\n^Về học phí", "draft_resolution", ""),
        ("9/BC-BPC", "^BÁO CÁO THẨM TRA\n^Về học phí\nThực hiện phân công", "verification", ""),
        ("9/BC-STP", "^BÁO CÁO\n^Thẩm định mức học phí", "appraisal", "Thẩm định mức học phí"),
        ("9/BC-UBND", "^BÁO CÁO\n^Tiếp thu ý kiến", "response", "Tiếp thu ý kiến"),
        ("9/BC-UBND", "^BAO CAO\n^Về học phí\n^I. KẾT QUẢ", "report", ""),
        ("3/TB-HĐND", "^THÔNG BÁO\n^Về học phí", "other", "Thông báo Về học phí"),
        (
            "88/UBND-TH",
            "<V/v góp ý mức\n<thu học phí\n\n^Kính gửi: Sở",
            "letter",
            "V/v góp ý mức thu học phí",
        ),
        (
            "1/QĐ/BTC",
            "^quyết định của bộ trưởng\n^về thuế",
            "decision",
            "Quyết định của bộ trưởng về thuế",
        ),
    ],
)
def test_kinds_and_titles(number: str, rest: str, kind: str, title: str) -> None:
    found = paper(number, rest)
    assert (found.kind.value, found.title.value) == (kind, title or "Về học phí")
    assert found.number.value == ("" if number.startswith("/") else number)
    assert found.kind.sure
    assert found.title.sure


def test_what_is_smudged_impossible_or_contradictory_is_not_sure() -> None:
    assert not paper("l2?TTr", "^TỜ TRÌNH\n^Về học phí").number.sure
    assert not paper("12/BC-UBND", "^TỜ TRÌNH\n^Về học phí").kind.sure
    assert not read(f"{TOP}\n>ngày 31 tháng 2 năm 2026\n^BÁO CÁO\n^Về học phí").day.sure
    reprint = read("^THÔNG TƯ\n^số 17/1998/TT-BTC ngày 25 tháng 12 năm1998\n^về thuế")
    assert (reprint.number[::2], reprint.day.value) == (
        ("17/1998/TT-BTC", False),
        date(1998, 12, 25),
    )


def test_an_annex_does_not_take_the_number_and_date_of_the_paper_it_is_attached_to() -> None:
    cited = "^(Kèm theo Tờ trình số 12/TTr-UBND ngày 05 tháng 6 năm 2026)"
    annex = read(f"^PHỤ LỤC 2\n^Danh mục công trình\n{cited}")
    assert [guess.value for guess in annex[:4]] == [
        "annex",
        "",
        None,
        "Phụ lục 2 Danh mục công trình",
    ]
    assert offers(annex, "pl.pdf", AGENDA, {"12/TTr-UBND": "i7"}, "")[0][::3] == ("i7", True)
    sheet = read(f"<UBND HUYỆN CẦN GIỜ\n^CÂN ĐỐI NGÂN SÁCH NĂM 2004\n{cited}")
    assert (sheet.kind.value, sheet.title.value) == ("annex", "CÂN ĐỐI NGÂN SÁCH NĂM 2004")


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("DT_NQ hoc phi (sua 3).docx", "draft_resolution"),
        ("BC tham tra KTNS 27.11.pdf", "verification"),
        ("PL2 kem TTr.xlsx", "annex"),
        ("Tờ trình.pdf", "submission"),
        ("phat bieu.pdf", "other"),
    ],
)
def test_a_page_without_words_leaves_the_name_to_guess_from(name: str, kind: str) -> None:
    found = read("", name)
    assert (found.kind.value, found.kind.sure, found.title.sure) == (kind, False, False)
    assert found.title.value[:2].lower() == name[:2].lower()


def test_the_issuing_body_is_the_lower_one_and_is_written_as_in_a_sentence() -> None:
    page = "<HĐND TỈNH HÀ TĨNH\n<BAN VĂN HÓA - XÃ HỘI\n<Số: 1/BC-BVHXH\n^BÁO CÁO\n^Về học phí"
    assert read(page).body.value == "Ban Văn hóa - Xã hội"
    assert body_name("SỞ GIÁO DỤC VÀ ĐÀO TẠO") == "Sở Giáo dục và Đào tạo"
    assert body_name("THƯỜNG TRỰC HĐND XÃ ƯU LỘC") == "Thường trực HĐND xã Ưu Lộc"


def best(heading: Heading, name: str = "a.pdf", placed: str = "") -> tuple[str, bool] | None:
    found = offers(heading, name, AGENDA, {}, placed)
    return (found[0].item, found[0].sure) if found else None


def test_one_shared_syllable_proposes_no_item() -> None:
    assert best(read("", "phi.pdf"), "phi.pdf") is None
    assert best(read("", "hoc phi.pdf"), "hoc phi.pdf")[0] == "i6"


def test_the_kind_and_the_author_decide_between_items_with_the_same_words() -> None:
    petitions = "Kết quả giải quyết kiến nghị của cử tri"
    assert best(read(f"^BÁO CÁO\n^{petitions}")) == ("i2", True)
    assert best(read(f"^NGHỊ QUYẾT\n^{petitions}")) == ("i5", True)
    assert best(read("<BAN DÂN TỘC\n^BÁO CÁO THẨM TRA\n^Các báo cáo, tờ trình")) == ("i4", True)
    assert best(read("^CHƯƠNG TRÌNH\n^Kỳ họp thứ 3")) == ("", True)
    assert best(read("^BÁO CÁO\n^Công tác phòng cháy")) is None
    assert best(read("", "dau_tu_cong.pdf"), "dau_tu_cong.pdf")[0] == "i7"


def test_a_path_names_an_item_but_is_trusted_only_where_the_words_agree() -> None:
    paths = ("Muc_06/a.pdf", "Kỳ họp/03. Kế hoạch đầu tư công/a.pdf", "Mục 99/a.pdf", "a.pdf")
    assert [item_in_path(path, AGENDA) for path in paths] == ["i6", "i7", "", ""]
    fees = read("^TỜ TRÌNH\n^Về mức thu học phí")
    assert (best(fees, placed="i6"), best(fees, placed="i7")) == (("i6", True), ("i7", False))


def test_another_format_may_differ_in_page_numbers_but_not_in_a_figure() -> None:
    text = (
        " ".join(f"từ{chr(97 + n % 26)}{chr(97 + n // 26)}" for n in range(200)) + " trong 15 ngày"
    )
    paged, changed = text.replace(" từad ", "\n- 2 -\ntừad "), text.replace("15", "20")
    assert compare(text, paged, same_format=False)[0] is Likeness.SAME
    assert compare(text, changed, same_format=False) == (Likeness.REVISED, 99)
    assert compare(text, text.replace("trong", "sau"), same_format=True)[0] is Likeness.REVISED
    assert compare(text, "một văn bản khác hẳn", same_format=True)[0] is None
    assert not titles_agree("Quy định mức thu học phí", "Quy định mức thu phí chợ")


PARTS = (
    "^BÁO CÁO",
    "<V/v",
    "<Số:",
    ">ngày 0 tháng 0 năm 0000",
    "^PHỤ LỤC",
    "^Kèm theo",
    "^́",
    "^x' y",
)


@pytest.mark.slow
@settings(max_examples=40)
@given(st.lists(st.sampled_from(PARTS) | st.text(max_size=9)), st.text(min_size=1, max_size=9))
def test_no_page_and_no_name_breaks_the_guessing(lines: list[str], name: str) -> None:
    found = read("\n".join(lines), name)
    assert found.title.value
    assert len(offers(found, name, AGENDA, {}, item_in_path(name, AGENDA))) <= 3


def test_the_motto_in_a_letterhead_of_one_column_is_not_part_of_the_body() -> None:
    found = read("<HỘI ĐỒNG NHÂN DÂN\n<THÀNH PHỐ HUẾ\n<CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM")
    assert found.body.value == "Hội đồng nhân dân thành phố Huế"

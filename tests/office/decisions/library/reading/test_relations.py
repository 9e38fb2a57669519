"""Citations, and the relations that are proposed from them."""

from datetime import date

import pytest

from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.citations import find_citations
from office.decisions.record.life.names import issuer_key
from office.kit.act_numbers import normalize_number
from office.sessions.documents.compare.clauses import Place
from tests.office.decisions.library.reading.relations_helpers import A, B, C


def relations(text):
    heading = ["NGHỊ QUYẾT", "Về phí", "HỘI ĐỒNG NHÂN DÂN TỈNH SƠN LA", f"Căn cứ {C} bãi bỏ {B};"]
    return read_act([*heading, *f"Điều 1. {text}".split("\n")], "a.md").relations


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"Nghị quyết này thay thế {A} về phí, lệ phí và {B}.", "replaces 01, replaces 02"),
        (f"Nghị quyết này thay thế {A} và bãi bỏ Điều 2 {B}.", "replaces 01, annuls 02 Điều 2"),
        (f"Nghị quyết có hiệu lực từ ngày ký và thay thế cho {A}.", "replaces 01"),
        (f"Nghị quyết này thay thế Quy định về phí ban hành kèm theo {A}.", "replaces 01"),
        (f"Bãi bỏ {C} sửa đổi, bổ sung {A} và {B}.", "annuls 03"),
        (f"Bãi bỏ {C} sửa đổi, bãi bỏ một số điều của {A}.", "annuls 03"),
        (f"Bãi bỏ {B} sửa đổi {A} và {C}.", "annuls 02, annuls 03"),
        (f"Bãi bỏ {A} về bổ sung vốn và Điều 2 {B}.", "annuls 01, annuls 02 Điều 2"),
        (f"Bãi bỏ {A};\n{B}.", "annuls 01, annuls 02"),
        (f"Bãi bỏ {A}; {B} tiếp tục được áp dụng.", "annuls 01"),
        (f"Bãi bỏ {A}, trừ Điều 5.", "annuls 01 toàn bộ, trừ Điều 5"),
        (
            f"Bãi bỏ quy định về người không có lương hưu tại {A}.",
            "annuls 01 quy định về người không có lương hưu",
        ),
        (f"Bãi bỏ cụm từ “cấp huyện” tại Điều 3 {A}.", "amends 01 Điều 3"),
        (f"{A} đã được sửa đổi bởi {B} và {C} hết hiệu lực.", "annuls 01"),
        (f"{A} về người tiếp tục được hưởng trợ cấp hết hiệu lực.", "annuls 01"),
        (f"{A} tiếp tục có hiệu lực; {B} hết hiệu lực.", "annuls 02"),
        (f"Nghị quyết này thay thế {A}; {B} hết hiệu lực.", "replaces 01, annuls 02"),
        (f"Kể từ ngày Nghị quyết này có hiệu lực, {A} hết hiệu lực.", "annuls 01"),
        (f"Điều 4 của {A} được sửa đổi như sau:", "amends 01 Điều 4"),
        (
            f"Sửa đổi {A}\n1. Sửa đổi Điều 2.\n2. Bãi bỏ Điều 3.",
            "amends 01 Điều 2, annuls 01 Điều 3",
        ),
        (f"Bãi bỏ một phần {A} như sau:\n1. Điều 2.\n2. Điều 4.", "annuls 01 Điều 2; Điều 4"),
        (f"Sửa đổi {A} như sau:\n“Điều 7. Hiệu lực\nBãi bỏ {B}.”", "amends 01"),
        (
            f"Hiệu lực\n1. Các nghị quyết sau hết hiệu lực:\n"
            f"a) {A};\nb) Điều 2 {B}.\n2. {C} là căn cứ.",
            "annuls 01, annuls 02 Điều 2",
        ),
        (f"Bãi bỏ 02 nghị quyết:\n1. Về thuế\na) {A}.\n2. Về phí\na) {B}.", "annuls 01, annuls 02"),
        (
            "Bãi bỏ các nghị quyết (có Phụ lục kèm theo)./.\nPHỤ LỤC\n"
            f"| 1 | Nghị quyết | 01/2011/NQ-HĐND | Đã có {C} |\n| 2 | 02/2012/NQ-HĐND |",
            "annuls 01, annuls 02",
        ),
        (f"Bổ sung Điều 2a vào sau Điều 2 {A} như sau:", "amends 01 Điều 2a"),
        (
            f"Sửa đổi Quy chế kèm theo {A}\n1. Sửa đổi Điều 3.",
            "amends 01 Điều 3 của Quy định kèm theo",
        ),
        (
            f"Bãi bỏ quy định về phí tại {A} và {B}.",
            "annuls 01 quy định về phí, annuls 02 quy định về phí",
        ),
        (f"Bãi bỏ Điều 3 của quy định kèm theo {A}.", "annuls 01 Điều 3 của quy định kèm theo"),
        (f"Kéo dài thời gian thực hiện {B} sửa đổi {A}.", "amends 02, amends 01"),  # unclear
        (f"Áp dụng các nghị quyết sau:\n1. {A}.", ""),
        (f"Các nội dung khác của {A} không bị bãi bỏ thì giữ nguyên.", ""),
        (f"Trường hợp {A} hết hiệu lực thì áp dụng văn bản mới.", ""),
        (f"Mức chi áp dụng đến khi {A} hết hiệu lực.", ""),
        (f"Giao Ủy ban nhân dân trình sửa đổi {A}.", ""),
        (f"Bổ sung kinh phí thực hiện {A}.", ""),
        ("Bổ sung thiết bị quy định tại Quyết định số 15/2025/QĐ-TTg.", ""),
    ],
)
def test_relations(text, expected):
    found = (f"{r.kind} {r.citation.number[:2]} {r.part}".strip() for r in relations(text))
    assert ", ".join(found) == expected


def test_a_suspension_has_its_part_days_and_passage():
    text = f"Ngưng hiệu lực thi hành khoản 2 Điều 3 {A} từ ngày 01/3/2020 đến hết ngày 30/6/2020."
    [relation] = relations(text)
    assert (relation.kind, relation.places, relation.passage) == (
        "suspends",
        [Place("3", "2")],
        text,
    )
    assert (relation.day, relation.until) == (date(2020, 3, 1), date(2020, 6, 30))


@pytest.mark.parametrize(
    "text",
    [
        "Ngưng hiệu lực thi hành {act} {period}.",
        "Ngừng hiệu lực {act}, kể {period}.",
        "Ngưng hiệu lực {period} đối với {act}.",
        "Ngưng hiệu lực toàn bộ đối với {act}. Thời gian ngưng hiệu lực {period}.",
        "{act} bị đình chỉ thi hành {period}.",
        "{act} tạm dừng thực hiện {period}.",
    ],
)
def test_the_start_of_a_suspension_is_not_the_date_of_the_cited_act(text):
    period = "từ ngày 01 tháng 7 năm 2026 đến hết ngày 30/9/2026"
    [found] = relations(text.format(act=f"{A} của HĐND thành phố Huế", period=period))
    assert (found.kind, found.part, found.citation.day) == ("suspends", "", None)
    assert (found.day, found.until) == (date(2026, 7, 1), date(2026, 9, 30))


def test_a_date_after_the_issuer():
    [found] = relations(f"Bãi bỏ {A} của HĐND thành phố Huế từ ngày 01/7/2026.")
    assert (found.citation.day, found.day) == (None, date(2026, 7, 1))
    [found] = relations(f"Bãi bỏ {A} của HĐND huyện Đại Từ ngày 01/7/2011.")
    assert (found.citation.day, found.day) == (date(2011, 7, 1), None)


def test_a_date_in_the_other_title_is_not_the_day_of_the_repeal():
    assert relations(f"Bãi bỏ {A} về mức thu từ ngày 01/01/2012.")[0].day is None
    assert relations(f"{A} hết hiệu lực từ ngày 01/01/2021.")[0].day == date(2021, 1, 1)


def test_equal_numbers_of_merged_provinces_stay_apart():
    found = relations(
        f"Bãi bỏ các nghị quyết của HĐND tỉnh Bắc Giang:\n1. {A}.\n"
        f"Điều 2. Bãi bỏ {A} của HĐND tỉnh Bắc Ninh Phân cấp nguồn thu."
    )
    assert [r.citation.issuer.partition("tỉnh ")[2] for r in found] == ["Bắc Giang", "Bắc Ninh"]


def test_citations_by_name_and_by_number():
    text = (
        "Theo Luật Phí và lệ phí ngày 25 tháng 11 năm 2015, Luật Thủ đô số 39/2024/QH15, Luật này, "
        "Tờ trình số 5/TTr-UBND và điểm a, b khoản 2, khoản 3 Điều 5 của Nghị định 7/2020/NĐ- CP."
    )
    fees, capital, decree = find_citations(text)
    assert (fees.name, fees.day) == ("Luật Phí và lệ phí", date(2015, 11, 25))
    assert text[capital.start : capital.end] == "Luật Thủ đô số 39/2024/QH15"
    assert (decree.kind, decree.number, decree.issuer) == ("decree", "07/2020/NĐ-CP", "Chính phủ")
    assert decree.places == [Place("5", "2", "a"), Place("5", "2", "b"), Place("5", "3")]


def test_a_law_whose_name_ends_in_the_word_for_law():
    [law] = find_citations("Luật Phổ biến, giáo dục pháp luật số 14/2012/QH13;")
    assert (law.name, law.number) == ("Luật Phổ biến, giáo dục pháp luật", "14/2012/QH13")


def test_numbers_and_issuers_have_one_spelling():
    assert normalize_number("Nghị quyết số 7/2017/nq - hdnd") == "07/2017/NQ-HĐND"
    assert normalize_number("15/qd-ttg") == "15/QĐ-TTg"
    assert normalize_number("…/2026/NQ-HĐND") == normalize_number("12/2017") == ""
    assert issuer_key("HĐND TP. Huế khóa VIII") == issuer_key("Hội đồng nhân dân thành phố Huế")


def test_each_act_of_a_list_is_repealed_by_its_own_clause():
    found = relations(f"Bãi bỏ các nghị quyết sau:\n1. {A}.\n2. {B}.")
    assert [[own for own, _ in relation.origins] for relation in found] == [
        [Place("1", "1")],
        [Place("1", "2")],
    ]

"""No provision that a sentence takes away, or may take away, is left simply in force."""

import pytest

from office.decisions.library.reading.guesses import SOME_PART
from office.decisions.library.reading.places import places_in
from office.decisions.record.life.matching import Reference
from office.decisions.record.life.relation import Reach, Relation
from office.sessions.documents.compare.clauses import Place
from tests.office.decisions.library.reading.force_helpers import OLD, OWN, read

NUMBER = "12/2015/NQ-HĐND"
AMENDING = f"Điều 4a. Sửa đổi, bổ sung một số điều của {OLD} như sau:\n1. Sửa đổi Điều 1."


def repeals(act):
    return [(it.citation.number, it.part) for it in act.relations if it.kind == "annuls"]


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("các Điều 2 - 4", "2 3 4"),
        ("Điều 2–Điều 4", "2 3 4"),
        ("từ Điều 2 đến hết Điều 4", "2 3 4"),
        ("từ Điều 2 tới Điều 4a", "2 3 4 4a"),
        ("các Điều 2; 3; 5 và 7", "2 3 5 7"),
        ("Điều 2, 3, và 5", "2 3 5"),
        ("khoản 1-3 Điều 2", "2.1 2.2 2.3"),
        ("khoản 1 (mức thu) Điều 2", "2.1"),
        ("khoản 1 - Điều 3", "3.1"),
        ("từ điểm c đến điểm e khoản 1 Điều 2", "2.1.c 2.1.d 2.1.đ 2.1.e"),
    ],
)
def test_a_range_has_all_its_places(words, expected):
    assert " ".join(".".join(filter(None, at)) for at in places_in(words)) == expected


@pytest.mark.parametrize(
    ("item", "part"),
    [
        ("Bỏ Chương II.", "Chương II"),
        ("Bãi bỏ Phụ lục II và III.", "Phụ lục II và III"),
        ("Xóa bỏ khoản 2 Điều 3.", "khoản 2 Điều 3"),
        ("Bãi bỏ Điều 3 Chương II.", "Điều 3"),
        ("Bãi bỏ Điều 3 và Mục 2.", "Mục 2; Điều 3"),
    ],
)
def test_an_item_of_an_amendment_repeals(item, part):
    act = read(f"{OWN}.", f"{AMENDING}\n2. {item}")
    assert (repeals(act), act.unclear) == ([(NUMBER, part)], [])


def test_an_item_that_repeals_by_subject_is_a_doubt():
    assert read(f"{OWN}.", f"{AMENDING}\n2. Bãi bỏ mức chi cho vịt.").doubts == ["force_unclear"]
    assert read(f"{OWN}.", f"{AMENDING}\n2. Bãi bỏ cụm từ “cấp huyện”.").doubts == []


@pytest.mark.parametrize(
    ("part", "reaches"),
    [
        ("Điều 2 và Chương III", [Reach.ALL, Reach.SOME, Reach.SOME]),
        ("Điều 2, Chương III và Phụ lục I", [Reach.ALL, Reach.SOME, Reach.SOME]),
        ("Điều 2 và nội dung hỗ trợ vịt", [Reach.ALL, Reach.SOME, Reach.SOME]),
        ("Mục 2; Điều 2", [Reach.ALL, Reach.SOME, Reach.SOME]),
        ("Điều 2 và Phụ lục I", [Reach.ALL, Reach.NONE, Reach.SOME]),
        ("Điều 2, Chương I", [Reach.ALL, Reach.NONE, Reach.NONE]),
        ("Điều 2 của Phụ lục I", [Reach.NONE, Reach.NONE, Reach.NONE]),
    ],
)
def test_a_chapter_or_annex_counts_beside_an_article(part, reaches):
    repeal = Relation(1, "n1", "annuls", Reference(NUMBER, 2015), part=part, places=(Place("2"),))
    asked = (Place("2"), 0), (Place("7"), 0), (Place("7"), 1)
    assert [repeal.reach(*where) for where in asked] == reaches


@pytest.mark.parametrize(
    "listing",
    [
        "Bãi bỏ các nghị quyết sau đây:\na) NQ số 12/2015/NQ.HĐND ngày 10/7/2015.",
        "Bãi bỏ 01 nghị quyết (có Danh mục kèm theo).\nCHỦ TỊCH\nLò Văn An\nDANH MỤC\n"
        f"(Kèm theo Nghị quyết số 70/2024/NQ-HĐND)\nSTT\tSố\tNgày\n1\t{NUMBER}\t10/7/2015\tVề chợ",
    ],
)
def test_a_list_may_abbreviate_or_use_tabs(listing):
    act = read(f"1. {OWN}.\n2. {listing}")
    assert (repeals(act), act.unclear) == ([(NUMBER, "")], [])


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        (f"{OLD} không còn được áp dụng.", [(NUMBER, "")]),
        (f"Điều 3 của {OLD} mất giá trị.", [(NUMBER, "Điều 3")]),
        (f"Thu hồi {OLD} sửa đổi Nghị quyết số 01/2010/NQ-HĐND.", [(NUMBER, "")]),
        ("Huỷ bỏ Nghị quyết 12/2015 của HĐND tỉnh.", [(NUMBER, "")]),
        (f"{OLD} được thay bằng Nghị quyết này.", [(NUMBER, "")]),
        (f"Bãi bỏ Điều 2, Phụ lục I {OLD}.", [(NUMBER, "Điều 2, Phụ lục I")]),
        ("Hủy bỏ Quyết định 12/2015.", []),
        (f"Khôi phục hiệu lực của {OLD}.", []),
    ],
)
def test_an_unclear_repeal_is_proposed_and_stays_a_doubt(sentence, expected):
    act = read(f"1. {OWN}.\n2. {sentence}")
    assert (repeals(act), act.unclear) == (expected, [sentence])


@pytest.mark.parametrize(
    ("sentence", "is_doubt"),
    [
        ("Sáo trúc 2 triệu đồng (áp dụng từ 01/01/2029).", True),
        ("Sáo trúc 2 triệu đồng (mỗi chiếc, chỉ thực hiện đến hết năm 2025).", True),
        ("Việc thí điểm kết thúc vào ngày 30/6/2025.", True),
        ("Chấm dứt việc hỗ trợ vào cuối năm 2025.", True),
        ("Thời gian hỗ trợ: 24 tháng kể từ ngày Nghị quyết có hiệu lực.", True),
        ("Thời gian thí điểm: đến hết năm 2025.", True),
        ("Thời gian hỗ trợ: 24 tháng kể từ ngày vay vốn.", False),
        ("Theo mức lương cơ sở (áp dụng từ 01/7/2023).", False),
    ],
)
def test_a_day_in_brackets_or_the_end_of_a_scheme_is_a_doubt(sentence, is_doubt):
    assert read(f"{OWN}.", f"1. {sentence}").unclear == [sentence] * is_doubt


def test_a_repeal_ends_a_new_wording_without_quotation_marks():
    items = "2. Bổ sung Điều 1a như sau:\nĐiều 1a. Hỗ trợ 2 triệu đồng.\n3. Bỏ Chương II."
    assert repeals(read(f"{OWN}.", f"{AMENDING}\n{items}")) == [(NUMBER, "Chương II")]


def test_a_heading_that_runs_into_its_sentence_is_no_doubt():
    assert read(f"Hiệu lực {OWN}.").doubts == []


@pytest.mark.parametrize(
    "parts",
    ["Chương II và Điều 4", "Điều 4 và Chương II", "Chương I đến III", "Điều 2 và mức thu ở bản"],
)
def test_a_day_for_parts_that_are_read_only_in_part_is_a_doubt(parts):
    sentence = f"{parts} có hiệu lực từ ngày 01/01/2030."
    assert read(f"1. {OWN}.\n2. {sentence}").unclear == [sentence]


@pytest.mark.parametrize(
    ("sentence", "kind", "part"),
    [
        (f"Tạm hoãn thi hành {OLD}.", "suspends", ""),
        (f"Không áp dụng {OLD} nữa.", "annuls", ""),
        ("Bãi bỏ Nghị quyết số 12, 13/2015/NQ-HĐND.", "annuls", ""),
        ("Nghị quyết 11/2015 và 12/2015 cùng hết hiệu lực.", "annuls", ""),
        (f"Quy định cũ ({OLD}) hết hiệu lực.", "annuls", ""),
        (f"Nghị quyết này thế chỗ {OLD}.", "amends", ""),
        (f"Các mức thu theo {OLD} không dùng nữa.", "amends", ""),
        (f"Mức chi quy định tại {OLD} được thay bằng mức mới.", "annuls", SOME_PART),
        (f"Bãi bỏ từ Điều 3 trở đi của {OLD}.", "annuls", SOME_PART),
        (f"Bãi bỏ Điều 2 cùng hai điều tiếp theo của {OLD}.", "annuls", SOME_PART),
        (f"Bãi bỏ Chương II của {OLD}, trừ Điều 5.", "annuls", SOME_PART),
    ],
)
def test_an_act_in_an_unknown_wording_is_proposed(sentence, kind, part):
    act = read(f"1. {OWN}.\n2. {sentence}")
    assert (kind, NUMBER, part) in [(it.kind, it.citation.number, it.part) for it in act.relations]
    assert act.unclear == [sentence]


@pytest.mark.parametrize(
    "item", ["Gạch Điều 3.", "Gộp Điều 3 vào Điều 2.", "Bãi bỏ Điều 2 và điều cuối cùng."]
)
def test_an_unknown_item_of_an_amendment_leaves_every_place_in_doubt(item):
    act = read(f"{OWN}.", f"{AMENDING}\n2. {item}")
    assert (SOME_PART, []) in [(it.part, it.places) for it in act.relations]
    assert act.doubts == ["force_unclear"]


def test_a_plain_citation_proposes_nothing():
    closing = f"1. {OWN}.\n2. Hồ sơ đã nộp được giải quyết theo quy định tại {OLD}."
    act = read(closing, f"1. Hộ nghèo quy định tại {OLD} không phải nộp.")
    assert (act.relations, act.doubts) == ([], [])

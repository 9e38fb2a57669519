"""Nobody gets a vote by accident, nobody loses one silently, and names are whole."""

import pytest
from msgspec.structs import replace

from office.kit.tables.review import KEEP, SKIP, Decisions
from tests.office.session.reading.office_files import asked, left_out, said
from tests.office.session.reading.typed import (
    BOTH,
    HEAD,
    TWO,
    answering,
    grid,
    guests,
    people,
    read,
    voters,
)

YEN = "Đỗ Phi Yến"


@pytest.mark.parametrize(
    "below",
    [
        f"\n|NGƯỜI LẬP BIỂU|TM. THƯỜNG TRỰC HĐND\n\n|{YEN}|Lê Văn Nam",
        f"||Hương Giang, ngày ... tháng 12 năm 2026\n|Chuyên viên|Lãnh đạo\n|{YEN}|Lê Văn Nam",
        f"|CHÁNH VĂN PHÒNG\n|{YEN}",
        "|Nơi nhận:\n|- Đại biểu mời;\n|- Lưu VT.",
        "|Tổng cộng|2\n|Nam|1\n|Nữ|1",
        "3|Tổng số: 2 đại biểu",
        "(Danh sách này có 02 người)|<|<",
        "|Ghi chú:\n|- Ông Lê Văn Nam vắng",
        f"II|ĐẠI BIỂU ĐÃ THÔI LÀM NHIỆM VỤ\n1|{YEN}|Hưu trí",
    ],
)
def test_what_stands_below_a_list_is_listed_and_has_no_vote(below: str) -> None:
    reading = people(HEAD + TWO + below)
    assert (voters(reading), guests(reading), asked(reading)) == (BOTH, [], [])
    assert len(left_out(reading)) == len(list(filter(None, below.split("\n"))))
    assert reading.acceptable


@pytest.mark.parametrize(
    "below",
    [
        f"B|ĐẠI BIỂU MỜI\n1|{YEN}|Giám đốc",
        f"II. Khách mời (1 người)|<|<\n3|{YEN}|Giám đốc",
        f"|KHACH MOI\n3|{YEN}|Giám đốc",
        f"3|Khách mời\n4|{YEN}|Giám đốc",
        f"B|Đại biểu mời\nI|Huyện Đồng Mây\n1|{YEN}|Chủ tịch HĐND huyện",
        f"B|Đại biểu mời\nI|Thường trực HĐND các xã\n1|{YEN}|Chủ tịch HĐND",
        f"\nDANH SÁCH KHÁCH MỜI\n{HEAD}1|{YEN}|Giám đốc",
        f"3|{YEN}|Giám đốc|Khách mời",
        f"3|{YEN} (khách mời)|Giám đốc",
        f"3|{YEN}|Giám đốc|Dự họp, không biểu quyết",
    ],
)
def test_guests_among_the_delegates_are_guests(below: str) -> None:
    reading = people(HEAD + TWO + below)
    assert (voters(reading), guests(reading), asked(reading)) == (BOTH, [YEN], [])
    assert reading.plan.people[0].title


def test_a_new_page_does_not_end_the_guests() -> None:
    reading = people(f"{HEAD}{TWO}B|Khách mời\n1|Hà Văn Hội|Bí thư\n{HEAD}2|{YEN}|Giám đốc")
    assert (voters(reading), guests(reading)) == (BOTH, ["Hà Văn Hội", YEN])


def test_guests_may_come_first() -> None:
    reading = people(f"{HEAD}A|Khách mời\n1|{YEN}|Bộ trưởng\nB|Đại biểu HĐND tỉnh\n{TWO}")
    assert (voters(reading), guests(reading), asked(reading)) == (BOTH, [YEN], [])


@pytest.mark.parametrize(
    ("below", "question", "answer"),
    [
        (f"II|Lãnh đạo các sở, ngành\n3|{YEN}|Giám đốc", "section@4", "delegates"),
        (f"\n1|{YEN}|Giám đốc", "second_list@5", "delegates"),
        (f"|Tổng số|2\n3|{YEN}|Giám đốc", "second_list@5", "delegates"),
        (f"\n|{YEN}", "nobody@5", "delegates"),
        (f"|{YEN}|Lê Văn Nam", "nobody@4", "delegates"),
        (f"\n\n|{YEN}|Chuyên viên Văn phòng", "nobody@6", "delegates"),
        (f"?3|{YEN}|Giám đốc", "hidden@4", KEEP),
        (f"~3|{YEN}|Giám đốc", "struck@4", KEEP),
        (f"3|{YEN}|Giám đốc|Đã thôi làm nhiệm vụ đại biểu", "former@4", KEEP),
        ("3|Ngô Bá Thiện|Trưởng ban", "twice@4", KEEP),
        ("3|Đại diện Sở Tài chính|Giám đốc", "nobody@4", "delegates"),
    ],
)
def test_a_doubtful_vote_is_asked_and_given_only_on_the_clerk_s_word(
    below: str, question: str, answer: str
) -> None:
    reading = people(HEAD + TWO + below)
    assert (voters(reading), asked(reading)) == (BOTH, [question])
    again = people(HEAD + TWO + below, answering(reading, answer))
    assert len(voters(again)) == 3
    assert question not in asked(again)


@pytest.mark.parametrize(
    "row",
    [
        f"|{YEN}|Giám đốc",
        f"3|{YEN}",
        f"3|{YEN}|Giám đốc Nhà khách tỉnh|Đại biểu mới",
        f"3|{YEN}|Giám đốc Trung tâm Phục vụ hành chính công|Vắng",
        f"3|{YEN}|Tổng Giám đốc, đại biểu Quốc hội",
        "3|Tô Văn Ban|Tổ trưởng",
        "3|Tong Van Cong|Giam doc",
        "3|Đoàn Thị Khánh|Bác sĩ",
        "3|Ông Văn Tùng|Bác sĩ",
        "3|H'Yim Kđoh|Bác sĩ",
        "3|Ngô Bá Thiện (B)|Bác sĩ",
    ],
)
def test_a_delegate_who_only_looks_odd_keeps_name_and_vote(row: str) -> None:
    reading = people(HEAD + TWO + row)
    assert (voters(reading), asked(reading)) == ([*BOTH, row.split("|")[1]], [])


@pytest.mark.parametrize(
    "typed",
    [
        "TT|Họ và tên|<\n1|Lê Thị|Diệu\n2|Ngô Bá|Thiện",
        "TT|Họ và tên|||Chức vụ\n1|Lê|Thị|Diệu\n2|Ngô|Bá|Thiện",
        "TT|Họ và tên|<|<\n^|Họ|Đệm|Tên\n1|Lê|Thị|Diệu\n2|Ngô|Bá|Thiện",
        "TT|Tên|Họ lót\n1|Diệu|Lê Thị\n2|Thiện|Ngô Bá",
        "TT|Họ và|tên\n1|Lê Thị|Diệu\n2|Ngô Bá|Thiện",
        "TT|Họ và tên|Tên\n1|Lê Thị Diệu|Diệu\n2|Ngô Bá Thiện|Thiện",
        "TT|Họ và tên|\n1|Lê Thị Diệu|Diệu\n2|Ngô Bá Thiện|Thiện",
        "TT|Họ và tên|\n1|Lê Thị Diệu|Kinh\n2|Ngô Bá Thiện|Kinh",
        "TT|Họ và tên|<\n1|Bà|Lê Thị Diệu\n2|Ông|Ngô Bá Thiện",
        "TT|Họ và tên|\n1|Bà|Lê Thị Diệu\n2|Ông|Ngô Bá Thiện",
        "TT|Họ tên, chức vụ\n1|Đ/c Lê Thị Diệu - Chủ tịch HĐND\n2|TS. Ngô Bá Thiện⏎Giám đốc",
        "Số|Họ và tên|Tổ\nTT||đại biểu\n(1)|(2)|(3)\n1|Lê Thị⏎Diệu|1\n2|Ngô Bá Thiện|nt",
        "STT|Họ và tên|Chức vụ\nNo.|Full name|Position\n1|Lê Thị Diệu|Bí thư\n"
        "2|Ngô Bá Thiện|Bác sĩ",
        "TT|Họ và tên||TT|Họ và tên\n1|Lê Thị Diệu||2|Ngô Bá Thiện",
        "Họ và tên\nLê Thị Diệu\nNgô Bá Thiện",
        "¶1. Bà Lê Thị Diệu, Chủ tịch HĐND\n¶2. Ông Ngô Bá Thiện, Giám đốc",
    ],
)
def test_names_are_whole(typed: str) -> None:
    reading = people(typed)
    assert voters(reading) == BOTH
    assert reading.acceptable


def test_a_strange_family_name_in_a_converted_file_wants_a_look() -> None:
    sheet = replace(grid("DS", f"{HEAD}{TWO}3|Hoà Minh An"), recoded=("VNI",))
    assert [it for it in said(read(sheet)) if "recoded" in it] == ["name_recoded@4", "recoded"]


def test_names_that_look_cut_are_asked_about() -> None:
    assert asked(people("TT|Họ tên|Gọi là\n1|Lê Thị|Diệu\n2|Hà Thị|Hoa")) == ["cut_names@2"]


@pytest.mark.parametrize(
    ("written", "born"),
    [
        ("12/03/1975", "1975-03-12"),
        ("5.7.1980", "1980-07-05"),
        ("1982-01-30", "1982-01-30"),
        ("1975", ""),
        ("5/1978", ""),
        ("12/03/75", ""),
    ],
)
def test_only_a_full_date_of_birth_is_kept(written, born) -> None:
    [delegate] = people(f"TT|Họ tên|Ngày sinh\n1|Lê Thị Diệu|{written}").plan.delegates
    assert delegate.born == born


def test_a_year_under_its_sex_says_both() -> None:
    reading = people("TT|Họ tên|Năm sinh|<\n^|^|Nam|Nữ\n1|Lê Thị Diệu||5/1978\n2|Ngô Bá Thiện|1980")
    assert [(it.sex, it.birth_year) for it in reading.plan.delegates] == [
        ("Nữ", 1978),
        ("Nam", 1980),
    ]
    assert "year_unread@2" in said(people("TT|Họ tên|Năm sinh\n1|Lê Thị Diệu|chưa rõ"))


@pytest.mark.parametrize("heading", ["Ngày sinh", "Nữ"])
def test_an_impossible_birthday_is_reported(heading) -> None:
    reading = people(f"TT|Họ tên|{heading}\n1|Lê Thị Diệu|31/02/1990\n2|Ngô Thị Thiện|28/02/1990")
    assert [(it.birth_year, it.born) for it in reading.plan.delegates] == [
        (1990, ""),
        (1990, "1990-02-28"),
    ]
    assert "birthday_unread@2" in said(reading)
    assert "birthday_unread@3" not in said(reading)


@pytest.mark.parametrize(
    "typed",
    [
        f"{HEAD}I|Đồng Mây (2 đại biểu)\n{TWO}|Cộng|2\nII|Suối Ngọc\n1|{YEN}|Bác sĩ",
        f"Tổ số 1: Đồng Mây\n{HEAD}{TWO}Tổ số 2: Suối Ngọc\n{HEAD}1|{YEN}|Bác sĩ",
        f"TT|Họ tên|Tổ\n1|{BOTH[0]}|Đồng Mây\n2|{BOTH[1]}|^\n1|{YEN}|Suối Ngọc",
        f"TT|Họ tên|Tổ\n1|{BOTH[0]}|Tổ I - Đồng Mây\n2|{BOTH[1]}\n3|{YEN}|Tổ II",
    ],
)
def test_groups_are_named_by_headings_or_cells(typed: str) -> None:
    reading = people(typed)
    assert [it.delegation_no for it in reading.plan.delegates] == [1, 1, 2]
    assert reading.plan.groups[0].name.endswith("Đồng Mây")
    assert asked(reading) == []


def test_an_empty_mark_takes_no_vote_silently() -> None:
    rows = f"\n1|{BOTH[0]}|x\n2|{BOTH[1]}"
    assert asked(people("TT|Họ tên|Quyền biểu quyết" + rows)) == ["unmarked@3"]
    assert asked(people("TT|Họ tên|Đại biểu HĐND" + rows)) == ["unmarked@3"]
    # Lists of the elected mark who sat in the term before.
    assert voters(people("TT|Họ tên|Là đại biểu HĐND (nếu có)" + rows)) == BOTH


def test_a_filter_and_a_sum_too_small_are_asked_once() -> None:
    reading = people(f"{HEAD}{TWO}?3|{YEN}\n?4|Hà Văn Hội\n?5|Lò Thị Mai\n|Tổng số: 4")
    assert (len(voters(reading)), asked(reading)) == (5, ["filtered@4", "total@7"])


@pytest.mark.parametrize(
    ("post", "role"),
    [
        ("Bí thư Tỉnh uỷ - Chủ tịch Hội đồng nhân dân tỉnh Hương Giang khóa XIX", "chair"),
        ("Phó Bí thư kiêm CT HĐND tỉnh", "chair"),
        ("Chủ tịch", "chair"),
        ("Chủ tịch⏎HĐND tỉnh⏎Trưởng đoàn ĐBQH", "chair"),
        ("Phó⏎Chủ tịch HĐND tỉnh", "vice_chair"),
        ("PCT TT HĐND tỉnh, Bí thư xã An Hòa", "vice_chair"),
        ("Chủ tịch HĐND TP. Hương Giang", "delegate"),
        ("Chủ tịch HĐND⏎xã An Hòa", "delegate"),
        ("Bí thư Huyện ủy, Chủ tịch HĐND", "delegate"),
        ("Chủ tịch HĐND, Bí thư Đảng ủy xã An Hòa", "delegate"),
        ("Chủ tịch HĐND tỉnh Lam Sơn", "delegate"),
        ("Nguyên Chủ tịch HĐND tỉnh", "delegate"),
        ("Thư ký Chủ tịch HĐND tỉnh", "delegate"),
        ("Phó Chủ tịch UBND tỉnh, đại biểu HĐND tỉnh", "delegate"),
    ],
)
def test_only_a_post_in_this_council_presides(post: str, role: str) -> None:
    assert people(f"{HEAD}1|{YEN}|{post}").plan.delegates[0].role == role


def test_a_commune_s_chair_presides_over_the_commune() -> None:
    rows = f"HĐND XÃ AN HÒA\n{HEAD}{TWO}3|{YEN}|Bí thư,\n||Chủ tịch HĐND xã"
    roles = [it.role for it in read(grid("DS", rows)).plan.delegates]
    assert roles == ["delegate", "delegate", "chair"]


def test_of_two_chairs_the_clerk_chooses() -> None:
    typed = f"{HEAD}{TWO}3|{YEN}|Chủ tịch HĐND tỉnh"
    reading = people(typed)
    again = people(typed, answering(reading, reading.review.questions[0].choices[1].value))
    assert [it.name for it in again.plan.delegates if it.role == "chair"] == [YEN]


def test_any_row_can_be_corrected_dropped_or_taken_back() -> None:
    typed = f"{HEAD}{TWO}|NGƯỜI LẬP\n|{YEN}"
    ids = {it.row: it.id for it in people(typed).review.rows if it.table == "delegates"}
    cells = {ids[2]: {"name": "Lê Thị Điệu", "seat": "CT1"}}
    reading = people(typed, Decisions(answers={ids[3]: SKIP, ids[5]: KEEP}, cells=cells))
    assert (voters(reading), asked(reading)) == (["Lê Thị Điệu", YEN], [])
    assert reading.plan.delegates[0].seat == "CT1"
    assert left_out(reading) == ["by_hand@3", "signature@4"]


@pytest.mark.parametrize(("district", "suffix"), [("Số 1", ""), ("02", ""), ("Vinh", " - Vinh")])
def test_a_group_is_named_after_a_place_but_not_a_number(district: str, suffix: str) -> None:
    reading = people(f"TT|Họ và tên|Đơn vị bầu cử|Tổ đại biểu\n1|{YEN}|{district}|Tổ 1")
    assert reading.plan.delegates[0].delegation == f"Tổ đại biểu số 1{suffix}"


@pytest.mark.parametrize("second", ["Tên", "Tên đại biểu", "Tên gọi", "Đại biểu", "Tên ĐB"])
@pytest.mark.parametrize("first", ["Họ đệm", "Họ và tên lót"])
def test_a_split_name_is_joined_whatever_its_second_column_is_called(first, second) -> None:
    reading = people(f"STT|{first}|{second}|Chức vụ\n1|Lê Văn|Thạch|Bí thư\n2|Đỗ Phi|Yến|Giám đốc")
    assert voters(reading) == ["Lê Văn Thạch", YEN]


def test_whole_names_beside_family_names_stay_as_they_are() -> None:
    reading = people(f"STT|Họ|Họ và tên\n1|Lê|Lê Văn Thạch\n2|Đỗ|{YEN}")
    assert voters(reading) == ["Lê Văn Thạch", YEN]

"""Offices have habits of their own; what the cells hold tells more than what they are called."""

import pytest

from tests.office.sessions.session.reading.office_files import asked, left_out
from tests.office.sessions.session.reading.typed import (
    BOTH,
    HEAD,
    LIST,
    PROGRAMME,
    TITLE,
    TWO,
    grid,
    guests,
    people,
    programme,
    read,
    schedule,
    voters,
)

YEN = "Đỗ Phi Yến"
THREE = ["B1 08/12 07:30 Khai mạc", "B1 08/12 08:00 Thảo luận", "B1 08/12 09:30 Bế mạc"]
ITEMS = "7h30|Khai mạc\n8h|Thảo luận\n9h30|Bế mạc\n"
LINES = "¶7h30 Khai mạc\n¶8h Thảo luận\n¶9h nghỉ 15p\n¶9h30 Bế mạc\n¶- Giải lao\n"
NAMES = f"¶Đại biểu gồm:\n¶1/ Bà {BOTH[0]}, CT HĐND\n¶2/ Đại tá {BOTH[1]}\n¶3/ Đ/c {YEN}\n"


@pytest.mark.parametrize(
    "typed",
    [LINES + NAMES, f"Giờ|Nội dung\n{ITEMS}{NAMES}", f"{LINES}{HEAD}{TWO}3|{YEN}"],
)
def test_one_document_may_hold_both_lists_as_tables_or_paragraphs(typed: str) -> None:
    reading = read(grid("tệp", TITLE + typed))
    assert (schedule(reading), voters(reading)) == (THREE, [*BOTH, YEN])
    assert reading.plan.delegates[0].role == "chair"


@pytest.mark.parametrize(
    "typed",
    [
        f"¶1. Thời gian: 1/2 ngày, 08/12/2026\n¶2. Địa điểm: Hội trường\n¶3. Nội dung:\n{LINES}",
        f"Khoảng|Phần việc\n{ITEMS}",
        f"T.gian|Diễn giải\n{ITEMS}|Trang 1/2\n|Truyền hình trực tiếp",
        "BĐ|ND\n0730|Khai mạc\n0800|Thảo luận\n9 giờ rưỡi|Bế mạc",
        "¶7h30:\n¶Khai mạc\n¶8h00:\n¶Thảo luận\n¶Trình bày: UBND\n¶9h30:\n¶Bế mạc",
        "¶1- Khai mạc ..... 7h30\n¶2- Thảo luận (8h00 - 9h30)\n¶3- Bế mạc (9h30)",
        "Ngày văn bản|Giờ cũ|Giờ mới|Nội dung\n"
        + "".join(f"1/12|14h|{it}\n" for it in ITEMS.splitlines()),
        f"Giờ|Nội dung|Ghi chú\n{ITEMS}10h|Đề án chợ|Để kỳ sau",
    ],
)
def test_items_are_found_by_what_they_say(typed: str) -> None:
    assert schedule(programme(typed)) == THREE


@pytest.mark.parametrize("day", ["Ngày 09", "Sáng thứ Tư", "9 tháng Mười hai"])
def test_a_day_may_be_implied_by_the_title(day: str) -> None:
    assert schedule(programme(f"Ngày|Giờ|Nội dung\n{day}|8h|Bế mạc")) == ["B1 09/12 08:00 Bế mạc"]


def test_a_half_day_s_heading_with_nothing_below_is_its_item() -> None:
    reading = programme(f"Giờ|Nội dung\n{ITEMS}|Buổi chiều: Thảo luận tổ")
    assert schedule(reading)[3:] == ["B2 08/12  Thảo luận tổ"]


def test_small_hours_that_rise_are_an_afternoon_s() -> None:
    reading = programme("Thời gian|Nội dung\n1h30|Khai mạc\n2h|Thảo luận\n4h|Bế mạc")
    assert [line.split()[2] for line in schedule(reading)] == ["13:30", "14:00", "16:00"]


def test_a_cover_names_the_session_and_its_day() -> None:
    lines = "HĐND HUYỆN ĐỒNG MÂY\nHĐND XÃ AN HÒA\n"
    lines += "Kỳ họp thứ 10 HĐND xã, ngày 08/12/2026 (thay 1/12/2026)"
    reading = read(
        grid("Bìa", lines), grid("CT", f"An Hòa, 1/12/2026\nGiờ|Nội dung\n{ITEMS}"), LIST
    )
    assert reading.plan.session.name == "Kỳ họp thứ 10 Hội đồng nhân dân xã An Hòa"
    assert schedule(reading) == THREE


@pytest.mark.parametrize(
    "typed",
    [
        f"TT|Ông (bà)|Chức danh\n{TWO}",
        f"Họ tên|Chức vụ\n{BOTH[0]}⏎{BOTH[1]}|C.tịch H\u00d0ND⏎Bác sĩ",
        f"Chức vụ|Họ tên\nChủ tịch HĐND|{BOTH[0]}\nNgư dân|{BOTH[1]}",
        f"{HEAD}1|Trần Văn Thời\n1.1|{BOTH[0]}|Chủ tịch\n1.2|{BOTH[1]}|P.CT HĐND",
        f"Họ tên|Chức vụ|Cơ quan\n{BOTH[0]}|Chủ tịch|HĐND tỉnh\n{BOTH[1]}|Chủ tịch|UBND tỉnh",
        f"Họ tên|Chức vụ cũ|Chức vụ mới\n{BOTH[0]}||Chủ tịch\n{BOTH[1]}|Chủ tịch|Bí thư",
        f"{HEAD}{TWO}|Bằng chữ: Hai triệu đồng\n|Kế toán|Chủ tài khoản\n|{YEN}",
    ],
)
def test_delegates_and_their_chair_are_found(typed: str) -> None:
    reading = people(typed)
    assert (voters(reading), reading.plan.delegates[0].role) == (BOTH, "chair")
    assert set(asked(reading)) <= {"column@1"}


@pytest.mark.parametrize(
    "typed",
    [
        f"ĐẠI BIỂU||||KHÁCH MỜI\nTT|Họ tên|Tổ||Họ tên|Cơ quan\n1|{BOTH[0]}|1||{YEN}|Sở\n"
        f"2|{BOTH[1]}",
        f"TT|Họ tên|Có là đại biểu không?\n1|{BOTH[0]}|Có\n2|{BOTH[1]}|Có\n3|{YEN}|Không",
        f"¶- Bà {BOTH[0]}\n¶- Ông {BOTH[1]}\n¶b) Kính mời:\n¶- Bà {YEN}",
        f"Số thẻ|Họ tên|Ghi chú\nĐB1|{BOTH[0]}\nKM-01|{YEN}\nĐB2|{BOTH[1]}|Đón khách mời",
        f"Thành phần|Họ tên\nĐB HĐND|{BOTH[0]} và {BOTH[1]}\nĐại diện cử tri|{YEN}",
    ],
)
def test_guests_are_told_by_any_column(typed: str) -> None:
    reading = people(typed)
    assert (voters(reading), guests(reading)) == (BOTH, [YEN])


def test_a_list_goes_on_under_repeated_headings_on_an_unnamed_sheet() -> None:
    reading = read(PROGRAMME, grid("PL2", f"{HEAD}{TWO}|Trang 1\n{HEAD}3|{YEN}"))
    assert (voters(reading), asked(reading), left_out(reading)) == ([*BOTH, YEN], [], ["page@4"])

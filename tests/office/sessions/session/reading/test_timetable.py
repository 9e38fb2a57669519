"""A programme keeps its order, days and hours, wherever and however they are written."""

from datetime import date

import pytest

from office.kit.tabular.review import Decisions
from tests.office.sessions.session.reading.office_files import asked, left_out, said
from tests.office.sessions.session.reading.typed import (
    LIST,
    TITLE,
    answering,
    grid,
    programme,
    read,
    schedule,
)

A, B, C, D = "Khai mạc kỳ họp", "Báo cáo của UBND", "Thảo luận hội trường", "Bế mạc kỳ họp"
RIGHT = [f"B1 08/12 07:30 {A}", f"B1 08/12 08:00 {B}", f"B2 08/12 14:00 {C}", f"B3 09/12 08:00 {D}"]
HEAD = "TT|Thời gian|Nội dung\n"
MORNING, AFTERNOON, NEXT = f"1|7h30|{A}\n2|8h|{B}\n", f"3|14h00|{C}\n", f"4|8h00|{D}\n"


@pytest.mark.parametrize(
    "typed",
    [
        f"{HEAD}SÁNG 08/12|<|<\n{MORNING}CHIỀU 08/12|<|<\n{AFTERNOON}SÁNG 09/12|<|<\n{NEXT}",
        f"{HEAD}I||Thứ Ba, ngày 08 tháng 12 năm 2026\n"
        f"{MORNING}{AFTERNOON}II||Thứ Tư, 9.12.2026\n{NEXT}",
        f"{HEAD}||Ngày thứ nhất\n|Buổi sáng\n{MORNING}|Buổi chiều\n3|2h00|{C}\n"
        f"||Ngày thứ hai\n{NEXT}",
        f"{HEAD}{MORNING}{AFTERNOON}B||CHẤT VẤN VÀ BẾ MẠC (ngày 09/12)\n{NEXT}",
        f"¶Ngày 08/12/2026\n{HEAD}{MORNING}¶Buổi chiều\n{HEAD}{AFTERNOON}¶Ngày 09/12/2026\n"
        f"{HEAD}{NEXT}",
        f"Ngày|Giờ|Nội dung\n8/12|7g30|{A}\n|8 giờ|{B}\n|14:00|{C}\n"
        f"ngày 09 tháng 12 năm 2026|8.00|{D}",
        f"Buổi|Giờ|Nội dung\nSáng⏎8/12|7h30|{A}\n^|8h|{B}\nChiều|14h|{C}\nSáng 9-12|8h|{D}",
        f"Thời gian|Nội dung\n7h30 ngày 8/12|{A}\n8h00'|{B}\n2:00 PM|{C}\n9/12/2026 8:00|{D}",
        f"Thời gian|<|Nội dung\nSáng 8/12|7h30|{A}\n^|8h|{B}\nChiều 8/12|14h|{C}\nSáng 9/12|8h|{D}",
        f"Ngày|Giờ|Nội dung\n8/12|7h30⏎8h00⏎14h00|{A}⏎{B}⏎{C}\n9/12|8h|{D}",
        f"Ngày|Nội dung\n8/12|Buổi sáng:⏎- 7h30: {A}⏎- 8h: {B}⏎Buổi chiều:⏎- 14h: {C}\n"
        f"9/12|8h: {D}",
        f"{HEAD}Sáng 8/12 (từ 7h30)\n1||{A}\n2|8h|{B}\n|9h|Nghỉ giải lao\n"
        f"{AFTERNOON}Ngày 9/12\n{NEXT}",
        f"{HEAD}1|7h30|{A}\n9|8h|Báo cáo\n||của UBND\n|14h|{C}\nNgày 9/12\n"
        f"{NEXT}||TM. THƯỜNG TRỰC\n||Lê Thị Diệu",
    ],
)
def test_days_and_hours_are_found(typed: str) -> None:
    reading = programme(typed)
    assert (schedule(reading), asked(reading)) == (RIGHT, [])
    assert reading.acceptable
    assert not any(item.parent for item in reading.plan.agenda)


def test_a_programme_in_paragraphs_is_read() -> None:
    lines = f"I. Sáng 8/12\n- 7h30: {A}\n- 8h00: {B}\n- 14h: {C}\nII. Ngày 9/12\n- 8h - {D}"
    assert schedule(programme("¶" + lines.replace("\n", "\n¶"))) == RIGHT


def test_each_day_may_have_its_sheet() -> None:
    reading = read(
        grid("08-12", TITLE + HEAD + MORNING + AFTERNOON), grid("09-12", HEAD + NEXT), LIST
    )
    assert (schedule(reading), asked(reading)) == (RIGHT, [])


@pytest.mark.parametrize(
    ("cell", "minutes"),
    [
        ("7h30 - 7h40", 10),
        ("Từ 7 giờ 30 đến 9 giờ", 90),
        ("07:30–08:00", 30),
        ("7h30 (15 phút)", 15),
        ("7.30-8.10", 40),
        ("8-9h", 60),
        ("15", 15),
        ("20'", 20),
        ("1 giờ 30 phút", 90),
        ("1,5 giờ", 90),
    ],
)
def test_a_length_is_told_from_an_hour(cell: str, minutes: int) -> None:
    assert programme(f"{HEAD}1|{cell}|{A}").plan.agenda[0].minutes == minutes


def test_hours_under_an_unknown_heading_and_a_length_in_the_title_are_found() -> None:
    reading = programme(f"TT|Khi nào|Nội dung\n1|7h30|{A} (5 phút)")
    assert (schedule(reading), asked(reading)) == (RIGHT[:1], ["column@3"])
    assert reading.plan.agenda[0].minutes == 5


def test_items_share_a_merged_cell_s_time_and_last_until_the_next() -> None:
    reading = programme(f"{HEAD}1|7h30|{A}\n2|8h - 9h|{B}\n3|^|{C}\n4|9h|{D}")
    assert [it.minutes for it in reading.plan.agenda] == [30, 30, 30, 0]


@pytest.mark.parametrize(
    ("row", "error"),
    [
        ("8/12|25h70", "time_unreadable@4"),
        ("31/11|8h", "date_unreadable@4"),
        ("8/12|9h - 8h", "ends_before_start@4"),
    ],
)
def test_what_can_t_be_is_an_error_at_its_cell_and_can_be_corrected(row: str, error: str) -> None:
    typed = f"Ngày|Thời gian|Nội dung\n{row}|{A}"
    reading = programme(typed)
    assert said(reading)[0] == error
    at, field = reading.problems[0].at, reading.problems[0].field
    again = programme(typed, Decisions(cells={at: {field: "8/12" if field == "date" else "8h"}}))
    assert again.acceptable


@pytest.mark.parametrize(
    ("typed", "question"),
    [
        (HEAD + MORNING + AFTERNOON + NEXT, "next_day@7"),
        (
            f"Ngày|Giờ|Nội dung\n12/8/2026|7h30|{A}\n|8h|{B}\n|14h|{C}\n9/12/2026|8h|{D}",
            "swapped@4",
        ),
        (f"Ngày|Giờ|Nội dung\n8/12|7h30|{A}\n|14h|{C}\n9/12|8h|{D}\n8/12|8h|{B}", "order@7"),
    ],
)
def test_what_is_likely_is_chosen_and_asked(typed: str, question: str) -> None:
    reading = programme(typed)
    assert (schedule(reading), asked(reading)) == (RIGHT, [question])
    other = reading.review.questions[0].choices[1].value
    assert schedule(programme(typed, answering(reading, other))) != RIGHT


def test_a_programme_without_a_day_or_a_year_is_not_stored_unasked() -> None:
    assert "no_day@2" in said(read(grid("CT", HEAD + MORNING), LIST))
    reading = read(grid("CT", f"{HEAD}Ngày 8/12\n{MORNING}"), LIST)
    assert asked(reading) == ["year@2"]


def test_parts_stand_under_their_item_and_sections_are_listed() -> None:
    rows = f"I||NGHI THỨC\n1||{A}\nII||QUYẾT ĐỊNH\n"
    rows += f"1||Thông qua:\na||Nghị quyết về A\nb||Nghị quyết về B\n||{D}"
    reading = programme(HEAD + rows)
    items = reading.plan.agenda
    assert [it.parent for it in items] == [None, None, 2, 2, None]
    assert [it.kind for it in items[2:4]] == ["vote", "vote"]
    assert left_out(reading) == ["heading@4", "heading@6"]


def test_points_in_one_cell_are_asked_about() -> None:
    typed = f"{HEAD}1|8h - 9h|Thông qua:⏎- Nghị quyết về A⏎- Nghị quyết về B"
    reading = programme(typed)
    assert [(it.parent, it.minutes) for it in reading.plan.agenda] == [(None, 0), (1, 30), (1, 30)]
    assert len(programme(typed, answering(reading, "one")).plan.agenda) == 1


@pytest.mark.parametrize(
    "title",
    [
        "Báo cáo thực hiện Nghị quyết ngày 10/7/2025",
        "Sáng kiến cải cách hành chính",
        "Phiên chất vấn buổi sáng",
        "Tổng hợp ý kiến thảo luận tổ",
        "Nghỉ giải lao",
    ],
)
def test_an_item_that_only_mentions_a_day_or_a_sum_is_an_item(title: str) -> None:
    assert schedule(programme(f"{HEAD}1|8h|{title}")) == [f"B1 08/12 08:00 {title}"]


def test_a_letter_s_own_date_is_not_the_session_s() -> None:
    letterhead = (
        "HỘI ĐỒNG NHÂN DÂN|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nXÃ AN HÒA|Độc lập - Tự do\n"
        "Số: 12/CTr|An Hòa, ngày 01 tháng 12 năm 2026\nKỳ họp thứ hai mươi mốt\n"
        "(Kèm theo Công văn số 5 ngày 30/11/2026)\nThời gian: 01 ngày, từ 7h30 ngày 08/12/2026\n"
    )
    session = read(grid("CT", letterhead + HEAD + MORNING), LIST).plan.session
    assert session.name == "Kỳ họp thứ 21 Hội đồng nhân dân xã An Hòa"
    assert session.start == session.end == date(2026, 12, 8)

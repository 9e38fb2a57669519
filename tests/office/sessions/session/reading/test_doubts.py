"""Words that only look like a verdict are asked about; a half-day ends when the file says so."""

import pytest

from office.kit.tabular.cells import format_value
from tests.office.sessions.session.reading.office_files import asked
from tests.office.sessions.session.reading.typed import (
    BOTH,
    HEAD,
    PROGRAMME,
    TWO,
    answering,
    grid,
    guests,
    people,
    programme,
    read,
    voters,
)

YEN = "Đỗ Phi Yến"
MORNING = "Giờ|Nội dung\nSáng ngày 08/12/2026{}|<\n7h30|Khai mạc\n8h00|Báo cáo kinh tế\n"


@pytest.mark.parametrize(
    ("remark", "votes"),
    [
        ("Đón đại biểu mời", True),
        ("Ngồi cùng khách mời", True),
        ("Không biểu quyết nội dung nhân sự", True),
        ("Không là đại biểu chuyên trách", True),
        ("Đại biểu khóa trước", True),
        ("Đã xin thôi", True),
        ("Dự thay Giám đốc", False),
        ("Thuộc đoàn khách mời", False),
        ("Lái xe", False),
    ],
)
def test_a_remark_that_may_mean_either_is_a_question(remark: str, votes: bool) -> None:
    reading = people(f"{HEAD}{TWO}3|{YEN}|Giám đốc|{remark}")
    assert (len(asked(reading)), YEN in voters(reading)) == (1, votes)


@pytest.mark.parametrize(
    "heading", ["Đơn vị dự họp", "ĐƠN VỊ DỰ HỌP", "Tổ kỹ thuật", "Tổ Y tế", "Tổ thư ký"]
)
def test_a_unit_that_is_no_group_of_delegates_votes_only_on_the_clerks_word(heading: str) -> None:
    typed = f"{HEAD}I|Tổ đại biểu số 1\n{TWO}II|{heading}\n3|{YEN}|Giám đốc"
    reading = people(typed)
    assert (voters(reading), guests(reading)) == (BOTH, [YEN])
    assert YEN in voters(people(typed, answering(reading, "delegates")))


@pytest.mark.parametrize("total", [2, 3])
def test_the_sum_says_what_a_bare_name_above_it_likely_is(total: int) -> None:
    reading = people(f"{HEAD}{TWO}|Khúc Thụy Miên\n|Tổng cộng: {total} đại biểu")
    assert (len(asked(reading)), len(voters(reading))) == (1, total)


@pytest.mark.parametrize("heading", ["Tổ Phong Hải", "Huyện Đồng Mây", "Phong Hải"])
def test_a_group_below_such_a_unit_does_not_lose_its_votes_silently(heading: str) -> None:
    unit = "II|Tổ kỹ thuật\n3|Lê Văn Nam|Kỹ sư\n"
    reading = people(f"{HEAD}I|Tổ Dương Trầm\n{TWO}{unit}III|{heading}\n4|{YEN}|Giám đốc")
    assert (len(asked(reading)), voters(reading)) == (2, [*BOTH, YEN])


def test_a_field_of_work_makes_nobody_a_guest() -> None:
    assert YEN in voters(people(f"{HEAD}{TWO}3|{YEN}|Trưởng phòng Thông tin - Báo chí"))


def test_a_list_is_no_second_programme_for_a_column_called_work() -> None:
    assert voters(read(PROGRAMME, grid("l", f"Số|Quý danh|Công việc\n{TWO}"))) == BOTH


def test_a_heading_over_nothing_is_likely_the_item_itself() -> None:
    typed = MORNING.format("") + "CHẤT VẤN|<\nChiều ngày 08/12/2026|<\n14h00|Các tổ thảo luận"
    reading = programme(typed)
    assert [it.kind for it in reading.plan.agenda[2:]] == ["questioning", "group_discussion"]
    assert len(programme(typed, answering(reading, "skip")).plan.agenda) == 3


@pytest.mark.parametrize(
    ("hours", "below", "end"),
    [
        ("", "", ""),
        ("", "11h30|Nghỉ trưa", "11:30"),
        ("", "9h30|Giải lao\n9h45|Thảo luận", ""),
        ("", "9h30|Giải lao\n|Thảo luận", ""),
        (" (từ 7 giờ 30 đến 11 giờ 30)", "", "11:30"),
    ],
)
def test_a_sitting_has_an_end_only_where_one_is_said(hours: str, below: str, end: str) -> None:
    (sitting,) = programme(MORNING.format(hours) + below).plan.sittings
    assert format_value(sitting.end) == end


def test_parts_of_a_row_are_shown_where_it_stands() -> None:
    rows = people(f"{HEAD}1|{YEN}, Lê Văn Nam\n{TWO}").review.rows
    names = [it.cells["name"] for it in rows if it.table != "agenda" and it.row and not it.why]
    assert names == [YEN, "Lê Văn Nam", *BOTH]

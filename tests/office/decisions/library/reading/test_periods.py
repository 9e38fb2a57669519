"""A period ends an act where that is sure, and is asked about where it may concern a part."""

from datetime import date

import pytest

from tests.office.decisions.library.reading.periods_helpers import HEADED, read


@pytest.mark.parametrize(
    ("words", "end"),
    [
        (HEADED, "2025-12-31"),
        ("Điều 3. Thời gian thực hiện: Từ năm 2024 đến hết năm 2025.", "2025-12-31"),
        ("Điều 3. Chính sách được hỗ trợ đến hết năm 2025.", "2025-12-31"),
        ("Điều 3. Thời gian áp dụng\nGiai đoạn 2024 - 2026.", "2026-12-31"),
        ("Điều 3. Nghị quyết này áp dụng cho năm học 2024-2025.", "2025-08-31"),
        ("Điều 3. Chính sách này áp dụng đến ngày 30/6/2025.", "2025-06-30"),
        ("Điều 3. Hiệu lực thi hành\n1. Thời gian hỗ trợ:\nĐến hết quý I năm 2025.", "2025-03-31"),
    ],
)
def test_the_period_of_the_whole_act_ends_it(words, end):
    act = read(words)
    assert (act.period_end, act.doubts) == (date.fromisoformat(end), [])


@pytest.mark.parametrize(
    "words",
    [
        "2. Thời gian thực hiện: Từ năm 2024 đến hết năm 2025.",
        "2. Học sinh bán trú được hỗ trợ đến hết năm 2025.",
        "Điều 3. Thời gian thực hiện\n1. Tiền ăn: đến hết năm 2025.\n2. Tiền ở: đến hết năm 2027.",
        "Điều 3. Thời gian thực hiện\nTừ năm 2024 đến hết năm 2025 và các năm tiếp theo.",
        "Điều 3. Thời gian thực hiện: 03 năm, kể từ ngày 01/01/2024.",
        "Điều 3. Thời gian thực hiện\n03 năm kể từ ngày Nghị quyết này có hiệu lực.",
        f"{HEADED}\nRiêng tiền ở được hỗ trợ cho đến khi có quy định mới.",
    ],
)
def test_an_end_that_may_concern_a_part_is_asked_about(words):
    act = read(words)
    assert (act.period_end, act.expires, act.doubts) == (None, None, ["force_unclear"])


@pytest.mark.parametrize(
    "words",
    [
        "Điều 3. Thời gian thực hiện\nTừ năm học 2024-2025.",
        "Điều 3. Phấn đấu đến hết năm 2025 hỗ trợ 100% học sinh.",
        "Điều 3. Thời gian thực hiện dự án: 2024-2025.",
        "Điều 3. Thời gian hỗ trợ\n9 tháng trong một năm học.",
    ],
)
def test_a_start_a_target_and_a_schedule_end_nothing(words):
    act = read(words)
    assert (act.period_end, act.expires, act.doubts) == (None, None, [])


def test_a_period_that_differs_from_the_titles_is_asked_about():
    assert read(HEADED, "Hỗ trợ học sinh giai đoạn 2024-2025").doubts == []
    assert read(HEADED, "Hỗ trợ học sinh giai đoạn 2024-2030").doubts == ["force_unclear"]

"""Deadlines as registers write them."""

from datetime import date

import pytest

from office.kit.tabular.deadlines import read_deadline

JUNE_30 = (
    *("30/6/2027", "30.06.27", "2027-06-30", "2027-06-30T17:00:00+07:00", "30062027", "30-Jun-27"),
    *("Trước ngày 30/6/2027", "Chậm nhất là ngày 30 tháng 6 năm 2027", "Trước 17h ngày 30/6/2027"),
    *("Thứ Tư, 30/06/2027 17:00", "15-30/6/2027", "Từ 01/03/2027 đến 30/06/2027"),
    *("01/03/2027 - 30/06/2027", "Tháng 6/2027", "06/2027", "T6/2027", "tháng Sáu năm 2027"),
    *("Tháng 3-6/2027", "Từ tháng 11/2026 đến hết tháng 6/2027", "Cuối tháng 6/2027", "Jun 2027"),
    *("Quý II/2027", "quy 2 nam 2027", "Q2/2027", "Quý I-II/2027", "Quý I, II năm 2027"),
    *("Quý IV/2026 - Quý II/2027", "6 tháng đầu năm 2027", "Trước quý III/2027"),
    *("Hoàn thành trong quý II/2027", "30/6/2027 (26/5 âm lịch)"),
)


@pytest.mark.parametrize("cell", JUNE_30)
def test_a_span_ends_on_its_last_day(cell):
    assert read_deadline(cell) == (date(2027, 6, 30), "")


@pytest.mark.parametrize("cell", ["2027", "Trong năm 2027", "2026-2027", "Giai đoạn 2025 - 2027"])
def test_years(cell):
    assert read_deadline(cell) == (date(2027, 12, 31), "")


@pytest.mark.parametrize(
    ("cell", "unread"),
    [
        ("Sau 30/6/2027", "Sau"),
        ("Từ 30/6/2027", "Từ 30/6/2027"),
        ("30/6/2027?", "?"),
        ("Quý II/2027 nếu có vốn", "nếu có vốn"),
        ("Đầu tháng 6/2027", "Đầu"),
        ("30/6/2027; 30/9/2027", "30/9/2027"),
        ("Tháng 11-6/2027", "Tháng 11-6/2027"),
    ],
)
def test_other_words_are_left_over(cell, unread):
    assert read_deadline(cell) == (date(2027, 6, 30), unread)


@pytest.mark.parametrize(
    "cell",
    ["31/02/2027", "Hằng quý", "Quý II", "15/1/2027 âm lịch", "30/6", "Tháng Giêng năm 2027"],
)
def test_no_day_is_made_up(cell):
    assert read_deadline(cell).day is None

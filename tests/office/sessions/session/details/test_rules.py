"""A sitting that is named after its day is renamed when it moves."""

import pytest

from office.sessions.session.details.rules import update_title


@pytest.mark.parametrize(
    ("title", "now", "expected"),
    [
        ("Sáng 25/01", "2026-12-29T08:00", "Sáng 29/12"),
        ("Sáng 25/01", "2027-01-25T14:00", "Chiều 25/01"),
        ("Buổi sáng 25-1-2027", "2026-12-29T13:30", "Buổi chiều 29-12-2026"),
        ("Thứ 2, 25.01.27", "2026-12-29", "Thứ Ba, 29.12.26"),
        ("Sáng thứ Hai, 25 tháng 01 năm 2027", "2026-12-27", "Sáng Chủ nhật, 27 tháng 12 năm 2026"),
        ("Phiên thứ hai, kỷ niệm 3/2", "2026-12-29", "Phiên thứ hai, kỷ niệm 3/2"),
        ("Sáng 25/01", "T08:00", "Sáng 25/01"),
    ],
)
def test_the_title_follows_the_day(title: str, now: str, expected: str) -> None:
    assert update_title(title, "2027-01-25T08:00", now) == expected

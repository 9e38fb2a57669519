"""Where the days of a series fall."""

from datetime import date

import pytest

from hub.errors import UserError
from office.casework.letters.reception.rules import recurring, require_move, require_ready


def works(day: date) -> bool:
    return day.weekday() < 5 and not date(2026, 2, 14) <= day <= date(2026, 2, 22)  # Tết


@pytest.mark.parametrize(
    ("repeat", "first", "last", "falls"),
    [
        ("once", "02-17", "12-31", "02-17"),
        ("monthly_date", "01-15", "04-30", "01-15 02-23 03-16 04-15"),
        ("monthly_date", "01-31", "04-30", "02-02 03-02 03-31 04-30"),
        ("monthly_weekday", "01-13", "03-31", "01-13 02-10 03-10"),
        ("monthly_weekday", "03-30", "06-30", "03-30 04-27 05-25 06-29"),
        ("weekly", "02-09", "03-02", "02-09 02-23 03-02"),
        ("weekly", "03-07", "03-20", "03-07 03-14"),
    ],
)
def test_a_series_avoids_days_off_unless_it_is_meant_for_them(repeat, first, last, falls):
    span = (date.fromisoformat(f"2026-{it}") for it in (first, last))
    assert [f"{it:%m-%d}" for it in recurring(*span, repeat, works)] == falls.split()


def test_only_who_is_inside_is_finished_and_only_with_a_whole_record():
    require_move("called", "done")
    require_ready("guided", "", "Xã Ưu Lộc", "given")
    with pytest.raises(UserError, match="moved_on"):
        require_move("waiting", "done")
    with pytest.raises(UserError, match="consent_needed"):
        require_ready("guided", "", "Xã Ưu Lộc", "open")
    with pytest.raises(UserError, match="body_needed"):
        require_ready("transferred", "", "", "open")

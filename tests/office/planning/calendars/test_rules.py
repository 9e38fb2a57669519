"""Weeks, months and the times of an entry."""

from datetime import date

import pytest

from office.kit.calendar_entries import CalendarEntry
from office.kit.ical import end_of
from office.planning.calendars import rules


def entry(starts: str, ends: str = "", title: str = "Họp") -> CalendarEntry:
    return CalendarEntry(key="line-1", title=title, starts=starts, ends=ends)


def test_periods_at_the_turn_of_a_year_and_in_a_leap_year() -> None:
    week = rules.week_of(date(2026, 1, 4))
    assert rules.week_title("en", *week) == "Week 1 of 2026 (29/12/2025 to 04/01/2026)"
    assert rules.month_of(date(2028, 2, 9)) == (date(2028, 2, 1), date(2028, 2, 29))


def test_a_long_entry_appears_on_each_of_its_days() -> None:
    trip = entry("2027-01-05T14:00", "2027-01-07T11:00")
    days = rules.by_day([trip], *rules.week_of(date(2027, 1, 5)))
    hours = {day.day: rules.hours_on(trip, day) for day in days if days[day]}
    assert hours == {5: "14:00", 6: "", 7: "–11:00"}
    parts = map(rules.part_of_day, (*hours.values(), "08:00–17:00", "19:00"))
    assert list(parts) == ["afternoon", "all", "morning", "all", "evening"]


@pytest.mark.parametrize(
    ("starts", "ends", "expected"),
    [
        ("2027-01-05", "2027-01-06", "2027-01-06"),
        ("2027-01-05T22:00", "", "2027-01-06T01:00"),
        ("2027-01-05T08:00", "2027-01-05", "2027-01-05T11:00"),
        ("2027-01-05T08:00", "2027-01-06", "2027-01-06T23:59"),
        ("2027-01-05T08:00", "2027-01-05T09:00", "2027-01-05T09:00"),
    ],
)
def test_every_event_has_an_end(starts: str, ends: str, expected: str) -> None:
    assert end_of(starts, ends) == expected


def test_a_choice_survives_a_move_but_not_a_new_title() -> None:
    wording = rules.wording_of(entry("2027-01-05"))
    assert wording == rules.wording_of(entry("2027-01-06"))
    assert wording != rules.wording_of(entry("2027-01-05", title="Nhân sự"))

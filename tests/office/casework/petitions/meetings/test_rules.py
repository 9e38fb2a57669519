"""A meeting's steps and looks, and which sending of a line counts."""

from datetime import date

import pytest

from hub.errors import UserError
from office.casework.petitions.meetings import rules
from office.casework.petitions.meetings.rules import Stage

SUNDAY, MONDAY = date(2027, 1, 3), date(2027, 1, 4)


def test_a_step_may_be_repeated_but_a_held_meeting_is_not_called_off():
    rules.check_step("planned", Stage.HELD)
    rules.check_step("held", Stage.HELD)
    with pytest.raises(UserError, match="moved_on"):
        rules.check_step("held", Stage.CANCELLED)


def test_a_meeting_lacks_its_typing_only_after_its_day():
    looks = [rules.look_of(it, SUNDAY, MONDAY) for it in Stage]
    assert looks == ["untyped", "untyped", "untyped", "held", "cancelled"]
    assert rules.look_of("planned", SUNDAY, SUNDAY) == "planned"


def test_weeks_hours_and_groups_are_written_as_in_an_office():
    assert rules.week_of(SUNDAY)[::6] == [date(2026, 12, 28), SUNDAY]
    assert [rules.short_hour(it) for it in ("08:00", "19:30", "10:05")] == ["8h", "19h30", "10h05"]
    assert rules.short_group("Tổ đại biểu số 6 - các xã Ưu Lộc") == "Tổ 6"
    assert sorted(["Tổ 10", "Tổ 2"], key=rules.natural_key) == ["Tổ 2", "Tổ 10"]


def test_only_a_later_sending_is_news():
    assert rules.is_newer(1, "a", None)
    assert rules.is_newer(3, "b", (2, "a"))
    assert not rules.is_newer(2, "a", (2, "a"))
    for revision in (1, 2):
        with pytest.raises(UserError, match="overtaken"):
            rules.is_newer(revision, "b", (2, "a"))

"""Periods and verdicts."""

from datetime import date

import pytest

from hub.errors import UserError
from office.casework.tasks.kpi.rules import in_time, period_in, row_kind, verdict

TODAY = date(2028, 5, 6)


def test_a_period_has_both_its_ends():
    assert period_in("", TODAY).days == (date(2028, 1, 1), date(2028, 12, 31))
    assert period_in("2027-1", TODAY).days == (date(2027, 1, 1), date(2027, 3, 31))
    assert period_in("2027-4", TODAY).days == (date(2027, 10, 1), date(2027, 12, 31))
    assert [str(period_in(it, TODAY)) for it in ("2027", "2027-3")] == ["2027", "2027-3"]


@pytest.mark.parametrize("typed", ["2027-5", "0000", "9999", "2027\n", "quý 1"])
def test_another_period_is_refused(typed):
    with pytest.raises(UserError, match="no_period"):
        period_in(typed, TODAY)


def test_rounding_reaches_no_target_and_nothing_is_no_result():
    assert [verdict(17, 20, 85), verdict(84_999, 100_000, 85)] == ["reached", "short"]
    assert [verdict(0, 0, 85), verdict(1, 2, None)] == ["empty", "watched"]


def test_what_is_not_done_counts_only_after_its_deadline():
    before = date(2028, 5, 5)
    assert [in_time(TODAY, it, TODAY) for it in (None, TODAY)] == [(0, 0), (1, 1)]
    assert [in_time(before, it, TODAY) for it in (None, TODAY)] == [(0, 1), (0, 1)]
    assert [row_kind(it) for it in ("tasks", "spoke", "digital")] == ["body", "session", "paper"]

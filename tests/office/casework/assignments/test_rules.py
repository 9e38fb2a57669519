"""The shared rules at their boundaries."""

from datetime import date, timedelta

import pytest

from hub.errors import UserError
from office.casework.assignments.rules import check_extension, counts_as_sent, escalates

DUE = date(2027, 3, 10)
DAY = timedelta(days=1)


@pytest.mark.parametrize(("wanted", "today"), [(DUE, DUE - DAY), (DUE + DAY, DUE + 2 * DAY)])
def test_an_extension_must_gain_time(wanted, today):
    with pytest.raises(UserError, match="due_not_later"):
        check_extension(wanted, DUE, today, pending=False)
    check_extension(wanted + DAY, DUE, today, pending=False)


def test_a_reminder_counts_from_its_day_unless_the_clock_had_leapt():
    assert not counts_as_sent(DUE + DAY, None, DUE)
    assert counts_as_sent(DUE, DUE + 30 * DAY, DUE)
    assert not counts_as_sent(DUE, DUE + 31 * DAY, DUE)


def test_work_that_is_not_overdue_never_escalates():
    assert not escalates(0, [-3, 0])
    assert escalates(1, [-3, 1])

"""Reminders fall on the council's working days."""

from datetime import date, timedelta

import pytest

from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.reminder_days import step_due
from office.council.deadlines.rules import reminder_day

WORKS = Deadlines(None).works
STEPS = (-7, -3, 1, 7, 15)


def reminders(due: date) -> dict[int, date]:
    sent: dict[int, date] = {}
    for day in (due + timedelta(days=offset) for offset in range(-30, 40)):
        step = step_due(STEPS, due, date.min, day, WORKS, max(sent, default=None))
        if step is not None:
            sent[step] = day
    return sent


@pytest.mark.parametrize(
    ("due", "step", "expected"),
    [
        ("2027-03-10", 0, "2027-03-10"),
        ("2027-03-10", 7, "2027-03-17"),
        ("2027-03-12", 1, "2027-03-15"),  # Friday to Monday
        ("2027-03-15", -1, "2027-03-12"),
        ("2027-03-14", 0, "2027-03-12"),
        ("2027-02-03", 1, "2027-02-11"),  # the last working day before Tết
        ("2027-02-03", 7, "2027-02-15"),
        ("2027-02-11", -1, "2027-02-03"),
    ],
)
def test_a_reminder_moves_to_a_working_day(due, step, expected):
    assert str(reminder_day(date.fromisoformat(due), step, WORKS)) == expected


def test_no_deadline_of_a_year_loses_a_usual_reminder_to_a_day_off():
    for due in (date(2027, 1, 1) + timedelta(days=offset) for offset in range(365)):
        sent = reminders(due)
        assert all(map(WORKS, sent.values())), due
        assert {1, 7, 15} <= sent.keys(), due
        assert sent[-3] < due < sent[1] < sent[7] < sent[15]

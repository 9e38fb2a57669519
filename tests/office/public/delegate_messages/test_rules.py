"""When a delegate is reminded."""

from datetime import date

from office.council.deadlines.calculator import Deadlines
from office.public.delegate_messages.rules import reminder_due

DUE = date(2027, 3, 16)


def test_reminders_come_before_the_deadline_after_it_and_then_weekly():
    last, sent = date(2027, 3, 1), []
    for today in (date(2027, 3, day) for day in range(1, 32)):
        if reminder_due(DUE, last, today, Deadlines(None).works):
            last = today
            sent.append(today.day)
    assert sent == [12, 17, 24, 31]  # the 13th is a Saturday

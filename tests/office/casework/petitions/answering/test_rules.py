"""Who may still answer, and which reminder has come."""

from datetime import date

import pytest

from office.casework.petitions.answering.rules import end_of_period, takes_answer
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.reminder_days import days_in, step_due


def test_a_body_answers_what_it_owes_or_has_not_finished() -> None:
    assert takes_answer("returned", "")
    assert takes_answer("evaluated", "planned")
    assert not takes_answer("answered", "planned")
    assert not takes_answer("evaluated", "resolved")


@pytest.mark.parametrize(
    ("typed", "days"), [("5, 1;1", [1, 5]), ("", []), ("-1", None), ("366", None), ("٣", None)]
)
def test_days_are_read_as_typed(typed: str, days: list[int] | None) -> None:
    assert days_in(typed) == days


@pytest.mark.parametrize(("today", "step"), [(12, None), (13, -5), (14, None), (18, -5), (30, 7)])
def test_only_the_latest_step_since_the_letter_counts(today: int, step: int | None) -> None:
    told, due = date(2026, 3, 10), date(2026, 3, 20)
    assert step_due([-10, -5, 1, 7], due, told, date(2026, 3, today), Deadlines(None).works) == step


def test_a_month_or_a_quarter_stands_for_its_last_day() -> None:
    for typed in ("quy ii/2027", "trong quy 2 nam 2027", "thang 6 2027", "06/2027"):
        assert end_of_period(typed) == date(2027, 6, 30)
    assert end_of_period("1/6/2027") is end_of_period("13/2027") is None

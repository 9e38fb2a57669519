"""Periods, percentages, ranks and remembered deadlines."""

from datetime import date

import pytest

from hub.errors import UserError
from office.oversight.centre.periods import Scope, parse_period, parse_scope
from office.oversight.centre.rules import Count, Stars, StoredDeadline, rank_bodies

TODAY = date(2028, 2, 9)


@pytest.mark.parametrize(
    ("typed", "first", "last", "before", "year_before"),
    [
        ("", "2028-02-01", "2028-02-29", "2028-01", "2027-02"),
        ("2027-01", "2027-01-01", "2027-01-31", "2026-12", "2026-01"),
        ("2027-Q4", "2027-10-01", "2027-12-31", "2027-Q3", "2026-Q4"),
        ("2027", "2027-01-01", "2027-12-31", "2026", "2026"),
    ],
)
def test_a_period_knows_its_days_and_its_neighbours(typed, first, last, before, year_before):
    period = parse_period(typed, TODAY)
    told = (*period.days, period.before, period.year_before)
    assert list(map(str, told)) == [first, last, before, year_before]


@pytest.mark.parametrize("typed", ["2027-13", "2027-Q5", "27", "2027-1", "commune:x", "body:"])
def test_what_is_no_period_and_no_scope_is_refused(typed):
    with pytest.raises(UserError, match="no_period"):
        parse_period(typed, TODAY)
    with pytest.raises(UserError, match="no_scope"):
        parse_scope(typed)


def test_a_scope_is_read_as_it_is_written():
    for scope in (Scope(), Scope(commune=12), Scope(body="Sở: Y tế")):
        assert parse_scope(str(scope)) == scope


def test_a_percentage_needs_twenty_cases_and_never_rounds_up_to_all():
    few, half = Count(due=19, on_time=19), Count(due=40, on_time=21, missed=19, waiting=2)
    nearly = Count(due=9000, on_time=8999)
    assert (few.percent, half.percent, half.permille, half.open) == (None, 53, 525, 21)
    assert (nearly.percent, nearly.permille, Count(due=20, on_time=20).percent) == (99, 999, 100)
    assert (half.points_over(nearly), half.points_over(few)) == (-46, None)
    assert (half.adds_up, nearly.adds_up) == (True, False)


def test_a_rank_cannot_be_won_with_a_few_cases():
    given = {"few": (0, 0, 0, 0, 19), "b": (0, 0, 20, 0, 0), "c": (0, 0, 0, 20, 0)}
    given["d"] = (0, 0, 15, 0, 15)
    lines = rank_bodies({name: Stars(50, 0, stars) for name, stars in given.items()})
    told = [(rank, name, stars.tenths) for rank, name, stars in lines]
    assert told == [(1, "c", 40), (1, "d", 40), (3, "b", 30), (None, "few", None)]


def test_a_deadline_is_corrected_on_its_day_and_never_moves_later_after_it():
    first, second, third, tomorrow = (date(2028, 2, it) for it in (20, 21, 22, 10))
    kept = StoredDeadline().with_deadline(first, TODAY).with_deadline(second, TODAY)
    after = [kept.with_deadline(it, tomorrow).first_due for it in (first, third, None)]
    assert after == [first, second, second]

"""Deadlines on the national calendar, and on a council's own."""

from datetime import date

import pytest
from sqlalchemy import Engine

from office.council.deadlines.calculator import Deadlines, describe_deadline, national
from office.council.deadlines.rules import last_day
from office.council.deadlines.tables import days, rules
from office.kit.changes import change
from tests.hub.auth.hall import THE_HUB


@pytest.mark.parametrize(
    ("start", "count", "working", "end"),
    [
        ("2026-10-05", 10, True, "2026-10-19"),
        ("2026-10-05", 10, False, "2026-10-15"),
        ("2026-10-10", 7, True, "2026-10-20"),
        ("2026-10-05", 60, False, "2026-12-04"),
        ("2026-08-28", 5, True, "2026-09-09"),  # three days off
        ("2026-08-21", 1, True, "2026-08-22"),  # a worked Saturday
        ("2026-02-06", 10, False, "2026-02-23"),  # it ends in Tết
        ("2026-12-30", 2, True, "2027-01-04"),
    ],
)
def test_days_are_counted_as_the_law_does(start: str, count: int, working: bool, end: str) -> None:
    def works(day: date) -> bool:
        return national(day.year).is_working_day(day)

    found = last_day(date.fromisoformat(start), count, working=working, works=works)
    assert found.isoformat() == end


def test_a_councils_rule_applies_from_its_day_and_its_calendar_counts(office_db: Engine) -> None:
    own = {"code": "petition_local", "working": True, "basis": "QĐ 7"}
    with change(office_db, THE_HUB, 0) as tx:
        tx.insert(rules, **own, days=3, first_day=date(2027, 3, 1))
        tx.insert(rules, **own, days=2, first_day=date(2027, 3, 1))
        tx.insert(days, day=date(2027, 3, 6), works=True, note="")
        deadlines = Deadlines(tx.connection)
    assert deadlines.due("petition_local", date(2027, 2, 28)).day == date(2027, 3, 30)
    due = deadlines.due("petition_local", date(2027, 3, 4))
    assert describe_deadline("vi", due) == "2 ngày làm việc, hết Thứ Bảy 6/3/2027"
